"""Everything that a body and its people owe: derived from terms, calendar, meetings and decisions, never kept."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.services.duties.body_that_day import DUTY_DONE, body_that_day
from bot.services.duties.calendar import by_calendar
from bot.services.duties.closed_decisions import on_approvals, on_closed, on_disputes
from bot.services.duties.duty import Duty
from bot.services.duties.meetings import by_meetings
from bot.services.duties.offers import on_offers
from bot.services.duties.open_decisions import on_open
from bot.services.duties.people import about_people
from bot.services.duties.petitions import on_petitions

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Iterator, Mapping
    from datetime import datetime

    from bot.services.duties.body_that_day import BodyThatDay
    from storage.facts import Body
    from storage.transaction import Transaction

_WAYS = (by_calendar, by_meetings, on_open, on_closed, on_disputes, on_approvals, on_offers, on_petitions, about_people)


def owed_by(tx: Transaction, body: Body, now: datetime, until: datetime) -> tuple[Duty, ...]:
    """Everything in a body that is open and due by `until` (aware), what is late always; in the order of the days."""
    return tuple(one for one in _in_order(body_that_day(tx, body, now, until), _WAYS) if one.due <= until)


def to_do(tx: Transaction, body: Body, now: datetime, until: datetime, *, only: str = "") -> tuple[Duty, ...]:
    """Everything in a body that is due by `until`, and what can be done already, whenever it is due.

    `only`: whose duties are wanted; some of other people's may then be missing.
    """
    here = body_that_day(tx, body, now, until)
    if only and only not in (*here.holders.values(), *here.presiding):
        here = replace(here, aside=only)
    found = _in_order(here, _WAYS)
    return tuple(one for one in found if one.due <= until or one.can_be_done(now))


def to_be_said(tx: Transaction, body: Body, now: datetime, until: datetime) -> tuple[Duty, ...]:
    """The duties due by `until`, or possible already, of which only a person can say that they are done."""
    found = _in_order(
        body_that_day(tx, body, now, until), (by_calendar, by_meetings, on_disputes, on_approvals, about_people)
    )
    return tuple(one for one in found if one.act == DUTY_DONE and (one.due <= until or one.can_be_done(now)))


def _in_order(here: BodyThatDay, ways: tuple[Callable[[BodyThatDay], Iterator[Duty]], ...]) -> tuple[Duty, ...]:
    return tuple(sorted((one for way in ways for one in way(here)), key=lambda one: (one.due, one.key)))


def is_missed(owed: Duty, now: datetime) -> bool:
    """Whether its day has passed, and only a person can say what became of it."""
    return owed.act == DUTY_DONE and owed.due <= now


def all_missed(among: Iterable[Duty], now: datetime) -> Mapping[tuple[str, ...], tuple[Duty, ...]]:
    """All that was missed, the earliest first, by what it has in common with others (`Duty.sort`)."""
    found: dict[tuple[str, ...], list[Duty]] = {}
    for one in sorted(among, key=lambda one: one.on):
        if is_missed(one, now):
            found.setdefault(one.sort, []).append(one)
    return {sort: tuple(missed) for sort, missed in found.items()}


def missed_alike(owed: Duty, among: Iterable[Duty], now: datetime) -> tuple[Duty, ...]:
    """All that was missed of the kind of a missed duty, with itself, the earliest first; nothing where it was not."""
    return all_missed(among, now).get(owed.sort, ()) if is_missed(owed, now) else ()
