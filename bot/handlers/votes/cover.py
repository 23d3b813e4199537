"""Handlers for a deputy, a proxy or the Chair's stand-in on one vote."""

from __future__ import annotations

from bot.handlers.core.answers import make_modal_handler, respond_to_form
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.services.alternates.nominations import (
    AnswerNomination,
    answer_nomination,
)
from bot.services.alternates.stand_ins import NameVoteStandIn, name_vote_stand_in
from bot.services.votes.proxies import AnswerProxy, RevokeProxy, answer_proxy, revoke_proxy
from bot.text import person
from bot.views.votes.stand_ins import render_form


async def answer_as_deputy(desk: HandlerContext, tap: Interaction) -> Answer:
    """Accept or decline a request to deputise in one vote."""
    accept = tap.name == "alternate.accept"
    await desk.run(answer_nomination, AnswerNomination(act=tap.act, nomination=tap.value, accept=accept))
    return None


async def answer_as_holder(desk: HandlerContext, tap: Interaction) -> Answer:
    """Accept or decline a request to hold a proxy for one vote."""
    accept = tap.name == "proxy.accept"
    await desk.run(answer_proxy, AnswerProxy(act=tap.act, proxy=tap.value, accept=accept))
    return None


async def revoke(desk: HandlerContext, tap: Interaction) -> Answer:
    await desk.run(revoke_proxy, RevokeProxy(act=tap.act, proxy=tap.value))
    return None


async def submit_form(desk: HandlerContext, tap: Interaction) -> Answer:
    command = NameVoteStandIn(act=tap.act, decision=tap.value, person=tap.entered("member"))
    result = await desk.run(name_vote_stand_in, command)
    return await respond_to_form(desk, tap, result, "stand-in-done", who=person(command.person))


ACTIONS = {
    "alternate.accept": answer_as_deputy,
    "alternate.decline": answer_as_deputy,
    "proxy.accept": answer_as_holder,
    "proxy.decline": answer_as_holder,
    "proxy.revoke": revoke,
    "stand-in.name": make_modal_handler(render_form),
}
VIEWS = {"stand-in.name": submit_form}
