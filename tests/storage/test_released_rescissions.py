"""Business that 0.8.0 left unfinished can be finished, and a departure that it took late disputes nothing.

The facts follow from the story in `released/ridge.py`. The cluster has 11 members, so spending needs 9 votes.
"""

import asyncio
from datetime import UTC, datetime

import pytest

from bot.cli.command import main
from bot.handlers.core.meeting_answers import approve_and_store
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.minutes.minutes import ApproveMinutes
from bot.services.results.status import read_status
from bot.services.shared_writes.messages import list_members
from storage.facts import ItemKind, OfferState
from tests.services.minutes.helpers.own_minutes import download
from tests.services.minutes.stored_world import Held
from tests.storage.helpers.released_go_on import DEADLINE, any_decision, body, resume
from tests.storage.released import ridge
from tests.storage.released.kept import get_bundle, upgraded
from tests.support.services.bodies.late_departures import resign
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import LEAD
from tests.support.services.meetings.following import ratifies, signs
from tests.support.services.past_meeting_world import list_agenda, start
from tests.support.services.world import PEOPLE, SECRETARY

pytestmark = pytest.mark.e2e

COMING = datetime(2027, 3, 11, 14, 0, tzinfo=UTC)


@pytest.fixture(params=["sqlite", "postgresql"])
async def world(request, tmp_path):
    """The Ridge cluster. `quorate verify` must pass afterwards."""
    url = upgraded("0169", request.param, tmp_path)
    world = await resume(url)
    world.body = await body(world, "ridge")
    yield world
    await world.store.stop()
    assert await asyncio.to_thread(main, ["verify", "--database", url]) == 0


async def read(world, title):
    decision = await any_decision(world, title)
    return await world.look(lambda tx: read_status(tx, tx.decision(decision)))


async def test_the_absent_leads_votes_are_finished_with_her_deputy_and_the_rescission_stops_spending(world):
    rescission, roof = [await any_decision(world, title) for title in (ridge.OPEN_RESCISSION, ridge.LEADS_VOTE)]
    assert (await read(world, ridge.SIGNED)).allows_action
    inbox = Inbox(world, "signed-disputed")
    await inbox.read_new()
    await world.votes(rescission, (ridge.DEPUTY, "nursing"))
    await world.votes(roof, (ridge.DEPUTY, *ridge.EIGHT[4:], "nursing"))
    results = [await world.close(decision, DEADLINE) for decision in (rescission, roof)]
    assert [(closed.result, closed.votes_for) for closed in results] == [("carried", 9), ("carried", 9)]
    assert (await read(world, ridge.SIGNED)).state == "rescinded"
    told = {to for to, _ in await inbox.read_new(f"Stop: decision rescinded: {ridge.SIGNED}")}
    members = await world.look(lambda tx: list_members(tx, world.body))
    assert told >= {*members, ridge.DEPUTY, SECRETARY, ridge.SIGNATORY}


async def test_the_next_meeting_approves_her_own_minutes_and_ratifies_the_rescission_and_the_leavers_vote(world):
    """Another late departure, of a member who did not vote, makes Quorate look at that vote again."""
    await resign(world, "2026-11-25", "seat:optometry")
    outreach = await any_decision(world, ridge.RESTS_ON_LEAVER)
    assert not (await read(world, ridge.RESTS_ON_LEAVER)).is_disputed
    await signs(world, outreach)

    held, coming, _ = [meeting.id for meeting in await world.look(lambda tx: tx.meetings(world.body))]
    assert [item.title for item in await list_agenda(world, coming, ItemKind.MATTER)] == ["Annual spending plan"]
    mandates = await world.look(lambda tx: tx.mandates_ever(world.body))
    proxies = {row.person: row.state for row in mandates if row.seat == "nursing"}
    assert proxies == {PEOPLE["gp"]: OfferState.ENDED, PEOPLE["pharmacy"]: OfferState.ACCEPTED}

    world.now = COMING
    await start(world, coming, [seat for seat in ridge.STAYING if seat != "optometry"])
    await world.do(approve_and_store, ApproveMinutes, LEAD, meeting=held)
    assert (await download(world, Held(held, "", "", "", ""))).startswith(b"PK")
    for title in (ridge.RESCISSION, ridge.RESTS_ON_LEAVER):
        await ratifies(world, await any_decision(world, title))
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=coming, confirmed=True)
    states = [(await read(world, title)).state for title in (ridge.RESCINDED, ridge.RESCISSION, ridge.RESTS_ON_LEAVER)]
    assert states == ["rescinded", "final", "final"]


def test_the_auditors_file_gets_the_verdict_that_its_own_verifier_gave(capsys):
    assert main(["verify", str(get_bundle("0169", "ridge"))]) == 0
    assert capsys.readouterr().out.splitlines()[:2] == [
        "124 entries, in order, none missing or changed. 11 of 11 checkpoints agree.",
        "4 decisions counted again from votes and terms: all as announced.",
    ]
