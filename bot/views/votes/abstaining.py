"""The form in which the chair asks a member to abstain, and the resulting messages."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import own, own_lines, person, strong, title_of
from bot.views.components import form
from bot.views.components.blocks import Block, Message, actions, button, section
from bot.views.components.fields import carrier
from bot.views.components.form import Field, question
from bot.views.components.message_data import Data, renders, text_of
from bot.views.decisions.layout import Quote, compose
from bot.views.votes.ended import list_vote_effects

if TYPE_CHECKING:
    from collections.abc import Iterable

    from bot.rules.terms.parts import Terms
    from bot.text import Words

REASON, TITLE = 500, 150


def asking(about: str, title: str, seats: Iterable[str], terms: Terms, words: Words) -> Block:
    """Render the form that asks which member should abstain and why.

    `about` is the ID of a decision or agenda item, `title` is its title and `seats` are its voters.
    """
    choices = [(seat, carrier(words.held.get(seat, ""), title_of(terms, seat), words)) for seat in seats]
    intro = section(strong(own(title, TITLE)), words.say("abstain-intro"))
    fields = [
        form.chosen(Field(name="seat", label=words.say("abstain-seat")), choices),
        form.typed(question("reason", "abstain-reason", words), lines=True, most=REASON),
    ]
    return form.sheet("abstain.ask", "abstain", [intro, *fields], words, about=about)


@renders("abstention-asked")
def asked(_brief: object, data: Data, words: Words) -> Message | None:
    """Tell a member that the Chair asks them to abstain. The Chair's copy has a button to withdraw the request."""
    conflict, is_chair = text_of(data, "conflict"), data.get("mine") is True
    if not conflict:
        return None
    title, reason = own(text_of(data, "title"), TITLE), Quote(own_lines(text_of(data, "reason"), REASON))
    facts = {
        "who": person(text_of(data, "by"), words.say("somebody")),
        "member": person(text_of(data, "person"), words.say("somebody")),
    }
    if data.get("over") is True:
        return compose(words.say("abstain-over-noted" if is_chair else "abstain-over", **facts), title)
    if not is_chair:
        return compose(
            words.say("abstain-asked", **facts),
            title,
            reason,
            words.say("ruled-speak"),
            *list_vote_effects(data, words),
        )
    action = "item.rule.take-part" if data.get("on_item") is True else "conflict.rule.take-part"
    withdraw = button(action, words.say("button-abstain-no-more"), conflict)
    return compose(words.say("abstain-noted", **facts), title, reason, actions("abstain", withdraw))
