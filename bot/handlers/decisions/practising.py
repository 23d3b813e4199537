"""Slack handlers for a practice vote, in which anyone in the channel can try the buttons. It is not on the record."""

from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Choice
from bot.services.bodies.practice import (
    BeginPractice,
    EndPractice,
    TryVote,
    begin_practice,
    end_practice,
    try_vote,
)
from bot.services.participants.body_roles import TermsQuery, terms_here


async def begin(context: HandlerContext, interaction: Interaction) -> Answer:
    """Start a practice vote, from `/quorate practice` or the button on the committee's welcome message."""
    command = BeginPractice(act=interaction.act, channel=interaction.channel, body=interaction.value)
    return await _show_refusal(context, interaction, await context.run(begin_practice, command))


async def vote(context: HandlerContext, interaction: Interaction) -> Answer:
    choice = Choice(interaction.name.rpartition(".")[2])
    return await _show_refusal(
        context,
        interaction,
        await context.run(try_vote, TryVote(act=interaction.act, practice=interaction.value, choice=choice)),
    )


async def end(context: HandlerContext, interaction: Interaction) -> Answer:
    return await _show_refusal(
        context,
        interaction,
        await context.run(end_practice, EndPractice(act=interaction.act, practice=interaction.value)),
    )


async def _show_refusal(context: HandlerContext, interaction: Interaction, result: object) -> Answer:
    """Show a refusal privately at once. A success needs no response, because the service posts a message."""
    if not isinstance(result, Refusal):
        return None
    words = await context.words(interaction)
    terms = await context.read(terms_here, TermsQuery(act=interaction.act, channel=interaction.channel))
    reason = words.reason(result.finding, terms[0] if len(terms) == 1 else None)
    if interaction.act.via == "command":
        return reason
    await context.send_ephemeral(interaction, reason)
    return None


ACTIONS = {
    "practice.begin": begin,
    "practice.for": vote,
    "practice.against": vote,
    "practice.abstain": vote,
    "practice.end": end,
}
VERBS = {"practice": begin}
