"""A body's days off are dates."""

from datetime import date

from bot.rules.days.dates import DaysOff


def test_a_named_day_is_found_by_its_date_and_not_by_its_text():
    days = DaysOff(holidays=(), named=("2026-12-24",))
    assert date(2026, 12, 24) in days
    assert "2026-12-24" not in days
