"""Work out each row's role, for terms that have a numbered role such as nine councillors.

A title that the terms don't have is an officer's, or a kind of ordinary member's. Any other has no vote until someone
says that it does.
"""

from __future__ import annotations

import re
from dataclasses import dataclass, replace
from enum import Enum, auto
from typing import TYPE_CHECKING

from bot.imports import role_words
from bot.imports.headings import PLACE, folded
from bot.imports.list_headings import DEPUTY_WORDS
from bot.imports.non_voting import says_non_voting
from bot.imports.people import is_nobody
from bot.imports.role_words import find_officer, split_roles
from bot.services.people.names import TITLES
from storage.facts import PlaceKind

if TYPE_CHECKING:
    from collections.abc import Callable, Sequence

    from bot.imports.columns import Columns
    from bot.imports.rows import Row
    from bot.services.imports.known import KnownPlaces
    from bot.services.imports.rosters import Place

_ROLE_HEADING = re.compile(r"\b(?:type|category|categori|math|responsibilit\w+)\b")
_OTHER_ROLE_HEADING = re.compile(r"\b(?:job|title|committees?|term|pwyllgor\w*)\b")
"""A second column with such a heading has roles outside the committee, or in its subcommittees."""
_SAYS_STANDING = re.compile(rf"\d|^(?:{DEPUTY_WORDS})(?:$| for| to)")
"""A remark with a date, or that marks a deputy, stays beside the name, where it is checked."""
_NOTE_HEADING = re.compile(r"|notes?|comments?|remarks|nodiadau")


class Kind(Enum):
    """What a row says of its person."""

    KNOWN = auto()
    """They have a role of the terms, other than the ordinary members'."""
    ORDINARY = auto()
    NAMED = auto()
    """They vote, in a role of their own that the terms lack, such as Treasurer."""
    UNSURE = auto()
    """They may or may not vote."""
    ATTENDING = auto()
    """The list says that they don't vote."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Role:
    """A row's role. `title` is as the list has it, and `called` is the terms' name for it, if they have one."""

    kind: Kind
    title: str = ""
    called: str = ""
    is_secretary: bool = False
    is_own_role: bool = False
    """With a vote, they would have a role with this title, and not be an ordinary member."""
    places: tuple[Place, ...] = ()
    """The roles that the row's organisation points to, if its title alone names none."""
    one_of_two: Place | None = None
    """The role to suggest, if the title seems to name this one and another."""
    is_non_voting: bool = False
    """The list says that they have no vote, so no role with one is preset."""


def is_role(cell: str, places: KnownPlaces) -> bool:
    """Tell whether a cell starts with a role. One that only ends with a role may be someone's name."""
    first = next(iter(split_roles(cell)), "")
    return bool(find_officer(first) or places.find_numbered(first))


def is_bare_role(cell: str, places: KnownPlaces) -> bool:
    """Tell whether a cell is one person's role and nothing else. "Parent Governors" is a heading."""
    return is_role(cell, places) and not (folded(cell).endswith("s") and not find_officer(cell))


class RoleFinder:
    """Reads the roles of one list, from top to bottom."""

    def __init__(
        self, places: KnownPlaces, columns: Columns, rows: Sequence[Row], is_person: Callable[[str], bool]
    ) -> None:
        self._places, self._columns, self._is_person = places, columns, is_person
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
        marked = sum(self._is_marked(row) for row in rows)
        self._names_members = marked > 0
        self._marks_members = 2 * marked >= len(rows)
        """Whether the list says who its members are, so that a row which says nothing stands out."""
        self._is_among_others = False

    def enter_section(self, heading: str) -> None:
        if heading:
            self._is_among_others = role_words.heads_non_members(heading)

    def read(self, row: Row) -> tuple[Row, Role]:
        """Return a row with its name in the column of names and nothing beside it, and its role."""
        row, asides = self._separate_name(row)
        texts = [row[at] for at in self._role_columns if not is_nobody(row[at])]
        texts = [text for text in (*texts, *asides) if folded(text) not in TITLES or self._places.find_numbered(text)]
        notes = [row[at] for at in self._note_columns if row[at]]
        title = next(iter(texts), "")
        exact = self._places.called(title) if self._places.is_title(title) else ()
        if exact and not find_officer(title):
            return row, Role(kind=Kind.KNOWN, title=title, called=title)
        parts = [part for text in texts for part in split_roles(text)]
        if not any(map(find_officer, parts)) and (known := self._find_voteless(title)):
            return row, Role(kind=Kind.KNOWN, title=known, called=known)
        title = self._drop_non_voting(title)
        numbered = next(filter(None, map(self._places.find_numbered, parts)), "")
        is_doubted = any(map(role_words.may_not_vote, texts)) or any(map(role_words.says_not_a_member, notes))
        if officer := self._find_officer([*texts, *notes], is_member=bool(numbered) or self._has_members_title(row)):
            return row, officer
        if is_doubted or (self._is_among_others and not self._places.alike(title)):
            return row, Role(kind=Kind.UNSURE, title=title)
        if numbered and numbered != self._places.ordinary_title:
            return row, Role(kind=Kind.KNOWN, title=title, called=numbered)
        says_member = numbered or self._has_members_title(row) or any(map(role_words.means_any_member, parts))
        says_member = says_member or (folded(title) == "member" and not self._names_members)
        is_blank = not title and (not self._marks_members or is_nobody(self._columns.name(row)))
        if self._places.ordinary and (says_member or is_blank):
            return row, Role(kind=Kind.ORDINARY, title=title, called=self._places.ordinary_title)
        return row, Role(kind=Kind.UNSURE, title=title, is_own_role=bool(title) and folded(title) != "member")

    def _find_voteless(self, title: str) -> str:
        """Return the role without a vote that a title names, whatever remark is beside it, or ""."""
        for written, _ in role_words.list_asides(title):
            title = title.replace(written, "")
        return title if self._places.is_title(title) and not self._places.has_vote(title) else ""

    def _drop_non_voting(self, title: str) -> str:
        """Leave "(non-voting)" out of a new role's title, unless that is what tells it from another role."""
        bare = title
        for written, aside in role_words.list_asides(title):
            bare = bare.replace(written, "") if says_non_voting(aside) else bare
        return bare if bare and not (self._places.is_title(bare) or is_role(bare, self._places)) else title

    def _find_officer(self, texts: Sequence[str], *, is_member: bool) -> Role | None:
        """Return the most senior office that the cells name. "Chair, Finance Committee" names none."""
        named: dict[str, str] = {}
        for parts in map(split_roles, texts):
            if not any(folded(part).endswith("committee") and not find_officer(part) for part in parts):
                named = {find_officer(part): part for part in parts} | named
        for officer in (role_words.CHAIR, role_words.VICE_CHAIR, role_words.CLERK, role_words.HEAD):
            if officer in named:
                return self._read_officer(officer, named[officer], is_member=is_member)
        officer = next((name for name in (role_words.TREASURER, role_words.SECRETARY) if name in named), "")
        return self._read_officer(officer, named[officer], is_member=is_member) if officer else None

    def _read_officer(self, officer: str, title: str, *, is_member: bool) -> Role:
        places = self._places
        called = next((name for name in (title, officer) if places.called(name)), places.find_officer(officer))
        is_seat = bool(called) and places.called(called)[0][0] is PlaceKind.SEAT
        if officer == role_words.SECRETARY and not is_seat and places.ordinary:
            if is_member:
                return Role(kind=Kind.ORDINARY, title=title, called=places.ordinary_title, is_secretary=True)
            if "company" not in folded(title):  # A charity's or a club's secretary is often one of its members.
                return Role(kind=Kind.UNSURE, title=title, called=called, is_secretary=True)
        if called:
            return Role(kind=Kind.KNOWN, title=title, called=called)
        ordinary = folded(places.ordinary_title)
        usually_votes = {
            role_words.VICE_CHAIR: True,
            role_words.HEAD: ordinary == "governor",
            role_words.TREASURER: ordinary not in {"councillor", "governor"},
        }
        has_vote = is_member or usually_votes.get(officer, False)
        return Role(kind=Kind.NAMED if has_vote else Kind.UNSURE, title=title, is_own_role=True)

    def _has_members_title(self, row: Row) -> bool:
        """Tell whether a name starts with the ordinary members' title, as in "Cllr Ann Lee"."""
        first = folded(self._columns.name(row)).partition(" ")[0]
        return first in TITLES and bool(self._places.find_numbered(first))

    def _is_marked(self, row: Row) -> bool:
        parts = (part for at in self._role_columns for part in split_roles(row[at]))
        return self._has_members_title(row) or any(map(self._places.find_numbered, parts))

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
            and (self._is_person(row[place]) or is_nobody(row[place]))
        ):
            cells[at], cells[place] = cells[place], ""
        asides = []
        for written, aside in role_words.list_asides(cells[at]):
            parts = split_roles(aside)
            is_about_role = role_words.may_not_vote(aside) or any(map(role_words.means_any_member, parts))
            if is_role(aside, self._places) or (is_about_role and not _SAYS_STANDING.search(folded(aside))):
                cells[at] = cells[at].replace(written, "").strip()
                asides.append(aside)
        return replace(row, cells=tuple(cells)), asides
