from bot.services.interests.declarations import (
    DeclareInterest,
    EndInterest,
    declare_interest,
    end_interest,
)
from bot.services.interests.register import InterestsQuery, interests_of
from tests.support.services.world import PEOPLE

SHOP = {"kind": "financial", "nature": "I own a third of it", "organisation": "Rhydfelin Pharmacy Ltd"}


async def declare(world, who="pharmacy", **facts):
    given = {"body": world.body, **SHOP, **facts}
    return await world.do(declare_interest, DeclareInterest, PEOPLE.get(who, who), **given)


async def end(world, interest, who="pharmacy", **facts):
    return await world.do(end_interest, EndInterest, PEOPLE.get(who, who), interest=interest, **facts)


async def register(world, who="lead", **facts):
    return await world.ask(interests_of, InterestsQuery, PEOPLE.get(who, who), **{"body": world.body, **facts})
