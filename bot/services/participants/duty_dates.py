"""Work out when a body's calendar duties fall due, under the terms in force on each day."""

from datetime import date
from zoneinfo import ZoneInfo

from bot.rules.calendar.duties import REVIEW, Due, agreed_on, from_calendar, overdue
from bot.rules.days.dates import DAY, day_of
from bot.rules.terms.parts import Terms
from storage.facts import AppointmentState, Body, PlaceKind
from storage.transaction import Transaction


def chair_since(tx: Transaction, body: Body, terms: Terms) -> date | None:
    """Return the date since which the current Chair has held the chair, or None if it is vacant."""
    if terms.chair is None:
        return None
    held = [
        post
        for post in tx.appointments(body.id)
        if (post.state, post.kind, post.place) == (AppointmentState.CURRENT, PlaceKind.SEAT, terms.chair)
    ]
    if not held:
        return None
    zone = ZoneInfo(terms.time_zone)
    sat = date.fromisoformat(held[0].since) if held[0].since else held[0].entered_at.astimezone(zone).date()
    began = sat
    for version in tx.versions(body.id):
        if version.holds_from <= tx.now() and tx.terms(version.terms).chair != terms.chair:
            began = date.max
        elif began == date.max and tx.terms(version.terms).chair == terms.chair:
            began = version.holds_from.astimezone(zone).date()
    return max(sat, began) if began != date.max else sat


def list_deadlines(tx: Transaction, body: Body, last: date) -> tuple[Due, ...]:
    """Return the calendar deadlines in date order, from the adoption of the terms until `last`."""
    terms, adopted = tx.terms(body.terms), tx.adopted_at(body.id)
    if adopted is None or not any(duty.due.by_the_calendar for duty in terms.duties):
        return ()
    since = chair_since(tx, body, terms) if any(duty.due.since == "chair_since" for duty in terms.duties) else None
    return days_of_terms(tx, body, day_of(adopted, ZoneInfo(terms.time_zone)), last, since)


def days_of_terms(
    tx: Transaction, body: Body, first: date, last: date, chair_since: date | None = None
) -> tuple[Due, ...]:
    """List the duties that fall due between the body's first day in Quorate and `last`, in date order.

    New terms change only future dates, so a duty that was overdue under earlier terms stays overdue.
    """
    terms = tx.terms(body.terms)
    agreed, on_blank = agreed_on(terms), {duty.name: duty.due.on_blank is not None for duty in terms.duties}
    dues = list(overdue(terms, first))
    for held, begins, ends in _list_versions(tx, body, first):
        counted = agreed_on(held) or first
        dated = from_calendar(held, first, min(ends, last), adopted=counted, chair_since=chair_since)
        dues += [entry for entry in dated if on_blank.get(entry.name) is False and entry.on >= begins]
    if any(on_blank.values()):
        dues += [entry for entry in from_calendar(terms, first, last, adopted=first) if on_blank[entry.name]]
    return tuple(sorted((entry for entry in dues if not _is_reviewed(entry, agreed)), key=lambda due: due.on))


def holds_since(tx: Transaction, body: Body, first: date) -> date:
    """Return the day on which the body's current terms took effect. `first` is its first day in Quorate."""
    return _list_versions(tx, body, first)[-1][1]


def _list_versions(tx: Transaction, body: Body, first: date) -> tuple[tuple[Terms, date, date], ...]:
    """Return each version of the terms that has come into force, with its first and last days."""
    zone = ZoneInfo(tx.terms(body.terms).time_zone)
    versions = [row for row in tx.versions(body.id) if row.holds_from <= tx.now()]
    versions.sort(key=lambda row: (row.holds_from, row.version))
    begins = [first, *(max(day_of(row.holds_from, zone), day_of(row.entered_at, zone)) for row in versions[1:])]
    ends = [*(day - DAY for day in begins[1:]), date.max]
    digests = [row.terms for row in versions] or [body.terms]
    return tuple(zip(map(tx.terms, digests), begins, ends, strict=True))


def _is_reviewed(due: Due, agreed: date | None) -> bool:
    """Return whether a due review of the terms was met by agreeing new terms since."""
    return due.name == REVIEW and agreed is not None and due.on <= agreed
