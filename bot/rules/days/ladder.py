"""The reminder schedule for a duty, and its escalation once overdue, as set by the terms."""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import date, timedelta
from enum import StrEnum

CHASE_EVERY_DAYS = 3
ASKED_APART = frozenset({"agenda-items", "items-asked", "declarations", "accuracy", "ratification"})
"""Duties that a meeting's own messages ask for. They have only the reminders that the terms list for them by name."""
_A_MONDAY = 1
"""The ordinal of 1 January of the year 1, which is a Monday."""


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
