"""The interests that have been declared in a matter, each with the ruling that applies now."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from storage.facts import Conflict, InError, ItemConflict

if TYPE_CHECKING:
    from datetime import datetime

    from bot.rules.facts.record import Ruling
    from storage.facts import MatterRuling
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class MatterInterest:
    """A person's interest in a matter. It applies on every occasion, whichever seat they hold or act in by then."""

    id: str
    """The ID of the `Conflict` or `ItemConflict` in which it was first declared."""
    seat: str
    """The seat that the person held or acted in when they declared it."""
    declared_by: str
    kind: str
    nature: str
    declared_at: datetime
    raised_by: str | None = None
    """Who asked the person to abstain, or None if the person declared it."""
    ruling: Ruling | None = None
    ruled_by: str | None = None
    ruled_at: datetime | None = None
    reason: str = ""
    """Why an earlier ruling was changed to this one."""
    in_error: InError | None = None
    recorded_by: str | None = None
    part: str | None = None
    """The ID of the sub-item that it belongs to, if a motion under the heading has only borrowed it."""

    @property
    def recuses(self) -> bool:
        return self.ruling is not None and self.ruling.recuses


def list_interests(tx: Transaction, matter: str) -> tuple[MatterInterest, ...]:
    """Return the interests in a matter, in the order they were declared."""
    entries = tx.matter_conflicts(matter)
    if not entries:
        return ()
    interests: dict[str, MatterInterest] = {}
    for entry in sorted(entries, key=_rank_as_source):
        interests.setdefault(get_interest_id(entry), _as_interest(entry))
    # A ruling from before revision 0063 is stored only with the occasion on which it was given.
    for entry in entries:
        interest = interests[get_interest_id(entry)]
        if entry.ruled_at is not None and (interest.ruled_at is None or interest.ruled_at <= entry.ruled_at):
            interests[interest.id] = _with_ruling(interest, entry)
    for ruling in tx.matter_rulings(matter):
        if (ruled := interests.get(ruling.interest)) is not None:  # A slip has a ruling, but no entries.
            interests[ruled.id] = replace(_with_ruling(ruled, ruling), reason=ruling.reason)
    for withdrawn in {get_interest_id(entry) for entry in entries if entry.in_error is InError.AGREED}:
        interest = interests[withdrawn]
        # An earlier vote can still turn out to need a ruling. If that bars the member, the interest applies again.
        interests[withdrawn] = replace(interest, in_error=None if interest.recuses else InError.AGREED)
    return tuple(sorted(interests.values(), key=lambda interest: interest.declared_at))


def _rank_as_source(entry: Conflict | ItemConflict) -> tuple[bool, bool]:
    """Put a declaration before its copies. One that was made under a heading or a part is in another matter."""
    return entry.interest is not None, _get_part(entry) is None


def _get_part(entry: Conflict | ItemConflict) -> str | None:
    return entry.part if isinstance(entry, Conflict) else None


def list_ruled_out(tx: Transaction, matter: str) -> frozenset[str]:
    """Return the people whom a ruling on their own interest stops from voting on a matter."""
    return frozenset(interest.declared_by for interest in list_interests(tx, matter) if interest.recuses)


def has_interest(tx: Transaction, matter: str, person: str) -> bool:
    """Return whether a person has an interest in a matter, whatever the ruling, unless it was declared in error."""
    interests = list_interests(tx, matter)
    return any(interest.declared_by == person and interest.in_error is not InError.AGREED for interest in interests)


def find_interest(tx: Transaction, matter: str, entry: Conflict | ItemConflict) -> MatterInterest:
    """Return how an entry's interest stands now. The entry itself stops changing once its occasion is over."""
    same = (interest for interest in list_interests(tx, matter) if interest.id == get_interest_id(entry))
    return next(same, None) or _as_interest(entry)


def list_entries(tx: Transaction, matter: str, interest: str) -> list[Conflict | ItemConflict]:
    """Return each occasion's entry for one interest: those on agenda items, then those on votes, oldest first."""
    return [entry for entry in tx.matter_conflicts(matter) if get_interest_id(entry) == interest]


def find_entry(tx: Transaction, entry_id: str) -> Conflict | ItemConflict | None:
    return tx.get(Conflict, entry_id) or tx.get(ItemConflict, entry_id)


def awaits_answer(entry: Conflict | ItemConflict) -> bool:
    """Return whether an interest needs a ruling, or an answer to the request to withdraw it."""
    return entry.ruling is None or entry.in_error is InError.ASKED


def get_interest_id(entry: Conflict | ItemConflict) -> str:
    """Return the ID of the `MatterInterest` that an occasion's entry records."""
    return entry.interest or entry.id


def _with_ruling(interest: MatterInterest, ruled: Conflict | ItemConflict | MatterRuling) -> MatterInterest:
    return replace(interest, ruling=ruled.ruling, ruled_by=ruled.ruled_by, ruled_at=ruled.ruled_at)


def _as_interest(entry: Conflict | ItemConflict) -> MatterInterest:
    return MatterInterest(
        id=get_interest_id(entry),
        seat=entry.seat,
        declared_by=entry.declared_by,
        kind=entry.kind,
        nature=entry.nature,
        declared_at=entry.declared_at,
        raised_by=entry.raised_by,
        recorded_by=entry.recorded_by,
        in_error=entry.in_error,
        part=_get_part(entry),
    )
