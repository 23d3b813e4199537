from bot.rules.facts.record import Choice
from bot.services.votes.proxies import AnswerProxy, CastForProxy, GiveProxy, answer_proxy, cast_for_proxy, give_proxy
from tests.support.services.world import PEOPLE


async def give(world, decision, by="dental", to="gp", instruction=None):
    facts = {"decision": decision, "holder_person": PEOPLE[to], "instruction": instruction}
    given = await world.do(give_proxy, GiveProxy, PEOPLE[by], **facts)
    await world.do(answer_proxy, AnswerProxy, PEOPLE[to], proxy=given.proxy, accept=True)
    return given.proxy


async def choose(world, proxy, choice=Choice.FOR, by="gp", action_ts=""):
    act = world.act(PEOPLE[by], action_ts=action_ts)
    return await world.store.run(cast_for_proxy, CastForProxy(act=act, proxy=proxy, choice=choice))
