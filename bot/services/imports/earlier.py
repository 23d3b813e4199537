"""Parse a workbook of a body's earlier records row by row, reporting each problem by sheet and row."""

from __future__ import annotations

import re
from dataclasses import dataclass, field, replace
from datetime import date
from typing import TYPE_CHECKING, TypeVar

from bot.imports.days import read_day
from bot.imports.earlier import DAYS, MAX_LINES, NEEDED, SUMS, Part
from bot.imports.headings import folded
from bot.imports.people import is_nobody
from bot.rules.facts.findings import Finding
from bot.rules.parsing.currencies import STERLING
from bot.rules.parsing.days import DateOrder
from bot.rules.parsing.links import PLACE_LIMIT
from bot.rules.terms.interests import KINDS, NOTHING
from bot.services.common.fields import REASON_LIMIT, TEXT_LIMIT, TITLE_LIMIT, check_words, clean_text, parse_amount
from bot.services.imports.known import KnownPeople
from storage.facts import EVERYONE

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable

    from bot.imports.earlier import Line, Lines
    from bot.rules.facts.findings import Fact

V = TypeVar("V")
KIND_WORDS = {
    "financial": ("financial", "money", "ariannol"),
    "professional": ("professional", "non financial professional", "proffesiynol"),
    "personal": ("personal", "non financial personal", "personol"),
    "indirect": ("indirect", "anuniongyrchol"),
    NOTHING: ("nothing", "none", "nil", "nothing to declare", "none declared", "dim", "dim iw ddatgan"),
}
"""The words that people use for each type of interest."""
_KINDS = {word: kind for kind, words in KIND_WORDS.items() for word in words}
_INTEREST_WORD = re.compile(r"^(?:buddiant|buddiannau) | interests?$")
_MAX_LENGTHS = {
    (Part.DECISIONS, "title"): TEXT_LIMIT,
    (Part.ACTIONS, "title"): REASON_LIMIT,
    (Part.INTERESTS, "title"): REASON_LIMIT,
    (Part.MINUTES, "link"): PLACE_LIMIT,
}
_MAX_SUGGESTED = 50
"""Similar names are slow to find, so only the first problems suggest them."""
_ALL_MEMBERS = frozenset({"all", "all members", "everyone", "everybody", "pawb", "pob aelod"})
_KEPT = re.compile(r" \([^()]*\)$")
_DECLARED = ("title", "organisation")
_FUTURE_FIELDS = frozenset({"due", "ends"})
"""Date fields that may be in the future. A budget's start date may be too."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Entry:
    """A parsed row. Missing text is an empty string, and missing dates and amounts are left out."""

    part: Part
    words: dict[str, str] = field(default_factory=dict)
    days: dict[str, date] = field(default_factory=dict)
    pence: dict[str, int] = field(default_factory=dict)
    columns: tuple[str, ...] = ()
    """The fields that its sheet has columns for."""

    def get(self, name: str) -> str | date | int | None:
        """Return a field's value, or None if it is empty. No spending is the same as none stated."""
        if name == "task":  # An action's words, without an owner or date that was kept in them.
            return _KEPT.sub("", self.words.get("title", "")) or None
        pence = self.pence.get(name)
        return self.words.get(name) or self.days.get(name) or (None if name == "decided" and not pence else pence)

    def take_from(self, other: Entry, names: Collection[str]) -> Entry:
        """Return a copy with another entry's values for these fields."""

        def merge(old: dict[str, V], new: dict[str, V]) -> dict[str, V]:
            return {name: old[name] for name in old if name not in names} | {n: new[n] for n in new if n in names}

        words, days = merge(self.words, other.words), merge(self.days, other.days)
        return Entry(part=self.part, words=words, days=days, pence=merge(self.pence, other.pence))

    @property
    def said(self) -> list[object]:
        """Return the entry's values in a canonical order for hashing, however the row was laid out."""
        days = {name: day.isoformat() for name, day in self.days.items()}
        return [self.part.value, *(sorted(values.items()) for values in (self.words, days, self.pence))]


@dataclass(slots=True)
class EarlierReader:
    """Parses workbook rows. Problems collect in `doubts` by `<row>.<column>.<sheet>`, and any blocks the import."""

    people: KnownPeople
    today: date
    doubts: dict[str, Finding] = field(default_factory=dict)
    former: KnownPeople = field(default_factory=lambda: KnownPeople(()))
    """People whose Slack accounts are deactivated."""
    kept: list[tuple[str, str, int]] = field(default_factory=list)
    """The sheet, reason and row of each cell that was kept in an action's words."""
    date_order: DateOrder = DateOrder.DAY_FIRST
    currency: str = STERLING

    def read(self, lines: Lines) -> list[Entry]:
        """Parse all the rows of a workbook, and record its problems in `doubts`."""
        self.date_order = lines.date_order
        for sheet, columns in lines.lacking.items():
            for column in columns:
                self._report(0, column, sheet, code="earlier-column-missing", column=column)
        for sheet in lines.long:
            self._report(0, "", sheet, code="earlier-sheet-long", most=MAX_LINES)
        for sheet, row, name, code in lines.faults:
            self._report(row, name, sheet, code=code, **({"column": name} if name else {}))
        if not lines.known:
            self._report(0, "", "", code="earlier-no-sheet")
        return [self._parse_entry(line) for line in lines.lines]

    def _parse_entry(self, line: Line) -> Entry:
        if line.part is Part.ACTIONS:
            line = self._move_unreadable(line)
        entry = Entry(part=line.part, columns=tuple(line.cells))
        for name, cell in line.cells.items():
            if name in DAYS:
                if (day := self._day(line, name, cell)) is not None:
                    entry.days[name] = day
            elif name in SUMS:
                if (pence := self._parse_sum(line, name, cell)) is not None:
                    entry.pence[name] = pence
            else:
                entry.words[name] = {"who": self._parse_person, "kind": self._parse_kind}.get(name, self._words)(
                    line, name, cell
                )
        for name in NEEDED[line.part]:
            if line.part is Part.ACTIONS and name == "who":
                continue
            if not line.cells.get(name) or (name in DAYS | SUMS and _is_left_out(line.cells[name])):
                self._report(line.row, name, line.sheet, code="earlier-cell-missing", column=name)
        self._cross_check(line, entry)
        return entry

    def _move_unreadable(self, line: Line) -> Line:
        """Move an action's owner or dates to the end of its words if they can't be read, as in "Ring (AD, ASAP)"."""
        cells, kept = dict(line.cells), []
        for name in ("who", "due", "day"):
            cell = cells.get(name, "")
            if self._match_owner(cell) if name == "who" else read_day(cell, self.date_order):
                continue
            if not _is_left_out(cell):
                kept.append(cell)
                self.kept.append((line.sheet, "kept-owner" if name == "who" else "kept-date", line.row))
            if name in cells:
                cells[name] = ""
        if kept and cells["title"]:
            cells["title"] = f"{cells['title']} ({', '.join(kept)})"
        return replace(line, cells=cells)

    def _match_owner(self, cell: str) -> str:
        """Return the one person whom a cell names, `EVERYONE`, or "" if it is neither."""
        if folded(cell) in _ALL_MEMBERS:
            return EVERYONE
        matches = (self.people.called(cell) or self.former.called(cell)) if cell else ()
        return matches[0] if len(matches) == 1 else ""

    def _cross_check(self, line: Line, entry: Entry) -> None:
        """Check the rules that involve two columns, such as an end date that is before the start."""
        first, last = entry.days.get("begins"), entry.days.get("ends")
        if first and last and last < first:
            self._report(line.row, "ends", line.sheet, code="day-order")
        amount, decided = entry.pence.get("amount"), entry.pence.get("decided", 0)
        if line.part is Part.BUDGETS and amount == 0:
            self._report(line.row, "amount", line.sheet, code="earlier-cell-missing", column="amount")
        if line.part is Part.BUDGETS and amount and decided > amount:
            self._report(line.row, "decided", line.sheet, code="earlier-overspent")
        if entry.get("kind") == NOTHING and not all(map(_declares_nothing, map(entry.words.get, _DECLARED))):
            self._report(line.row, "kind", line.sheet, code="earlier-kind-unknown", name=line.cells["kind"])
        if line.part is Part.INTERESTS and entry.words["kind"] in KINDS and not entry.words.get("title"):
            self._report(line.row, "title", line.sheet, code="earlier-cell-missing", column="title")

    def _words(self, line: Line, name: str, cell: str) -> str:
        text = clean_text(cell)
        limit = _MAX_LENGTHS.get((line.part, name), TITLE_LIMIT)
        error = check_words(text, name="title", limit=limit, required=False)
        if error is not None:
            self._keep(line, name, error)
        return text

    def _day(self, line: Line, name: str, cell: str) -> date | None:
        if _is_left_out(cell):
            return None
        day = read_day(cell, self.date_order)
        if day is None:
            self._report(line.row, name, line.sheet, code="earlier-day-unreadable", name=cell)
        elif day > self.today and name not in _FUTURE_FIELDS and line.part is not Part.BUDGETS:
            self._report(line.row, name, line.sheet, code="earlier-day-ahead", day=day.isoformat())
        return day

    def _parse_sum(self, line: Line, name: str, cell: str) -> int | None:
        pence = None if _is_left_out(cell) else parse_amount(cell, self.currency)
        if isinstance(pence, Finding):
            self._keep(line, name, pence)
            return None
        return pence

    def _parse_person(self, line: Line, name: str, cell: str) -> str:
        if line.part is Part.ACTIONS:
            return self._match_owner(cell)
        matches = (self.people.called(cell) or self.former.called(cell)) if cell else ()
        if len(matches) == 1:
            return matches[0]
        if cell:
            similar = self.people.near(cell) if not matches and len(self.doubts) < _MAX_SUGGESTED else ()
            near = ", ".join(self.people.names.get(ident, cell) for ident in matches or similar) or "none"
            code = "earlier-person-several" if matches else "earlier-person-unknown"
            self._report(line.row, name, line.sheet, code=code, name=cell, near=near)
        return ""

    def _parse_kind(self, line: Line, name: str, cell: str) -> str:
        kind = _KINDS.get(_INTEREST_WORD.sub("", folded(cell)), "")
        if cell and not kind:
            self._report(line.row, name, line.sheet, code="earlier-kind-unknown", name=cell)
        return kind

    def _report(self, row: int, at: str, sheet: str, *, code: str, **facts: Fact) -> None:
        self.doubts[f"{row}.{at}.{sheet}"] = Finding(code=code, met=False, facts=facts, reading="entry")

    def _keep(self, line: Line, column: str, finding: Finding) -> None:
        self.doubts[f"{line.row}.{column}.{line.sheet}"] = finding


def _declares_nothing(text: str | None) -> bool:
    return not text or is_nobody(text) or folded(text).partition(" ")[0] in {"no", "none", "nothing", "nil", "dim"}


def _is_left_out(cell: str) -> bool:
    """Return whether a date or amount cell means "none": n/a, a dash or nothing at all."""
    return not cell or (not re.search(r"[?#(\[\d]", cell) and is_nobody(cell))


def doubts_in_order(names: Iterable[str]) -> list[tuple[str, int, str]]:
    """Return (sheet, row, key) for each problem key, sorted by sheet and then row."""
    parts = ((name, *name.split(".", 2)) for name in names)
    return sorted((sheet, int(row), name) for name, row, _, sheet in parts)
