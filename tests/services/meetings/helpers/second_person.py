from datetime import timedelta

from bot.rules.facts.record import Choice
from bot.services.votes.recorded_votes import RecordVote, record_vote
from storage.facts import ReceivedBy
from tests.support.services import past_meeting_world as past
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SEATS, SECRETARY
from tests.support.services.write_up_world import (
    SPENDING,
)

WAITING, CARRIED = ("undetermined", "confirmation"), ("carried",)
LIVE = timedelta(minutes=5)


async def vote_between_meetings(world, own):
    await past.set_up(world)
    vote = await world.opened(**SPENDING)
    await world.votes(vote, SEATS[:own])
    for seat in SEATS[own:11]:
        emailed = {"seat": seat, "choice": Choice.FOR, "received": ReceivedBy.EMAIL, "evidence": "I agree."}
        accepted(await world.do(record_vote, RecordVote, SECRETARY, decision=vote, **emailed))
    await world.close(vote)
    return vote
