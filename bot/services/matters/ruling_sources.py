"""Find how the ruling on an interest came to be on record: who really entered it, and what that entry did."""

from __future__ import annotations

from typing import TYPE_CHECKING, TypeAlias, TypeVar

from bot.services.matters.interests import MatterInterest, get_interest_id
from storage.facts import Conflict, InError, ItemConflict, MatterRuling

if TYPE_CHECKING:
    from collections.abc import Iterable

    from storage.transaction import Transaction

Ruled: TypeAlias = MatterInterest | Conflict | ItemConflict
_Entry = TypeVar("_Entry", Conflict, ItemConflict)


def find_source(tx: Transaction, entry: Ruled, matter: str = "") -> MatterRuling | None:
    """Return the stored ruling that an entry repeats. One on `matter` comes before one on a heading or a part."""
    if entry.ruling is None:
        return None
    rulings = tx.all(MatterRuling, interest=entry.id if isinstance(entry, MatterInterest) else get_interest_id(entry))
    alike = [row for row in rulings if (row.ruling, row.ruled_by) == (entry.ruling, entry.ruled_by)]
    return next(reversed([row for row in alike if row.matter == matter] or alike), None)


def find_recorder(tx: Transaction, entry: Ruled, matter: str = "") -> str | None:
    """Return who entered a ruling as what happened or as a correction. None if it was given in Quorate."""
    source = find_source(tx, entry, matter)
    return source.recorded_by if source else None


def is_mistaken_entry(tx: Transaction, entry: Ruled) -> bool:
    """Return whether a correction removed a recorder's entry, or replaced its words. The member withdrew nothing."""
    source = find_source(tx, entry) if entry.in_error is InError.AGREED else None
    return source is not None and bool(source.is_mistake)


def omit_corrected(tx: Transaction, entries: Iterable[_Entry]) -> tuple[_Entry, ...]:
    """Leave out the interests that a correction removed, wherever they had been copied."""
    return tuple(entry for entry in entries if entry.in_error is not InError.AGREED or not find_recorder(tx, entry))
