"""The message and form that ask how much was already committed when spending is stopped."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.text import strong
from bot.views.components import form
from bot.views.components.blocks import actions, section
from bot.views.components.form import question
from bot.views.components.message_data import renders
from bot.views.decisions import buttons
from bot.views.decisions.funding import describe_status
from bot.views.decisions.layout import Heading, compose_about, get_title

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.services.read_models.decision import DecisionBrief
    from bot.text import Words
    from bot.views.components.blocks import Block, Message

MAX_AMOUNT_LENGTH = 40


@renders("committed-request")
def render_request(brief: DecisionBrief, _data: Mapping[str, object], words: Words) -> Message:
    """Ask for the amount, or show the answer with a way to correct it."""
    status = brief.spending
    if not brief.withheld and (status is None or not status.needs_amount):
        return compose_about(brief, words, words.say("committed-not-needed"))
    row = actions("committed", render_amount_button(brief, words))
    if status is not None and status.committed is not None:
        return compose_about(brief, words, describe_status(status, words), row)
    lead = Heading(words.say("committed-request"))
    return compose_about(
        brief, words, lead, _describe_earlier_answer(brief, words), _explain_request(brief, words), row
    )


def _describe_earlier_answer(brief: DecisionBrief, words: Words) -> str:
    if brief.spending is None or not brief.spending.answers:
        return ""
    latest = brief.spending.answers[-1]
    return words.say(
        "committed-again", amount=words.money(latest.pence), date=words.past(latest.at, brief.decision.zone)
    )


def render_amount_button(brief: DecisionBrief, words: Words) -> Block:
    is_known = brief.spending is not None and brief.spending.committed is not None
    label = words.say("button-change-committed" if is_known else "submit-committed")
    return buttons.about(brief, "money.committed", label, words)


def render_form(brief: DecisionBrief, words: Words) -> Block:
    """Ask for the amount. It replaces any figure on this or another version of the proposal, so show that figure."""
    words = words.in_currency(brief.terms.currency)
    blocks, field = [section(strong(get_title(brief, words)))], question("amount", "committed-amount", words)
    if brief.spending is not None and brief.spending.answers:
        latest = brief.spending.answers[-1]
        amount = words.money(latest.pence)
        blocks.append(section(words.say("committed-so-far", amount=amount, ref=latest.ref)))
        if latest.pence:
            field = replace(field, hint=words.say("committed-so-far.hint", amount=amount))
    blocks.append(form.typed(field, most=MAX_AMOUNT_LENGTH))
    return form.sheet("money.committed", "committed", blocks, words, about=brief.decision.id)


def _explain_request(brief: DecisionBrief, words: Words) -> str:
    status = brief.spending
    if status is None or brief.withheld:
        return words.say("committed-why")
    why = words.say("committed-because", ended=str(status.ended))
    if not status.held:
        return words.say("pair", first=why, second=words.say("committed-why"))
    key = "committed-why-replaced" if status.replaced_ref else "committed-why-amount"
    return words.say("pair", first=why, second=words.say(key, ref=status.replaced_ref, amount=words.money(status.held)))
