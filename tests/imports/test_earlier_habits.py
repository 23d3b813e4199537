"""The habits of a sheet that was kept by hand: comments, ditto marks, remarks and balances."""

from datetime import date

import pytest
from openpyxl.comments import Comment

from tests.support.imports.workbooks import read

MAY = "12 May 2026"
DECISIONS = ["Decision", "Date", "Result", "Amount"]
BUDGET, FUND = ["Budget", "First day", "Last day", "Amount"], ["Fund", "1 April 2026", "31 March 2027"]


def list_cells(lines, name):
    return [line.cells.get(name) for line in lines.lines]


def test_comments_are_named_even_on_empty_cells():
    def comment(book):
        for address in ("C2", "D3"):
            book["Decisions"][address].comment = Comment("Rescinded in June", "Mair")

    lines, _ = read({"Decisions": [DECISIONS, ["Sign", MAY, None, 400], ["Van", MAY, None, 900]]}, comment)
    assert lines.review.unused == {
        ("Decisions", "comment", "C (“Result”)"): [2],
        ("Decisions", "comment", "D (“Amount”)"): [3],
    }


@pytest.mark.parametrize("text", ["Confidential", "Mair:\nPart II", "This item is confidential, do not circulate"])
def test_a_comment_that_calls_a_row_confidential_needs_a_persons_answer(text):
    def comment(book):
        book["Decisions"]["A3"].comment = Comment(text, "Mair")

    sheets = {"Decisions": [DECISIONS, ["Sign", MAY, None, 400], ["Settle with Jo", MAY, None, 900]]}
    lines, kinds = read(sheets, comment)
    assert (list_cells(lines, "title"), kinds) == (["Sign"], ["confidential"])
    assert [question.presumed for question in lines.review.questions] == [""]


def test_a_ditto_mark_is_the_cell_above_but_never_the_heading():
    rows = [["Chairs", MAY, '"', 90], ["Desk", "”", "Agreed", '"'], ["Urn", "Ditto", "as above", '"']]
    lines, _ = read({"Decisions": [DECISIONS, *rows]})
    assert list_cells(lines, "day") == [MAY] * 3
    assert list_cells(lines, "amount") == ["90.00"] * 3
    assert list_cells(lines, "result") == ['"', "Agreed", "Agreed"]
    assert lines.review.readings["Decisions", "ditto", "D (“Amount”)"] == [3, 4]


def test_a_hidden_column_and_a_date_that_shows_no_day_are_pointed_out():
    def change(book):
        sheet = book["Decisions"]
        sheet.column_dimensions["D"].hidden = True
        sheet["B2"].number_format = "mmm-yy"

    lines, _ = read({"Decisions": [DECISIONS, *([name, date(2019, 3, 1), None, 5] for name in "AB")]}, change)
    assert lines.review.readings["Decisions", "no-day", "B (“Date”)"] == [2]
    assert [column for _, reason, column in lines.review.readings if reason == "hidden"] == ["D (“Amount”)"]


@pytest.mark.parametrize(
    ("action", "is_asked"),
    [
        *((text, True) for text in ("Write - DONE", "Write (completed 3/5/26)", "DONE: write", "Write. Now closed.")),
        *(
            (text, False)
            for text in ("Complete the form", "Write (not done)", "Audit - complete by May", "Get it done")
        ),
    ],
)
def test_an_action_can_say_in_its_own_text_that_it_is_done(action, is_asked):
    assert read({"Actions": [["Action", "Who"], [action, "Huw"]]})[1] == ["over-actions"] * is_asked


def test_none_under_a_type_of_interest_is_asked_about():
    rows = [["Huw", "Financial", "None"], ["Huw", "Personal", "N/A"], ["Siân", "None", "None"]]
    sheet = [["Name", "Type", "Interest"], *rows, ["Ann", "Financial", "Nil Ltd"]]
    lines, asked = read({"Interests": sheet}, nil="leave-out")
    assert (asked, list_cells(lines, "who")) == (["nil"], ["Siân", "Ann"])


@pytest.mark.parametrize("heading", ["Remaining", "Balance (£)", "Amount left"])
def test_spending_is_worked_out_from_what_is_left(heading):
    rows = [[*FUND, 50_000, left] for left in (10_000, 0, 50_000, None, 60_000)]
    lines, _ = read({"Budgets": [[*BUDGET, heading], *rows]})
    assert list_cells(lines, "decided") == ["40000", "50000", "0", "", "50000.00 − 60000.00"]


def test_stated_spending_wins_and_an_opening_balance_is_not_what_is_left():
    lines, _ = read({"Budgets": [[*BUDGET, "Spent", "Remaining"], [*FUND, 500, 100, 300]]})
    assert list_cells(lines, "decided") == ["100.00"]
    lines, _ = read({"Budgets": [[*BUDGET, "Opening balance"], [*FUND, 500, 300]]})
    assert list_cells(lines, "decided") == [None]


def test_expenditure_and_a_balance_carried_forward_are_asked_about():
    sheet = [["Decision", "Date", "Expenditure"], ["Mower", MAY, 500], ["Carried forward", MAY, 500]]
    lines, asked = read({"Decisions": sheet}, money="2", total="leave-out")
    assert (asked, list_cells(lines, "amount")) == (["money", "total"], ["500.00"])
