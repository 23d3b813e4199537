"""The workbook with what a body had before it had Quorate: which sheet is which, and what stands in each column."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from enum import StrEnum

from bot.imports.headings import Vocabulary, folded, heading_of
from bot.imports.rows import rows_of


class Part(StrEnum):
    """The sheets, in the order in which they are taken in."""

    DECISIONS = "decisions"
    MINUTES = "minutes"
    ACTIONS = "actions"
    INTERESTS = "interests"
    BUDGETS = "budgets"


def _words(text: str) -> frozenset[str]:
    return frozenset(text.split())


_SHEETS = {
    Part.DECISIONS: _words("decision decisions penderfyniad penderfyniadau"),
    Part.MINUTES: _words("minutes cofnodion"),
    Part.ACTIONS: _words("action actions gweithredu gweithredoedd"),
    Part.INTERESTS: _words("interest interests buddiant buddiannau"),
    Part.BUDGETS: _words("budget budgets cyllideb cyllidebau"),
}
COLUMNS: Mapping[Part, Vocabulary] = {
    Part.DECISIONS: {
        "ref": _words("reference ref number no cyfeirnod rhif"),
        "day": _words("day date decided agreed taken dyddiad penderfynwyd cytunwyd"),
        "result": _words("result outcome canlyniad"),
        "amount": _words("amount sum cost money pounds swm cost arian"),
        "title": _words("decision title what penderfyniad teitl beth"),
    },
    Part.MINUTES: {
        "link": _words("link where kept dolen ble ir"),
        "day": _words("meeting day date held minutes cyfarfod dyddiad cynhaliwyd cofnodion"),
    },
    Part.ACTIONS: {
        "who": _words("who whom name owner lead responsible pwy enw cyfrifol"),
        "due": _words("when due deadline erbyn pryd terfyn"),
        "day": _words("agreed meeting noted cytunwyd cyfarfod nodwyd"),
        "title": _words("action task what beth gweithredu gam cam tasg"),
        "": _words("by"),
    },
    Part.INTERESTS: {
        "who": _words("name who member person enw pwy aelod"),
        "kind": _words("kind type math"),
        "organisation": _words("organisation organization company employer sefydliad cwmni cyflogwr"),
        "declared": _words("declared datganwyd"),
        "begins": _words("since from start first ers dechrau"),
        "ends": _words("until end last hyd tan diwedd"),
        "title": _words("interest what nature buddiant beth natur"),
    },
    Part.BUDGETS: {
        "decided": _words("decided spent committed so far penderfynwyd gwariwyd hyn yn hyd"),
        "source": _words("source funder whom from ffynhonnell cyllidwr bwy gan"),
        "begins": _words("first begins start cyntaf dechrau"),
        "ends": _words("last ends end olaf diwedd"),
        "amount": _words("amount total sum swm cyfanswm"),
        "title": _words("budget name cyllideb enw"),
        "": _words("diwrnod"),
    },
}
"""By sheet, the words that tell a column by its heading; those under "" may stand in one, and tell nothing."""
NEEDED = {
    Part.DECISIONS: ("title", "day"),
    Part.MINUTES: ("day",),
    Part.ACTIONS: ("title", "who"),
    Part.INTERESTS: ("who", "kind"),
    Part.BUDGETS: ("title", "begins", "ends", "amount"),
}
DAYS, SUMS = frozenset({"day", "due", "begins", "ends", "declared"}), frozenset({"amount", "decided"})
MAX_LINES = 2_000
"""Rows of a sheet that are taken in at once; what has more is shared out among several workbooks."""
_NOTES = _words("notes nodiadau")
_TOTAL = re.compile(r"(?:grand |sub-?)?totals?|(?:is-?)?cyfansw?m(?:au)?", re.IGNORECASE)
"""What a row is called that adds up those above it."""
_EXAMPLE = re.compile(r"\s*(?:example|enghraifft)\s*(?:/\s*enghraifft\s*)?:", re.IGNORECASE)


@dataclass(frozen=True, slots=True, kw_only=True)
class Line:
    """A row of a sheet: what stands in it, by the names of `COLUMNS`."""

    part: Part
    sheet: str
    row: int
    cells: Mapping[str, str]


@dataclass(frozen=True, slots=True, kw_only=True)
class Lines:
    """`lacking`: sheet -> columns that it needs and does not have; `unknown`: sheets that are none of ours.

    `known`: at least one sheet is; `long`: sheets with too many rows.
    """

    lines: tuple[Line, ...]
    lacking: Mapping[str, tuple[str, ...]]
    unknown: tuple[str, ...]
    known: bool
    long: tuple[str, ...] = ()


def part_of(sheet: str) -> Part | None:
    """Which sheet this is, by its name in English or Welsh."""
    said = set(folded(sheet).split())
    found = [part for part, words in _SHEETS.items() if said & words]
    return found[0] if len(found) == 1 else None


def lines_in(sheets: Mapping[str, Sequence[Sequence[str]]]) -> Lines:
    """Every row below the headings, but for examples."""
    found: list[Line] = []
    lacking: dict[str, tuple[str, ...]] = {}
    unknown: list[str] = []
    long: list[str] = []
    known = False
    for name, cells in sheets.items():
        part = part_of(name)
        if part is None:
            unknown += [name] if _NOTES.isdisjoint(folded(name).split()) else []
            continue
        known = True
        rows = rows_of(cells, MAX_LINES + 1)
        long += [name] if len(rows) > MAX_LINES else []
        done, kinds = heading_of(rows, lambda _: False, COLUMNS[part])
        places = {kind: kinds.index(kind) for kind in COLUMNS[part] if kind and kind in kinds}
        if rows and (missing := tuple(one for one in NEEDED[part] if one not in places)):
            lacking[name] = missing
            continue
        for row in rows[done:]:
            said = {kind: row[at] for kind, at in places.items()}
            if any(said.values()) and not any(map(_EXAMPLE.match, row.cells)) and not _adds_up(row.cells, said, part):
                found.append(Line(part=part, sheet=name, row=row.number, cells=said))
    order = list(Part)
    found.sort(key=lambda one: order.index(one.part))
    return Lines(lines=tuple(found), lacking=lacking, unknown=tuple(unknown), known=known, long=tuple(long))


def _adds_up(cells: Sequence[str], said: Mapping[str, str], part: Part) -> bool:
    """Whether a row only adds up the others: it is called a total, and has not all that a row needs."""
    first = next(filter(None, cells), "").strip(" :")
    return _TOTAL.fullmatch(first) is not None and not all(said[name] for name in NEEDED[part])
