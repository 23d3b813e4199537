"""Duties that were late before tracking began, and reminders for late tasks that block others."""

from datetime import date

import pytest

from bot.rules.calendar.duties import overdue
from bot.rules.days.reminders import Rung, RungKind, list_chasers
from bot.terms.reading import load_terms


def list_overdue(first, **fill):
    return [due.on for due in overdue(load_terms("cluster", fill), first)]


def test_nothing_is_overdue_without_the_date_of_agreement():
    assert list_overdue(date(2030, 1, 1)) == []


@pytest.mark.parametrize(("day", "expected"), [(9, []), (10, []), (11, [date(2026, 2, 10)])])
def test_an_annual_review_is_overdue_after_the_anniversary(day, expected):
    assert list_overdue(date(2026, 2, day), agreed_on="2025-02-10") == expected


def test_a_review_that_is_years_late_is_listed_once():
    assert list_overdue(date(2030, 1, 1), agreed_on="2025-02-10") == [date(2026, 2, 10)]


def test_a_duty_dated_by_a_blank_is_overdue_after_that_date():
    assert list_overdue(date(2025, 6, 2), agreed_on="2025-02-10", review_on="2025-06-01") == [date(2025, 6, 1)]


@pytest.mark.parametrize(
    ("first", "last", "days"), [(1, 10, []), (1, 11, [11]), (11, 17, [11, 14, 17]), (12, 16, [14])]
)
def test_the_owner_is_chased_a_day_late_and_then_every_three_days(first, last, days):
    chasers = list_chasers(date(2026, 3, 10), date(2026, 3, first), date(2026, 3, last))
    assert chasers == tuple(Rung(kind=RungKind.OWNER, on=date(2026, 3, day)) for day in days)
