"""A row that a workbook marks as confidential is left out, and one that may be is asked about."""

from types import SimpleNamespace

import pytest

from bot.imports.earlier import lines_in
from bot.services.imports.record_imports import Preview
from bot.text import plainly, words
from bot.views.bodies.record_imports import describe_option, describe_question, list_sections
from tests.support.imports.workbooks import read

HEAD, DAY = ["Decision", "Date"], "12 May 2026"


def outcome(sheets):
    """Say what became of the last row of the only sheet."""
    ((name, rows),) = sheets.items()
    lines = lines_in(sheets)
    found = {
        "open": any(line.row == len(rows) for line in lines.lines),
        "left out": len(rows) in lines.review.unused.get((name, "confidential", ""), ()),
        "asked": any(each.kind == "confidential" and len(rows) in each.rows for each in lines.review.open_questions),
    }
    return " ".join(result for result, happened in found.items() if happened)


HEADINGS = [
    *("Confidential?", "Confidential (Y/N)", "Part II", "Part 2 item?", "Private", "Exempt", "Closed session"),
    *("In camera", "Not for publication", "Cyfrinachol?", "Rhan II", "Preifat", "Eithriedig", "Sesiwn gaeedig"),
    "Cyfrinachol / Confidential",
]
VALUES = {
    "left out": ["Yes", "Y", "TRUE", "1", "x", "✓", "Ie", "Ydy", "Confidential", "Part II", "Closed"],
    "open": ["No", "n", "FALSE", "0", "", "-", "n/a", "Na", "Nac ydy", "Public", "Not confidential"],
    "asked": ["Partly", "?", "No?", "TBC", "Until June", "Para 3", "2"],
}


@pytest.mark.parametrize("heading", HEADINGS)
def test_a_column_says_which_rows_are_confidential(heading):
    for expected, values in VALUES.items():
        for value in values:
            assert outcome({"Decisions": [[*HEAD, heading], ["Settle the claim", DAY, value]]}) == expected, value


COLUMNS = {
    "left out": [
        *("Public?=No", "Publish=N", "Cyhoeddus=Na", "Part=II", "Part=2", "Rhan=2", "Public/Private=Private"),
        *("Session=Closed", "Open or closed=Closed", "Notes=Confidential", "Type=Exempt", "=Part II"),
    ],
    "open": [
        *("Public?=Yes", "Part=1", "Part=I", "Public/Private=Public", "Session=2", "Session=Morning", "Part="),
        *("VAT exempt?=Yes", "Private sector?=Yes", "Notes=Not confidential", "Notes=Private hire firms told"),
    ],
    "asked": [
        *("Public?=", "Public/Private=Yes", "Open or confidential=No", "Notes=Keep confidential until June"),
        *("Result=Agreed in closed session", "Status=Confidential", "Reason for exemption=Staffing"),
    ],
}


@pytest.mark.parametrize(("column", "expected"), [(case, key) for key, cases in COLUMNS.items() for case in cases])
def test_other_columns_may_say_so(column, expected):
    heading, value = column.split("=")
    rows = [[*HEAD, heading], ["Buy chairs", DAY, "Yes"], ["Settle the claim", DAY, value]]
    assert outcome({"Decisions": rows}) == expected


@pytest.mark.parametrize(
    ("name", "rows", "expected"),
    [
        ("Confidential decisions", [HEAD, ["Settle", DAY]], "asked"),
        ("Private decisions 2026", [HEAD, ["Settle", DAY]], "asked"),
        ("Penderfyniadau (Rhan II)", [HEAD, ["Settle", DAY]], "asked"),
        ("Decisions", [["Private and confidential"], HEAD, ["Settle", DAY]], "asked"),
        ("Decisions", [HEAD, ["Part II"], ["Settle", DAY]], "asked"),
        ("Decisions", [HEAD, ["Part II", "Exempt items"], ["Settle", DAY]], "asked"),
        ("Decisions", [HEAD, ["Part II"], ["Settle", DAY], ["Part I"], ["Buy chairs", DAY]], "open"),
        ("Decisions", [HEAD, ["Settle the claim (private)", DAY]], "asked"),
        ("Decisions", [HEAD, ["CONFIDENTIAL: settle the claim", DAY]], "asked"),
        ("Decisions", [HEAD, ["Private hire licences", DAY]], "open"),
        ("Decisions", [HEAD, ["Adopt the confidentiality policy", DAY]], "open"),
        ("Actions", [["Action", "Who", "Closed session"], ["Write to her", "Ann", "Yes"]], "left out"),
        ("Minutes", [["Meeting", "Part II"], [DAY, "Yes"]], "left out"),
        ("Interests", [["Name", "Type", "Sensitive?"], ["Ann", "Personal", "Yes"]], "left out"),
    ],
)
def test_a_sheet_a_heading_or_the_text_may_say_so(name, rows, expected):
    assert outcome({name: rows}) == expected


def test_a_merged_mark_in_a_hidden_column_covers_each_row():
    def change(book):
        book.active.merge_cells("C2:C3")
        book.active.column_dimensions["C"].hidden = True

    rows = [[*HEAD, "Confidential?"], ["Settle", DAY, "Yes"], ["Dismiss", DAY], ["Buy chairs", DAY]]
    lines, asked = read({"Decisions": rows}, change)
    assert ([line.cells for line in lines.lines], asked) == ([{"title": "Buy chairs", "day": DAY}], [])
    assert lines.review.unused == {("Decisions", "confidential", ""): [2, 3]}


@pytest.mark.parametrize(("answer", "titles"), [("leave-out", []), ("import", ["Settle"]), ("", [])])
def test_a_formula_without_a_result_is_asked_about_and_the_answer_decides(answer, titles):
    lines, asked = read({"Decisions": [[*HEAD, "Confidential?"], ["Settle", DAY, "=D2"]]}, confidential=answer)
    assert ([line.cells["title"] for line in lines.lines], asked) == (titles, ["confidential"])


@pytest.mark.parametrize(("language", "note"), [("en", "row 2: Confidential."), ("cy", "rhes 2: Cyfrinachol.")])
def test_the_preview_says_what_is_left_out_and_why(language, note):
    review = lines_in({"Decisions": [[*HEAD, "Exempt"], ["Settle", DAY, "Yes"], ["Dismiss", DAY, "Partly"]]}).review
    preview = Preview(body=SimpleNamespace(name="Board"), review=review, problems={}, names={})
    ((_, (line,)),), (question,) = list_sections(preview, words(language)), review.questions
    assert note in plainly(line)
    assert "Exempt: Partly" in plainly(describe_question(question, preview, words(language)))
    assert len({describe_option(option, words(language)) for option in question.options}) == 2
