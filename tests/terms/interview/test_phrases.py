"""Shares, periods and frequencies are understood as people type them, and refused if they could mean two things."""

import pytest

from bot.rules.parsing.numbers import ALL, MAJORITY, Share
from bot.terms.interview.phrases import Frequency, Period, parse_frequency, parse_period, parse_share


@pytest.mark.parametrize(
    ("typed", "meant"),
    [
        *((text, MAJORITY) for text in ("A simple majority", "more than half", "50% + 1", "half plus one", "51%")),
        *((text, ALL) for text in ("all", "Unanimous", "100%", "pawb")),
        *((text, Share(2, 3)) for text in ("two-thirds", "at least two thirds", "2/3", "66.7%", "dwy ran o dair")),
        *((text, Share(1, 3)) for text in ("a third", "one third", "no less than 1/3", "traean")),
        ("40%", Share(40, 100)),
        ("half", Share(1, 2)),
        ("mwy na hanner", MAJORITY),
        ("more than 75 per cent", Share(75, 100, is_strict=True)),
        *((text, None) for text in ("", "4", "0%", "3/2", "1/0", "more than 1/1", "most", "less than half", "150%")),
    ],
)
def test_shares(typed, meant):
    assert parse_share(typed) == meant


@pytest.mark.parametrize(
    ("share", "total", "needed"),
    [(MAJORITY, 12, 7), (MAJORITY, 11, 6), (Share(1, 2), 12, 6), (Share(40, 100), 12, 5), (Share(2, 3), 9, 6)],
)
def test_a_share_is_rounded_up(share, total, needed):
    assert share.needed(total) == needed


@pytest.mark.parametrize(
    ("typed", "meant"),
    [
        ("5 working days", Period(5, "working")),
        ("Five clear working days", Period(5, "clear-working")),
        ("three clear days’ notice", Period(3, "clear")),
        ("a fortnight", Period(14, "days")),
        ("2 weeks", Period(14, "days")),
        ("48 hours", Period(48, "hours")),
        ("5 diwrnod gwaith", Period(5, "working")),
        ("2 ddiwrnod clir", Period(2, "clear")),
        ("366 days", Period(366, "days")),
        *((text, None) for text in ("7", "0 days", "367 days", "a month", "2 working weeks", "8 working hours")),
    ],
)
def test_periods(typed, meant):
    assert parse_period(typed) == meant


@pytest.mark.parametrize(
    ("typed", "meant"),
    [
        ("quarterly", Frequency("months", 3)),
        ("Every six weeks", Frequency("weeks", 6)),
        ("four times a year", Frequency("a-year", 4)),
        ("every 2 years", Frequency("years", 2)),
        ("in October, March and June", Frequency("named", months=(3, 6, 10))),
        ("bob 2 fis", Frequency("months", 2)),
        ("bob 3 blynedd", Frequency("years", 3)),
        ("4 gwaith y flwyddyn", Frequency("a-year", 4)),
        ("Mawrth, Mehefin", Frequency("named", months=(3, 6))),
        *((text, None) for text in ("bi-monthly", "bi-annually", "every 0 weeks", "March or June", "in")),
    ],
)
def test_frequencies(typed, meant):
    assert parse_frequency(typed) == meant
