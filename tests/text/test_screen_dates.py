"""Dates and times as they appear on screens."""

from datetime import UTC, date, datetime, timedelta

import pytest

from bot.text import as_markup, plainly, words

ZONE = "Europe/London"
NOW = datetime(2026, 12, 29, 9, 14, tzinfo=UTC)
CLOSES = datetime(2026, 12, 30, 17, tzinfo=UTC)
ENGLISH, WELSH = words("en").at(NOW), words("cy").at(NOW)


def test_a_deadline_has_its_weekday_and_a_past_day_does_not():
    assert ENGLISH.deadline(CLOSES, ZONE) == "Wed 30 Dec, 5pm"
    assert ENGLISH.past(date(2026, 12, 28)) == "28 Dec"
    assert WELSH.deadline(CLOSES, ZONE) == "dydd Mercher 30 Rhagfyr, 17:00"


@pytest.mark.parametrize(
    ("hour", "minute", "written"),
    [(9, 30, "9:30am"), (11, 59, "11:59am"), (12, 0, "midday"), (12, 1, "12:01pm"), (0, 5, "12:05am"), (17, 0, "5pm")],
)
def test_times(hour, minute, written):
    assert ENGLISH.clock(CLOSES.replace(hour=hour, minute=minute), ZONE) == written


def test_a_moment_is_shown_in_the_committees_zone():
    assert ENGLISH.deadline(datetime(2027, 4, 1, 23, 30, tzinfo=UTC), ZONE) == "Fri 2 Apr, 12:30am"


@pytest.mark.parametrize(
    ("days", "written"),
    [(182, "29 Jun"), (183, "30 Jun"), (184, "1 Jul 2027"), (-183, "29 Jun"), (-184, "28 Jun 2026")],
)
def test_the_year_is_added_beyond_six_months(days, written):
    assert ENGLISH.past(NOW.date() + timedelta(days=days)) == written


def test_the_year_is_added_when_the_present_is_unknown():
    assert words().due(date(2026, 12, 30)) == "Wed 30 Dec 2026"


def test_slack_formats_only_an_english_deadline_that_falls_today_or_tomorrow():
    live = ENGLISH.live_deadline(CLOSES, ZONE)
    assert as_markup(live) == "<!date^1798650000^{date_short_pretty} at {time}|Wed 30 Dec, 5pm>"
    assert plainly(live) == "Wed 30 Dec, 5pm"
    assert ENGLISH.live_deadline(CLOSES + timedelta(days=1), ZONE) == "Thu 31 Dec, 5pm"
    assert ENGLISH.live_deadline(NOW - timedelta(hours=1), ZONE) == "Tue 29 Dec, 8:14am"
    assert WELSH.live_deadline(CLOSES, ZONE) == WELSH.deadline(CLOSES, ZONE)
