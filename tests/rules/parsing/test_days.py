"""Days as people write them in Britain, in English and Welsh."""

from datetime import date

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.rules.parsing.days import day_typed


@pytest.mark.parametrize(
    "typed",
    [
        *(
            "01/04/2025",
            "1/4/25",
            "1 Apr 25",
            "1.4.2025",
            "01-04-2025",
            "01 04 2025",
            "2025-04-01",
            "2025/4/1",
            "01/04/2025 00:00:00",
        ),
        *("1 April 2025", "1st April 2025", "1st of April, 2025", "April 1, 2025", "01-Apr-2025", "1 Apr. 2025"),
        *(
            "1 Ebrill 2025",
            "1af o Ebrill 2025",
            "dydd Mawrth 1 Ebrill 2025",
            "Tuesday 1 April 2025",
            "1\u00a0April 2025",
        ),
    ],
)
def test_each_way_of_writing_the_first_of_april_is_that_day(typed):
    assert day_typed(typed) == date(2025, 4, 1)


@pytest.mark.parametrize(
    "typed", ["", "soon", "1 April", "04/13/2025", "31/02/2025", "Monday 1 April 2025", "1 Maytember 2025", "1/4.2025"]
)
def test_what_names_no_day_for_sure_is_none(typed):
    """A month that cannot be means that the others of that list may be the other way round too."""
    assert day_typed(typed) is None


def test_two_figures_of_a_year_are_of_this_century_up_to_69():
    assert (day_typed("1/4/69"), day_typed("1/4/70")) == (date(2069, 4, 1), date(1970, 4, 1))


@given(st.dates(), st.sampled_from(["%d/%m/%Y", "%Y-%m-%d", "%d %B %Y", "%A %d %b %Y"]))
def test_every_day_is_read_back(day, written):
    if day.year >= 1000:
        assert day_typed(day.strftime(written)) == day
