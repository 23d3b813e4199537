"""Works out the open duties of a body from its terms, calendar, meetings and decisions. Duties are never stored."""

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import replace
from datetime import datetime, timedelta

from bot.rules.terms.parts import Terms
from bot.services.duties.calendar_duties import by_calendar
from bot.services.duties.decision_duties import on_approvals, on_closed, on_deferred_items, on_disputes, on_open
from bot.services.duties.duty import Duty
from bot.services.duties.meeting_duties import WARNINGS, WRITE_UP, by_meetings, for_yearly_business, on_petitions
from bot.services.duties.membership_duties import CHECK_MEMBERS, about_people
from bot.services.duties.passing_on import pass_on
from bot.services.duties.request_duties import on_offers
from bot.services.duties.snapshot import DUTY_DONE, BodyThatDay, body_that_day
from bot.services.participants.body_roles import those_presiding
from bot.services.participants.confidentiality import is_item_hidden
from bot.services.results.earlier_matters import can_read, find_occasion
from storage.facts import Body
from storage.transaction import Transaction

AT_HOME, SOON = timedelta(days=14), timedelta(days=31)
"""How far ahead Home and the task list look."""
_SHIFTED = 10
"""Days by which a reminder can move forward to the start of its week, plus those that a check looks ahead."""

_SOURCES = (
    by_calendar,
    for_yearly_business,
    by_meetings,
    on_open,
    on_closed,
    on_disputes,
    on_approvals,
    on_deferred_items,
    on_offers,
    on_petitions,
    about_people,
)
"""The functions that yield duties. A test names any such function that cannot be reached from here."""

_SETTLED_AUTOMATICALLY = (on_open, on_closed, on_offers, on_petitions, for_yearly_business)
"""Sources with no duty that a person marks as done. `to_be_said` skips them to save their queries."""


def owed_by(tx: Transaction, body: Body, now: datetime, until: datetime) -> tuple[Duty, ...]:
    """Return the body's open duties that are due by `until`, including overdue ones, earliest first."""
    return tuple(duty for duty in _in_order(body_that_day(tx, body, now, until), _SOURCES) if duty.due <= until)


def to_do(tx: Transaction, body: Body, now: datetime, until: datetime, *, only: str = "") -> tuple[Duty, ...]:
    """Return the body's duties that are due by `until` or can already be done, and that the reader may know of.

    If `only` names a person, other people's duties may be left out.
    """
    duties = derive_tasks(tx, body, now, until, only=only)
    return select_tasks(tx, duties, now, until, only or tx.act.person)


def derive_tasks(
    tx: Transaction, body: Body, now: datetime, until: datetime, *, only: str = "", with_overdue: bool = False
) -> tuple[Duty, ...]:
    """Return at least what `to_do` does, earliest first. Pass the result through `select_tasks` before showing it."""
    here = body_that_day(tx, body, now, until)
    if only:
        here = replace(
            here, reader=only, with_overdue=with_overdue, aside=only if _is_bystander(tx, body, only) else ""
        )
    return _in_order(here, _SOURCES)


def select_tasks(
    tx: Transaction, duties: Iterable[Duty], now: datetime, until: datetime, reader: str
) -> tuple[Duty, ...]:
    """Return the duties that are due by `until` or can already be done, and that the reader may know of."""
    near = (duty for duty in duties if duty.due <= until or duty.can_be_done(now))
    return tuple(duty for duty in near if can_know_of(tx, duty, reader))


def horizon(terms: Terms, now: datetime) -> datetime:
    """Return the latest deadline for which a reminder could be sent now or within a day."""
    warnings = (WARNINGS for duty in terms.duties if duty.agenda)
    before = (day for ladder in (terms.ladder, *terms.ladders.values(), *warnings) for day in ladder.before)
    return now + timedelta(days=max(before, default=0) + _SHIFTED)


def can_know_of(tx: Transaction, duty: Duty, person: str) -> bool:
    """Return False for someone else's task that comes from, or shows a likeness to, what the person may not read."""
    if person in duty.owners:
        return True
    match = find_occasion(tx, duty.confidential_match) if duty.confidential_match else None
    return (match is None or can_read(tx, match, person)) and not is_item_hidden(tx, duty.confidential_item, person)


def _is_bystander(tx: Transaction, body: Body, person: str) -> bool:
    """Return whether a person is neither a member nor in the chair, so that members' votes need not be worked out."""
    return person not in (*tx.holders(body.id).values(), *those_presiding(tx, body))


def to_be_said(tx: Transaction, body: Body, now: datetime, until: datetime) -> tuple[Duty, ...]:
    """Return the duties that a person must mark as done, and that are due by `until` or can already be done."""
    sources = tuple(source for source in _SOURCES if source not in _SETTLED_AUTOMATICALLY)
    duties = _in_order(body_that_day(tx, body, now, until), sources)
    due = (duty for duty in duties if duty.due <= until or duty.can_be_done(now))
    return tuple(duty for duty in due if duty.act in (DUTY_DONE, CHECK_MEMBERS, WRITE_UP))


def _in_order(here: BodyThatDay, sources: tuple[Callable[[BodyThatDay], Iterator[Duty]], ...]) -> tuple[Duty, ...]:
    duties = pass_on(here, (duty for source in sources for duty in source(here)))
    return tuple(sorted(duties, key=lambda duty: (duty.due, duty.key)))


def is_missed(owed: Duty, now: datetime) -> bool:
    """Return whether a duty is overdue and waits for a person to mark it as done."""
    return owed.act == DUTY_DONE and owed.due <= now


def all_missed(among: Iterable[Duty], now: datetime) -> Mapping[tuple[str, ...], tuple[Duty, ...]]:
    """Group the missed duties into series (see `Duty.sort`), each with its earliest duty first."""
    series: dict[tuple[str, ...], list[Duty]] = {}
    for duty in sorted(among, key=lambda duty: duty.on):
        if is_missed(duty, now):
            series.setdefault(duty.sort, []).append(duty)
    return {sort: tuple(missed) for sort, missed in series.items()}


def missed_alike(owed: Duty, among: Iterable[Duty], now: datetime) -> tuple[Duty, ...]:
    """Return the series of missed duties that `owed` belongs to, or nothing if it was not missed."""
    return all_missed(among, now).get(owed.sort, ()) if is_missed(owed, now) else ()
