"""Without a terminal, `quorate adopt` imports ordinary rows with a warning, and guesses at nothing else."""

import io
import sqlite3
from contextlib import closing

import pytest

from bot.cli.adopt import adopt_file
from bot.imports.earlier import lines_in
from tests.support.databases import sqlite_url
from tests.support.imports.workbooks import save
from tests.support.terminal import own_file

HEAD, MARCH, JUNE = ["Decision", "Date"], "12 March 2020", "11 June 2020"
ACCOUNTS, WASTE = "Approve the quarterly accounts", "Adopt the confidential waste contract"


def list_presumed(rows, sheet="Decisions"):
    return [question.presumed for question in lines_in({sheet: rows}).review.open_questions]


@pytest.mark.parametrize(
    "title",
    [
        *(WASTE, "Confidential shredding: renew", "Review the confidential reporting policy"),
        *("Approve part 2 of the roof works", "Hire a private meeting room", "Contract gwastraff cyfrinachol"),
        *("Buy a cabinet for confidential papers", "Storage of confidential records", "Run a confidential survey"),
    ],
)
def test_an_everyday_subject_is_presumed_not_to_be_confidential(title):
    assert list_presumed([HEAD, [title, MARCH]]) == ["import"]


@pytest.mark.parametrize(
    "title",
    [
        *("Approve the confidential settlement", "Confidential disposal of land", "Settle in part 2 of the meeting"),
        *(f"{WASTE} (private)", f"CONFIDENTIAL: {WASTE}", f"{WASTE} in closed session", "Confidential: waste tender"),
        *("Dismiss the clerk, see confidential papers", "Set aside £9,000 for confidential settlement"),
    ],
)
def test_a_title_that_may_mark_its_row_is_not_presumed(title):
    assert list_presumed([HEAD, [title, MARCH], [WASTE, JUNE]]) == [""]


def test_an_everyday_subject_does_not_hide_another_sign():
    assert list_presumed([HEAD, [WASTE, MARCH]], "Confidential decisions") == [""]
    assert list_presumed([HEAD, ["Part II"], [WASTE, MARCH]]) == [""]
    assert list_presumed([["Exempt?", *HEAD], ["Partly", WASTE, MARCH]]) == [""]


@pytest.mark.parametrize(
    ("status", "expected"), [("Waiting for a quote", "import"), ("Delayed but now done", ""), ("Sorted", "")]
)
def test_only_an_action_that_is_plainly_unfinished_is_presumed_current(status, expected):
    rows = [["Action", "Who", "Status"], ["Fix the gate", "Ann", status], ["Paint it", "Ann", "On hold"]]
    assert list_presumed(rows, "Actions") == [expected]


def test_a_paused_budget_is_not_presumed_current():
    rows = [["Budget", "First day", "Last day", "Amount", "Status"], ["Fund", MARCH, JUNE, "500", "On hold"]]
    assert list_presumed(rows, "Budgets") == [""]


@pytest.fixture
def adopt(tmp_path):
    """Return a function that adopts a sheet of decisions, giving the status, the errors and every stored title."""
    file = own_file(tmp_path, **{"channel: C0ALLOTMENTS": "channel: C0ALLOTMENTS\n    earlier: ours.xlsx"})
    url = sqlite_url(tmp_path)

    def run(*rows, ask=None):
        (tmp_path / "ours.xlsx").write_bytes(save({"Decisions": rows}))
        err = io.StringIO()
        status = adopt_file(tmp_path / file, team="T1", database=url, out=io.StringIO(), err=err, ask=ask)
        with closing(sqlite3.connect(url.partition(":///")[2])) as database:
            titles = database.execute("SELECT title FROM earlierdecisions WHERE team = 'T1' ORDER BY decided_on")
            return status, err.getvalue(), [title for (title,) in titles]

    return run


def test_ordinary_rows_are_imported_once_with_a_warning_each(adopt):
    assert adopt(HEAD, [ACCOUNTS, MARCH]) == (0, "", [ACCOUNTS])
    rows = [HEAD, [ACCOUNTS, JUNE], [WASTE, "12 June 2020"]]
    status, err, titles = adopt(*rows)
    assert (status, titles) == (0, [ACCOUNTS, ACCOUNTS, WASTE])
    assert "allotments: warning: Decisions, row 2: Treated as new, although it is like" in err
    assert "allotments: warning: Decisions, row 3: Treated as not confidential" in err
    assert adopt(*rows)[::2] == (0, titles)


def test_any_other_question_still_stops_the_whole_import(adopt):
    status, err, titles = adopt([*HEAD, "Amount (£000)"], [WASTE, MARCH], ["Buy a van", MARCH, 12.5])
    assert (status, "warning" in err, titles) == (1, False, [])


def test_a_corrected_date_is_not_taken_for_a_new_row_beside_one_that_was_presumed(adopt):
    adopt(HEAD, [WASTE, "11 March 2020"], [ACCOUNTS, MARCH])
    assert adopt(HEAD, [WASTE, "11 March 2020"], [ACCOUNTS, JUNE])[::2] == (1, [WASTE, ACCOUNTS])


def test_nothing_is_presumed_at_a_terminal(adopt):
    replies = iter(["1", "yes"])
    assert adopt(HEAD, [WASTE, MARCH], [ACCOUNTS, MARCH], ask=lambda _prompt: next(replies)) == (0, "", [ACCOUNTS])
