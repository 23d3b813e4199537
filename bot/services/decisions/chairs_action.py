"""Refuse or hold a chair's action in which the Chair may have a conflict, and withdraw one that was taken."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace
from datetime import datetime
from functools import partial

from bot.rules.facts.findings import Finding, Refusal, Result
from bot.rules.facts.record import Channel
from bot.services.checks.permissions import not_met
from bot.services.decisions.form_data import OpenDecision, as_kept
from bot.services.decisions.reopening import list_everybody
from bot.services.decisions.signature import REQUEST
from bot.services.interests.suggestions import bearing
from bot.services.matters.interests import list_interests
from bot.services.participants.decision_roles import find_urgent_seat
from bot.services.participants.presiding import presiding_over
from bot.services.participants.seats import signing_under
from bot.services.results.earlier_matters import Links, describe_occasion, find_occasion
from bot.services.results.outcomes import get_closing_order, outcome_now
from bot.services.results.rules_input import load_facts
from bot.services.results.withdrawals import WITHDRAWN
from bot.services.shared_writes.matter_questions import list_reviewers, raise_question
from bot.services.shared_writes.messages import announce, notify
from bot.services.shared_writes.refusals import refuse_in
from storage.facts import Body, Conflict, Decision, DecisionState
from storage.facts.matter_questions import MatterQuestion
from storage.message_keys import make_key
from storage.queries.inbox import service_result
from storage.transaction import Transaction


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ActionHeld:
    """The chair's action is taken once `asked` confirms that it is a different matter."""

    question: str
    asked: str


@dataclass(frozen=True, slots=True, kw_only=True)
class DeniedLink:
    """An earlier matter in which the person who took a chair's action has a conflict, and which it is not part of."""

    earlier: Mapping[str, str]
    denied: bool
    reviewed_by: str
    same: bool | None
    """What the reviewer said, or None if no one has."""


def check_not_ruled_out(tx: Transaction, body: Body, matters: Iterable[str], person: str) -> Finding | None:
    """Return why a person may not take chair's action on these matters, or None if no ruling keeps them out."""
    for matter in matters:
        if any(interest.declared_by == person and interest.recuses for interest in list_interests(tx, matter)):
            terms, decisions = tx.terms(body.terms), tx.matter_decisions(matter)
            if decisions:
                return not_met(terms, "recused-on-matter", "conflicts", ref=decisions[-1].ref)
            return not_met(terms, "recused-on-agenda-item", "conflicts")
    return None


def hold_action(tx: Transaction, body: Body, form: OpenDecision, links: Links) -> ActionHeld | Refusal | None:
    """Ask someone else to confirm that a chair's action is a different matter. Return None if no one needs to."""
    questions = filter(None, map(partial(tx.get, MatterQuestion), form.confirmed))
    cleared = (find_occasion(tx, question.earlier) for question in questions if question.same is False)
    confirmed = {occasion.matter for occasion in cleared if occasion}
    waiting = [doubt for doubt in links.doubts if doubt.needs_confirming and doubt.earlier.id not in confirmed]
    if not waiting:
        return None
    if not all(list_reviewers(tx, body, doubt.earlier.occasion) for doubt in waiting):
        return refuse_in(tx, "decision", not_met(tx.terms(body.terms), "no-one-to-confirm", "conflicts"), body=body.id)
    question = raise_question(tx, body, waiting[0], form.act.person, form=as_kept(form))
    return ActionHeld(question=question.id, asked=question.asked)


def attach_confirmations(tx: Transaction, form: OpenDecision, decision: Decision) -> None:
    """Link to the decision, and log, the answers that confirmed it as a different matter."""
    for question in form.confirmed:
        tx.update(MatterQuestion, question, later=decision.id)
        tx.log(decision.body, "slack:matter:confirmed", {"question": question}, decision=decision.id)


def list_denied_links(tx: Transaction, decision: Decision) -> tuple[DeniedLink, ...]:
    """Return what members and signatories are shown about a chair's action. No confidential title is included."""
    if decision.channel is not Channel.URGENT:
        return ()
    return tuple(
        DeniedLink(
            earlier=describe_occasion(tx, earlier, ""),
            denied=question.denied,
            reviewed_by=question.answered_by or "",
            same=question.same,
        )
        for question in tx.all(MatterQuestion, body=decision.body, later=decision.id)
        if question.conflicted and (earlier := find_occasion(tx, question.earlier)) is not None
    )


def find_rejection(tx: Transaction, decision: Decision) -> str:
    """Return the reference of the earlier decision that rejected a chair's action's matter, or "".

    A rejection is ignored if members have carried the matter since.
    """
    if decision.channel is not Channel.URGENT:
        return ""
    for earlier in sorted(tx.matter_decisions(decision.matter), key=get_closing_order, reverse=True):
        is_earlier = get_closing_order(earlier) < get_closing_order(decision)
        outcome = outcome_now(tx, load_facts(tx, earlier)) if is_earlier else None
        if outcome is not None and outcome.result in (Result.LOST, Result.NOT_RATIFIED):
            return earlier.ref
        if outcome is not None and outcome.result is Result.CARRIED and earlier.channel is not Channel.URGENT:
            break
    return ""


def declare_registered_interests(tx: Transaction, decision: Decision, now: datetime) -> None:
    """Declare each of the decider's registered interests that a chair's action names, for someone else to rule on."""
    terms = tx.terms_on(decision)
    seat = find_urgent_seat(terms, decision, tx.electorate(decision.id))
    person, named = decision.opened_by, bearing(tx.interests(decision.body), tx, decision, now)
    registered = dict.fromkeys((interest.kind, interest.nature) for interest in named if interest.person == person)
    declared = {(entry.kind, entry.nature) for entry in tx.conflicts(decision.id) if entry.declared_by == person}
    for kind, nature in (interest for interest in registered if seat and interest not in declared):
        conflict = Conflict(
            team=decision.team,
            id=tx.new_id(),
            decision=decision.id,
            seat=seat or "",
            declared_by=decision.opened_by,
            kind=kind,
            nature=nature,
            declared_at=now,
        )
        asked = presiding_over(tx, decision, terms, conflict).person
        tx.add(replace(conflict, asked=asked))
        data = {"conflict": conflict.id, "of_seat": conflict.seat, "asked": asked}
        tx.log(decision.body, "slack:conflict:brought", data, decision=decision.id)


def told_before(tx: Transaction, before: tuple[Decision, ...]) -> dict[str, object]:
    """Return the latest earlier decision on the matter with its current result, for the message to members."""
    newest = next((past for past in before if past.current_state is not DecisionState.WITHDRAWN), None)
    if newest is None:
        return {}
    outcome = outcome_now(tx, load_facts(tx, newest))
    return {"before": newest.ref, "ended": outcome.result.value if outcome else "open"}


def withdraw_action(
    tx: Transaction, decision: Decision, *, by: str, reason: str, corrected_as: str = "", at: datetime | None = None
) -> None:
    """Withdraw a chair's action. The caller holds its lock, and has called `check_action_withdrawal`.

    `corrected_as` is the reference of the chair's action that was taken in its place. `at` is when it was first
    withdrawn, if a restore lost that.
    """
    replacement = {"corrected_as": corrected_as} if corrected_as else {}
    facts = {"withdrawn_at": at or tx.now(), "withdrawn_by": by, "withdrawn_reason": reason, **replacement}
    tx.update_decision(decision.id, hold=None, **facts)  # No meeting needs to confirm it any longer.
    data = {"ref": decision.ref, "by": by, "reason": tx.text(reason), **replacement}
    tx.log(decision.body, WITHDRAWN, data, decision=decision.id)
    withdrawn = tx.decision(decision.id) or decision
    _tell_everyone(tx, withdrawn, by)


def _tell_everyone(tx: Transaction, decision: Decision, by: str) -> None:
    """Send a new message, because no one is notified when an earlier one changes. Signatories lose their buttons."""
    signature, named = tx.signature(decision.id), signing_under(tx, decision.body, tx.terms_on(decision))
    asked = (person for person in named if tx.posted_at(make_key(REQUEST, decision.id, person)) is not None)
    signatories = {*asked, *([signature.person] if signature else [])}
    about = f"{decision.id}:withdrawn"
    announce(tx, "urgent-decided", decision, about=about)
    for person in sorted({*list_everybody(tx, decision), decision.opened_by, *signatories} - {by}):
        notify(tx, "urgent-decided", decision, person, about)
