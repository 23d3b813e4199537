from bot.services.conflicts.recording import RecordVoteInterest, record_vote_interest
from tests.support.services.meetings.proxy_world import GP
from tests.support.services.world import SECRETARY

NATURE = "His brother runs the clinic"


async def record(world, decision, member=GP, by=SECRETARY):
    command = {"decision": decision, "person": member, "nature": NATURE}
    return await world.do(record_vote_interest, RecordVoteInterest, by, **command)
