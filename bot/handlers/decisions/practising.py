"""Slack handlers for a practice vote, in which anyone in the channel can try the buttons. It is not on the record."""

from __future__ import annotations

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


async def begin(desk: HandlerContext, tap: Interaction) -> Answer:
    """Start a practice vote, from `/quorate practice` or the button on the committee's welcome message."""
    command = BeginPractice(act=tap.act, channel=tap.channel, body=tap.value)
    return await _show_refusal(desk, tap, await desk.run(begin_practice, command))


async def vote(desk: HandlerContext, tap: Interaction) -> Answer:
    choice = Choice(tap.name.rpartition(".")[2])
    return await _show_refusal(
        desk, tap, await desk.run(try_vote, TryVote(act=tap.act, practice=tap.value, choice=choice))
    )


async def end(desk: HandlerContext, tap: Interaction) -> Answer:
    return await _show_refusal(desk, tap, await desk.run(end_practice, EndPractice(act=tap.act, practice=tap.value)))


async def _show_refusal(desk: HandlerContext, tap: Interaction, result: object) -> Answer:
    """Show a refusal privately at once. A success needs no response, because the service posts a message."""
    if not isinstance(result, Refusal):
        return None
    words = await desk.words(tap)
    terms = await desk.read(terms_here, TermsQuery(act=tap.act, channel=tap.channel))
    reason = words.reason(result.finding, terms[0] if len(terms) == 1 else None)
    if tap.act.via == "command":
        return reason
    await desk.send_ephemeral(tap, reason)
    return None


ACTIONS = {
    "practice.begin": begin,
    "practice.for": vote,
    "practice.against": vote,
    "practice.abstain": vote,
    "practice.end": end,
}
VERBS = {"practice": begin}
