"""A practice vote: everybody in a body's channel tries the buttons, and nothing of it is recorded."""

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
from bot.services.people.in_body import TermsQuery, terms_here


async def begin(desk: HandlerContext, tap: Interaction) -> Answer:
    """`/quorate practice`, or the button below the message that a body works here from now on."""
    return await _said(desk, tap, await desk.run(begin_practice, BeginPractice(act=tap.act, channel=tap.channel)))


async def vote(desk: HandlerContext, tap: Interaction) -> Answer:
    choice = Choice(tap.name.rpartition(".")[2])
    return await _said(desk, tap, await desk.run(try_vote, TryVote(act=tap.act, practice=tap.value, choice=choice)))


async def end(desk: HandlerContext, tap: Interaction) -> Answer:
    return await _said(desk, tap, await desk.run(end_practice, EndPractice(act=tap.act, practice=tap.value)))


async def _said(desk: HandlerContext, tap: Interaction, result: object) -> Answer:
    """What came of it is seen in the channel, or comes as a message; why nothing did is told at once."""
    if not isinstance(result, Refusal):
        return None
    said = await desk.words(tap)
    terms = await desk.read(terms_here, TermsQuery(act=tap.act, channel=tap.channel))
    why = said.reason(result.finding, terms[0] if len(terms) == 1 else None)
    if tap.act.via == "command":
        return why
    await desk.send_ephemeral(tap, why)
    return None


ACTIONS = {
    "practice.begin": begin,
    **dict.fromkeys((f"practice.{choice}" for choice in Choice), vote),
    "practice.end": end,
}
VERBS = {"practice": begin}
