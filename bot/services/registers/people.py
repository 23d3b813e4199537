"""Whose names stand in a table: within the body everybody's, outside it those of members, and of officers."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.common.visibility import Readers
from storage.facts import PlaceKind

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping

    from bot.services.registers.asked import Asked
    from storage.transaction import Transaction


def names_told(tx: Transaction, asked: Asked, people: Iterable[str | None]) -> Mapping[str, str]:
    """The names that these readers may read, by person; whoever is not there goes by what they are to the body."""
    wanted = {one for one in people if one}
    if not asked.within:
        wanted &= _known_outside(tx, asked)
    return {ident: one.name for ident, one in tx.people(wanted).items()}


def _known_outside(tx: Transaction, asked: Asked) -> frozenset[str]:
    body, kinds = asked.body.id, {PlaceKind.SEAT}
    if asked.readers is Readers.OUTSIDE:
        kinds |= {PlaceKind.OFFICE}
    posted = {one.person for one in tx.appointments(body) if one.kind in kinds}
    return frozenset(posted | {one for one in tx.holders(body).values() if one})
