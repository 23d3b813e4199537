"""Where a list of people has its places, names, addresses and first days: by heading or content."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass

from bot.imports.days import read_day
from bot.imports.headings import EMAIL, FIRST, LAST, PERSON, PLACE, SINCE, heading_of
from bot.imports.rows import Row
from bot.rules.parsing.addresses import EMAIL as ADDRESS

Known = Callable[[str], bool]


@dataclass(frozen=True, slots=True, kw_only=True)
class Columns:
    """Each by its position, from nought; None where there is no such column. `unused`: headings of all others."""

    place: int | None = None
    person: int | None = None
    first: int | None = None
    last: int | None = None
    email: int | None = None
    since: int | None = None
    unused: tuple[str, ...] = ()

    def name(self, row: Row) -> str:
        """Who stands in a row, also where forename and surname have columns of their own."""
        return row[self.person] or f"{row[self.first]} {row[self.last]}".strip()


def columns_of(rows: Sequence[Row], is_place: Known, is_person: Known) -> tuple[Columns, tuple[Row, ...]]:
    """The columns, and the rows below the heading; without one, all rows.

    `is_place`, `is_person`: whether a cell names one that is known.
    """
    done, kinds = heading_of(rows, lambda cell: is_place(cell) or is_person(cell))
    below = tuple(rows[done:])
    left = [at for at in range(max((len(row.cells) for row in below), default=0)) if any(row[at] for row in below)]
    found: dict[str, int] = {}

    def take(kind: str, tells: Known, *, sure: bool = True) -> None:
        """Of the columns that may be it, the one in which most cells are."""
        named = [at for at in left if at < len(kinds) and kinds[at] == kind]
        free = named or [at for at in left if at >= len(kinds) or not kinds[at]]
        counted = {at: sum(tells(row[at]) for row in below if row[at]) for at in free}
        best = max(free, key=lambda at: (counted[at], -at), default=None)
        if best is not None and (named or counted[best] or not sure):
            found[kind] = best
            left.remove(best)

    take(PLACE, is_place)
    for kind in (FIRST, LAST):
        if kind in kinds:
            take(kind, is_person)
    if not {FIRST, LAST} <= found.keys():
        take(PERSON, is_person)
    take(EMAIL, lambda cell: ADDRESS.search(cell) is not None)
    take(SINCE, lambda cell: read_day(cell) is not None)
    for kind in (PLACE, PERSON):
        if kind not in found and not (kind == PERSON and FIRST in found):
            take(kind, lambda cell: not cell.isdecimal(), sure=False)
    heading = rows[done - 1] if done else None
    unused = tuple(heading[at] for at in left if heading is not None and heading[at])
    return Columns(**found, unused=unused), below
