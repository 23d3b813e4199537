"""Work out by when a body must next meet, at the frequency that its terms set."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from datetime import date, timedelta
from itertools import pairwise

from bot.rules.days.dates import DAY, months_after
from bot.rules.schema.meeting_slots import RhythmForm

MONTHS = 12
_WEEKS = 52
_MONTH = timedelta(days=365) / MONTHS
_ASSUMED_MONTHS = 3
"""The gap that is assumed between meetings until the terms or the meetings themselves show one."""
_RECENT_GAPS = 3
_DRIFT = timedelta(days=6)
"""How much later a day such as the second Tuesday can fall in another month."""


def find_deadline(rhythm: RhythmForm, last: date, held: Collection[date], since: date | None) -> date:
    """Return the last day for the meeting after `last`.

    Only `times_a_year` needs `held`, the days of the meetings so far, and `since`, the day on which records begin.
    """
    if rhythm.every_weeks is not None:
        return last + timedelta(weeks=rhythm.every_weeks)
    if rhythm.in_months is not None:
        return month_end(months_after(last, count_months_to_next(rhythm.in_months, last)))
    if rhythm.times_a_year is not None:
        return _find_yearly_deadline(rhythm.times_a_year, last, held, since)
    return month_end(months_after(last, rhythm.every_months or 1))


def expect_meetings(rhythm: RhythmForm | None, booked: Sequence[date], since: date, last: date) -> Iterator[date]:
    """Yield, up to `last`, the latest likely day of each regular meeting that is still to be booked.

    `booked` has the days of those that are held or booked, in order. Before them, the count starts from `since`.
    One is expected between two others only if at least half of its usual gap would remain.
    """
    gaps = [round((later - day) / _MONTH) for day, later in pairwise(booked[-_RECENT_GAPS - 1 :])]
    months = max(1, max(gaps, default=_ASSUMED_MONTHS))
    starts = booked if booked and booked[0] <= since else (since, *booked)
    for start, following in pairwise((*starts, date.max)):
        previous = start
        while (day := _find_likely_day(rhythm, start, previous, months)) <= last:
            if day + (day - previous) / 2 > following:
                break
            yield day
            previous = day


def _find_likely_day(rhythm: RhythmForm | None, start: date, previous: date, months: int) -> date:
    """Meetings that are months apart keep the week of the month that they had on `start`."""
    if rhythm is None:
        end = month_end(months_after(previous, months))
    elif rhythm.every_weeks or (rhythm.times_a_year or 0) > MONTHS:
        return previous + timedelta(weeks=rhythm.every_weeks or max(1, _WEEKS // (rhythm.times_a_year or 1)))
    elif rhythm.times_a_year:
        end = month_end(months_after(previous, MONTHS // rhythm.times_a_year))
    else:
        end = find_deadline(rhythm, previous, (), None)
    return end.replace(day=min(end.day, start.day + _DRIFT.days))


def count_months_to_next(months: Collection[int], day: date) -> int:
    """Return how many months after `day` the next of the named months comes, from 1 to 12."""
    return min((month - day.month - 1) % MONTHS + 1 for month in months)


def month_end(day: date) -> date:
    """Return the last day of the month that contains `day`."""
    return months_after(day.replace(day=1), 1) - DAY


def _find_yearly_deadline(times: int, last: date, held: Collection[date], since: date | None) -> date:
    """Return the last day that leaves a month for each meeting that the calendar year still needs.

    A deadline of 31 December for all of them would warn too late. With more than 12 a year, each is left a week.
    """
    year_end = date(last.year, MONTHS, 31)
    needed = _count_required(times, year_end, since) - sum(day.year == last.year for day in held)
    if needed <= 0 or last == year_end:
        year_end, needed = year_end.replace(year=last.year + 1), times
    if times > MONTHS:
        paced, soonest = year_end - timedelta(weeks=needed - 1), last + timedelta(weeks=1)
    else:
        paced, soonest = months_after(year_end, 1 - needed), month_end(months_after(last, 1))
    return min(max(paced, soonest), year_end)


def _count_required(times: int, year_end: date, since: date | None) -> int:
    """Return the meetings required in a year. Earlier ones are unknown in the first year, so it needs only a share."""
    if since is None or since.year != year_end.year:
        return times
    return times * ((year_end - since).days + 1) // year_end.timetuple().tm_yday
