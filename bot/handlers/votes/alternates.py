"""A deputy's answer to a request for one vote."""

from __future__ import annotations

from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.services.alternates.nominations import (
    AnswerNomination,
    answer_nomination,
)


async def answer(desk: HandlerContext, tap: Interaction) -> Answer:
    """Accept or decline a request to deputise in one vote."""
    accept = tap.name == "alternate.accept"
    await desk.run(answer_nomination, AnswerNomination(act=tap.act, nomination=tap.value, accept=accept))
    return None


ACTIONS = {"alternate.accept": answer, "alternate.decline": answer}
