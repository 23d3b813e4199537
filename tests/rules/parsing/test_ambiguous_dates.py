"""Telling the month from the day when their order is unknown."""

from datetime import date

import pytest

from bot.rules.parsing.days import DateOrder, day_typed, list_readings, month_typed


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("12/4/2027", None),
        ("13/4/2027", date(2027, 4, 13)),
        ("4/13/2027", date(2027, 4, 13)),
        ("4/4/2027", date(2027, 4, 4)),
        ("Saturday 3/4/2027", date(2027, 4, 3)),
        ("13/13/2027", None),
        ("27/04/03", None),
        ("27/04/27", date(2027, 4, 27)),
        ("27/04/31", date(2031, 4, 27)),
    ],
)
def test_figures_are_read_only_if_they_can_mean_one_day(text, expected):
    assert day_typed(text, DateOrder.UNKNOWN) == expected


@pytest.mark.parametrize("text", ["3 April 2027", "2027-04-03", ""])
def test_only_figures_that_end_with_the_year_have_readings(text):
    assert list_readings(text) == {}


@pytest.mark.parametrize(("text", "month"), [("April", 4), ("SEPT", 9), ("Ebrill", 4), ("rhag", 12), ("Monday", None)])
def test_a_month_is_known_by_its_english_or_welsh_name(text, month):
    assert month_typed(text) == month
