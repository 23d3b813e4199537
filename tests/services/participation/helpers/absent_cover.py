from bot.services.votes.proxies import AnswerProxy, answer_proxy
from tests.services.meetings.helpers.proxy_holder_apologies import HOLDER
from tests.support.services.participation.deputies import go_away


async def give_proxy(world, instruction=None):
    decision = await world.opened(if_asked="different")
    proxy = await go_away(world, f"vote:{decision}", cover="proxy", person=HOLDER, instruction=instruction)
    await world.do(answer_proxy, AnswerProxy, HOLDER, proxy=proxy, accept=True)
    return decision, proxy
