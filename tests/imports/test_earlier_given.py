"""`quorate adopt` writes the empty workbook, and takes it in once somebody has filled it in."""

import io
import re
import sqlite3
from contextlib import closing

import pytest
from openpyxl import load_workbook

from bot.cli.adopt import adopt_file
from tests.imports.helpers.earlier_given import known
from tests.support.commands import run
from tests.support.imports.workbooks import save
from tests.support.terminal import own_file

__all__ = ["known"]

pytestmark = pytest.mark.e2e


def filled(path, sheet, *rows):
    book = load_workbook(path)
    for row in rows:
        book[sheet].append(row)
    book.save(path)


@pytest.mark.parametrize(
    ("language", "sheet", "heading"), [("en", "Actions", "Who"), ("cy", "Camau gweithredu", "Pwy")]
)
def test_the_empty_workbook_is_written_filled_in_and_taken_in(tmp_path, known, language, sheet, heading):
    file = own_file(
        tmp_path,
        **{"channel: C0ALLOTMENTS": f"channel: C0ALLOTMENTS\n    earlier: ours.xlsx\n    language: {language}"},
    )
    path = tmp_path / "ours.xlsx"
    status, _, err = run(tmp_path, "adopt", file, "--team", "T1", DATABASE_URL=known)
    assert (status, "cannot be read: No such file" in err) == (2, True)
    status, out, _ = run(tmp_path, "adopt", file, "--workbook", DATABASE_URL=known)
    assert (status, out.startswith(f"{path}: empty workbook created.")) == (0, True)
    assert heading in [cell.value for cell in load_workbook(path)[sheet][3]]

    filled(
        path, sheet, ["Mend the gate", "Sian Maddocks", "1 May 2027"], ["Paint it", "Sian Madocks", "", "1 May 2099"]
    )
    assert "not changed" in run(tmp_path, "adopt", file, "--workbook", DATABASE_URL=known)[1]
    status, out, err = run(tmp_path, "adopt", file, "--team", "T1", DATABASE_URL=known)
    assert (status, out) == (1, "")
    said = "Check the date."
    assert f"allotments: {path}: {sheet}, row 6: {said}" in re.sub("[\u2066-\u2069]", "", err)

    book = load_workbook(path)
    book[sheet].delete_rows(6)
    book.save(path)
    taken = run(tmp_path, "adopt", file, "--team", "T1", DATABASE_URL=known)
    marked = "ours.xlsx: 1 row imported and marked as recorded before Quorate.\n"
    assert (taken[0], taken[2]) == (0, "")
    assert taken[1].endswith(f"allotments: adopted\n{marked}")
    assert f"  New\n    {sheet}: 1 row.\n" in taken[1]
    again = run(tmp_path, "adopt", file, "--team", "T1", DATABASE_URL=known)
    assert "ours.xlsx: Everything in the workbook had already been imported.\n" in again[1]


def test_where_no_body_names_a_workbook_it_is_said_how(tmp_path):
    status, out, err = run(tmp_path, "adopt", own_file(tmp_path), "--workbook")
    assert (status, out) == (2, "")
    assert "Add earlier: NAME.xlsx to one of them." in err


@pytest.mark.parametrize(
    ("listed", "said"),
    [("Role,Name\n", "has a heading but no rows"), ("", "is not a readable table")],
)
def test_a_list_of_people_with_nobody_in_it_is_named(tmp_path, listed, said):
    (tmp_path / "members.csv").write_text(listed)
    file = own_file(tmp_path, **{"    seats:": "    people: members.csv\n    seats:"})
    status, out, err = run(tmp_path, "adopt", file, "--team", "T1")
    assert (status, out, f"{file}:7: bodies.0.people: {said}" in err) == (2, "", True)


@pytest.mark.parametrize(
    ("typed", "status", "amounts"), [(None, 1, []), (["1", "no"], 1, []), (["x", "1", "yes"], 0, [1_250_000])]
)
def test_a_question_is_asked_at_a_terminal_and_otherwise_stops_the_import(tmp_path, known, typed, status, amounts):
    file = own_file(tmp_path, **{"channel: C0ALLOTMENTS": "channel: C0ALLOTMENTS\n    earlier: ours.xlsx"})
    rows = [["Decision", "Date", "Amount (£000)", "Proposer"], ["Van", "12 May 2025", 12.5, "Ann"]]
    (tmp_path / "ours.xlsx").write_bytes(save({"Decisions": rows}))
    out, replies = io.StringIO(), iter(typed or ())
    ask = typed and (lambda _prompt: next(replies))
    assert adopt_file(tmp_path / file, team="T1", database=known, out=out, err=out, ask=ask) == status
    assert "1. Thousands of pounds: 12.5 means £12,500" in out.getvalue()
    assert "Decisions: Column D (“Proposer”)." in out.getvalue()
    with closing(sqlite3.connect(known.partition(":///")[2])) as database:
        assert [pence for (pence,) in database.execute("SELECT amount_pence FROM earlierdecisions")] == amounts
        assert database.execute("SELECT count(*) FROM bodies").fetchone() == (len(amounts),)
