"""Work out when a duty's reminders and escalations are due. They go in the recipient's daytime on a working day."""

from collections.abc import Container
from dataclasses import dataclass, replace
from datetime import date, datetime, time, timedelta
from enum import StrEnum
from zoneinfo import ZoneInfo

from bot.rules.days.dates import DAY, is_working, moment_at

QUIET_FROM, QUIET_UNTIL = time(18), time(8)
"""The quiet hours in the recipient's time zone, during which reminders that can wait are held until morning."""


URGENT_UNTIL = time(20)
"""The latest time of day for an urgent reminder."""
LAST_HOUR = time(17)
"""The latest time of day to which `by_day` moves a reminder."""

CHASE_EVERY_DAYS = 3
ASKED_APART = frozenset({"agenda-items", "items-asked", "declarations", "accuracy", "ratification"})
"""Duties that a meeting's own messages ask for. They have only the reminders that the terms list for them by name."""
_A_MONDAY = 1
"""The ordinal of 1 January of the year 1, which is a Monday."""


def morning(day: date, zone: ZoneInfo) -> datetime:
    """Return the UTC time at which quiet hours end on a local day."""
    return moment_at(day, QUIET_UNTIL, zone)


def is_quiet(moment: datetime, zone: ZoneInfo, evening: time = QUIET_FROM) -> bool:
    """Return whether an aware time falls in the zone's quiet hours, which start at `evening`."""
    at = moment.astimezone(zone).time()
    return at >= evening or at < QUIET_UNTIL


def woken(moment: datetime, zone: ZoneInfo, evening: time = QUIET_FROM) -> datetime:
    """Return an aware time unchanged or, if it falls in quiet hours, the time at which they end."""
    local = moment.astimezone(zone)
    if not is_quiet(moment, zone, evening):
        return moment
    return morning(local.date() + DAY if local.time() >= evening else local.date(), zone)


def by_day(moment: datetime, zone: ZoneInfo, holidays: Container[date], *, after: datetime) -> datetime:
    """Move a UTC time into working hours on the same day, or on the last working day before it.

    The result must be later than `after`. If it would not be, keep the original day, and failing that the original
    time.
    """
    local = moment.astimezone(zone)
    at = min(max(local.time(), QUIET_UNTIL), LAST_HOUR)
    days = (working_day(local.date(), holidays, back=True), local.date())
    return next((moved for day in days if (moved := moment_at(day, at, zone)) > after), moment)


def working_day(day: date, holidays: Container[date], *, back: bool) -> date:
    """Return the day if it is a working day, or else the next working day (the previous one with `back`)."""
    while not is_working(day, holidays):
        day += -DAY if back else DAY
    return day


def next_morning(moment: datetime, zone: ZoneInfo, holidays: Container[date]) -> tuple[date, datetime]:
    """Return the first working day and UTC time, at or after an aware time, when a reminder may be sent."""
    day = moment.astimezone(zone).date()
    while True:
        day = working_day(day, holidays, back=False)
        begins = max(moment, morning(day, zone))
        if begins.astimezone(zone).date() == day and begins.astimezone(zone).time() < QUIET_FROM:
            return day, begins
        day += DAY


class RungKind(StrEnum):
    """The recipient of a reminder: the duty's owner, the chair or the secretariat."""

    OWNER = "owner"
    CHAIR = "chair"
    SECRETARIAT = "secretariat"


@dataclass(frozen=True, slots=True, kw_only=True)
class Ladder:
    """A reminder schedule, in days relative to a duty's due date.

    The owner is reminded `before` it, and the chair and the secretariat after it. A duty with no date is due `within`
    days after it arose. While it is overdue, the owner and the chair are reminded every `again` days, or never if that
    is 0.
    """

    before: tuple[int, ...] = (1,)
    chair_after: int = 1
    secretariat_after: int = 3
    within: int = 7
    again: int = 0

    def as_default_for(self, name: str) -> Ladder:
        """Return what a duty takes from the body's schedule."""
        return replace(self, before=()) if name in ASKED_APART else self


@dataclass(frozen=True, slots=True, kw_only=True)
class Rung:
    """One reminder in a schedule: its recipient and its local day."""

    kind: RungKind
    on: date


def rungs(due_on: date, ladder: Ladder) -> tuple[Rung, ...]:
    """Return the reminders for a duty due on `due_on`, in date order. On the same day, the owner's comes first."""
    days = sorted(set(ladder.before), reverse=True)
    return tuple(
        sorted(
            (
                *(Rung(kind=RungKind.OWNER, on=due_on - timedelta(days=offset)) for offset in days),
                Rung(kind=RungKind.CHAIR, on=due_on + timedelta(days=ladder.chair_after)),
                Rung(kind=RungKind.SECRETARIAT, on=due_on + timedelta(days=ladder.secretariat_after)),
            ),
            key=lambda rung: rung.on,
        )
    )


def said_again(due_on: date, ladder: Ladder, first: date, last: date) -> tuple[Rung, ...]:
    """Return the repeat reminders for an overdue duty from `first` to `last`.

    They start at least `ladder.again` days after the last escalation. All overdue duties repeat on the same days
    (Mondays if the interval is whole weeks), so that they fit in one message.
    """
    if not ladder.again:
        return ()
    escalated = due_on + timedelta(days=max(ladder.chair_after, ladder.secretariat_after))
    on = max(first, escalated + timedelta(days=ladder.again))
    on += timedelta(days=(_A_MONDAY - on.toordinal()) % ladder.again)
    repeats: list[Rung] = []
    while on <= last:
        repeats += [Rung(kind=kind, on=on) for kind in (RungKind.OWNER, RungKind.CHAIR)]
        on += timedelta(days=ladder.again)
    return tuple(repeats)


def list_chasers(due_on: date, first: date, last: date) -> tuple[Rung, ...]:
    """Return the reminders between two days for a late task that blocks others: a day late, then every few days."""
    days_late = range(1, (last - due_on).days + 1, CHASE_EVERY_DAYS)
    days = (due_on + timedelta(days=late) for late in days_late)
    return tuple(Rung(kind=RungKind.OWNER, on=day) for day in days if day >= first)
