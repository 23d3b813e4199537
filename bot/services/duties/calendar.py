"""What a body owes by the calendar: reviews, plans, reports, budgets, and the yearly confirmations of its members."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.calendar.yearly import duty_of
from bot.rules.terms.interests import Confirms
from bot.services.bodies.holders import chair_since
from bot.services.duties.body_that_day import DUTY_DONE, without_repeats
from bot.services.interests.confirmations import outstanding
from bot.services.people.terms_days import days_of_terms

if TYPE_CHECKING:
    from collections.abc import Iterator
    from datetime import date

    from bot.rules.calendar.duties import Due
    from bot.services.duties.body_that_day import BodyThatDay
    from bot.services.duties.duty import Duty

_ASKED = {duty_of(confirms): confirms for confirms in Confirms}


def by_calendar(here: BodyThatDay) -> Iterator[Duty]:
    """Duties of the calendar that nobody said are done or needless: those due by `until`, and all that were missed.

    Every so often people are reminded of the first missed one of each kind: it speaks for those after it.
    """
    yield from _confirmations(here)
    past: dict[str, list[Due]] = {}
    for due in dated(here):
        if due.name in _ASKED:
            continue
        if due.on < here.today:
            past.setdefault(due.name, []).append(due)
        else:
            yield from _open(here, due)
    for dues in past.values():
        missed = [one for due in dues if due is dues[-1] or here.keeps(due.on) for one in _open(here, due)]
        yield from (*missed[:1], *map(without_repeats, missed[1:]))


def dated(here: BodyThatDay, last: date | None = None) -> tuple[Due, ...]:
    """Everything that comes due by the calendar since the body adopted its terms, until a day; in order of time."""
    adopted = here.tx.adopted_at(here.body.id)
    if adopted is None or not any(duty.due.by_the_calendar for duty in here.terms.duties):
        return ()
    first = here.day(adopted)
    return days_of_terms(here.tx, here.body, first, last or here.last, _chair_since(here))


def _open(here: BodyThatDay, due: Due) -> Iterator[Duty]:
    """One duty, unless somebody said what became of it."""
    if f"{due.name}:{due.on.isoformat()}" not in here.done:
        yield here.of_terms(due, due.on.isoformat(), here.owing(due), DUTY_DONE)


def _chair_since(here: BodyThatDay) -> date | None:
    """Since when the chair has it; asked only where a duty counts from it."""
    if not any(duty.due.since == "chair_since" for duty in here.terms.duties):
        return None
    return chair_since(here.tx, here.body, here.terms)


def _confirmations(here: BodyThatDay) -> Iterator[Duty]:
    """What members were asked to confirm, and who has not answered."""
    for name, confirms in _ASKED.items():
        form = here.form(name)
        asked = None if form is None else here.tx.latest_round(here.body.id, confirms)
        if asked is None:
            continue
        silent = outstanding(here.tx, here.body, asked)
        if silent:
            yield here.owed(
                name,
                asked.due_on.isoformat(),
                asked.due_on,
                silent,
                f"confirm-{confirms.value}",
                clause=asked.clause,
                since=asked.asked_at,
                subject=here.body.id,
                title=here.body.name,
            )
