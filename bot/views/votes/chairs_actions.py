"""The screens that check, correct or withdraw a chair's action, and that follow a declined signature."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.record.decision_status import State
from bot.text import own, strong
from bot.views.components import form
from bot.views.components.blocks import actions, header, primary, section
from bot.views.decisions import buttons
from bot.views.decisions.consensus import can_start_again
from bot.views.decisions.details import kept
from bot.views.decisions.funding import describe_balance
from bot.views.decisions.layout import MAX_NAME, MAX_TITLE, Heading, Quote, compose_about, get_cost, get_title
from bot.views.decisions.rescinding import offer_rescinding
from bot.views.decisions.status import involves_spending
from bot.views.decisions.titles import by_names
from bot.views.decisions.wording import REASON, withdrawn

if TYPE_CHECKING:
    from bot.services.decisions.checking_actions import ActionChecked
    from bot.services.read_models.decision import DecisionBrief
    from bot.services.record.withdrawn_actions import Withdrawal
    from bot.text import Words
    from bot.views.components.blocks import Block, Message

CHECK, CORRECT = "decision.take-action", "decision.correct-action"


def render_check(checked: ActionChecked, words: Words, *, about: str, has_back: bool = True) -> Block:
    """Render the step that lies over the form, so that Back returns to it as it was filled in."""
    words = words.in_currency(checked.currency)
    cost = strong(words.money(checked.amount_pence)) if checked.amount_pence else ""
    lines = [words.say("action-check-held" if checked.is_held else "action-check-told")]
    if checked.needs_cost_confirmed:
        lines.append(words.say("action-check-cost"))
    if checked.needs_rule_confirmed:
        lines.append(words.say("action-check-rule"))
    if checked.needs_signature:
        names = words.listing((own(name, MAX_NAME) for name in checked.signatories), of_choices=True)
        lines.append(words.say("action-check-signs" if checked.signatories else "action-check-no-signatory", who=names))
    blocks = [
        header(words.say("action-check")),
        section(" · ".join(filter(None, (strong(own(checked.title, MAX_TITLE)), cost))), " ".join(lines)),
    ]
    if checked.overspending is not None:
        blocks.append(section(describe_balance(checked.overspending, words)))
    if checked.withdraws:
        blocks.append(section(words.say("action-check-withdraws", ref=checked.withdraws)))
        blocks.append(form.typed(form.question("withdrawal_reason", "action-mistake", words), lines=True, most=REASON))
    title, submit, back = map(
        words.say, ("title-action-check", "submit-urgent", "check-back" if has_back else "close-form")
    )
    return form.modal(CHECK, title, blocks, submit=submit, close=back, about=about)


def render_withdrawal_form(brief: DecisionBrief, words: Words) -> Block:
    blocks = [
        section(strong(get_title(brief, words)), get_cost(brief, words), words.say("action-withdraw-intro")),
        form.typed(form.question("reason", "stand-down-reason", words), lines=True, most=REASON),
    ]
    title, submit, close = map(words.say, ("button-withdraw-action", "submit-withdraw", "close-form"))
    return form.modal("decision.withdraw", title, blocks, submit=submit, close=close, about=brief.decision.id)


def render_withdrawn(brief: DecisionBrief, withdrawal: Withdrawal, words: Words) -> Message:
    """Render the notice that takes the place of every message about a withdrawn chair's action."""
    lead = Heading(words.say("action-withdrawn-stop" if withdrawal.had_effect else "result-withdrawn"), "🛑")
    stop = strong(words.say("hold-stop", money="yes" if involves_spending(brief) else "no"))
    reason = words.say("action-withdrawn-why", who=by_names(brief, [withdrawal.by], words))
    return compose_about(
        brief,
        words,
        lead,
        withdrawn(brief, words),
        "" if brief.decision.corrected_as else stop,
        kept(brief, words),
        *((reason, Quote(withdrawal.reason)) if withdrawal.reason else ()),
        buttons.explain(brief, words),
        facts=[get_cost(brief, words)],
    )


def list_correction_buttons(brief: DecisionBrief, words: Words) -> list[Block]:
    """Return the buttons that correct and withdraw a chair's action, if the reader may do that now."""
    if brief.outcome is None or brief.reader is None or not brief.reader.withdraws:
        return []
    correct = "button-correct-action" if brief.status.state is State.DECLINED else "title-mistake"
    return [
        buttons.about(brief, CORRECT, words.say(correct), words),
        buttons.about(brief, "decision.withdraw", words.say("button-withdraw-action"), words),
    ]


def offer_after_decline(brief: DecisionBrief, words: Words) -> list[Block]:
    """Return the row of buttons with which an officer finishes a matter whose signature was declined."""
    reader = brief.reader
    if reader is None or brief.status.state is not State.DECLINED:
        return []
    if not (reader.withdraws or reader.is_chair or reader.is_secretariat or reader.seats):
        return []
    row = list_correction_buttons(brief, words)
    if row:
        row[0] = primary(row[0])
    else:  # The signatory may only want a question answered, so a new vote is not urged.
        again = [buttons.about(brief, "decision.again", words.say("button-again"), words)]
        row = [*(again if can_start_again(brief) else ()), *offer_rescinding(brief, words)]
    return [actions("declined", *row, buttons.about(brief, "agenda.bring", words.say("button-next-agenda"), words))]
