"""The messages to those who sign or can veto a decision, and the question of how much was already committed."""

from collections.abc import Mapping
from dataclasses import replace
from datetime import datetime

from bot.rules.facts.findings import Waiting
from bot.services.briefs.decision import DecisionBrief
from bot.services.decisions.spending_notices import OVERTAKEN
from bot.services.results.status import SUPERSEDED, State
from bot.text import Words, own, own_lines, strong
from bot.text.catalogue import choose_urgent_key
from bot.views.components import form
from bot.views.components.blocks import Block, Message, actions, asking_first, button, primary, section
from bot.views.components.form import question
from bot.views.components.message_parts import Data, renders, text_of
from bot.views.decisions import buttons
from bot.views.decisions.funding import describe_balance, describe_status
from bot.views.decisions.interests import render_interest_notes
from bot.views.decisions.layout import (
    MAX_NAME,
    Heading,
    Links,
    Part,
    Private,
    Quote,
    by_names,
    compose_about,
    get_cost,
    get_title,
)
from bot.views.decisions.next_steps import NextSteps, compute_signature_due
from bot.views.decisions.same_matter import describe_denied_links
from bot.views.decisions.spending_flags import how_much, said_by
from bot.views.decisions.status import (
    describe_hold,
    has_waiting_refusal,
    in_dispute,
    involves_spending,
    is_stopped,
    is_veto,
    name_status,
    nobody_signs,
    objections,
)
from bot.views.decisions.tallies import list_for_signatory
from bot.views.decisions.turnout import on_word
from bot.views.decisions.wording import kept, name_replaced, to_read
from storage.facts import Signature

NATURE = 1900
"""The maximum length of the proposal quoted in the request."""
MAX_REASON = 500

MAX_AMOUNT_LENGTH = 40


@renders("signature-request")
def signature_request(brief: DecisionBrief, _data: Data, words: Words) -> Message | None:
    """Ask a signatory to sign. Once that is answered or no longer needed, say so instead."""
    signature, facts = brief.signature, [get_cost(brief, words)]
    if brief.status.state is State.WITHDRAWN and (signature is None or brief.outcome is None):
        return compose_about(brief, words, words.say("signature-not-now"), *_list_standing(brief, words), facts=facts)
    if in_dispute(brief) and (signature is None or not signature.signed):
        parts = (strong(describe_hold(brief.status, words)), objections(brief, words), buttons.explain(brief, words))
        return compose_about(brief, words, words.say("signature-not-now"), *parts, facts=facts)
    is_awaited = brief.outcome is None or Waiting.SIGNATURE in brief.outcome.waiting_for
    if signature is not None and (signature.signed or is_awaited or is_veto(brief)):
        return _render_answer(brief, signature, words)
    if not is_awaited or (brief.reader is not None and not brief.reader.is_signatory):
        return compose_about(brief, words, words.say("signature-not-now"), *_list_standing(brief, words), facts=facts)
    decline = words.say("submit-veto" if is_veto(brief) else "title-decline")
    money = "yes" if involves_spending(brief) else "no"
    return compose_about(
        brief,
        words,
        Heading(_describe_deadline(brief, text_of(_data, "asked_at"), words)),
        kept(brief, words),
        *list_for_signatory(brief, words),
        render_interest_notes(brief.interest_notes, brief.decision.id, words),
        _describe_budget(brief, words),
        Quote(own_lines(brief.decision.text, NATURE, words.say("cut-here-closed"))),
        Links(to_read(brief, words)),
        *buttons.offer_papers(brief, words),
        *_list_warnings(brief, words),
        words.say("veto-why" if brief.periods.veto_until else "signature-why", money=money),
        actions(
            "signature",
            primary(_render_sign_button(brief, words)),
            buttons.about(brief, "signature.decline", decline, words),
            buttons.how_decided(brief, words),
        ),
        facts=[*facts, _describe_origin(brief, words)],
    )


def _describe_deadline(brief: DecisionBrief, asked_at: str, words: Words) -> str:
    if brief.periods.veto_until is not None:
        return words.say("veto-asked", moment=words.deadline(brief.periods.veto_until, brief.decision.zone))
    if brief.terms.channels[brief.decision.channel].alone or brief.was_urgent:
        return words.say("signature-urgent")
    due = compute_signature_due(brief, datetime.fromisoformat(asked_at) if asked_at else None)
    return words.say("signature-asked", date=words.due(due, brief.decision.zone))


def _describe_origin(brief: DecisionBrief, words: Words) -> str:
    if brief.terms.channels[brief.decision.channel].alone:
        return words.say(
            choose_urgent_key("signature-chairs-action", brief.terms),
            who=by_names(brief, [brief.decision.opened_by], words),
        )
    if brief.reached.is_planned:
        return words.say("card-proposed", who=by_names(brief, [brief.decision.opened_by], words))
    return words.say("signature-carried-by", body=own(brief.body.name, MAX_NAME))


def _describe_budget(brief: DecisionBrief, words: Words) -> Part:
    if brief.balances is None:
        return ""
    if brief.balances.is_unbudgeted:
        return words.say("balance-no-budget")
    return Private(describe_balance(brief.balances.own, words), describe_balance(brief.balances.public, words))


def _list_warnings(brief: DecisionBrief, words: Words) -> list[str]:
    """List anything unusual that a signatory should know before signing."""
    warnings = [objections(brief, words), on_word(brief, words, can_object=False), *describe_denied_links(brief, words)]
    if brief.terms.channels[brief.decision.channel].alone and brief.decision.reason:
        warnings.insert(0, words.say("signature-urgent-why", reason=own(brief.decision.reason, MAX_REASON)))
    warnings += _list_replaced(brief, words)
    if brief.rejected_as:
        warnings.append(words.say("signature-rejected-before", ref=brief.rejected_as))
    if (claim := said_by(brief)) is not None:
        who = by_names(brief, [claim.person], words)
        warnings += [words.say("signature-said", who=who, reason=own(claim.words, MAX_REASON)), how_much(brief, words)]
        warnings += [words.say("signature-unknown")] if claim.amount_pence is None else []
    return warnings


def _render_answer(brief: DecisionBrief, signature: Signature, words: Words) -> Message:
    """Show a signatory's answer. A signature or veto is final, but a signatory can sign after a decline."""
    answer = "signed" if signature.signed else "vetoed" if is_veto(brief) else "declined"
    is_mine = brief.reader is not None and brief.reader.person.id == signature.person
    facts = {"who": by_names(brief, [signature.person], words), "date": words.past(signature.at, brief.decision.zone)}
    lead = words.say("signature-answered-by-you" if is_mine else "signature-answered", answer=answer, **facts)
    details = (
        kept(brief, words),
        render_interest_notes(brief.interest_notes, brief.decision.id, words),
        _describe_budget(brief, words),
        *_list_replaced(brief, words),
        Links(to_read(brief, words)),
        *buttons.offer_papers(brief, words),
    )
    revival = NextSteps(brief, brief.outcome, words).describe_revival() if brief.outcome else ""
    again = (
        revival,
        words.say("signature-still-open"),
        *details,
        actions("signature", _render_sign_button(brief, words)),
    )
    if signature.signed and is_stopped(brief):
        return _render_stop(brief, words, lead)
    can_sign = answer == "declined" and (brief.reader is None or brief.reader.is_signatory)
    parts = (strong(describe_hold(brief.status, words)), *again) if can_sign else _list_standing(brief, words)
    return compose_about(brief, words, lead, *parts, facts=[get_cost(brief, words)])


def _list_standing(brief: DecisionBrief, words: Words) -> list[str]:
    """Tell a signatory how the decision stands now, and whether anything may be paid."""
    instruction = NextSteps(brief, brief.outcome, words).get_payment_instruction() if brief.outcome else ""
    lines = [words.say("full-stop", sentence=name_status(brief.status, words)), strong(instruction)]
    return [*lines, *(_list_replaced(brief, words) if brief.status.allows_action else ())]


def _list_replaced(brief: DecisionBrief, words: Words) -> list[str]:
    earlier, refs = brief.in_place_of, [brief.corrects] if brief.corrects else []
    if earlier is not None and not brief.decision.rescinds and (earlier.halted or earlier.in_force):
        refs = [earlier.ref, *earlier.others]
    return [words.say("signature-replaces", ref=words.listing(refs))] if refs else []


@renders("signed-disputed")
def render_spending_notice(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Tell someone who was told that spending could start that it must stop or, once that has ended, may resume."""
    lead = words.say("spending-can-resume", money="yes" if involves_spending(brief) else "no")
    return _render_permission(brief, data, words, lead)


@renders("spending-starts")
def render_replacement_notice(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Tell someone who was told to stop that spending can start under the decision that replaced that one."""
    lead = words.say("replacement-can-start", money="yes" if involves_spending(brief) else "no")
    return _render_permission(brief, data, words, lead, name_replaced(brief, words))


def _render_permission(brief: DecisionBrief, data: Data, words: Words, lead: str, *details: str) -> Message:
    if data.get(OVERTAKEN):
        return compose_about(brief, words, words.say("spending-notice-overtaken"))
    if not brief.status.allows_action or brief.outcome is None:
        return _render_stop(brief, words, buttons.explain(brief, words))
    lines = NextSteps(brief, brief.outcome, words).list_lines()
    result = words.say("full-stop", sentence=name_status(brief.status, words))
    return compose_about(brief, words, Heading(lead), result, *details, *lines, facts=[get_cost(brief, words)])


@renders("action-vote-lost")
def render_vote_lost(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Say that members have voted against the spending that a chair's action approved during their vote."""
    lead = Heading(words.say("action-vote-lost"), "⚠️")
    detail = words.say("action-vote-lost-what", ref=str(data.get("vote", "")))
    return compose_about(brief, words, lead, detail, buttons.explain(brief, words), facts=[get_cost(brief, words)])


def _render_stop(brief: DecisionBrief, words: Words, *more: Part) -> Message:
    if has_waiting_refusal(brief) and brief.status.state is not State.RESCINDED:
        lead = Heading(words.say("not-ratified-unconfirmed"), "🛑")
        return compose_about(brief, words, lead, words.say("not-ratified-unconfirmed-what"), *more)
    if brief.status.state is State.NOT_RATIFIED:
        lead = Heading(words.say("not-ratified-stop"), "🛑")
        return compose_about(brief, words, lead, strong(words.say("not-ratified-what")), *more)
    if brief.status.state in SUPERSEDED:
        key, why = f"signed-{brief.status.state}", objections(brief, words)
    elif is_stopped(brief):
        key, why = "signed-disputed", objections(brief, words)
    else:
        key, why = "signed-stopped", words.say("full-stop", sentence=name_status(brief.status, words))
    lead = Heading(words.say(key), "🛑")
    stop = strong(words.say("hold-stop", money="yes" if involves_spending(brief) else "no"))
    return compose_about(brief, words, lead, stop, why, *more, facts=[get_cost(brief, words)])


def _render_sign_button(brief: DecisionBrief, words: Words) -> Block:
    label, cost = words.say("button-task-sign"), get_cost(brief, words)
    title = words.say("sign-title-amount", amount=cost) if cost else words.say("sign-title")
    sign = buttons.about(brief, "signature.sign", label, words)
    return asking_first(sign, title, words.say("sign-sure"), label, words.say("close-form"))


@renders("signatory-missing")
def signatory_missing(brief: DecisionBrief, _data: Data, words: Words) -> Message | None:
    """Tell the Chair, and those who appoint signatories, that no one can sign. None once someone can."""
    if brief.signing.unsigned is None or in_dispute(brief):
        return None
    can_appoint = brief.reader is not None and brief.reader.person.id in brief.signing.unsigned.people
    row = [actions("appoint", button("members.appoint", words.say("button-appoint"), brief.body.id))]
    parts = (nobody_signs(brief, words), *(row if can_appoint else ()))
    return compose_about(brief, words, Heading(words.say("signatory-missing")), *parts, facts=[get_cost(brief, words)])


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
