"""The message and form that ask how much was already committed when spending is refused ratification."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.views.components import form
from bot.views.components.blocks import actions, note
from bot.views.components.form import question
from bot.views.decisions import buttons
from bot.views.decisions.funding import describe_status
from bot.views.decisions.wording import named
from bot.views.votes.decision_forms import about_decision

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.services.read_models.decision import DecisionBrief
    from bot.text import Words
    from bot.views.components.blocks import Block, Message

MAX_AMOUNT_LENGTH = 40


def render_request(brief: DecisionBrief, _data: Mapping[str, object], words: Words) -> Message:
    """Ask for the amount, or show the answer with a way to correct it."""
    status, decision = brief.spending, named(brief, words)
    if not brief.withheld and (status is None or not status.refused):
        return note([words.say("committed-not-needed"), decision])
    if status is not None and status.committed is not None:
        lines, label = [describe_status(status, words), decision], "button-change-committed"
    else:
        lines = [words.say("committed-request"), decision, _explain(brief, words)]
        label = "button-record-committed"
    return note(lines, actions("committed", buttons.about(brief, "money.committed", words.say(label), words)))


def render_form(brief: DecisionBrief, words: Words) -> Block:
    field = form.typed(question("amount", "committed-amount", words), most=MAX_AMOUNT_LENGTH)
    return about_decision(brief, words, ("money.committed", "committed"), named(brief, words), [field])


def _explain(brief: DecisionBrief, words: Words) -> str:
    if not brief.amount_pence:
        return words.say("committed-why")
    return words.say("committed-why-amount", amount=words.money(brief.amount_pence))
