"""Find a row's role from the organisation that it names, as in "Ann Lee, Wildlife Trust"."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from bot.imports import role_words
from bot.imports.headings import folded
from bot.imports.list_headings import MEMBER_WORDS, word_set
from bot.imports.non_voting import says_non_voting
from bot.rules.terms.titles import names_of
from storage.facts import PlaceKind

if TYPE_CHECKING:
    from bot.imports.columns import Columns
    from bot.imports.rows import Row
    from bot.rules.terms.parts import Terms
    from bot.rules.terms.seats import Seat
    from bot.services.imports.rosters import Place

_BETWEEN = re.compile(r"[()\[\]]|\s[-–—/]\s|[,:;]")
_ANY_ROLE = MEMBER_WORDS | word_set("delegate nominee voting")


class Organisations:
    """An index of the roles that represent each organisation."""

    def __init__(self, terms: Terms) -> None:
        self._seats: dict[str, list[Seat]] = {}
        for seat in terms.seats:
            for name in {_fold(name) for ident in seat.organisations for name in names_of(terms.organisations[ident])}:
                self._seats.setdefault(name, []).append(seat)
        self._officers = {role_words.CHAIR: terms.chair, role_words.VICE_CHAIR: terms.vice_chair}

    def find_places(self, row: Row, columns: Columns, office: str = "") -> tuple[Place, ...]:
        """Return the roles that a row could mean. There are none if it also has a title that isn't one of them.

        `office` is a title that was found elsewhere in the row, such as beside the name.
        """
        seats, titles = self._read(row, columns) if self._seats else ([], [])
        officers = []
        for title in filter(None, (*titles, office)) if seats else ():
            if named := [seat for seat in seats if folded(title) in map(folded, names_of(seat.shown_title))]:
                seats = named
            elif officer := self._officers.get(role_words.find_officer(title)):
                officers.append(officer)
            elif not (says_non_voting(title) or set(folded(title).split()) <= _ANY_ROLE):
                return ()
        likely = [seat.id for seat in seats]
        chosen = [seat for seat in likely if seat in officers] or [*likely, *officers]
        return tuple((PlaceKind.SEAT, seat) for seat in dict.fromkeys(chosen))

    def _read(self, row: Row, columns: Columns) -> tuple[list[Seat], list[str]]:
        """Return the seats of the organisation in a row, and what else the row says of its role."""
        seats, titles = self._split(row[columns.place])
        if seats:
            return seats, titles
        used = {columns.place, columns.person, columns.first, columns.last}
        others = (self._split(cell) for at, cell in enumerate(row.cells) if at not in used)
        seats, more = next((found for found in others if found[0]), ([], []))
        return seats, [*titles, *more]

    def _split(self, cell: str) -> tuple[list[Seat], list[str]]:
        if seats := self._seats.get(_fold(cell)):
            return seats, []
        parts = [part for part in _BETWEEN.split(cell[: role_words.MAX_LENGTH]) if folded(part)]
        named = next((part for part in parts if _fold(part) in self._seats), None)
        return self._seats[_fold(named)] if named else [], [part for part in parts if part != named]


def _fold(name: str) -> str:
    """Ignore the words in which "The Canal and River Trust" and "Canal & River Trust" differ."""
    return " ".join(word for word in folded(name).split() if word not in {"the", "and"}) or name
