"""JSON's codes are the same in every language, and the manual lists exactly those."""

import json
import re
from collections import defaultdict
from dataclasses import replace

import pytest

from bot.documents.model.kept import packed, said_in, unpacked
from bot.documents.writers import written
from bot.rules.facts.findings import Result
from bot.services.results.how_reached import HowReached, SetAside
from bot.text import words
from bot.views.papers.downloads import drawn
from tests.released.outputs.commands import HERE
from tests.released.outputs.vocabulary import list_cases as list_released_cases

MANUAL = HERE.parents[2] / "docs" / "reference" / "files.md"
EXPECTED = {
    "decisions": {
        "open": {"status_code": "open", "result_code": None, "waiting_for": []},
        "withdrawn": {"status_code": "withdrawn"},
        "corrected": {"status_code": "corrected"},
        "replaced": {"status_code": "reconsidered", "result_code": "carried", "may_act_code": "no"},
        "carried": {"status_code": "final", "result_code": "carried", "how_code": "remote-vote", "may_act_code": "yes"},
        "carried and disputed": {"status_code": "disputed", "result_code": "in-doubt"},
        "disputed and overtaken": {"status_code": "disputed", "result_code": "in-doubt"},
        "disputed": {"status_code": "no-decision", "result_code": "disputed", "may_act_code": "no"},
        "undetermined": {"status_code": "no-decision"},
        "waits for ratification": {"waiting_for": ["ratification"], "may_act_code": "provisionally"},
        "to be announced": {"status_code": "awaiting", "waiting_for": ["receipts"], "may_act_code": "not-yet"},
        "to be approved": {"status_code": "awaiting", "waiting_for": ["approval"], "may_act_code": "not-yet"},
        "lost": {"status_code": "final", "result_code": "lost"},
        "inquorate": {"status_code": "no-decision", "result_code": "inquorate"},
        "waits for signature, ratification": {"status_code": "awaiting", "waiting_for": ["ratification", "signature"]},
        "declined, waits for signature": {"status_code": "signature-declined", "waiting_for": ["signature"]},
        "to be confirmed": {"status_code": "awaiting", "waiting_for": ["confirmation"]},
        "meeting": {"how_code": "meeting-vote"},
        "planned": {"how_code": "planned"},
        "set aside": {"how_code": "remote-vote", "set_aside_codes": ["interest", "other", "proxy"]},
        "meeting, agreed": {"how_code": "meeting-agreed"},
        "remote, agreed": {"how_code": "remote-agreed"},
        "urgent, delegated": {"how_code": "urgent"},
        "imported": {"status_code": "imported", "result_code": None, "how_code": None, "waiting_for": []},
    },
    "to-ratify": {"no meeting": {"due_code": "unknown"}, "ahead": {"due_code": "ahead"}, "late": {"due_code": "late"}},
    "interests": {
        "indirect": {"kind_code": "indirect", "ruling_codes": []},
        "imported": {"kind_code": "financial"},
        "nothing": {"kind_code": "nothing"},
        "not declared": {"kind_code": "not-declared"},
        "withdraw": {"kind_code": None, "ruling_codes": ["withdraw"]},
    },
    "acting": {
        "proxy": {"as_code": "proxy"},
        "declined": {"status_code": "declined"},
        "against": {"instruction_code": "against"},
        "free": {"instruction_code": "free"},
        "not shown": {"instruction_code": None},
    },
    "log": {
        "refused": {"status_code": "not-ratified"},
        "reversed": {"status_code": "not-carried", "may_act_code": "no"},
        "no amount": {"status_code": "final"},
        "waits for signature": {"status_code": "awaiting", "waiting_for": ["signature"]},
        "urgent": {"carried_by_code": "urgent"},
    },
    "meetings": {
        "no meeting": {"note_code": "no-meeting"},
        "not confirmed": {"note_code": "unconfirmed"},
        "nil": {"note_code": "nil"},
        "added": {"note_code": "added"},
        "withheld": {"note_code": None},
    },
}


def list_cases(briefs):
    """Add the cases that no release could tell from a plain vote."""
    planned, set_aside = HowReached(is_planned=True), HowReached(set_aside={why.value: why for why in SetAside})
    for table, columns, case, brief in list_released_cases(briefs):
        yield table, columns, case, brief
        if (table, case) == ("decisions", "to be approved"):
            (line,) = brief.about.decisions
            held = replace(line, conditions=replace(line.conditions, needs_approval=False, is_unannounced=True))
            yield table, columns, "to be announced", replace(brief, about=replace(brief.about, decisions=(held,)))
        for name, reached in {"planned": planned, "set aside": set_aside}.items() if case == "remote" else ():
            if table == "decisions":
                changes = {"decisions": (replace(brief.about.decisions[0], reached=reached),)}
            elif table == "log":
                (entry,) = brief.about.lines
                changes = {"lines": (replace(entry, line=replace(entry.line, reached=reached)),)}
            else:
                continue
            yield table, columns, name, replace(brief, about=replace(brief.about, **changes))


def read_sheets(brief, language="en"):
    return json.loads(written(drawn(brief, words(language)), "json"))["sheets"]


@pytest.mark.parametrize("language", ["en", "cy"])
def test_each_case_has_its_codes(briefs, language):
    actual = defaultdict(dict)
    for table, _, case, brief in list_cases(briefs):
        if expected := EXPECTED.get(table, {}).get(case):
            row = read_sheets(brief, language)[table]["rows"][0]
            actual[table][case] = {key: row[key] for key in expected}
    assert actual == EXPECTED


def test_the_manual_lists_every_code_and_no_other(briefs):
    given = defaultdict(set)
    for *_, brief in list_cases(briefs):
        for table in drawn(brief, words()).sheets:
            for key, column in table.codes:
                given[key] |= {code for cell in column for code in (cell if isinstance(cell, tuple) else (cell,))}
    listed = defaultdict(set)
    section = MANUAL.read_text("utf-8").partition("### Codes")[2].partition("\n#")[0]
    for keys, codes in re.findall(r"(?m)^\|[^|]*\| (`.*?) \| (.*) \|$", section):
        for key in re.findall(r"`(\w+)`", keys):
            listed[key] |= set(re.findall(r"`([a-z-]+)`", codes))
    assert listed == {key: codes - {None} for key, codes in given.items()}
    assert listed["result_code"] >= set(Result)


@pytest.mark.parametrize("kind", ["registers", "log", "attendance"])
def test_columns_names_every_key_of_a_row_in_order(briefs, kind):
    rows = [
        (list(row), list(sheet["columns"])) for sheet in read_sheets(briefs[kind]).values() for row in sheet["rows"]
    ]
    assert rows
    assert [keys for keys, _ in rows] == [columns for _, columns in rows]


def test_each_row_has_its_own_codes(briefs):
    rows = read_sheets(briefs["registers"])["decisions"]["rows"]
    assert [row["status_code"] == "open" for row in rows] == [row["status"] == "Open" for row in rows]
    grid = read_sheets(briefs["attendance"])["attendance-grid"]["rows"]
    assert [row["meeting_1_code"] == "member" for row in grid] == [row["meeting_1"] == "Present" for row in grid]


def test_a_stored_table_keeps_its_codes_but_erasure_does_not_take_them_for_text(briefs):
    book = drawn(briefs["registers"], words())
    stored = unpacked(packed(book))
    assert written(stored, "json") == written(book, "json")
    assert "remote-vote" not in said_in(stored)
