"""The days on which a task causes a digest to be sent.

A task's owner is reminded on each day that the terms list. The Chair and the secretary get everything else in one list,
on the first working day of the week. The owner of an overdue action is reminded on that day too.
"""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING

from bot.rules.days.dates import DAY
from bot.rules.days.hours import working_day
from bot.rules.days.ladder import ASKED_APART, Rung, RungKind, list_chasers, rungs, said_again

if TYPE_CHECKING:
    from collections.abc import Container, Iterator
    from datetime import date

    from bot.services.duties.duty import Duty

WEEK = timedelta(days=7)
CHASED = "signature"
"""Nothing can be spent without it, so its owner is reminded until they sign or decline, whatever the ladder says."""


def find_week_start(day: date, days_off: Container[date]) -> date:
    """Return the first working day of the week that a day is in."""
    return working_day(day - day.weekday() * DAY, days_off, back=False)


def _list_week_starts(first: date, last: date, days_off: Container[date]) -> list[date]:
    starts = (find_week_start(first + number * WEEK, days_off) for number in range((last - first) // WEEK + 2))
    return [day for day in starts if first <= day <= last]


def list_reminder_days(
    duty: Duty, days_off: Container[date], period: tuple[date, date], *, is_officer: bool, is_merged: bool
) -> list[tuple[date, Rung]]:
    """Return the days in a period on which a task is raised, each with its step of the ladder, in order."""
    first, last = period
    days = _list_days_before(duty, days_off, is_officer=is_officer, is_merged=is_merged)
    early = ((day, Rung(kind=RungKind.OWNER, on=day)) for day in days)
    late = _list_days_after(duty, days_off, first - WEEK - WEEK, last, is_officer=is_officer)
    return sorted((step for step in (*early, *late) if first <= step[0] <= last), key=lambda step: step[0])


def list_chasing_days(
    held_on: date, days_off: Container[date], first: date, last: date, *, upgraded_on: date | None
) -> list[date]:
    """Return the days from `first` to `last` on which officers are asked about a meeting that has no record.

    These are the next working day and then the start of each week. A meeting that was already past at the upgrade is
    raised once, at the start of the next week.
    """
    if upgraded_on is not None and held_on < upgraded_on:
        days = {find_week_start(upgraded_on + WEEK, days_off)}
    else:
        weeks = _list_week_starts(first, last, days_off)
        days = {working_day(held_on + DAY, days_off, back=False), *(day for day in weeks if day > held_on)}
    return sorted(day for day in days if first <= day <= last)


def _list_days_before(duty: Duty, days_off: Container[date], *, is_officer: bool, is_merged: bool) -> set[date]:
    """Return the days on which to remind someone of a task before it is due. A day off gives way to the day before.

    If `is_merged`, the steps of the last week become one, and an officer gets the others in that week's list.
    """
    if is_merged and duty.name in ASKED_APART:
        return set()
    steps = {duty.on - days * DAY for days in duty.ladder.before}
    if not any(duty.ladder.before):
        return {working_day(day, days_off, back=True) for day in steps}
    listed = {duty.on} if is_officer else set()
    if is_merged:
        advance = {day for day in steps if day < duty.on - WEEK}
        steps, listed = ({duty.on - DAY}, listed | advance) if is_officer else ({duty.on - DAY, *advance}, listed)
    starts = {start for day in listed if (start := find_week_start(day, days_off)) <= duty.on}
    return starts | {working_day(day, days_off, back=True) for day in steps}


def _list_days_after(
    duty: Duty, days_off: Container[date], first: date, last: date, *, is_officer: bool
) -> Iterator[tuple[date, Rung]]:
    if duty.on > last:
        return
    for rung in list_chasers(duty.on, first, last) if duty.name == CHASED else ():
        yield working_day(rung.on, days_off, back=False), rung
    for day in _list_week_starts(max(first, duty.on + DAY), last, days_off) if duty.is_chased_weekly else ():
        yield day, Rung(kind=RungKind.OWNER, on=day)
    escalations = (rung for rung in rungs(duty.on, duty.ladder) if rung.kind is not RungKind.OWNER and rung.on >= first)
    for rung in (*escalations, *said_again(duty.on, duty.ladder, first, last)):
        if not is_officer:
            yield working_day(rung.on, days_off, back=False), rung
        elif (start := find_week_start(rung.on, days_off)) >= rung.on:
            yield start, rung
        else:
            yield find_week_start(rung.on + WEEK, days_off), rung
