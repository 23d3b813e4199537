from datetime import timedelta

from bot.handlers.core.meeting_answers import approve_and_store
from bot.services.corrections.doubts import SettleDoubt, settle_doubt
from bot.services.meetings.chairing import Begin, begin
from bot.services.minutes.minutes import ApproveMinutes, SendMinutes, send_minutes
from tests.support.services.corrections.correcting import (
    LEAD,
    TEN,
    read,
)
from tests.support.services.meeting_world import HELD, attended, called
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SECRETARY


async def start_next(world, earlier, seats=TEN, send=send_minutes):
    accepted(await world.do(send, SendMinutes, SECRETARY, meeting=earlier))
    meeting = await called(world, date="2027-01-14", kind="ordinary")
    world.now = HELD + timedelta(days=42)
    accepted(await world.do(begin, Begin, LEAD, meeting=meeting))
    await attended(world, meeting, seats)
    return meeting


async def settle(world, meeting, by=SECRETARY, *, accepts, votes):
    key = (await read(world, meeting)).options.doubts[0].key
    answer = {"key": key, "accepts": accepts, "votes": votes, "note": "The record was settled."}
    return await world.do(settle_doubt, SettleDoubt, by, meeting=meeting, **answer)


async def approve(world, meeting):
    return await world.do(approve_and_store, ApproveMinutes, LEAD, meeting=meeting)
