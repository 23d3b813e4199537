"""When somebody is reminded of a duty, and to whom it goes when the day has passed: steps that the terms set."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date, timedelta
from enum import StrEnum

CHASE_EVERY_DAYS = 3
_A_MONDAY = 1
"""The ordinal of the first day of all: a Monday."""


class RungKind(StrEnum):
    """Who hears of a duty on one step: who owes it, whoever presides, or the secretariat."""

    OWNER = "owner"
    CHAIR = "chair"
    SECRETARIAT = "secretariat"


@dataclass(frozen=True, slots=True, kw_only=True)
class Ladder:
    """`before`: so many days before the day, to whoever owes it; the others: so many days after it.

    `within`: where nothing names a day, a duty is due so many days after it arose. `again`: what is late is said again
    every so many days, to whoever owes it and whoever presides, until it is done; 0: it is not.
    """

    before: tuple[int, ...] = (7, 3, 1)
    chair_after: int = 1
    secretariat_after: int = 3
    within: int = 7
    again: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class Rung:
    """One step: who hears of it, on which local day."""

    kind: RungKind
    on: date


def rungs(due_on: date, ladder: Ladder) -> tuple[Rung, ...]:
    """The steps of a duty that is due at the end of a local day, in order of time; on one day the owner's first."""
    days = sorted(set(ladder.before), reverse=True)
    return tuple(
        sorted(
            (
                *(Rung(kind=RungKind.OWNER, on=due_on - timedelta(days=one)) for one in days),
                Rung(kind=RungKind.CHAIR, on=due_on + timedelta(days=ladder.chair_after)),
                Rung(kind=RungKind.SECRETARIAT, on=due_on + timedelta(days=ladder.secretariat_after)),
            ),
            key=lambda rung: rung.on,
        )
    )


def said_again(due_on: date, ladder: Ladder, first: date, last: date) -> tuple[Rung, ...]:
    """The steps within a span of days on which a late duty is said once more, `again` days after all had heard.

    Whatever is late is said again on the same days, a Monday where they are whole weeks apart: it fits in one message.
    """
    if not ladder.again:
        return ()
    heard = due_on + timedelta(days=max(ladder.chair_after, ladder.secretariat_after))
    on = max(first, heard + timedelta(days=ladder.again))
    on += timedelta(days=(_A_MONDAY - on.toordinal()) % ladder.again)
    found: list[Rung] = []
    while on <= last:
        found += [Rung(kind=kind, on=on) for kind in (RungKind.OWNER, RungKind.CHAIR)]
        on += timedelta(days=ladder.again)
    return tuple(found)


def list_chasers(due_on: date, first: date, last: date) -> tuple[Rung, ...]:
    """Return the reminders between two days for a late task that blocks others: a day late, then every few days."""
    days_late = range(1, (last - due_on).days + 1, CHASE_EVERY_DAYS)
    days = (due_on + timedelta(days=late) for late in days_late)
    return tuple(Rung(kind=RungKind.OWNER, on=day) for day in days if day >= first)
