from bot.rules.facts.record import Choice
from bot.services.decisions.casting_vote import GiveCastingVote, give_casting_vote

AGAINST = ("councillor-1", "councillor-2")
VICE = "seat:vice-chair"


async def cast(world, person, tie):
    return await world.do(give_casting_vote, GiveCastingVote, person, decision=tie, choice=Choice.FOR)
