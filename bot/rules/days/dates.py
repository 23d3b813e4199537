"""Date arithmetic for governance: clear days, working days, anniversaries, and local times as the clocks change."""

import calendar
from collections.abc import Collection, Container, Iterator
from dataclasses import dataclass
from datetime import UTC, date, datetime, time, timedelta
from zoneinfo import ZoneInfo

DAY = timedelta(days=1)
WEEKDAYS = ("monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday")
_WORKING_WEEK = frozenset(range(5))
"""Monday to Friday."""
_FEBRUARY = 2
_LEAP_DAY = 29
_DECEMBER = 12

_SECOND = timedelta(seconds=1)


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


@dataclass(frozen=True, slots=True, kw_only=True)
class Meant:
    """The UTC times that a wall-clock time can mean, in order.

    `at` normally holds one. It is empty if the clocks skip that time, and holds two if they repeat it. `nearest` holds
    the times under the offsets before and after the change, or one time if there is no change.
    """

    at: tuple[datetime, ...]
    nearest: tuple[datetime, ...]


def meant(wall: datetime, zone: ZoneInfo) -> Meant:
    """Return the UTC times that a naive `wall` time can mean in a zone.

    Raise OverflowError if they fall before the year 1 or after 9999.
    """
    local = wall.replace(tzinfo=zone)
    nearest = tuple(sorted({local.replace(fold=fold).astimezone(UTC) for fold in (0, 1)}))
    return Meant(at=tuple(moment for moment in nearest if _to_wall_time(moment, zone) == wall), nearest=nearest)


def moment_at(day: date, at: time, zone: ZoneInfo) -> datetime:
    """Convert a local day and time of day to UTC.

    If the clocks repeat that time, return the first. If they skip it, return the moment when they go forward.
    """
    times = meant(datetime.combine(day, at), zone)
    return times.at[0] if times.at else _find_clock_change(times.nearest[0], times.nearest[-1], zone)


def begins(day: date, zone: ZoneInfo) -> datetime:
    """Return the UTC time at which a local day begins and the previous one is finally over, usually midnight.

    If the clocks skip midnight, the day begins when they go forward. If they go back over midnight, it begins at the
    second midnight. A day that the zone skipped begins when the next one does.
    """
    times = meant(datetime.combine(day, time()), zone)
    if not times.at:
        return _find_clock_change(times.nearest[0], times.nearest[-1], zone)
    first, last = times.at[0], times.at[-1]
    return last if day_of(last - _SECOND, zone) < day else first


def ends(day: date, zone: ZoneInfo) -> datetime:
    """Return the UTC time at which a local day ends. Anything due on that day is overdue from then."""
    return begins(day + DAY, zone)


def day_of(moment: datetime, zone: ZoneInfo) -> date:
    """Return the local date of an aware time."""
    return moment.astimezone(zone).date()


def in_summer(moment: datetime, zone: ZoneInfo) -> bool:
    """Return whether summer time applies at an aware time, meaning that the clocks are ahead of another season's."""
    now = moment.astimezone(zone)
    seasons = (now.replace(month=month, day=1).utcoffset() for month in (1, 7))
    return (now.utcoffset() or timedelta()) > min(offset or timedelta() for offset in seasons)


def _to_wall_time(moment: datetime, zone: ZoneInfo) -> datetime:
    return moment.astimezone(zone).replace(tzinfo=None)


def _find_clock_change(first: datetime, second: datetime, zone: ZoneInfo) -> datetime:
    """Return the moment between two times at which the clocks go forward."""
    wanted = second.astimezone(zone).utcoffset()
    before, after = min(first, second) - timedelta(days=1), max(first, second)
    while after - before > _SECOND:
        middle = before + timedelta(seconds=int((after - before).total_seconds()) // 2)
        if middle.astimezone(zone).utcoffset() == wanted:
            after = middle
        else:
            before = middle
    return after
