from bot.services.decisions.casting_vote import DeclineCastingVote, decline_casting_vote
from bot.services.meetings.running import CloseMeeting, close_meeting
from tests.support.services.world import SECRETARY


async def declines(world, decision, by):
    return await world.do(decline_casting_vote, DeclineCastingVote, by, decision=decision)


async def closes_meeting(world, meeting):
    answer = await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=meeting, confirmed=True)
    assert hasattr(answer, "meeting"), answer
