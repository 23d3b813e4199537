"""Work out each row's role, for terms that have a numbered role such as nine councillors.

A title that the terms don't have is an officer's, a kind of ordinary member's, or the person's own. It never says
whether they have a vote.
"""

from __future__ import annotations

import re
from dataclasses import dataclass, replace
from enum import Enum, auto
from typing import TYPE_CHECKING

from bot.imports import role_words
from bot.imports.headings import PLACE, folded
from bot.imports.non_voting import says_non_voting
from bot.imports.people import is_nobody
from bot.imports.role_words import find_officer, split_roles
from bot.services.people.names import TITLES

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.imports.columns import Columns
    from bot.imports.rows import Row
    from bot.services.imports.known import KnownPeople, KnownPlaces
    from bot.services.imports.rosters import Part, Place

_ROLE_HEADING = re.compile(r"\b(?:type|category|categori|math|responsibilit\w+)\b")
_OTHER_ROLE_HEADING = re.compile(r"\b(?:job|title|committees?|term|pwyllgor\w*)\b")
"""A second column with such a heading has roles outside the committee, or in its subcommittees."""
_NOTE_HEADING = re.compile(r"|notes?|comments?|remarks|nodiadau")
_SENIORITY = (
    *(role_words.CHAIR, role_words.VICE_CHAIR, role_words.CLERK),
    *(role_words.HEAD, role_words.TREASURER, role_words.SECRETARY),
)


class Kind(Enum):
    """What a row's title is."""

    KNOWN = auto()
    """A role of the terms, other than the ordinary members'."""
    ORDINARY = auto()
    OWN = auto()
    """A role that the terms lack, such as Treasurer."""
    ASKED = auto()
    """A title that gives no role until someone says which is meant."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Role:
    """A row's role. `title` is as the list has it, and `called` is the terms' name for it, if they have one."""

    kind: Kind
    title: str = ""
    called: str = ""
    is_exact: bool = False
    """The row has a title or an ID from the terms, with no other words."""
    places: tuple[Place, ...] = ()
    """The roles that the row's organisation points to, if its title alone names none."""
    one_of_two: Place | None = None
    """The role to suggest, if the title seems to name this one and another."""
    part: Part | None = None
    """The answer about the person's vote. There is none for a vacancy, or where an exact title is the answer."""
    office: Place | None = None
    """An office, such as the secretary's, that a member has as well."""


def is_role(cell: str, places: KnownPlaces) -> bool:
    """Tell whether a cell starts with a role. One that only ends with a role may be someone's name."""
    first = next(iter(split_roles(cell)), "")
    return bool(find_officer(first) or places.find_numbered(first))


def is_bare_role(cell: str, places: KnownPlaces) -> bool:
    """Tell whether a cell is one person's role and nothing else. "Parent Governors" is a heading."""
    return is_role(cell, places) and not (folded(cell).endswith("s") and not find_officer(cell))


class RoleFinder:
    """Reads the roles of one list."""

    def __init__(self, places: KnownPlaces, columns: Columns, people: KnownPeople) -> None:
        self._places, self._columns, self._people = places, columns, people
        self._role_columns: list[int] = []
        self._note_columns: list[int] = []
        used = {columns.person, columns.first, columns.last, columns.email, columns.since}
        for at, heading in enumerate(map(folded, columns.headings)):
            is_second = (columns.kinds[at] == PLACE or _ROLE_HEADING.search(heading)) and at not in used
            if at == columns.place:
                self._role_columns[:0] = [] if {"term", "committees"} & set(heading.split()) else [at]
            elif is_second and not _OTHER_ROLE_HEADING.search(heading):
                self._role_columns.append(at)
            elif at not in used and _NOTE_HEADING.fullmatch(heading):
                self._note_columns.append(at)

    def read(self, row: Row) -> tuple[Row, Role]:
        """Return a row with its name in the column of names and nothing beside it, and its role."""
        if not self._places.has_ordinary_seats:
            called = row[self._columns.place]
            return row, Role(kind=Kind.KNOWN, called=called, is_exact=self._places.is_title(called))
        row, asides = self._separate_name(row)
        texts = [row[at] for at in self._role_columns if not is_nobody(row[at])]
        texts = [text for text in (*texts, *asides) if folded(text) not in TITLES or self._places.find_numbered(text)]
        notes = [row[at] for at in self._note_columns if row[at]]
        offices = [text for text in (*texts, *notes) if self._list_officers(text)]
        deciding = (*texts[:1], *offices)
        is_exact = bool(deciding) and all(self._places.is_title(text) or self._is_members(text) for text in deciding)
        return row, replace(self._find_role(texts, offices), is_exact=is_exact)

    def _find_role(self, texts: Sequence[str], offices: Sequence[str]) -> Role:
        places, title = self._places, next(iter(texts), "")
        if places.is_title(title) and places.called(title) and not find_officer(title):
            return Role(kind=Kind.KNOWN, title=title, called=title)
        named = {officer: part for text in reversed(offices) for officer, part in self._list_officers(text).items()}
        if officer := next((officer for officer in _SENIORITY if officer in named), ""):
            title = named[officer]
            called = next((name for name in (title, officer) if places.called(name)), places.find_officer(officer))
            return Role(kind=Kind.KNOWN if called else Kind.OWN, title=title, called=called)
        for written, aside in role_words.list_asides(title):
            title = title.replace(written, "") if says_non_voting(aside) else title
        if places.called(title):
            return Role(kind=Kind.KNOWN, title=title, called=title)
        parts = [part for text in texts for part in split_roles(text)]
        numbered = next(filter(None, map(places.find_numbered, parts)), "")
        if numbered and numbered != places.ordinary_title:
            return Role(kind=Kind.KNOWN, title=title, called=numbered)
        is_ordinary = numbered or folded(title) in {"", "member"} or any(map(role_words.means_any_member, parts))
        if places.ordinary and is_ordinary:
            return Role(kind=Kind.ORDINARY, title=title, called=places.ordinary_title)
        return Role(kind=Kind.OWN, title=title)

    def _list_officers(self, text: str) -> dict[str, str]:
        """Return the offices that a cell names, with its words for each. "Chair, Finance Committee" names none."""
        parts = split_roles(text)
        if any(folded(part).endswith("committee") and not find_officer(part) for part in parts):
            return {}
        if self._people.find_all(text):  # The office is that of the person beside it.
            return {}
        return {officer: part for part in parts if (officer := find_officer(part))}

    def _is_members(self, title: str) -> bool:
        """Tell whether a title is a school's Headteacher's or a charity's Treasurer's, who are ordinary members."""
        officer, ordinary = find_officer(title), folded(self._places.ordinary_title)
        if officer == role_words.HEAD:
            return ordinary == "governor"
        return officer == role_words.TREASURER and ordinary not in {"", "councillor", "governor"}

    def _separate_name(self, row: Row) -> tuple[Row, list[str]]:
        """Take the roles out of "Ann Lee (Chair)". Move a name that was written without a role to its column."""
        at, place = self._columns.person, self._columns.place
        if at is None:
            return row, []
        cells = [*row.cells, *[""] * (at + 1 - len(row.cells))]
        if (
            place is not None
            and not cells[at]
            and row[place]
            and (self._people.is_named(row[place]) or is_nobody(row[place]))
        ):
            cells[at], cells[place] = cells[place], ""
        if len(self._people.find_all(cells[at])) > 1:  # A role beside one of the names is not everyone's.
            return replace(row, cells=tuple(cells)), []
        asides = []
        for written, aside in role_words.list_asides(cells[at]):
            is_about_role = says_non_voting(aside) or any(map(role_words.means_any_member, split_roles(aside)))
            if is_about_role or is_role(aside, self._places):
                cells[at] = cells[at].replace(written, "").strip()
                asides.append(aside)
        return replace(row, cells=tuple(cells)), asides
