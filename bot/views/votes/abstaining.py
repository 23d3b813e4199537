"""Asking a member to abstain: the form for whoever presides, and what the member hears."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import own, own_lines, person, title_of
from bot.views.components import form
from bot.views.components.blocks import Block, Message, actions, button, note, paragraph, rich
from bot.views.components.fields import carrier
from bot.views.components.form import Field, question
from bot.views.components.message_data import Data, text_of

if TYPE_CHECKING:
    from collections.abc import Iterable

    from bot.rules.terms.parts import Terms
    from bot.text import Words

REASON, TITLE = 500, 150


def asking(about: str, title: str, seats: Iterable[str], terms: Terms, words: Words) -> Block:
    """Who is to abstain, and why. `about`: a decision or agenda item, called `title`; `seats`: who votes on it."""
    choices = [(seat, carrier(words.held.get(seat, ""), title_of(terms, seat), words)) for seat in seats]
    intro = words.say("abstain-intro", title=own(title, TITLE), cited=words.cited(terms.conflicts.clause))
    fields = [
        form.chosen(Field(name="seat", label=words.say("abstain-seat")), choices),
        form.typed(question("reason", "abstain-reason", words), lines=True, most=REASON),
    ]
    return form.sheet("abstain.ask", "abstain", [rich(paragraph(intro)), *fields], words, about=about)


def asked(_brief: object, data: Data, words: Words) -> Message | None:
    """To the member: who asks them to abstain, on what and why. To whoever asked: it can be taken back."""
    conflict = text_of(data, "conflict")
    if not conflict:
        return None
    facts = {
        "title": own(text_of(data, "title"), TITLE),
        "who": person(text_of(data, "by"), words.say("somebody")),
        "member": person(text_of(data, "person"), words.say("somebody")),
        "cited": words.cited(text_of(data, "clause")),
    }
    why = words.say("abstain-why", reason=own_lines(text_of(data, "reason"), REASON))
    if data.get("over") is True:
        return note([words.say("abstain-over-noted" if data.get("mine") is True else "abstain-over", **facts)])
    if data.get("mine") is not True:
        return note([words.say("abstain-asked", **facts), why])
    rule = "item.rule.take-part" if data.get("on_item") is True else "conflict.rule.take-part"
    back = button(rule, words.say("button-abstain-no-more"), conflict)
    return note([words.say("abstain-noted", **facts), why], actions("abstain", back))
