"""The form in which an officer says what is erased from a body's record, and why."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import own
from bot.views.components import form
from bot.views.components.blocks import Block
from bot.views.components.form import question

if TYPE_CHECKING:
    from datetime import datetime

    from bot.services.bodies.members import MembersBrief
    from bot.text import Words

REASON, NAME = 500, 100


def erasing(brief: MembersBrief, words: Words) -> Block:
    """Words as they are shown, or a person who has left; and the reason, which stays."""
    fields = [
        form.typed(question("words", "erase-words", words, optional=True), lines=True, most=2900),
        form.somebody(question("person", "erase-person", words, optional=True)),
        form.typed(question("reason", "erase-reason", words), most=REASON),
    ]
    return form.sheet("record.erase", "erase", fields, words, about=brief.body.id)


def instead(at: datetime, reason: str, words: Words) -> str:
    """What is shown where the words stood."""
    return words.say("erased-here", day=words.date(at, "Europe/London"), reason=own(reason, REASON))
