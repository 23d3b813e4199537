"""A time names its zone for anyone who could misread it."""

from datetime import UTC, datetime

import pytest

from bot.text import words

WINTER, LONDON = datetime(2026, 12, 1, 17, tzinfo=UTC), "Europe/London"


@pytest.mark.parametrize(
    ("zone", "readers", "expected"),
    [
        (LONDON, [], "5pm"),
        (LONDON, [LONDON, "Europe/Dublin"], "5pm"),
        (LONDON, [LONDON, "America/New_York"], "5pm GMT"),
        ("America/New_York", [LONDON], "midday EST"),
        ("Asia/Dubai", [LONDON], "9pm UTC+04"),
    ],
)
def test_the_zone_is_named_if_a_readers_clock_differs(zone, readers, expected):
    assert words().at(WINTER).for_zones(frozenset(readers)).deadline(WINTER, zone) == f"Tue 1 Dec, {expected}"


def test_clocks_are_compared_at_the_time_that_is_shown():
    iceland = words().at(WINTER).for_zones(frozenset({"Atlantic/Reykjavik"}))
    assert [iceland.clock(WINTER.replace(month=month), LONDON) for month in (12, 7)] == ["5pm", "6pm BST"]


def test_email_and_the_web_page_always_name_the_zone_once():
    assert words("cy").away().clock(WINTER, LONDON) == "17:00 GMT"
    repeated = datetime(2026, 10, 25, 0, 30, tzinfo=UTC)
    assert words().at(WINTER).away().deadline(repeated, LONDON) == "Sun 25 Oct, 1:30am BST"
