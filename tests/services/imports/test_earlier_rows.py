"""Rows of the workbook with what a body had before Quorate: how much they need, and which are none."""

from __future__ import annotations

from datetime import date

import pytest

from bot.imports.earlier import MAX_LINES, lines_in
from bot.services.common.fields import FieldErrors
from bot.services.imports.earlier import EarlierReader
from bot.services.imports.known import KnownPeople
from bot.services.imports.taking_in import EarlierTaken
from bot.text import words
from bot.views.bodies.earlier import taken as shown
from tests.services.imports.test_earlier import WORKBOOK, take


@pytest.mark.parametrize(("decided", "code"), [("50000", None), ("50000.01", "earlier-overspent")])
async def test_no_more_can_have_been_decided_than_was_given(world, decided, code):
    head, row = WORKBOOK["Budgets"]
    answer = await take(world, Budgets=[head, [*row[:-1], decided]])
    found = [one.code for one in answer.errors.values()] if isinstance(answer, FieldErrors) else [None]
    assert found == [code]


@pytest.mark.parametrize("cell", ["n/a", "-", "nil", "Dim", "TBC"])
async def test_a_cell_that_says_there_is_none_is_empty_and_so_not_enough_where_it_is_needed(world, cell):
    head = WORKBOOK["Decisions"][0]
    taken = await take(world, Decisions=[head, ["Meet in Pontypridd", "3 February 2026", "", "", cell]])
    assert taken.taken["decisions"] == 1
    answer = await take(world, Decisions=[head, ["Meet in Pontypridd", cell, "", "", ""]])
    assert [one.code for one in answer.errors.values()] == ["earlier-cell-missing"]


@pytest.mark.parametrize(("length", "fits"), [(1_000, True), (1_001, False)])
async def test_the_link_to_minutes_may_be_as_long_as_any_place(world, length, fits):
    link = "https://example.org/".ljust(length, "m")
    answer = await take(world, Minutes=[["Date", "Link"], ["12 May 2026", link]])
    assert isinstance(answer, EarlierTaken) is fits


async def test_a_question_mark_is_no_sum(world):
    head = WORKBOOK["Decisions"][0]
    answer = await take(world, Decisions=[head, ["Meet in Pontypridd", "3 February 2026", "", "", "?"]])
    assert [one.code for one in answer.errors.values()] == ["amount-not-a-number"]


@pytest.mark.parametrize("total", ["Total", "Total:", "Cyfanswm"])
def test_a_row_that_adds_up_the_others_is_left_out_and_a_budget_of_that_name_is_not(total):
    head, row = WORKBOOK["Budgets"]
    found = lines_in({"Budgets": [head, row, [total, "", "", "", "50000", "12500"], [total, *row[1:]]]})
    assert [one.row for one in found.lines] == [2, 4]


@pytest.mark.parametrize(("rows", "codes"), [(MAX_LINES, []), (MAX_LINES + 1, ["earlier-sheet-long"])])
def test_a_sheet_with_more_rows_than_are_taken_in_at_once_is_named(rows, codes):
    reader = EarlierReader(KnownPeople(()), date(2026, 12, 1))
    reader.read(lines_in({"Minutes": [["Date", "Link"], *[["1 May 2026", "here"]] * (rows - 1)]}))
    assert [one.code for one in reader.doubts.values()] == codes


@pytest.mark.parametrize(("before", "said"), [(0, "nothing in the workbook"), (1, "was here already")])
def test_an_empty_workbook_is_told_from_one_that_was_taken_in_before(before, said):
    result = EarlierTaken(body="B1", taken={}, before=before, unknown=())
    assert said in shown(result, words())
