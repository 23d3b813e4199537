"""Handlers for a deputy, a proxy or the Chair's stand-in on one vote."""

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


async def answer_as_deputy(context: HandlerContext, interaction: Interaction) -> Answer:
    """Accept or decline a request to deputise in one vote."""
    accept = interaction.name == "alternate.accept"
    await context.run(
        answer_nomination, AnswerNomination(act=interaction.act, nomination=interaction.value, accept=accept)
    )
    return None


async def answer_as_holder(context: HandlerContext, interaction: Interaction) -> Answer:
    """Accept or decline a request to hold a proxy for one vote."""
    accept = interaction.name == "proxy.accept"
    await context.run(answer_proxy, AnswerProxy(act=interaction.act, proxy=interaction.value, accept=accept))
    return None


async def revoke(context: HandlerContext, interaction: Interaction) -> Answer:
    await context.run(revoke_proxy, RevokeProxy(act=interaction.act, proxy=interaction.value))
    return None


async def submit_form(context: HandlerContext, interaction: Interaction) -> Answer:
    command = NameVoteStandIn(act=interaction.act, decision=interaction.value, person=interaction.entered("member"))
    result = await context.run(name_vote_stand_in, command)
    return await respond_to_form(context, interaction, result, "stand-in-done", who=person(command.person))


ACTIONS = {
    "alternate.accept": answer_as_deputy,
    "alternate.decline": answer_as_deputy,
    "proxy.accept": answer_as_holder,
    "proxy.decline": answer_as_holder,
    "proxy.revoke": revoke,
    "stand-in.name": make_modal_handler(render_form),
}
VIEWS = {"stand-in.name": submit_form}
