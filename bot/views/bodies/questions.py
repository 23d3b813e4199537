"""Ten questions for a body that has no file of its terms: its first ones are written from the answers."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.terms.asked.questions import CHOICES, MAX_NAME_LENGTH, MAX_SUM_LENGTH, NUMBERS, QUESTIONS, SAME, SUM, USUAL
from bot.views.bodies.setup import PART, asking
from bot.views.components import form
from bot.views.components.form import question

if TYPE_CHECKING:
    from collections.abc import Iterator

    from bot.services.read_models.drafts import DraftBrief
    from bot.text import Words
    from bot.views.components.blocks import Block

QUORUMS, DAYS = range(2, 31), (1, 2, 3, 5, 7, 10, 14, 21, 28)
"""The numbers that can be chosen besides the usual answers."""


def questions(brief: DraftBrief, words: Words) -> Block:
    """All of them in one form, each with its usual answer."""
    return asking(
        brief, "questions", [_question(name, brief, words) for name in (*QUESTIONS[:6], SUM, *QUESTIONS[6:])], words
    )


def _question(name: str, brief: DraftBrief, words: Words) -> Block:
    field = question(f"asked.{name}", f"asked-{name}", words, optional=name in {"chair", SUM})
    if name in CHOICES:
        return form.chosen(field, _choices(name, words), entered=USUAL[name])
    usual = words.say(f"asked-{name}.usual") if words.has(f"asked-{name}.usual") else ""
    entered = brief.draft.name or usual if name == "name" else usual
    most = {"name": MAX_NAME_LENGTH, SUM: MAX_SUM_LENGTH}.get(name, PART)
    return form.typed(field, entered=entered, lines=name == "members", most=most)


def _choices(name: str, words: Words) -> Iterator[tuple[str, str]]:
    for choice in CHOICES[name]:
        yield choice, words.say(f"asked-{'vote' if name == 'money' and choice != SAME else name}.{choice}")
    if name in NUMBERS:
        for number in QUORUMS if name == "quorum" else DAYS:
            yield str(number), words.say(f"asked-{name}.number", count=number)
