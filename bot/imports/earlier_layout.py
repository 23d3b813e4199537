"""Recognise the sheets and columns of a workbook of earlier records by their English or Welsh names."""

from __future__ import annotations

import re
from collections.abc import Mapping
from enum import StrEnum

from bot.imports.headings import Vocabulary, folded
from bot.imports.units import is_money, without_units


class Part(StrEnum):
    """The sheets, in the order in which they are imported."""

    DECISIONS = "decisions"
    MINUTES = "minutes"
    ACTIONS = "actions"
    INTERESTS = "interests"
    BUDGETS = "budgets"


def _words(text: str) -> frozenset[str]:
    return frozenset(text.split())


STATUS, CLOSED, UNIT = "status", "closed", "unit"
"""Columns that are not stored, but say whether a row is still current or what its amounts are in."""
CONFIDENTIAL = "confidential"
"""Columns that are not stored, but say which rows must be left out."""
_SHEETS = {
    Part.DECISIONS: _words("decision decisions penderfyniad penderfyniadau"),
    Part.MINUTES: _words("minutes cofnodion"),
    Part.ACTIONS: _words("action actions gweithredu gweithredoedd"),
    Part.INTERESTS: _words("interest interests buddiant buddiannau"),
    Part.BUDGETS: _words("budget budgets cyllideb cyllidebau"),
}
_STATUS, _UNIT = _words("status state statws"), _words("currency unit units cyfred uned unedau")
COLUMNS: Mapping[Part, Vocabulary] = {
    Part.DECISIONS: {
        UNIT: _UNIT,
        "ref": _words("reference ref number no id cyfeirnod rhif"),
        "day": _words("day date dyddiad"),
        "result": _words("result outcome canlyniad"),
        "amount": _words("amount sum cost costs money value funding price spend swm arian gwerth cyllid pris"),
        "title": _words("decision title what resolution motion proposal penderfyniad teitl beth cynnig"),
        "": _words(
            "ex inc vat estimated approved awarded granted requested made minute net gross"
            " gymeradwywyd cymeradwywyd dyfarnwyd gofynnwyd"
        ),
    },
    Part.MINUTES: {
        STATUS: _STATUS,
        CLOSED: _words("approved signed cymeradwywyd"),
        "link": _words("link url where kept dolen ble"),
        "day": _words("meeting day date held cyfarfod dyddiad cynhaliwyd"),
    },
    Part.ACTIONS: {
        STATUS: _STATUS,
        CLOSED: _words("done complete completed closed finished cwblhawyd cwblhau gorffen"),
        "who": _words("who whom name owner lead responsible assigned assignee person pwy enw cyfrifol perchennog"),
        "due": _words("when due deadline target timescale erbyn pryd terfyn targed cau"),
        "day": _words("agreed meeting noted raised cytunwyd cyfarfod nodwyd codwyd"),
        "title": _words("action task what beth gweithredu gam cam tasg"),
        "": _words("by required completion officer date dyddiad"),
    },
    Part.INTERESTS: {
        STATUS: _STATUS,
        CLOSED: _words("left resigned gadawodd ymddiswyddodd"),
        "kind": _words("kind type category math categori"),
        "organisation": _words("organisation organization company employer sefydliad cwmni cyflogwr"),
        "declared": _words("declared registered datganwyd datgan"),
        "begins": _words("since from start started first ers dechrau"),
        "ends": _words("until end ended ceased last hyd tan diwedd"),
        "who": _words("name who member members person trustee enw pwy aelod"),
        "title": _words("interest interests what nature buddiant buddiannau beth natur"),
        "": _words("date day full dyddiad"),
    },
    Part.BUDGETS: {
        STATUS: _STATUS,
        UNIT: _UNIT,
        "decided": _words(
            "decided spent spend spending expenditure committed commitments used penderfynwyd gwariwyd gwariant"
            " ymrwymwyd benderfynu actual actuals"
        ),
        "source": _words("source funder whom ffynhonnell cyllidwr bwy oddi wrth"),
        "begins": _words("first begins start starts cyntaf dechrau"),
        "ends": _words("last ends end until olaf diwedd gorffen"),
        "amount": _words("amount total sum value allocation allocated swm cyfanswm gwerth dyraniad"),
        "title": _words("budget name fund title cyllideb enw cronfa"),
        "": _words("date day so far funding approved original revised dyddiad diwrnod hyn yn hyd gan"),
    },
}
"""For each sheet, the words that identify a column. The first match wins. Words under "" identify nothing."""
_DESCRIPTION = _words("description details disgrifiad manylion")
_FALLBACKS: Mapping[Part, Vocabulary] = {
    Part.DECISIONS: {
        "result": _STATUS,
        "amount": _words("total pounds cyfanswm"),
        "day": _words("decided agreed taken meeting when penderfynwyd cytunwyd cyfarfod"),
        "title": _DESCRIPTION | _words("subject item summary pwnc eitem"),
    },
    Part.MINUTES: {"day": _words("minutes cofnodion")},
    Part.ACTIONS: {"due": _words("completion"), "title": _DESCRIPTION},
    Part.INTERESTS: {"title": _DESCRIPTION, "ends": _words("to")},
    Part.BUDGETS: {"begins": _words("from"), "ends": _words("to"), "title": _DESCRIPTION},
}
"""Vaguer words, which identify a column only if the sheet has no better one."""
NEEDED = {
    Part.DECISIONS: ("title", "day"),
    Part.MINUTES: ("day",),
    Part.ACTIONS: ("title", "who"),
    Part.INTERESTS: ("who", "kind"),
    Part.BUDGETS: ("title", "begins", "ends", "amount"),
}
DAYS, SUMS = frozenset({"day", "due", "begins", "ends", "declared"}), frozenset({"amount", "decided"})
MAX_LINES = 2_000
"""The most records that one sheet may have. Titles, headings, examples and totals are not counted."""
_FILLERS = _words("of the in on at to and or a for held y yr r o ar yn i ir wedi wedii neu")
_KNOWN = {part: _FILLERS.union(*COLUMNS[part].values(), *_FALLBACKS[part].values()) for part in Part}
_NOTES = _words("notes nodiadau")
_MAX_HEADING_LENGTH = 100


def part_of(sheet: str) -> Part | None:
    """Return which sheet this is, by its name in English or Welsh."""
    name = set(folded(sheet).replace("gweithredu dros", "").split())  # That means "act for", and names deputies.
    parts = [part for part, words in _SHEETS.items() if name & words]
    return parts[0] if len(parts) == 1 else None


def is_notes(sheet: str) -> bool:
    return part_of(sheet) is None and not _NOTES.isdisjoint(folded(sheet).split())


def is_wanted(sheet: str) -> bool:
    """Tell whether a sheet's cells are needed. A sheet of notes is, because it can state the unit of the amounts."""
    return part_of(sheet) is not None or is_notes(sheet)


def classify_heading(heading: str, part: Part) -> tuple[str, bool]:
    """Return the field that a heading names, or "", and whether the heading names it clearly."""
    if len(heading) > _MAX_HEADING_LENGTH:
        return "", False
    bare, has_money = without_units(heading), is_money(heading) and "amount" in COLUMNS[part]
    for phrase in (bare, re.sub(r"\(.*?\)", " ", bare), *re.split(r"[/|]", bare)):
        words = folded(phrase).split()
        if not _KNOWN[part].issuperset(words) or not (words or (has_money and phrase is bare)):
            continue
        for vocabulary in (COLUMNS[part], _FALLBACKS[part]):
            field = next((field for field, telling in vocabulary.items() if field and telling.intersection(words)), "")
            if has_money and field not in {*SUMS, UNIT}:  # "Budget (£)" is the amount, not the budget's name.
                field = "amount"
            if field:
                return field, vocabulary is COLUMNS[part]
    return "", False
