"""Tasks that are due a number of working days before or after a meeting."""

from datetime import date

import pytest

from bot.rules.calendar.duties import from_meeting
from bot.rules.terms.reading import read_terms
from bot.terms.countries import bank_holidays
from bot.terms.strict_yaml import read_yaml
from tests.rules.lint_example import changed


@pytest.mark.parametrize(
    ("due", "calendar", "held", "expected"),
    [
        ("working_days_before: 7", "", "2027-03-17", "2027-03-08"),
        ("working_days_before: 1", "", "2027-03-30", "2027-03-25"),
        ("working_days_before: 1", "", "2027-03-13", "2027-03-12"),
        ("working_days_after: 2", "", "2027-03-11", "2027-03-15"),
        ("working_days_after: 10", "", "2027-03-17", "2027-04-02"),
        ("working_days_after: 2", "days_off: ['03-12']", "2027-03-11", "2027-03-16"),
        ("working_days_after: 2", "week: [thursday, friday, saturday]", "2027-03-11", "2027-03-13"),
    ],
)
def test_weekends_holidays_and_the_day_of_the_meeting_are_not_counted(due, calendar, held, expected):
    text = changed(("days_after: 14", due), ("\nmeetings:\n", f"\nmeetings:\n  {calendar}\n"))
    terms = read_terms(read_yaml(text, "own.yaml").data)
    dues = from_meeting(terms, date.fromisoformat(held), bank_holidays("Wales", 2027))
    assert [entry.on.isoformat() for entry in dues if entry.name == "minutes"] == [expected]
