"""Days are read as they are written in Britain, or not at all."""

from datetime import date, datetime

import pytest

from bot.imports.tables import iso_day, read_day
from bot.services.imports.member_lists import read_roster
from bot.terms.reading import load_terms
from storage.facts import Person

FIRST = date(2025, 4, 1)


@pytest.mark.parametrize(
    "text",
    [
        *("2025-04-01", "01/04/2025", "1/4/25", "1.4.2025", "01-04-2025", "2025-04-01 00:00:00", "2025/04/01"),
        *(
            "1 April 2025",
            "1st April 2025",
            "1st of April 2025",
            "Tuesday 1 April 2025",
            "Tues, 1 Apr 2025",
            "1-Apr-25",
        ),
        *("April 1, 2025", "since 1 April 2025", "from 1/4/2025.", "1 Ebrill 2025", "1af o Ebrill 2025"),
        *("dydd Mawrth 1 Ebrill 2025", "ers 1 Ebrill 2025", "1 Ebr 2025", "1 EBRILL 2025"),
    ],
)
def test_the_first_of_april(text):
    assert read_day(text) == FIRST


@pytest.mark.parametrize(
    ("text", "day"),
    [
        ("Dydd Mawrth 3 Mawrth 2026", date(2026, 3, 3)),
        ("5 o Fai 2025", date(2025, 5, 5)),
        ("2il Mehefin 2025", date(2025, 6, 2)),
        ("31/12/69", date(2069, 12, 31)),
        ("31/12/70", date(1970, 12, 31)),
        ("29/02/2024", date(2024, 2, 29)),
    ],
)
def test_other_days(text, day):
    assert read_day(text) == day


@pytest.mark.parametrize(
    "text",
    [
        *("", "April 2025", "1 April", "01/04", "2025", "04/13/2025", "29/02/2025", "Monday 1 April 2025", "1 Ma 2025"),
        *("45748", "spring", "1/4-2025", "1 April 2025 or later"),
    ],
)
def test_what_is_no_day_or_could_be_two_is_none(text):
    assert read_day(text) is None


def test_a_cell_of_a_sheet_keeps_its_time_only_where_it_has_one():
    assert iso_day(datetime(2025, 4, 1)) == "2025-04-01"  # noqa: DTZ001 - a sheet knows no zone
    assert iso_day(datetime(2025, 4, 1, 14, 30)) == "2025-04-01 14:30"  # noqa: DTZ001


@pytest.mark.parametrize(("other", "asked"), [("3/12/2025", []), ("13/3/2025", []), ("3/13/2025", ["day.2", "day.3"])])
def test_one_day_with_its_month_first_puts_the_others_in_doubt(other, asked):
    people = [Person(team="T1", id=f"U{n}", name=name) for n, name in enumerate(("Ann Lee", "Bob Ray", "Cai Huws"))]
    listed = f"Role,Name,Since\nlead,Ann Lee,4/1/2025\ngp,Bob Ray,{other}\ndental,Cai Huws,2025-04-01"
    assert [one.field for one in read_roster(listed, load_terms("cluster"), people).doubts] == asked
