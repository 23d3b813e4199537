"""A show of hands can be checked and entered again until its vote is closed."""

from datetime import timedelta

from bot.services.console.commands import record_hands
from bot.services.console.screen import read_console
from bot.services.meetings.attendance import ClearHands, clear_hands
from bot.services.participants.meeting_facts import MeetingQuery
from bot.services.votes.show_of_hands import HandsEntered, HandsQuery, RecordHands, find_show_of_hands
from tests.support.services.meeting_world import HELD, close, put
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SECRETARY, refused
from tests.support.services.write_up_world import LATER, audit, start_write_up


async def enter(world, motion, most):
    listed = await world.ask(find_show_of_hands, HandsQuery, SECRETARY, decision=motion)
    entered = HandsEntered(fingerprint=listed.fingerprint, most=most, exceptions={"abstain": ("gp",)}, names_shown=True)
    accepted(await world.do(record_hands, RecordHands, SECRETARY, decision=motion, entered=entered))


async def read_count(world, meeting):
    count = (await world.ask(read_console, MeetingQuery, SECRETARY, meeting=meeting, reader=SECRETARY)).counted
    return count and (count["for"], count["against"], count["abstain"])


async def test_a_count_on_the_wrong_side_is_seen_and_entered_again_without_troubling_anyone(world, tmp_path):
    meeting = await start_write_up(world)
    motion = accepted(await put(world, meeting, SECRETARY)).decision
    await enter(world, motion, "against")
    assert await read_count(world, meeting) == (0, 11, 1)
    refused(await world.do(clear_hands, ClearHands, PEOPLE["dental"], decision=motion), "step-changed")
    accepted(await world.do(clear_hands, ClearHands, SECRETARY, decision=motion))
    await enter(world, motion, "for")
    assert await read_count(world, meeting) == (11, 0, 1)
    assert (await close(world, motion)).result == "carried"
    refused(await world.do(clear_hands, ClearHands, SECRETARY, decision=motion), "step-changed")
    assert [*await world.parcels("close-request"), *await world.parcels("ballot-void")] == []
    assert await audit(world, tmp_path) == ""


async def test_a_count_with_a_members_own_vote_is_neither_shown_nor_cleared(world):
    meeting = await start_write_up(world, timedelta(minutes=5))
    motion = accepted(await put(world, meeting)).decision
    await world.vote(motion, "dental")
    world.now = HELD + LATER
    await enter(world, motion, "against")
    assert await read_count(world, meeting) is None
    refused(await world.do(clear_hands, ClearHands, SECRETARY, decision=motion), "step-changed")
