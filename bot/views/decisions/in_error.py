"""The buttons and words for withdrawing an interest that was declared in error."""

from __future__ import annotations

from bot.text import Words
from bot.views.components.blocks import Block, asking_first, button
from storage.facts import InError

ASK, AGREE, REFUSE = "conflict.in-error", "conflict.in-error.agree", "conflict.in-error.refuse"


def render_ask_button(conflict: str, words: Words) -> Block:
    return button(ASK, words.say("button-in-error"), conflict)


def render_answer_buttons(conflict: str, words: Words) -> list[Block]:
    """Return the two answers. Each is final, so asks first."""
    title, close = words.say("ruling-title"), words.say("close-form")
    return [
        asking_first(button(action, label, conflict), title, words.say(f"{key}.sure"), label, close)
        for action, key in ((AGREE, "in-error-agree"), (REFUSE, "in-error-refuse"))
        for label in [words.say(key)]
    ]


def describe_withdrawal(answer: str, who: str, words: Words) -> tuple[str, str]:
    """Return the outcome and the explanation for the member. `who` names the person who answered."""
    if answer == InError.AGREED:
        return words.say("in-error-agreed"), words.say("in-error-agreed.detail")
    return words.say("in-error-refused"), words.say("in-error-refused.detail", who=who)
