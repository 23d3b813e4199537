"""Slack handlers for accepting, declining and revoking a proxy for one vote."""

from __future__ import annotations

from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.services.votes.proxies import AnswerProxy, RevokeProxy, answer_proxy, revoke_proxy


async def answer(desk: HandlerContext, tap: Interaction) -> Answer:
    """Accept or decline a request to hold a proxy for one vote."""
    accept = tap.name == "proxy.accept"
    await desk.run(answer_proxy, AnswerProxy(act=tap.act, proxy=tap.value, accept=accept))
    return None


async def revoke(desk: HandlerContext, tap: Interaction) -> Answer:
    await desk.run(revoke_proxy, RevokeProxy(act=tap.act, proxy=tap.value))
    return None


ACTIONS = {
    "proxy.accept": answer,
    "proxy.decline": answer,
    "proxy.revoke": revoke,
}
