"""The chair's steps after a vote closes: give or decline the casting vote, or let it lapse, and confirm the result."""

from dataclasses import dataclass, replace
from datetime import datetime

from bot.rules.conduct.meetings import may_give_casting_vote
from bot.rules.facts.findings import Finding, Outcome, Refusal, Result, Waiting
from bot.rules.facts.record import CastingEnd, Choice
from bot.rules.terms.parts import Terms
from bot.services.checks.fields import REASON_LIMIT, FieldErrors, check_words, clean_text
from bot.services.checks.permissions import Role, check_permission, check_timing, not_met
from bot.services.participants.presiding import Presider, presider
from bot.services.results.facts import CASTING_ENDS, DecisionFacts
from bot.services.results.outcomes import A_WORD, opened_again, outcome_now, overtaken
from bot.services.results.rules_input import load_facts
from bot.services.results.status import is_awaiting_chair, wants_confirmation
from bot.services.results.ties import (
    compute_casting_deadline,
    find_casting_deadline,
    find_casting_end,
    find_casting_voter,
    is_awaiting_ruling,
    is_tie_in_doubt,
    is_tied_as_recorded,
)
from bot.services.shared_writes.confirmations import (
    request_action_confirmation,
    request_confirmations,
    request_rule_confirmations,
)
from bot.services.shared_writes.messages import refresh_notification, refresh_result, send_request
from bot.services.shared_writes.refusals import refuse, refuse_unknown
from storage.facts import Act, Decision, Step, StepKind
from storage.queries.inbox import service_result
from storage.transaction import Transaction

CASTING_EVENTS = {
    StepKind.CASTING: "slack:casting:given",
    StepKind.CASTING_DECLINED: "slack:casting:declined",
    StepKind.CASTING_LAPSED: "clock:casting:lapsed",
    StepKind.CASTING_NO_VOTER: "clock:casting:no-voter",
}
"""The audit log entry for each step that follows a tie."""


@dataclass(frozen=True, slots=True, kw_only=True)
class GiveCastingVote:
    """A request to give the casting vote for or against. To give neither, use `DeclineCastingVote`."""

    act: Act
    decision: str
    choice: Choice


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class CastingGiven:
    decision: str
    ref: str
    seat: str
    choice: Choice
    result: Result


@dataclass(frozen=True, slots=True, kw_only=True)
class DeclineCastingVote:
    act: Act
    decision: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class CastingDeclined:
    decision: str
    ref: str
    result: Result


@dataclass(frozen=True, slots=True, kw_only=True)
class EndTie:
    act: Act
    decision: str


@dataclass(frozen=True, slots=True, kw_only=True)
class ConfirmResult:
    """A request to confirm a result. `note` is an optional remark for the record on how the vote was taken."""

    act: Act
    decision: str
    note: str = ""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class Confirmed:
    decision: str
    ref: str


@dataclass(frozen=True, slots=True, kw_only=True)
class PresiderQuery:
    """Asks whether the requester may now take the chair's step `kind`: the casting vote or the confirmation."""

    act: Act
    decision: str
    kind: StepKind


def not_asked(tx: Transaction, query: PresiderQuery) -> Refusal | None:
    """Return why the requester cannot give the casting vote or confirm the result now, or None if they can."""
    decision = tx.decision(query.decision)
    if decision is None:
        return refuse_unknown("no-such-decision")
    facts = load_facts(tx, decision)
    if query.kind is StepKind.CASTING:
        answer = _check_casting_voter(tx, facts, tx.now())
        return None if isinstance(answer, Presider) else Refusal(finding=answer)
    finding = _check_confirmation(tx, facts, presider(tx, decision, tx.terms_on(decision)), tx.now())
    return None if finding is None else Refusal(finding=finding)


def ask_to_confirm(tx: Transaction, decision: Decision, terms: Terms, outcome: Outcome | None) -> None:
    """Ask a second person to confirm what was recorded, or else the chair to confirm the vote, if the terms say so."""
    is_waiting = outcome is not None and Waiting.CONFIRMATION in outcome.waiting_for
    if outcome is not None and outcome.unchecked_rules:
        request_rule_confirmations(tx, tx.decision(decision.id) or decision)
    elif is_waiting and (tabled := tx.tabled(decision.id)):
        request_confirmations(tx, tabled.meeting)
    elif is_waiting:
        request_action_confirmation(tx, tx.decision(decision.id) or decision)
    elif awaits_chair(tx, decision, terms, outcome) and (presiding := presider(tx, decision, terms)) is not None:
        send_request(tx, "confirmation-request", decision, [presiding.person])


def awaits_chair(tx: Transaction, decision: Decision, terms: Terms, outcome: Outcome | None) -> bool:
    """Return whether the terms require the chair's confirmation, and it is due. An unconfirmed record comes first."""
    return wants_confirmation(terms, outcome) and is_awaiting_chair(terms, outcome, tx.steps(decision.id))


def ask_for_casting_vote(tx: Transaction, tie: Decision) -> bool:
    """Request the casting vote on a waiting tie. If it cannot be given, end the tie and return True."""
    decision = tx.lock_decision(tie.id, exclusive=True) or tie
    facts, now = load_facts(tx, decision), tx.now()
    if not is_tied_as_recorded(tx, facts):  # Another transaction has ended it.
        return False
    # An earlier release asked without a deadline, and such a tie must not be given one.
    if decision.casting_until is None and not tx.status_messages(decision.id, "casting-request"):
        deadline = compute_casting_deadline(tx, facts, now)
        tx.update_decision(decision.id, casting_until=deadline)
        facts = replace(facts, decision=replace(decision, casting_until=deadline))
    return _ask_or_end(tx, facts, now, announced=True)


def is_tie_due(tx: Transaction, decision: Decision, now: datetime) -> bool:
    """Return whether a decision is a waiting tie that must end now without a casting vote. Read-only."""
    facts = _load_waiting_tie(tx, decision)
    return facts is not None and find_casting_end(tx, facts, now) is not None


def end_due_tie(tx: Transaction, command: EndTie) -> bool:
    """End a waiting tie whose casting vote has lapsed, or that no one can give. Return whether it ended.

    Otherwise ask the person who has the casting vote now, unless they have been asked already.
    """
    decision = tx.lock_decision(command.decision, exclusive=True)
    facts = None if decision is None else _load_waiting_tie(tx, decision)
    return facts is not None and _ask_or_end(tx, facts, tx.now(), announced=False)


def review_ties(tx: Transaction, meeting: str) -> None:
    """Apply `end_due_tie` to a meeting's ties, after it has closed or its attendance has changed."""
    for tabled in tx.tabled_at(meeting):
        decision = tx.decision(tabled.decision)
        if decision is not None and _may_be_tie(decision):
            end_due_tie(tx, EndTie(act=tx.act, decision=decision.id))


def _may_be_tie(decision: Decision) -> bool:
    """Return False if the announced result rules a waiting tie out, which saves loading the facts."""
    return decision.outcome is not None and not decision.outcome.waiting_for.isdisjoint(A_WORD)


def _load_waiting_tie(tx: Transaction, decision: Decision) -> DecisionFacts | None:
    if not _may_be_tie(decision) or not tx.terms_on(decision).tie.casting_vote:
        return None
    facts = load_facts(tx, decision)
    return facts if is_tied_as_recorded(tx, facts) else None


def _ask_or_end(tx: Transaction, facts: DecisionFacts, now: datetime, *, announced: bool) -> bool:
    """Ask for the casting vote on a waiting tie, or end the tie and return True."""
    decision, deadline = facts.decision, find_casting_deadline(tx, facts)
    if deadline is not None and deadline != decision.casting_until:
        tx.update_decision(decision.id, casting_until=deadline)
    if (why := find_casting_end(tx, facts, now)) is not None:
        end_tie(tx, facts, why, min(now, deadline or now))
        return True
    if not opened_again(tx, decision) and (voter := find_casting_voter(tx, facts)) is not None:
        send_request(tx, "casting-request", decision, [voter.person])
        if not announced:  # The card and the result name the person who has the casting vote.
            refresh_result(tx, decision)
    return False


def end_tie(
    tx: Transaction,
    facts: DecisionFacts,
    why: CastingEnd,
    at: datetime,
    *,
    by: Presider | None = None,
) -> Result:
    """Record that a tie ended without a casting vote."""
    decision = facts.decision
    kind = next(kind for kind, end in CASTING_ENDS.items() if end is why)
    seat, person = (by.seat, by.person) if by else ("", "")
    tx.add(Step(team=decision.team, decision=decision.id, kind=kind, seat=seat, person=person, at=at))
    if person:
        refresh_notification(tx, "casting-request", decision, person, decision.id)
    result = read_tie_result(tx, decision)
    tx.log(decision.body, CASTING_EVENTS[kind], {"seat": seat, "result": result.value}, decision=decision.id)
    return result


def read_tie_result(tx: Transaction, decision: Decision) -> Result:
    """Return what a tie has come to, after the steps that are stored so far."""
    outcome = outcome_now(tx, load_facts(tx, decision))
    return outcome.result if outcome else Result.TIED


def give_casting_vote(tx: Transaction, command: GiveCastingVote) -> CastingGiven | Refusal:
    """Record the casting vote on a tie. The announced outcome stays stored, and the current one is derived."""
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None:
        return refuse_unknown("no-such-decision")
    facts = load_facts(tx, decision)
    voter = _admit_casting_voter(tx, facts)
    if isinstance(voter, Refusal):
        return voter
    if command.choice is Choice.FOR and is_tie_in_doubt(tx, facts):
        return refuse(tx, "casting", not_met(tx.terms_on(decision), "tie-in-doubt", "conflicts"), decision)

    tx.add(replace(_build_step(tx, decision, StepKind.CASTING, voter, tx.now()), choice=command.choice))
    data = {"seat": voter.seat, "choice": command.choice.value}
    tx.log(decision.body, CASTING_EVENTS[StepKind.CASTING], data, decision=decision.id)
    refresh_notification(tx, "casting-request", decision, voter.person, decision.id)
    result = read_tie_result(tx, decision)
    return CastingGiven(decision=decision.id, ref=decision.ref, seat=voter.seat, choice=command.choice, result=result)


def decline_casting_vote(tx: Transaction, command: DeclineCastingVote) -> CastingDeclined | Refusal:
    """Record that the person who has the casting vote will not use it, so that the proposal is not carried."""
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None:
        return refuse_unknown("no-such-decision")
    facts = load_facts(tx, decision)
    voter = _admit_casting_voter(tx, facts)
    if isinstance(voter, Refusal):
        return voter
    result = end_tie(tx, facts, CastingEnd.DECLINED, tx.now(), by=voter)
    return CastingDeclined(decision=decision.id, ref=decision.ref, result=result)


def _admit_casting_voter(tx: Transaction, facts: DecisionFacts) -> Presider | Refusal:
    """Return the actor if they have the casting vote now. If the tie should have ended already, end it and refuse."""
    answer = _check_casting_voter(tx, facts, tx.now())
    if isinstance(answer, Presider):
        return answer
    if answer.code == "casting-ended":
        end_due_tie(tx, EndTie(act=tx.act, decision=facts.decision.id))
    return refuse(tx, "casting", answer, facts.decision)


def _check_casting_voter(tx: Transaction, facts: DecisionFacts, now: datetime) -> Presider | Finding:
    """Return the actor if they may give or decline the casting vote now, and otherwise the reason why not."""
    decision, terms = facts.decision, tx.terms_on(facts.decision)
    if (finding := check_timing("casting", decision, now) or _check_tie(tx, facts, now)) is not None:
        return finding
    voter = find_casting_voter(tx, facts)
    finding = _check_presiding(tx, "casting", facts, voter, now)
    if finding is not None or voter is None:
        return finding or not_met(terms, "not-the-casting-voter", "tie", presiding="")
    must_wait = is_awaiting_ruling(tx, facts, voter)
    return not_met(terms, "casting-awaits-ruling", "conflicts") if must_wait else voter


def _check_tie(tx: Transaction, facts: DecisionFacts, now: datetime) -> Finding | None:
    """Return why a closed decision is not waiting for a casting vote, or None if it is."""
    decision, terms = facts.decision, tx.terms_on(facts.decision)
    if not terms.tie.casting_vote:
        return may_give_casting_vote(terms, by=None, tied=False)
    outcome = outcome_now(tx, facts)
    tied = is_tied_as_recorded(tx, facts)
    if (why := find_casting_end(tx, facts, now) if tied else facts.casting_ended) is not None:
        return not_met(terms, "casting-ended", "tie", why=why.value)
    if facts.recorded_casting is not None:
        return not_met(terms, "casting-to-confirm", "tie")
    if facts.casting is not None:
        return not_met(terms, "casting-given", "tie", choice=facts.casting.choice.value if facts.casting.choice else "")
    if tied:
        return overtaken(tx, decision, "tie")
    return not_met(terms, "no-tie-to-break", "tie", ref=decision.ref, result=outcome.result.value if outcome else "")


def confirm_result(tx: Transaction, command: ConfirmResult) -> Confirmed | Refusal | FieldErrors:
    """Record the chair's confirmation that the vote was properly taken. This does not change the result."""
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None:
        return refuse_unknown("no-such-decision")
    now = tx.now()
    terms = tx.terms_on(decision)
    facts = load_facts(tx, decision)
    presiding = presider(tx, decision, terms)
    finding = _check_confirmation(tx, facts, presiding, now)
    if finding is not None or presiding is None:
        fallback = not_met(terms, "not-the-confirmer", "confirmation", presiding="")
        return refuse(tx, "confirmation", finding or fallback, decision)
    note = clean_text(command.note, lines=True)
    if (problem := check_words(note, name="note", limit=REASON_LIMIT, required=False)) is not None:
        return FieldErrors(errors={"note": problem})

    step = _build_step(tx, decision, StepKind.CONFIRMED, presiding, now)
    tx.add(replace(step, words=note))
    data = {"seat": presiding.seat, "note": tx.text(note) if note else None}
    tx.log(decision.body, "slack:result:confirmed", data, decision=decision.id)

    refresh_notification(tx, "confirmation-request", decision, command.act.person, decision.id)
    return Confirmed(decision=decision.id, ref=decision.ref)


def confirmation_of(facts: DecisionFacts) -> Step | None:
    """Return the step in which the chair confirmed the result, or None."""
    return next((step for step in facts.steps if step.kind is StepKind.CONFIRMED), None)


def _check_confirmation(
    tx: Transaction, facts: DecisionFacts, presiding: Presider | None, now: datetime
) -> Finding | None:
    """Return why the actor cannot confirm the result now, or None if they can."""
    if (early := check_timing("confirmation", facts.decision, now)) is not None:
        return early
    terms, step = tx.terms_on(facts.decision), confirmation_of(facts)
    if step is not None:
        return not_met(terms, "already-confirmed", "confirmation", person=step.person)
    if not awaits_chair(tx, facts.decision, terms, facts.decision.outcome):
        return not_met(terms, "no-confirmation-wanted", "confirmation", ref=facts.decision.ref)
    return _check_presiding(tx, "confirmation", facts, presiding, now)


def _check_presiding(
    tx: Transaction, act: str, facts: DecisionFacts, presiding: Presider | None, now: datetime
) -> Finding | None:
    """Return a finding if the actor is not in the chair, or if the act is not allowed at this stage."""
    decision = facts.decision
    is_presiding = presiding is not None and presiding.person == tx.act.person
    roles = frozenset({Role.PRESIDING} if is_presiding else ())
    chair = presiding.person if presiding else ""
    return check_permission(act, roles, decision=decision, terms=tx.terms_on(decision), now=now, presiding=chair)


def _build_step(tx: Transaction, decision: Decision, kind: StepKind, presiding: Presider, now: datetime) -> Step:
    return Step(
        team=decision.team,
        decision=decision.id,
        kind=kind,
        seat=presiding.seat,
        person=tx.act.person,
        at=now,
    )
