from bot.handlers.core.meeting_answers import approve_and_store, send_and_store
from bot.services.meetings.ratification import Ratify, ratify
from bot.services.minutes.minutes import ApproveMinutes, SendMinutes
from tests.support.services.meeting_world import look
from tests.support.services.past_meeting_world import (
    write_up,
)
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SEATS, SECRETARY
from tests.support.services.write_up_world import (
    finish_meeting,
)


async def hold_earlier_meeting(world, *, is_sent=True):
    """Write up a meeting of 27 November that decided nothing."""
    meeting = await write_up(world, date="2026-11-27", notice_date="2026-11-01", matters="")
    await finish_meeting(world, meeting)
    if is_sent:
        accepted(await world.do(send_and_store, SendMinutes, SECRETARY, meeting=meeting))
    return meeting


async def carry_vote(world):
    decision = await world.opened()
    await world.votes(decision, SEATS)
    await world.close(decision)
    return decision


async def record_ratification(world, decision, *, ratified=True):
    return await world.do(ratify, Ratify, SECRETARY, decision=decision, ratified=ratified, declared="Asked aloud.")


async def approve(world, meeting, **more):
    return await world.do(approve_and_store, ApproveMinutes, SECRETARY, meeting=meeting, **more)


async def get_minutes_state(world, meeting):
    return (await look(world, meeting)).sitting.minutes.value
