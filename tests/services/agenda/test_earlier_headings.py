"""Agendas that 0.4.0 stored get their headings on upgrade, and what was already decided stays as it was."""

from __future__ import annotations

import pytest

from bot.cli.command import main
from bot.jobs import store_outstanding_headings
from bot.rules.facts.record import Ruling
from bot.services.agenda import carried_parts, sub_items
from tests.services.agenda.helpers import sub_items as parts
from tests.services.agenda.helpers.pasted import finish
from tests.storage.released import moor
from tests.storage.released.kept import upgraded
from tests.support.services.corrections.correcting import confirm, correct, get_count, never_there
from tests.support.services.meeting_world import called, gathered
from tests.support.services.meetings.proxy_world import lodge, start
from tests.support.services.write_up_world import enter_motion
from tests.support.storage.raw import count, execute

pytestmark = pytest.mark.real_codes


@pytest.fixture
def upgrade(world, monkeypatch):
    """Store no headings until the returned function is called."""
    with monkeypatch.context() as earlier:
        for module in (sub_items, carried_parts):
            earlier.setattr(module, "set_heading", lambda *_: None)

        async def run():
            earlier.undo()
            await store_outstanding_headings(world.store)

        yield run


def test_an_agenda_that_was_sent_gets_its_safeguards_once(tmp_path):
    url = upgraded("0130", "sqlite", tmp_path)
    decisions = execute(url, "SELECT * FROM decisions ORDER BY id")
    assert main(["migrate", "--database", url]) == 0
    query = "SELECT p.title, h.title, p.confidential FROM agendaitems p JOIN agendaitems h ON h.id = p.heading"
    assert {tuple(row) for row in execute(url, query)} == {
        (moor.AILMENTS, moor.BIDS, None),
        (moor.FLU, moor.BIDS, None),
        (moor.GRIEVANCE, moor.STAFFING, "About an employee"),
    }
    query = "SELECT title, seat, ruling FROM item_conflicts c JOIN agendaitems i ON i.id = c.item WHERE heading > ''"
    assert sorted(execute(url, query)) == [(title, "pharmacy", "withdraw") for title in (moor.FLU, moor.AILMENTS)]
    assert execute(url, "SELECT * FROM decisions ORDER BY id") == decisions
    events = count(url, "events")
    assert main(["migrate", "--database", url]) == 0
    assert count(url, "events") == events
    assert main(["verify", "--database", url]) == 0


async def test_a_part_that_was_already_carried_forward_gets_its_headings_ruling(world, upgrade):
    meeting = await gathered(world, matters=parts.NUMBERED)
    await moor.rule_out(world, "gp", await parts.find(world, meeting, "Staff"))
    await finish(world, meeting, "3")
    following = await parts.find_next(world)
    assert await parts.list_rulings(world, following, "Pay") == []
    await upgrade()
    assert await parts.list_rulings(world, following, "Pay") == [Ruling.WITHDRAW]
    assert await parts.list_rulings(world, following, "Roof") == []


async def test_a_result_that_closed_before_the_upgrade_keeps_its_rules_in_a_recount(world, upgrade):
    meeting = await called(world, matters=parts.NUMBERED)
    heading = await parts.find(world, meeting, "Staff")
    await moor.rule_out(world, "pharmacy", heading)
    await lodge(world, meeting, {heading: "against"})
    await start(world, meeting, 10)
    motion = await enter_motion(world, meeting, 1)
    await upgrade()
    assert await parts.list_rulings(world, meeting, "Grievance") == [Ruling.WITHDRAW]
    await finish(world, meeting)
    assert await get_count(world, motion) == ("carried", 10, 0)
    if await correct(world, meeting, never_there("ahp")):
        await confirm(world, meeting)
    assert await get_count(world, motion) == ("carried", 9, 0)
