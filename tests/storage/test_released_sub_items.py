"""An agenda that 0.4.0 sent gives the same results as a new one, and the results of 0.4.0 stand.

The cluster's spending needs three quarters of those who may vote (clause 3.2.4): 9 of 12, or 9 of 11. Under "Funding
bids", the pharmacist must withdraw (clause 3.2.7) and the dentist has a proxy vote against (clause 3.2.2).
"""

import asyncio
from datetime import UTC, datetime, timedelta

import pytest

from bot.cli.command import main
from bot.rules.facts.record import Choice
from bot.services.console.starting import StartMeeting, start_meeting
from bot.services.corrections.reopening import ReopenMeeting, reopen_meeting
from bot.services.decisions.signature import Sign, sign
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, close_meeting
from tests.storage.helpers.released_go_on import any_decision, body, resume
from tests.storage.released import moor
from tests.storage.released.kept import opened
from tests.storage.released.story import Told
from tests.support.databases import sqlite_url
from tests.support.services.corrections.correcting import correct, get_count, voted
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import HELD, LEAD, attended, close, look, put
from tests.support.services.meetings.proxy_world import SPENDING, ask_to_ratify, list_errors
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import ATTENDING, DEADLINE, PEOPLE, SEATS, SECRETARY, SIGNATORY, World, refused
from tests.support.services.write_up_world import answer, audit, get_result, record_hands

pytestmark = pytest.mark.e2e

STARTS = datetime(2026, 12, 17, 14, 0, tzinfo=UTC)
PRESENT = [seat for seat in SEATS if seat != "dental"]
UNINTERESTED = [seat for seat in PRESENT if seat != "pharmacy"]


async def play_today(url):
    story = await Told.start(url)
    await story.people()
    business = await moor.begin(story)
    await story.goes_to(DEADLINE)
    await story.goes_to(HELD)
    await moor.finish(story, *business)
    return story


@pytest.fixture(params=["new", "sqlite"])
async def world(request, tmp_path):
    """The Moor cluster, after its agenda was sent. Both verifiers must pass afterwards."""
    if request.param == "new":
        url = sqlite_url(tmp_path)
        story = await play_today(url)
    else:
        url = opened("0130", request.param, tmp_path)
        assert await asyncio.to_thread(main, ["migrate", "--database", url]) == 0
        story = await resume(url)
    world = await World.start(url)
    world.now = story.now
    world.requests = story.requests
    world.body = await body(world, "moor")
    await story.store.stop()
    yield world
    problems = await audit(world, tmp_path)
    await world.store.stop()
    assert not problems
    assert await asyncio.to_thread(main, ["verify", "--database", url]) == 0


async def list_meetings(world):
    return [meeting.id for meeting in await world.look(lambda tx: tx.meetings(world.body))]


async def put_spending(world, meeting, title, by=LEAD, **changes):
    items = await world.look(lambda tx: tx.items(meeting))
    (item,) = (item for item in items if item.title == title)
    return await put(world, meeting, by, item.id, title=title, text=f"That we fund: {title}.", **SPENDING, **changes)


async def vote_on_bid(world, meeting, title, in_favour):
    motion = (await put_spending(world, meeting, title)).decision
    refused(await world.vote(motion, "pharmacy"), "recused")
    await world.votes(motion, UNINTERESTED[:in_favour])
    await world.votes(motion, UNINTERESTED[in_favour:], Choice.AGAINST)
    await close(world, motion)
    return motion


@pytest.mark.parametrize("world", ["new", "sqlite", "postgresql"], indirect=True)
async def test_the_meeting_gives_the_results_that_the_terms_require(world):
    _, meeting = await list_meetings(world)
    world.now = STARTS
    accepted(await world.do(begin, Begin, LEAD, meeting=meeting))
    await attended(world, meeting, PRESENT[1:])

    ailments = await vote_on_bid(world, meeting, moor.AILMENTS, in_favour=8)
    assert await get_count(world, ailments) == ("lost", 8, 3)
    assert (await world.brief(ailments)).outcome.base == 11

    assert "consensus" in list_errors(await put_spending(world, meeting, moor.FLU, consensus="agreed"))
    flu = await vote_on_bid(world, meeting, moor.FLU, in_favour=9)
    assert await get_count(world, flu) == ("carried", 9, 2)

    training = (await put_spending(world, meeting, moor.TRAINING)).decision
    await world.votes(training, PRESENT)
    await close(world, training)
    assert await get_count(world, training) == ("carried", 11, 0)

    ratified = await any_decision(world, moor.TO_RATIFY)
    accepted(await ask_to_ratify(world, ratified))
    refused(await ask_to_ratify(world, await any_decision(world, moor.OBJECTED_TO)), "votes-disputed")
    accepted(await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True))
    for decision in (flu, ratified):
        assert await get_result(world, decision) == ("carried", "signature")
        accepted(await world.do(sign, Sign, SIGNATORY, decision=decision, signed=True))
        assert await get_result(world, decision) == ("carried",)


async def test_a_write_up_counts_the_ruling_and_the_proxy_vote(world):
    _, meeting = await list_meetings(world)
    world.now = STARTS + timedelta(days=2)
    accepted(await world.do(start_meeting, StartMeeting, SECRETARY, meeting=meeting, present=tuple(PRESENT)))
    motion = (await put_spending(world, meeting, moor.AILMENTS, SECRETARY)).decision
    await record_hands(world, motion, against=UNINTERESTED[8:])
    await answer(world, LEAD, motion)
    assert await get_count(world, motion) == ("lost", 8, 3)


async def test_the_sub_item_of_a_confidential_heading_is_confidential(world):
    _, meeting = await list_meetings(world)
    assert moor.GRIEVANCE in repr(await look(world, meeting, PEOPLE["gp"]))
    for reader in (None, ATTENDING["finance"]):
        assert moor.GRIEVANCE not in repr(await look(world, meeting, reader))
    posted = "\n".join(await Inbox(world, "agenda", "meeting-notice").texts("C0MOOR"))
    assert moor.AILMENTS in posted
    assert moor.GRIEVANCE not in posted

    world.now = STARTS
    accepted(await world.do(begin, Begin, LEAD, meeting=meeting))
    await attended(world, meeting, PRESENT[1:])
    motion = (await put_spending(world, meeting, moor.GRIEVANCE)).decision
    assert (await world.brief(motion)).withheld


@pytest.mark.parametrize("world", ["sqlite"], indirect=True)
@pytest.mark.parametrize("is_reopened", [False, True])
async def test_a_result_that_closed_before_the_upgrade_keeps_its_rules_in_a_recount(world, is_reopened):
    meeting, _ = await list_meetings(world)
    roof = await any_decision(world, moor.ROOF)
    assert await get_count(world, roof) == ("carried", 9, 1)
    if is_reopened:
        accepted(await world.do(reopen_meeting, ReopenMeeting, SECRETARY, meeting=meeting, reason="Closed too soon"))
        accepted(await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=meeting, confirmed=True))
    assert not await correct(world, meeting, voted(roof, **{"development-manager": "against"}))
    assert await get_count(world, roof) == ("carried", 9, 2)
    accepted(await world.do(sign, Sign, SIGNATORY, decision=roof, signed=True))
    assert await get_result(world, roof) == ("carried",)


@pytest.mark.parametrize("world", ["new"], indirect=True)
async def test_the_same_votes_do_not_carry_that_motion_today(world):
    assert await get_count(world, await any_decision(world, moor.ROOF)) == ("lost", 8, 1)
