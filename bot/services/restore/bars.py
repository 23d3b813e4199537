"""Put back a ruling that bars a member, which a restore had lost."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Any

from bot.rules.terms.interests import NOT_DESCRIBED, UNSTATED
from bot.services.agenda.item_interests import is_item_pending
from bot.services.conflicts.subjects import load_item, load_vote
from bot.services.decisions.matter_interests import record_ruling
from bot.services.matters.interests import find_entry, list_interests
from bot.services.people.on_decision import seats_of
from bot.services.people.presiding import choose_ruler
from storage.facts import Decision, DecisionState, InError

if TYPE_CHECKING:
    from datetime import datetime

    from bot.rules.facts.record import Ruling
    from bot.services.conflicts.subjects import Subject
    from storage.facts import AgendaItem
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class Bar:
    """A ruling on one person's interest. Only the old database can give the fields that have defaults."""

    person: str
    ruling: Ruling
    ruled_by: str
    occasions: tuple[str, ...]
    """The votes and agenda items in the backup that are about the matter."""
    seat: str = ""
    kind: str = UNSTATED
    nature: str = NOT_DESCRIBED
    declared_at: datetime | None = None
    raised_by: str | None = None


def keep_bar(tx: Transaction, bar: Bar) -> list[Decision | AgendaItem]:
    """Apply a bar to each matter that lacks it, and return where. The matters may have been joined since."""
    loaded = (load_vote(tx, ident) or load_item(tx, ident) for ident in bar.occasions)
    subjects = sorted(filter(None, loaded), key=lambda subject: (not _is_ahead(tx, subject), _is_closed(subject)))
    return [subject.record for subject in subjects if _apply(tx, subject, bar)]


def is_in_force(tx: Transaction, occasion: str, person: str, ruling: str) -> bool:
    record = tx.decision(occasion) or tx.item(occasion)
    interests = list_interests(tx, record.matter) if record else ()
    return any(interest.declared_by == person and interest.ruling == ruling for interest in interests)


def find_seat(tx: Transaction, subject: Subject[Any], person: str) -> str:
    """Return the seat that a person holds or acts in on a vote or an item, or "" if there is none."""
    record = subject.record
    if isinstance(record, Decision):
        return next(iter(seats_of(tx, record, person)), "")
    seats = (seat for seat, holder in tx.holders(record.body).items() if holder == person)
    covered = (cover.seat for cover in tx.mandates_of(person) if (cover.body, cover.person) == (record.body, person))
    return next(seats, None) or next(covered, "")


def _is_ahead(tx: Transaction, subject: Subject[Any]) -> bool:
    record = subject.record
    return record.state is DecisionState.OPEN if isinstance(record, Decision) else is_item_pending(tx, record)


def _is_closed(subject: Subject[Any]) -> bool:
    return isinstance(subject.record, Decision) and subject.record.state is DecisionState.CLOSED


def _apply(tx: Transaction, subject: Subject[Any], bar: Bar) -> bool:
    record = subject.record
    if is_in_force(tx, record.id, bar.person, bar.ruling):
        return False
    own = (interest for interest in list_interests(tx, record.matter) if interest.declared_by == bar.person)
    entry = next((find_entry(tx, interest.id) for interest in own if interest.in_error is not InError.AGREED), None)
    if entry is None:
        seat = bar.seat or find_seat(tx, subject, bar.person)
        if seat not in subject.terms.seat_ids:
            return False
        entry = subject.make_entry(seat, bar.person, bar.kind, bar.nature)
        entry = replace(entry, declared_at=bar.declared_at or entry.declared_at, raised_by=bar.raised_by)
        if _is_closed(subject):  # An entry of the vote's own would change how it is counted.
            entry = replace(entry, is_later=True, ruling=bar.ruling, ruled_by=bar.ruled_by, ruled_at=tx.now())
            tx.add(entry)
        else:
            subject.store(entry, choose_ruler(subject.load_occasion(), entry))
    record_ruling(tx, record, entry, bar.ruling, by=bar.ruled_by)
    return True
