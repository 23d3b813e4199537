"""Announce a chair's action, and render the screens that check, correct or withdraw one."""

from collections.abc import Mapping

from bot.services.briefs.decision import DecisionBrief
from bot.services.decisions.opening import ActionChecked
from bot.services.results.status import NOT_FINAL, State
from bot.services.results.withdrawals import Withdrawal
from bot.text import Words, own, own_lines, strong
from bot.text.catalogue import choose_urgent_key
from bot.views.components import form
from bot.views.components.blocks import (
    Block,
    Message,
    actions,
    header,
    message,
    paragraph,
    primary,
    quote,
    rich,
    section,
    spaced,
)
from bot.views.components.message_parts import remove_repeated_vote, renders, text_of
from bot.views.decisions import buttons
from bot.views.decisions.card import card, history, name_cost_confirmer
from bot.views.decisions.consensus import can_start_again
from bot.views.decisions.funding import describe_balance
from bot.views.decisions.layout import (
    MAX_NAME,
    MAX_TITLE,
    Heading,
    Quote,
    by_names,
    compose_about,
    get_cost,
    get_title,
    join_facts,
)
from bot.views.decisions.own_vote import has_answered
from bot.views.decisions.same_matter import describe_denied_links, offer_rescinding
from bot.views.decisions.status import involves_spending, name_status
from bot.views.decisions.wording import REASON, by_name, kept, reason_kept, running, to_read, what_follows, withdrawn
from bot.views.votes.reminders import render_request

CHECK, CORRECT = "decision.take-action", "decision.correct-action"

MAX_URGENCY_REASON, TEXT = 500, 2900
TITLE = 150
_NOT_IN_EFFECT = {
    **dict.fromkeys((State.RULING, State.SIGNATURE), "urgent-proposed"),
    **dict.fromkeys((State.INVALID, State.INQUORATE, State.NOT_CARRIED), "urgent-fallen"),
}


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
    if not (reader.withdraws or reader.is_chair or reader.starts_for_chair or reader.is_secretariat or reader.seats):
        return []
    row = list_correction_buttons(brief, words)
    if row:
        row[0] = primary(row[0])
    else:  # The signatory may only want a question answered, so a new vote is not urged.
        again = [buttons.about(brief, "decision.again", words.say("button-again"), words)]
        row = [*(again if can_start_again(brief) else ()), *offer_rescinding(brief, words)]
    return [actions("declined", *row, buttons.about(brief, "agenda.bring", words.say("button-next-agenda"), words))]


@renders("card")
def announced(brief: DecisionBrief, _data: Mapping[str, object], words: Words) -> Message:
    """Render a decision's main channel message: the announcement of a chair's action, or else the vote card."""
    return urgent(brief, {}, words) if _is_chairs_action(brief) else card(brief, words)


@renders("matter-told")
def render_private_copy(brief: DecisionBrief, _data: Mapping[str, object], words: Words) -> Message | None:
    """Give a member the whole of a confidential decision. It has no turnout, since it is not updated on each vote."""
    if brief.withheld:
        return None
    if not running(brief):
        return announced(brief, {}, words)
    if brief.decision.confidential is None and has_answered(brief):  # It was made public after they had voted.
        return None
    request = render_request(
        brief, words, heading=words.say("card-confidential-title") if brief.decision.confidential else ""
    )
    return remove_repeated_vote(request, brief, _data)


def _is_chairs_action(brief: DecisionBrief) -> bool:
    return brief.terms.channels[brief.decision.channel].alone and brief.decision.current_state == "closed"


@renders("urgent-decided")
def urgent(brief: DecisionBrief, data: Mapping[str, object], words: Words) -> Message:
    """Announce a chair's action to the channel and to each member. Every copy is updated when it is signed."""
    heading, title = _name_action(brief, words), own(brief.decision.title, TITLE)
    facts = join_facts(get_cost(brief, words), words.say("urgent-by", who=by_name(brief, brief.decision.opened_by)))
    facts = join_facts(facts, name_cost_confirmer(brief, words))
    text = own_lines(brief.decision.text, TEXT, words.say("cut-here-closed"))
    reason = own(brief.decision.reason, MAX_URGENCY_REASON)
    notes = [
        to_read(brief, words),
        _describe_confidentiality(brief, words),
        words.say("action-corrects", ref=brief.corrects) if brief.corrects else "",
        _describe_earlier_vote(data, words),
        *describe_denied_links(brief, words),
    ]
    notes = [line for line in (*notes, *_describe_progress(brief, words)) if line]
    blocks = [header(heading), section(strong(title), facts)]
    blocks += [rich(quote(text))] if text else []
    blocks += [rich(paragraph(words.say("urgent-why")), quote(reason))] if reason else []
    blocks += [rich(*map(paragraph, spaced(notes)))] if notes else []
    why = f"{words.say('urgent-why')} {reason}" if reason else ""
    lines = [
        words.say("colon", label=heading.lstrip("⏳❌ "), said=title),
        facts,
        text,
        why,
        *notes,
        brief.decision.ref,
    ]
    if brief.decision.confidential is not None:
        lines = [
            words.say("colon", label=heading.lstrip("⏳❌ "), said=brief.decision.ref),
            _describe_confidentiality(brief, words),
        ]
    return message(
        lines, [*blocks, *buttons.offer_papers(brief, words), buttons.explain(brief, words)], footer=brief.decision.ref
    )


def _name_action(brief: DecisionBrief, words: Words) -> str:
    """Return the headline, unless it would hide that this is a chair's action which has not taken effect."""
    status = brief.status
    if key := _NOT_IN_EFFECT.get(status.state):
        return words.say(choose_urgent_key(key, brief.terms))
    headline = name_status(status, words)
    return f"⏳ {headline}" if status.state in NOT_FINAL else headline


def _describe_confidentiality(brief: DecisionBrief, words: Words) -> str:
    if brief.decision.confidential is None:
        return ""
    return words.say(
        "card-withheld" if brief.withheld else "card-confidential", reason=reason_kept(brief.decision.confidential)
    )


def _describe_progress(brief: DecisionBrief, words: Words) -> list[str]:
    """Say what the action still needs or, if it needs nothing more, who signed it."""
    return [*([] if brief.status.steps else history(brief, words)), what_follows(brief, words)]


def _describe_earlier_vote(data: Mapping[str, object], words: Words) -> str:
    """Say that members are voting on the same matter, or how their vote ended. Return "" if there was none."""
    ref, ended = text_of(data, "before"), text_of(data, "ended")
    if not ref:
        return ""
    if ended == "open":
        return words.say("urgent-while", ref=ref)
    return words.say("urgent-before", ref=ref, result=words.say(f"result-{ended}"))
