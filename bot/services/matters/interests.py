"""The interests that have been declared in a matter, each with the ruling that applies now."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from datetime import datetime

    from bot.rules.facts.record import Ruling
    from storage.facts import Conflict, ItemConflict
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

    @property
    def recuses(self) -> bool:
        return self.ruling is not None and self.ruling.recuses


def list_interests(tx: Transaction, matter: str) -> tuple[MatterInterest, ...]:
    """Return the interests in a matter, in the order they were declared."""
    entries = tx.matter_conflicts(matter)
    if not entries:
        return ()
    interests: dict[tuple[object, ...], MatterInterest] = {}
    for entry in sorted(entries, key=lambda entry: entry.declared_at):
        interest = interests.setdefault(identify(entry), _as_interest(entry))
        # Rulings from before matters were kept are stored only on the occasion, so take the latest.
        if entry.ruled_at is not None and (interest.ruled_at is None or interest.ruled_at <= entry.ruled_at):
            ruled = replace(interest, ruling=entry.ruling, ruled_by=entry.ruled_by, ruled_at=entry.ruled_at)
            interests[identify(entry)] = ruled
    keys = {entry.id: identify(entry) for entry in entries}
    for given in tx.matter_rulings(matter):
        key = keys[given.conflict]
        interests[key] = replace(
            interests[key], ruling=given.ruling, ruled_by=given.ruled_by, ruled_at=given.ruled_at, reason=given.reason
        )
    return tuple(interests.values())


def identify(entry: Conflict | ItemConflict | MatterInterest) -> tuple[object, ...]:
    """Return a key that is the same for every occasion's record of one interest."""
    return (entry.declared_by, entry.declared_at, entry.kind, str(entry.nature))


def _as_interest(entry: Conflict | ItemConflict) -> MatterInterest:
    return MatterInterest(
        id=entry.id,
        seat=entry.seat,
        declared_by=entry.declared_by,
        kind=entry.kind,
        nature=entry.nature,
        declared_at=entry.declared_at,
        raised_by=entry.raised_by,
    )
