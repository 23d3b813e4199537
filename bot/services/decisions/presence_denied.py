"""Let a member deny someone else's record that they were present, or agreed, at a meeting."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding, Refusal
from bot.services.common.fields import REASON_LIMIT, FieldErrors, check_words, clean_text
from bot.services.common.messages import announce, is_new_post, notify, refresh_notification, refresh_result
from bot.services.common.permissions import check_permission, not_met
from bot.services.common.refusals import refuse, refuse_unknown
from bot.services.common.roles import Role
from bot.services.decisions.meeting_denials import (
    copy_denial,
    find_departure,
    list_business,
    list_covered_seats,
    log_denial,
)
from bot.services.decisions.presence_counted import Counted, Counts, counted_as, list_counted_at, said_of, told_of
from bot.services.decisions.ratification import settle_answer
from bot.services.people.on_decision import SECRETARIAT
from bot.services.record.confirmation_requests import request_confirmations
from bot.services.record.disputes import check_withdrawable, dispute_of, is_stopped
from bot.services.record.objection_endings import is_minuted, is_overruled
from bot.services.record.outcomes import outcome_now
from bot.services.record.presence_denials import denials
from bot.services.record.rules_input import apply_denials, load_facts
from storage.facts import Act
from storage.facts.around_meetings import Denial, Denies
from storage.message_keys import make_key
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from bot.services.record.facts import DecisionFacts
    from storage.facts import Decision
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class Deny:
    """A denial from someone who was recorded as present or agreeing. `words` is an optional explanation."""

    act: Act
    decision: str
    said: Denies
    words: str = ""
    claim: str = ""
    """With `agreeing`, the `Claim` that says what was true."""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class Denied:
    """`disputed` says whether the decision would fall without the members who deny being counted."""

    decision: str
    ref: str
    seat: str
    disputed: bool


def deny(tx: Transaction, command: Deny) -> Denied | Refusal | FieldErrors:
    """Record a member's denial of how they were counted at a meeting, replacing any earlier one.

    The announced result stays on record. The decision is disputed if it would not stand without them. Absence
    applies to the whole meeting, and any answer that has them present withdraws it.
    """
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None:
        return refuse_unknown("no-such-decision")
    facts, person = load_facts(tx, decision), command.act.person
    recorded = counted_as(tx, facts, person)
    counted = recorded or (_find_objector(tx, decision) if command.said is Denies.NOTHING else None)
    roles = frozenset({Role.RECORDED_FOR} if counted else ())
    finding = check_permission("objection", roles, decision=decision, terms=tx.terms_on(decision), now=tx.now())
    if finding is not None or counted is None:
        return refuse(tx, "objection", finding, decision) if finding else refuse_unknown("no-recorded-vote")
    awaited = counted.seat in apply_denials(facts).presence_unsure
    if not awaited and (finding := _check_in_time(tx, decision, counted, command.said)) is not None:
        return refuse(tx, "objection", finding, decision)
    if (error := _check_answer(command, counted)) is not None:
        return FieldErrors(errors={"said": error})
    words = clean_text(command.words, lines=True)
    if (problem := check_words(words, name="words", limit=REASON_LIMIT, required=False)) is not None:
        return FieldErrors(errors={"words": problem})

    denial = _build_denial(tx, replace(command, decision=decision.id, words=words), counted)
    is_new = awaited or _is_new(tx, denial)
    is_covered = is_new and is_new_post(tx, "count-denied", decision, _name_notice(denial))
    if is_new:
        tx.add(denial)
        facts = load_facts(tx, decision)
        _process_denial(tx, facts, [denial])
        if recorded is not None:
            _refresh_notice(tx, decision, recorded)
    others = [] if denial.of_proxy else apply_to_meeting(tx, denial, is_announced=is_covered)
    if is_new:
        _announce_denial(tx, facts, denial, others)
    if denial.of_proxy:
        request_confirmations(tx, denial.meeting)
    return Denied(decision=decision.id, ref=decision.ref, seat=counted.seat, disputed=_is_disputed(tx, facts))


def _check_answer(command: Deny, counted: Counted) -> Finding | None:
    """Return a finding if the answer repeats the record, or is not one that the form now offers."""
    is_absent_already = command.said is Denies.ABSENT and counted.how is Counts.UNLISTED
    is_offered = command.said is Denies.AGREEING and command.claim in counted.other_answers
    if not is_absent_already and (is_offered or not command.claim):
        return None
    is_same = bool(command.claim) and command.claim == counted.choice
    return Finding(code="objection-same" if is_same else "objection-stale", met=False, reading="entry")


def _refresh_notice(tx: Transaction, decision: Decision, counted: Counted) -> None:
    """Update the member's own notice of how they were counted, if they have one as well as the meeting's receipt."""
    about = told_of(decision, counted)
    if tx.posted_at(make_key("counted", about, counted.person)) is not None:
        refresh_notification(tx, "counted", decision, counted.person, about, data=said_of(counted))


def _find_objector(tx: Transaction, decision: Decision) -> Counted | None:
    """Find the actor's objection on a decision that has a vote for them, or no longer counts them, to withdraw it."""
    for denial in denials(tx, decision.id):
        if denial.person == tx.act.person:
            how = Counts.BY_PROXY if denial.of_proxy else Counts.SILENT
            return Counted(meeting=denial.meeting, seat=denial.seat, person=denial.person, by="", how=how, held_at="")
    return None


def _build_denial(tx: Transaction, command: Deny, counted: Counted) -> Denial:
    return Denial(
        team=tx.team,
        id=tx.new_id(),
        meeting=counted.meeting,
        decision=command.decision,
        seat=counted.seat,
        person=counted.person,
        said=Denies.AGREEING if counted.how.is_of_proxy and command.said is Denies.ABSENT else command.said,
        words=command.words,
        at=tx.now(),
        of_proxy=counted.how.is_of_proxy or None,
        claim=str(command.claim) or None,
    )


def apply_to_meeting(tx: Transaction, denial: Denial, *, is_announced: bool = False) -> list[str]:
    """Apply a member's answer on one decision to the others at that meeting, and follow up each that it affects.

    Each changed result is announced. With `is_announced`, its reference is returned for the caller's message instead.
    """
    is_late, affected = is_minuted(tx, denial.meeting), []
    for ident in list_business(tx, denial.meeting):
        decision = tx.lock_decision(ident, exclusive=True) if ident != denial.decision else None
        if decision is None:
            continue
        facts = load_facts(tx, decision)
        changes = _list_changes(tx, facts, denial, is_late=is_late)
        if changes:
            was_stopped, before = is_stopped(tx, facts), outcome_now(tx, facts)
            copies = [copy_denial(tx, replace(denial, said=said), ident, seat) for seat, said in changes.items()]
            facts = load_facts(tx, decision)
            is_news = is_stopped(tx, facts) is not was_stopped or outcome_now(tx, facts) != before
            _process_denial(tx, facts, copies)
            if is_news and is_announced:
                affected.append(decision.ref)
            elif is_news:
                _announce_denial(tx, facts, copies[0], [])
    return affected


def _list_changes(tx: Transaction, facts: DecisionFacts, denial: Denial, *, is_late: bool) -> dict[str, Denies]:
    """Return the new answer for each of the member's seats on another decision. A late denial covers nothing new."""
    rows = [
        row for row in tx.denials(facts.decision.id) if (row.meeting, row.person) == (denial.meeting, denial.person)
    ]
    current = {row.seat: row.said for row in rows}
    changes = dict.fromkeys(() if is_late else list_covered_seats(tx, facts, denial), denial.said)
    if denial.said is Denies.ABSENT:
        if Denies.AGREEING in current.values() and is_stopped(tx, facts):
            return {}  # Replacing the objection that stops a decision could release its money.
    else:
        withdrawn = [row.seat for row in rows if _is_withdrawn_by(tx, row, denial)]
        if withdrawn and check_withdrawable(tx, facts.decision) is None:
            changes = dict.fromkeys(withdrawn, Denies.NOTHING) | changes
    return {seat: said for seat, said in changes.items() if said is not current.get(seat, Denies.NOTHING)}


def _is_withdrawn_by(tx: Transaction, earlier: Denial, denial: Denial) -> bool:
    """Return whether an answer other than absence takes back what the member said on another decision.

    Accepting that they missed a decision does not say that they were present for the others.
    """
    accepted_departure = find_departure(tx, denial) if denial.said is Denies.NOTHING else ""
    if earlier.said is Denies.ABSENT:
        return not accepted_departure
    is_same_departure = bool(accepted_departure) and accepted_departure == find_departure(tx, earlier)
    return earlier.said is Denies.AGREEING and is_same_departure


def record_absence(
    tx: Transaction, decision: Decision, seat: str, *, is_absent: bool, is_announced: bool = False
) -> list[str]:
    """Record or withdraw the absence of a member who objects to a vote that was recorded for them at a meeting.

    The caller announces the objection to that vote, and refreshes the decision's messages. `is_announced` and the
    result are as in `apply_to_meeting`.
    """
    tabled, person = tx.tabled(decision.id), tx.act.person
    if tabled is None or (is_absent and is_minuted(tx, tabled.meeting)):
        return []
    claims = [row for row in tx.denials(decision.id) if (row.meeting, row.person) == (tabled.meeting, person)]
    if not is_absent and all(row.said is not Denies.ABSENT for row in claims):
        return []
    for own_seat in [row.seat for row in claims] or [seat]:
        denial = Denial(
            team=decision.team,
            id=tx.new_id(),
            meeting=tabled.meeting,
            decision=decision.id,
            seat=own_seat,
            person=person,
            said=Denies.ABSENT if is_absent else Denies.NOTHING,
            words="",
            at=tx.now(),
        )
        tx.add(denial)
        log_denial(tx, decision.body, denial, disputed=_is_disputed(tx, load_facts(tx, decision)))
    return apply_to_meeting(tx, denial, is_announced=is_announced)


def dispute_attendance(tx: Transaction, meeting: str, seat: str, person: str) -> None:
    """Apply an officer's word that someone was never at a meeting to the decisions that have already counted them.

    A result that depends on them is disputed. Ticking them again does not undo that, as they may have arrived later.
    """
    denial = Denial(
        team=tx.team,
        id=tx.new_id(),
        meeting=meeting,
        decision="",
        seat=seat,
        person=person,
        said=Denies.ABSENT,
        words="",
        at=tx.now(),
        recorded_by=tx.act.person if tx.act.person != person else None,
    )
    apply_to_meeting(tx, denial)


def _check_in_time(tx: Transaction, decision: Decision, counted: Counted, kind: Denies) -> Finding | None:
    """Return a finding if it is too late to deny (minutes approved) or to retract a denial (matter reopened)."""
    terms = tx.terms_on(decision)
    if kind is Denies.NOTHING:
        return check_withdrawable(tx, decision)
    settled = (row for row in tx.settled_denials(counted.meeting) if (row.person, row.said) == (counted.person, kind))
    overruled = [row for row in settled if is_overruled(tx, row)]
    if any(kind is Denies.ABSENT or row.decision == decision.id for row in overruled):
        return not_met(terms, "objection-overruled", "minutes")
    approved = is_minuted(tx, counted.meeting)
    return not_met(terms, "counted-in-minutes", "minutes", ref=decision.ref) if approved else None


def _is_new(tx: Transaction, denial: Denial) -> bool:
    """Return whether a denial differs from the member's previous one. Having none counts as denying nothing."""
    last = next(
        (
            prior
            for prior in tx.denials(denial.decision)
            if (prior.meeting, prior.seat) == (denial.meeting, denial.seat)
        ),
        None,
    )
    if last is None or last.person != denial.person:
        return denial.said is not Denies.NOTHING
    return (last.said, last.claim, last.words) != (denial.said, denial.claim, denial.words or last.words)


def _is_disputed(tx: Transaction, facts: DecisionFacts) -> bool:
    dispute = dispute_of(tx, facts)
    return dispute is not None and not dispute.stands


def _process_denial(tx: Transaction, facts: DecisionFacts, stored: list[Denial]) -> None:
    """Log one member's denials, and resume any ratification that is no longer blocked."""
    decision = facts.decision
    for denial in stored:
        log_denial(tx, decision.body, denial, disputed=_is_disputed(tx, facts))
    refresh_result(tx, decision, is_announced=True)
    settle_answer(tx, facts)


def _name_notice(denial: Denial) -> str:
    denied = f"{denial.decision}:{denial.meeting}:{denial.seat}"
    return f"{denied}:{Denies.NOTHING}" if denial.said is Denies.NOTHING else denied


def _announce_denial(tx: Transaction, facts: DecisionFacts, denial: Denial, others: list[str]) -> None:
    """Tell the channel, the secretariat and the recorder once about a denial, and once about its retraction.

    Further changes of mind update those two messages. `others` has the references of the other results that it affects.
    """
    decision, about = facts.decision, _name_notice(denial)
    recorders = {counted.by for counted in list_counted_at(tx, facts, denial.meeting, denial.person)}
    said = {"person": denial.person, "seat": denial.seat, "said": denial.said.value, "words": denial.words}
    data, author = {**said, "others": others}, denial.recorded_by or denial.person
    announce(tx, "count-denied", decision, data, about=about)
    for person in sorted({*recorders, *tx.officers(decision.body, SECRETARIAT), denial.person} - {author}):
        notify(tx, "count-denied", decision, person, about, data=data)
