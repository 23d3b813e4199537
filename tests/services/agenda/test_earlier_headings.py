"""Agendas that 0.4.0 stored get their headings on upgrade, and what was already decided stays as it was."""

import pytest

from bot.cli.command import main
from bot.rules.facts.record import Ruling
from bot.services.agenda import sub_items
from bot.services.meetings.agenda_editing import AddItems, add_items
from tests.services.agenda.helpers import sub_items as parts
from tests.services.agenda.helpers.pasted import finish
from tests.storage.released import moor
from tests.storage.released.kept import upgraded
from tests.support.services.corrections.correcting import confirm, correct, get_count, never_there
from tests.support.services.meeting_world import LEAD, called, gathered
from tests.support.services.meetings.proxy_world import lodge, start, write
from tests.support.services.secrecy.months import accepted
from tests.support.services.write_up_world import enter_motion
from tests.support.storage.raw import count, execute
from tests.support.upgrades import run_upgrade

pytestmark = pytest.mark.real_codes


@pytest.fixture
def upgrade(world, monkeypatch):
    """Store no headings until the returned function is called."""
    with monkeypatch.context() as earlier:
        for module in (sub_items, sub_items):
            earlier.setattr(module, "set_heading", lambda *_: None)

        async def run():
            earlier.undo()
            await run_upgrade(world.store, "headings")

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


async def move_to_part_two_alone(world, meeting, title):
    """Store the agenda as 0.4.0 left it after a heading was made confidential."""
    items = await parts.read_items(world, meeting)

    def move(tx):
        for item in items.values():
            tx.update_item(item.id, has_current_numbering=None, can_be_unnumbered=None)
        tx.update_item(items[title].id, confidential="Personal", place=100)

    await write(world, move)


@pytest.mark.parametrize("is_added_later", [False, True])
@pytest.mark.parametrize(
    ("agenda", "headings"),
    [
        ("3. Hall\n3.1 Roof\n4. Staff\na) Pay\nb) Grievance", {"Roof": "Hall", "Pay": "Staff", "Grievance": "Staff"}),
        ("3. Hall\na) Roof\n4. Staff\na) Pay\ni) Bonus", {"Roof": "Hall", "Pay": "Staff", "Bonus": "Pay"}),
        ("3. Staff\na) Pay\n4. Hall\na) Roof", {"Roof": "Hall", "Pay": "Staff"}),
        ("3. Hall\na) Roof\n4. Staff\n5. Fete", {"Roof": "Hall"}),
    ],
)
async def test_letters_that_were_left_in_part_one_follow_their_own_heading(
    world, upgrade, agenda, headings, is_added_later
):
    meeting = await called(world, matters="1. Fundraising" if is_added_later else agenda)
    if is_added_later:
        accepted(await world.do(add_items, AddItems, LEAD, meeting=meeting, titles=agenda))
    await moor.rule_out(world, "gp", await parts.find(world, meeting, "Hall"))
    await moor.rule_out(world, "dental", await parts.find(world, meeting, "Staff"))
    await move_to_part_two_alone(world, meeting, "Staff")
    await upgrade()
    assert await parts.read_headings(world, meeting) == headings
    assert set(await parts.list_confidential(world, meeting)) == {"Staff", *headings} - {"Roof"}
    for title in headings:
        item = await parts.find(world, meeting, title)
        barred = [entry.seat for entry in await world.look(lambda tx, item=item: tx.item_conflicts(meeting, item))]
        assert barred == ["gp" if title == "Roof" else "dental"]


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
