"""Date arithmetic for governance: clear days, working days, weekdays before a meeting, anniversaries, month ends."""

from __future__ import annotations

import calendar
from collections.abc import Collection, Container, Iterator
from dataclasses import dataclass
from datetime import UTC, date, datetime, timedelta

DAY = timedelta(days=1)
WEEKDAYS = ("monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday")
_WORKING_WEEK = frozenset(range(5))
"""Monday to Friday."""
_FEBRUARY = 2
_LEAP_DAY = 29
_DECEMBER = 12


@dataclass(frozen=True, slots=True, kw_only=True)
class DaysOff(Container[date]):
    """A body's days off: bank holidays, extra days named in its terms, and its working week.

    Each of `named` is a day of every year ("12-24") or a single date ("2026-12-24").
    """

    holidays: Container[date]
    named: Collection[str] = ()
    week: Collection[int] = _WORKING_WEEK

    def __contains__(self, day: object) -> bool:
        """Return whether a day is a holiday or a named day off. The working week is not considered."""
        if not isinstance(day, date):
            return False
        is_named = bool(self.named) and (day.isoformat() in self.named or f"{day:%m-%d}" in self.named)
        return is_named or day in self.holidays


def is_working(day: date, holidays: Container[date]) -> bool:
    """Return whether a day is a working day. The working week is Monday to Friday unless `holidays` sets another."""
    week = holidays.week if isinstance(holidays, DaysOff) else _WORKING_WEEK
    return day.weekday() in week and day not in holidays


def after_working_days(given: date, count: int, holidays: Container[date]) -> date:
    """Return the date `count` working days after `given`, which is not itself counted."""
    day = given
    while count:
        day += DAY
        count -= is_working(day, holidays)
    return day


def before_working_days(day: date, count: int, holidays: Container[date]) -> date:
    """Return the date `count` working days before `day`, which is not itself counted."""
    while count:
        day -= DAY
        count -= is_working(day, holidays)
    return day


def later(moment: datetime, days: int | timedelta) -> datetime:
    """Add 24-hour days, or a timedelta, to an aware time regardless of clock changes. The result keeps its zone."""
    span = days if isinstance(days, timedelta) else days * DAY
    return (moment.astimezone(UTC) + span).astimezone(moment.tzinfo)


def after_clear_days(given: date, count: int, *, working: bool = False, holidays: Container[date] = ()) -> date:
    """Return the first day that leaves `count` clear days after `given`. Neither end is counted.

    With `working`, only working days are counted.
    """
    day = given
    while count:
        day += DAY
        if not working or is_working(day, holidays):
            count -= 1
    return day + DAY


def before_clear_days(held: date, count: int, *, working: bool = False, holidays: Container[date] = ()) -> date:
    """Return the last day that leaves `count` clear days before `held`. Neither end is counted."""
    day = held
    while count:
        day -= DAY
        if not working or is_working(day, holidays):
            count -= 1
    return day - DAY


def weekday_before(held: date, weekday: str, holidays: Container[date]) -> date:
    """Return the last such weekday strictly before `held` or, if that is a holiday, the working day before it."""
    back = (held.weekday() - WEEKDAYS.index(weekday)) % 7 or 7
    day = held - back * DAY
    if day in holidays:
        day -= DAY
        while not is_working(day, holidays):
            day -= DAY
    return day


def anniversaries(of: date, every: int, first: date, last: date) -> Iterator[date]:
    """Yield the anniversaries of a date, `every` years apart, from `first` to `last`.

    29 February falls on the 28th in other years.
    """
    year = of.year + every
    while year <= last.year:
        day = _move_to_year(of, year)
        if first <= day <= last:
            yield day
        year += every


def months_after(day: date, months: int) -> date:
    """Add months to a date. If the month reached is too short, return its last day."""
    year, month = divmod(day.year * 12 + day.month - 1 + months, 12)
    return date(year, month + 1, min(day.day, calendar.monthrange(year, month + 1)[1]))


def monthly(of: date, every: int, first: date, last: date) -> Iterator[date]:
    """Yield the dates at intervals of `every` months after `of`, from `first` to `last`.

    Each is counted from `of` itself, so that the 31st stays at the end of the month.
    """
    months = every
    while (day := months_after(of, months)) <= last:
        if day >= first:
            yield day
        months += every


def weekly(of: date, every: int, first: date, last: date) -> Iterator[date]:
    """Yield the dates at intervals of `every` weeks after `of`, from `first` to `last`."""
    days = (of + timedelta(days=count) for count in range(7 * every, (last - of).days + 1, 7 * every))
    return (day for day in days if day >= first)


def month_ends(first: date, last: date) -> Iterator[date]:
    """Yield the last day of every month from `first` to `last`."""
    year, month = first.year, first.month
    while (year, month) <= (last.year, last.month):
        day = date(year, month, calendar.monthrange(year, month)[1])
        if day <= last:
            yield day
        year, month = (year, month + 1) if month < _DECEMBER else (year + 1, 1)


def each_year(day_of_year: str, first: date, last: date) -> Iterator[date]:
    """Yield a yearly date from `first` to `last`. It is written "06-30", or "02-end" for the end of a month."""
    month, day = day_of_year.split("-")
    for year in range(first.year, last.year + 1):
        month_length = calendar.monthrange(year, int(month))[1]
        occurrence = date(year, int(month), month_length if day == "end" else min(int(day), month_length))
        if first <= occurrence <= last:
            yield occurrence


def _move_to_year(day: date, year: int) -> date:
    if day.month == _FEBRUARY and day.day == _LEAP_DAY and not calendar.isleap(year):
        return date(year, day.month, day.day - 1)
    return day.replace(year=year)
