"""A decision that a member proposes: the form, what those read who may open it, and the answer."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from bot.text import Words, own, own_lines, person
from bot.views.components import form
from bot.views.components.blocks import Block, Message, actions, button, message, note, paragraph, quote, rich
from bot.views.components.form import question
from bot.views.components.message_data import text_of

if TYPE_CHECKING:
    from bot.services.decisions.proposal import OpeningBrief

Data = Mapping[str, object]
TITLE, TEXT, AMOUNT, REASON = 150, 2900, 30, 500


def proposing(about: OpeningBrief, words: Words) -> Block:
    """Why the reader opens none, and what they would have decided."""
    intro = words.say("propose-intro", why=words.finding(about.may_open, about.terms))
    fields = [
        form.typed(question("title", "open-title", words), most=TITLE),
        form.typed(question("text", "open-text", words), lines=True, most=TEXT),
        form.typed(question("amount", "open-amount", words, optional=True), most=AMOUNT),
    ]
    return form.sheet("decision.propose", "propose", [rich(paragraph(intro)), *fields], words, about=about.body.id)


def made(_brief: object, data: Data, words: Words) -> Message:
    """To those who may open it: one tap fills in the form; once it is answered, what became of it."""
    facts = _facts(data, words)
    lead = words.say("proposal-made", **facts)
    text = own_lines(text_of(data, "text"), TEXT)
    shown = rich(paragraph(lead), quote(text))
    if text_of(data, "by"):
        over = words.say("proposal-taken-up" if text_of(data, "ref") else "proposal-declined", **facts)
        return message([lead, text, over], [shown, rich(paragraph(over))])
    ident = text_of(data, "proposal") or "-"
    row = actions(
        "proposal",
        button("proposal.take", words.say("button-proposal-take"), ident),
        button("proposal.decline", words.say("button-proposal-decline"), ident),
    )
    return message([lead, text], [shown, row])


def answered(_brief: object, data: Data, words: Words) -> Message:
    """To whoever proposed it."""
    key = "proposal-taken-up" if text_of(data, "ref") else "proposal-declined"
    return note([words.say(f"{key}-yours", **_facts(data, words))])


def declining(ident: str, words: Words) -> Block:
    """Why it is not opened."""
    fields = [form.typed(question("reason", "proposal-reason", words), lines=True, most=REASON)]
    return form.sheet("proposal.decline", "proposal-decline", fields, words, about=ident)


def _facts(data: Data, words: Words) -> dict[str, str]:
    amount = own(text_of(data, "amount"), AMOUNT)
    return {
        "who": person(text_of(data, "person"), words.say("somebody")),
        "by": person(text_of(data, "by"), words.say("somebody")),
        "title": own(text_of(data, "title"), TITLE),
        "body": own(text_of(data, "body"), 100),
        "ref": own(text_of(data, "ref"), 60),
        "reason": own(text_of(data, "reason"), REASON),
        "amount": words.say("proposal-amount", amount=amount) if amount else "",
    }


MESSAGES = {"proposal-made": made, "proposal-answered": answered}
