"""Withdraw an interest that was declared in error, with the agreement of whoever rules on it."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Any

from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Ruling
from bot.services.common.permissions import not_met
from bot.services.common.refusals import refuse_unknown
from bot.services.conflicts.ruling import check_can_rule, record_and_tell
from bot.services.conflicts.subjects import Subject, load_subject
from bot.services.decisions.matter_interests import request_rulings
from bot.services.matters.interests import find_entry, find_interest, get_interest_id, list_entries
from bot.services.matters.shared_interests import (
    list_part_matters,
)
from bot.services.people.presiding import choose_ruler
from storage.facts import Act, Conflict, InError, ItemConflict
from storage.queries.inbox import service_result
from storage.transaction import Transaction

_ALREADY = {InError.AGREED: "interest-withdrawn", InError.REFUSED: "interest-stands"}


@dataclass(frozen=True, slots=True, kw_only=True)
class WithdrawInterest:
    """`conflict` is the ID of the interest's entry on any occasion of the matter."""

    act: Act
    conflict: str


@dataclass(frozen=True, slots=True, kw_only=True)
class AnswerWithdrawal:
    act: Act
    conflict: str
    agree: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class WithdrawableQuery:
    act: Act
    conflicts: tuple[str, ...]


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class InterestWithdrawal:
    """How the request stands. While it is open, `asked` must answer it, and is None if no one can."""

    state: InError
    asked: str | None = None


def withdraw_interest(tx: Transaction, command: WithdrawInterest) -> InterestWithdrawal | Refusal:
    """Ask to withdraw the actor's own interest. It applies, with any ruling, until whoever rules has agreed.

    If the terms let members decide for themselves, it is withdrawn at once.
    """
    named = find_entry(tx, command.conflict)
    if named is None or not _is_own(named, command.act.person):
        return refuse_unknown("no-such-offer")
    entry = find_open_entry(tx, named) or named
    subject = load_subject(tx, entry)
    entry, matter = find_entry(tx, entry.id) or entry, subject.record.matter
    state = find_interest(tx, matter, entry).in_error
    if state in _ALREADY:
        return subject.refuse("in-error", not_met(subject.terms, _ALREADY[state], "conflicts"))
    if subject.check_open(entry) is not None:
        return subject.refuse("in-error", not_met(subject.terms, "interest-business-over", "conflicts"))
    if subject.terms.conflicts.members_decide:
        return _withdraw(tx, subject, entry)
    if state is None:
        _mark(tx, subject, entry, InError.ASKED)
        request_rulings(tx, matter)
    return InterestWithdrawal(state=InError.ASKED, asked=choose_ruler(subject.load_occasion(), entry).person)


def answer_withdrawal(tx: Transaction, command: AnswerWithdrawal) -> InterestWithdrawal | Refusal:
    """Agree or refuse. Agreement has the effect of a ruling that the member can vote, and is final."""
    entry = find_entry(tx, command.conflict)
    if entry is None:
        return refuse_unknown("no-such-offer")
    subject = load_subject(tx, entry)
    entry = find_entry(tx, entry.id) or entry
    finding = check_can_rule(tx, subject, entry)
    if finding is None and entry.in_error is not InError.ASKED:
        finding = not_met(subject.terms, "interest-stands", "conflicts")
    if finding is not None:
        return subject.refuse("ruling", finding)
    if command.agree:
        return _withdraw(tx, subject, entry)
    subject.tell_member(_mark(tx, subject, entry, InError.REFUSED), None)
    request_rulings(tx, subject.record.matter)
    return InterestWithdrawal(state=InError.REFUSED)


def list_withdrawable(tx: Transaction, query: WithdrawableQuery) -> frozenset[str]:
    """Return those of the entries that the actor can ask to withdraw now, one for each interest."""
    by_interest: dict[str, str] = {}
    for conflict in query.conflicts:
        entry = find_entry(tx, conflict)
        if entry is None or not _is_own(entry, query.act.person):
            continue
        open_entry = find_open_entry(tx, entry)
        if open_entry is not None and open_entry.in_error is None:
            by_interest.setdefault(get_interest_id(entry), entry.id)
    return frozenset(by_interest.values())


def _is_own(entry: Conflict | ItemConflict, person: str) -> bool:
    return entry.declared_by == person and entry.raised_by is None


def find_open_entry(tx: Transaction, entry: Conflict | ItemConflict) -> Conflict | ItemConflict | None:
    """Return an entry of the same interest that can still be ruled on, preferring the latest vote's.

    The matter in which it was declared comes first, so an interest in a heading is withdrawn from all its parts.
    """
    interest = get_interest_id(entry)
    sources = (find_entry(tx, interest) or entry, entry)
    matters = dict.fromkeys(load_subject(tx, source, lock=False).record.matter for source in sources)
    entries = (other for matter in matters for other in reversed(list_entries(tx, matter, interest)))
    return next((other for other in entries if load_subject(tx, other, lock=False).check_open(other) is None), None)


def _withdraw(tx: Transaction, subject: Subject[Any], entry: Conflict | ItemConflict) -> InterestWithdrawal:
    entry = _mark(tx, subject, entry, InError.AGREED)
    effect = subject.apply_ruling(entry, Ruling.TAKE_PART)
    interest = get_interest_id(entry)
    for matter in list_part_matters(tx, subject.record.matter):
        for shared in list_entries(tx, matter, interest):
            if load_subject(tx, shared, lock=False).check_open(shared) is None:
                tx.mark_in_error(shared, InError.AGREED)
    record_and_tell(tx, subject, entry, Ruling.TAKE_PART, effect)
    return InterestWithdrawal(state=InError.AGREED)


def _mark(
    tx: Transaction, subject: Subject[Any], entry: Conflict | ItemConflict, state: InError
) -> Conflict | ItemConflict:
    """Store and log the state. Agreement travels with its ruling, so never reaches an occasion that is over."""
    for other in list_entries(tx, subject.record.matter, get_interest_id(entry)):
        tx.mark_in_error(other, None if state is InError.AGREED and other.id != entry.id else state)
    subject.log(f"in-error-{state}", {"conflict": entry.id, "of_seat": entry.seat})
    return replace(entry, in_error=state)
