from bot.rules.facts.record import Choice
from bot.services.votes.proxies import (
    AnswerProxy,
    GiveProxy,
    answer_proxy,
    give_proxy,
)
from tests.support.services.world import PEOPLE


async def give(world, decision, by="dental", to="gp", instruction=Choice.FOR):
    facts = {"decision": decision, "holder_person": PEOPLE.get(to, to), "instruction": instruction}
    return await world.do(give_proxy, GiveProxy, PEOPLE.get(by, by), **facts)


async def answer(world, given, by="gp", *, accept=True):
    return await world.do(answer_proxy, AnswerProxy, PEOPLE.get(by, by), proxy=given.proxy, accept=accept)
