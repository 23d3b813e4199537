from bot.rules.facts.record import Choice
from bot.services.decisions.casting_vote import GiveCastingVote, give_casting_vote
from tests.support.services.corrections.correcting import LEAD


async def cast(world, motion, by=LEAD):
    return await world.do(give_casting_vote, GiveCastingVote, by, decision=motion, choice=Choice.FOR)
