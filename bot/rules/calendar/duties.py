"""Work out when duties and yearly confirmations fall due, from a meeting or the calendar. No date is stored."""

from collections.abc import Container, Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import date, timedelta

from bot.rules.days import dates
from bot.rules.days.reminders import Ladder
from bot.rules.schema.calendar import DueForm, DutyForm
from bot.rules.terms.blanks import filled_date
from bot.rules.terms.interests import Confirms
from bot.rules.terms.parts import Terms

REVIEW = "terms-review"
REVIEW_ITEM = "Review of the terms of reference"
"""The title of the agenda item for a review that is added in set-up."""

ASKED_BEFORE = timedelta(days=28)
"""How long before the due date members are asked to confirm."""
_DUTY = {Confirms.DECLARATIONS: "declarations-refresh", Confirms.MEMBERSHIP: "membership-confirmation"}


@dataclass(frozen=True, slots=True, kw_only=True)
class Due:
    """A duty that `owner` owes to `to`, due at the end of the local day `on`."""

    name: str
    on: date
    clause: str
    reading: str
    owner: str
    to: str
    also: tuple[str, ...] = ()
    """Those who share the duty with the owner."""
    agenda: str = ""
    """The title of its agenda item, if only a meeting can agree it."""

    @property
    def key(self) -> str:
        """The key of the task for a duty that is due by the calendar."""
        return f"{self.name}:{self.on.isoformat()}"


def from_meeting(terms: Terms, held: date, holidays: Container[date] = (), *, kind: str = "") -> tuple[Due, ...]:
    """Return the duties due before and after a meeting held on a local day, in date order.

    `kind` limits them to the duties of that kind of meeting. An empty string means any kind.
    """
    off = terms.meetings.off(holidays)
    dues = (
        _due(duty, _find_due_date(terms, duty, held, off))
        for duty in terms.duties
        if duty.due.follows_a_meeting and _is_required_at(duty, kind)
    )
    return tuple(sorted(dues, key=lambda due: due.on))


def _is_required_at(duty: DutyForm, kind: str) -> bool:
    return not kind or not duty.meetings or kind in duty.meetings


def from_calendar(
    terms: Terms, first: date, last: date, *, adopted: date | None = None, chair_since: date | None = None
) -> tuple[Due, ...]:
    """Return the calendar duties that fall due from `first` to `last`, in date order.

    Recurring duties are counted from `adopted` or `chair_since`, and are left out if that date is not given. Nothing is
    due before the terms were adopted.
    """
    since = {"adopted": adopted, "chair_since": chair_since}
    begin = first if adopted is None else max(first, adopted)
    dues = (
        _due(duty, day)
        for duty in terms.duties
        if duty.due.by_the_calendar
        for day in _list_due_dates(terms, duty, begin, last, since)
    )
    return tuple(sorted(dues, key=lambda due: due.on))


def agreed_on(terms: Terms) -> date | None:
    """Return the date on which the terms were agreed, or None if they have no filled blank for it."""
    return None if terms.agreed is None else filled_date(terms.fill.get(terms.agreed))


def overdue(terms: Terms, first: date) -> tuple[Due, ...]:
    """Return the duties that the terms themselves show to be overdue on `first`, the first day that is tracked.

    These are the review of the terms and duties dated by a blank: a later review would have changed the date in the
    terms. Each is listed once, as it first fell due. Whether other duties were done before `first` is unknown.
    None goes on an agenda by itself, because a meeting that Quorate doesn't have may have dealt with it.
    """
    agreed = agreed_on(terms)
    if agreed is None:
        return ()
    dated = (duty for duty in terms.duties if duty.name == REVIEW or duty.due.on_blank is not None)
    since = {"adopted": agreed, "chair_since": None}
    days = ((duty, next(_list_due_dates(terms, duty, agreed, first, since), first)) for duty in dated)
    return tuple(replace(_due(duty, day), agenda="") for duty, day in days if day < first)


def can_be_dated(duty: DutyForm, *, adopted: date | None, chair_since: date | None) -> bool:
    """Return whether the date from which a recurring calendar duty is counted is known, or none is needed."""
    if not duty.due.way.startswith("every_"):
        return True
    return (adopted if duty.due.since == "adopted" else chair_since) is not None


def ladder_of(terms: Terms, name: str) -> Ladder:
    """Return the reminder schedule for a duty: its own if it has one, or else the body's."""
    return terms.ladders.get(name) or terms.ladder.as_default_for(name)


def _find_due_date(terms: Terms, duty: DutyForm, held: date, holidays: Container[date]) -> date:
    due = duty.due
    if due.days_before is not None:
        return held - timedelta(days=due.days_before)
    if due.clear_days_before is not None:
        working = terms.meetings.clear_days == "working"
        return dates.before_clear_days(held, due.clear_days_before, working=working, holidays=holidays)
    if due.working_days_before is not None:
        return dates.before_working_days(held, due.working_days_before, holidays)
    if due.weekday_before is not None:
        return dates.weekday_before(held, due.weekday_before, holidays)
    return count_forwards(due, held, holidays)


def count_forwards(due: DueForm, start: date, holidays: Container[date]) -> date:
    """Return the due date in days or working days after `start`, or `start` itself if `due` gives neither."""
    if due.working_days_after is not None:
        return dates.after_working_days(start, due.working_days_after, holidays)
    return start + timedelta(days=due.days_after or 0)


def _list_due_dates(
    terms: Terms, duty: DutyForm, first: date, last: date, since: Mapping[str, date | None]
) -> Iterator[date]:
    due, start = duty.due, since[duty.due.since]
    if due.each_year is not None:
        return dates.each_year(due.each_year, first, last)
    if due.month_end is not None:
        return dates.month_ends(first, last)
    if due.on_blank is not None:
        day = filled_date(terms.fill.get(due.on_blank))
        return iter(() if day is None or not first <= day <= last else (day,))
    if start is None:
        return iter(())
    if due.every_years is not None:
        return dates.anniversaries(start, due.every_years, first, last)
    if due.every_weeks is not None:
        return dates.weekly(start, due.every_weeks, first, last)
    return dates.monthly(start, due.every_months or 1, first, last)


def _due(duty: DutyForm, on: date) -> Due:
    return Due(
        name=duty.name,
        on=on,
        clause=duty.clause,
        reading=duty.reading,
        owner=duty.owner,
        to=duty.to,
        also=duty.also,
        agenda=duty.agenda,
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class Yearly:
    """A yearly confirmation, requested from the local day `asked_on` and due at the end of `due_on`."""

    confirms: Confirms
    asked_on: date
    due_on: date
    clause: str
    reading: str


def yearly(terms: Terms, confirms: Confirms, today: date, adopted: date, held: date | None = None) -> Yearly | None:
    """Return the latest confirmation requested on or before `today`, or None if there has been none.

    `adopted` is when the body was set up. `held` is when its current terms took effect, if it had earlier ones.
    """
    due = from_calendar(terms, held or adopted, today + ASKED_BEFORE, adopted=agreed_on(terms) or adopted)
    last = next((duty for duty in reversed(due) if duty.name == _DUTY[confirms]), None)
    if last is None:
        return None
    return Yearly(
        confirms=confirms,
        asked_on=last.on - ASKED_BEFORE,
        due_on=last.on,
        clause=last.clause,
        reading=last.reading,
    )


def duty_of(confirms: Confirms) -> str:
    """Return the name of the duty in the terms that requires this confirmation."""
    return _DUTY[confirms]


def clause_on(terms: Terms, confirms: Confirms) -> str | None:
    """Return the clause that requires this yearly confirmation, or None if the terms do not require it."""
    return next((duty.clause for duty in terms.duties if duty.name == _DUTY[confirms]), None)
