"""By when a member names who comes in their place to a meeting, and to how many meetings of a year."""

from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from bot.rules.conduct.actors import may_send, named_until
from bot.terms.countries import bank_holidays
from bot.terms.strict_yaml import ReadingError
from tests.rules.small_body import changed

HERE = ZoneInfo("Europe/London")
TUESDAY_AFTER_EASTER = datetime(2027, 3, 30, 14, tzinfo=HERE)


def until(said, held):
    terms = changed("tie:", f"alternates: {{clause: '6', words: x, {said}}}\ntie:")
    found = named_until(terms, held, terms.meetings.off(bank_holidays("England", held.year)))
    return None if found is None else found.astimezone(HERE).strftime("%m-%d %H:%M")


def test_without_a_deadline_there_is_none():
    assert until("votes: true", TUESDAY_AFTER_EASTER) is None


def test_hours_are_counted_back_though_the_clocks_change_between():
    assert until("hours_before: 48", TUESDAY_AFTER_EASTER) == "03-28 14:00"
    assert until("hours_before: 72", TUESDAY_AFTER_EASTER) == "03-27 13:00"


@pytest.mark.parametrize(("days", "last"), [(1, 26), (2, 25)])
def test_working_days_leave_out_weekends_and_holidays_and_last_until_midnight(days, last):
    assert until(f"working_days_before: {days}", TUESDAY_AFTER_EASTER) == f"03-{last} 00:00"


def test_there_is_one_deadline():
    with pytest.raises(ReadingError):
        until("hours_before: 24, working_days_before: 1", TUESDAY_AFTER_EASTER)


@pytest.mark.parametrize(("late", "met"), [(-1, True), (0, True), (1, False)])
def test_at_the_deadline_it_is_in_time(late, met):
    terms = changed("tie:", "alternates: {clause: '6', words: x, hours_before: 24}\ntie:")
    named = TUESDAY_AFTER_EASTER + timedelta(seconds=late)
    assert may_send(terms, named=named, until=TUESDAY_AFTER_EASTER).met is met


@pytest.mark.parametrize(("sent", "met"), [(1, True), (2, False), (3, False)])
def test_so_many_meetings_a_year_and_no_more(sent, met):
    terms = changed("tie:", "alternates: {clause: '6', words: x, meetings_a_year: 2}\ntie:")
    assert may_send(terms, sent=sent).met is met
    assert may_send(changed("tie:", "alternates: {clause: '6', words: x}\ntie:"), sent=sent).met
