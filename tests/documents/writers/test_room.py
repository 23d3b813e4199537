"""Dates stay whole, and a word that is too long goes on in the next line."""

import pytest

from bot.documents.model import Table
from bot.documents.writers.layout import PIECE, breadth, columns, in_pieces, known, lines, needs
from tests.support.writers.examples import rows

DAY = "11\u00a0Jun\u00a02027"


def table(*cells, widths=(10, 80, 10)):
    return Table(about="x", columns=("No.", "Action", "By"), widths=widths, rows=rows(cells))


@pytest.mark.parametrize("width", [482, 300, 200])
def test_a_column_is_as_wide_as_its_dates_also_in_a_narrow_letter(width):
    found = columns(table("27/1", "Send the rota to all of the practices", DAY), width)
    assert sum(found) == pytest.approx(width)
    assert found[2] >= needs(DAY) + 10


def test_columns_that_fit_are_as_asked():
    assert columns(table("1", "Act", DAY, widths=(20, 50, 30)), 480) == pytest.approx((96, 240, 144))


def test_no_column_takes_all_the_room():
    found = columns(table("x" * 400, "Act", DAY), 482)
    assert sum(found) == pytest.approx(482)
    assert found[2] > 40


def test_a_word_is_cut_only_where_it_does_not_fit():
    assert in_pieces("Rhydfelin Cluster", breadth("Rhydfelin")) == "Rhydfelin Cluster"
    assert in_pieces("Rhydfelin Cluster", breadth("Rhydfelin") - 1) == f"{PIECE.join('Rhydfelin')} Cluster"


def test_a_date_that_does_not_fit_ends_its_line_at_a_space():
    assert in_pieces(DAY, 40) == "11 Jun 2027"


@pytest.mark.parametrize(
    ("words", "count"), [("one two", 1), ("one two three", 2), ("one\ntwo", 2), ("x" * 60, 9), ("", 1)]
)
def test_lines_are_counted_as_a_program_breaks_them(words, count):
    assert lines(words, breadth("one two") + 1) == count


def test_the_font_has_what_welsh_and_english_need():
    assert set(map(ord, "ŵŷâêîôûŴŶïöáé’“”–£€•½\u00a0")) <= known()
