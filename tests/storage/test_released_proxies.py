"""Upgrading from 0.7.0 keeps the proxy votes that it would have counted, revives no others, and changes no result.

The facts follow from the story in `released/heath.py`.
"""

import asyncio
from datetime import UTC, datetime

import pytest

from bot.cli.command import main
from bot.services.meetings.running import SettleItem, settle_item
from storage.facts import ItemState
from tests.storage.helpers.released_go_on import DEADLINE, any_decision, body, resume
from tests.storage.released import heath
from tests.storage.released.kept import get_bundle, upgraded
from tests.storage.released.moor import map_items
from tests.support.services.meeting_world import put
from tests.support.services.meetings.proxy_world import SPENDING
from tests.support.services.past_meeting_world import start
from tests.support.services.world import SECRETARY
from tests.support.services.write_up_world import record_hands

pytestmark = pytest.mark.e2e

UNWRITTEN = datetime(2026, 12, 3, 11, 30, tzinfo=UTC)
COMING = datetime(2026, 12, 17, 14, 0, tzinfo=UTC)
ROOM = ("lead", "gp", "pharmacy", "ahp", "senior-manager", "development-manager")
"""None of these six has lodged a vote."""


@pytest.fixture(params=["sqlite", "postgresql"])
async def world(request, tmp_path):
    """The Heath cluster. `quorate verify` must pass afterwards."""
    url = upgraded("0147", request.param, tmp_path)
    world = await resume(url)
    world.body = await body(world, "heath")
    yield world
    await world.store.stop()
    assert await asyncio.to_thread(main, ["verify", "--database", url]) == 0


async def read_count(world, decision):
    outcome = (await world.brief(decision)).outcome
    return outcome.result.value, outcome.votes_for, outcome.votes_against, outcome.abstentions


async def start_meeting(world, held_at, seats):
    meetings = await world.look(lambda tx: tx.meetings_ever(world.body))
    world.now = max(world.now, held_at)
    return await start(world, next(meeting.id for meeting in meetings if meeting.held_at == held_at), seats)


async def count_hands(world, meeting, title):
    """Everyone in the room votes for spending."""
    item = (await map_items(world, meeting))[title]
    motion = await put(world, meeting, SECRETARY, item, title=title, text=f"That we fund {title}.", **SPENDING)
    await record_hands(world, motion.decision)
    await world.do(settle_item, SettleItem, SECRETARY, item=item, outcome=ItemState.DONE)
    return await read_count(world, motion.decision)


async def test_live_votes_count_and_those_on_proxies_that_ended_before_the_meeting_do_not(world):
    """The dentist voted on each item, the nurse gave a general For, and one member abstained on the second by email.

    The three votes against the first item had ended, and one of those was general.
    """
    meeting = await start_meeting(world, COMING, ROOM)
    assert await count_hands(world, meeting, heath.SURGERY) == ("lost", 8, 0, 0)
    assert await count_hands(world, meeting, heath.LEAFLETS) == ("lost", 7, 1, 1)


async def test_a_vote_whose_proxy_ended_after_its_meeting_counts_in_the_write_up(world):
    meeting = await start_meeting(world, UNWRITTEN, heath.EIGHT)
    assert await count_hands(world, meeting, heath.UNWRITTEN_ITEM) == ("carried", 9, 0, 0)


async def test_an_instruction_on_an_open_vote_counts_although_its_holder_never_answered(world):
    """Six voted in favour themselves, and seven are needed."""
    walking = await any_decision(world, heath.UNANSWERED)
    await world.close(walking, DEADLINE)
    assert await read_count(world, walking) == ("carried", 7, 0, 0)


async def test_closed_results_stand_even_where_todays_rules_would_change_them(world):
    titles = (heath.OVERRIDDEN, heath.NOT_RESTORED, heath.HELD_ITEM)
    counts = [await read_count(world, await any_decision(world, title)) for title in titles]
    assert counts == [("carried", 9, 0, 0), ("lost", 8, 0, 0), ("carried", 9, 0, 0)]


def test_the_auditors_file_gets_the_verdict_that_its_own_verifier_gave(capsys):
    assert main(["verify", str(get_bundle("0147", "heath"))]) == 0
    assert capsys.readouterr().out.splitlines()[:2] == [
        "146 entries, in order, none missing or changed. 10 of 10 checkpoints agree.",
        "3 decisions counted again from votes and terms: all as announced.",
    ]
