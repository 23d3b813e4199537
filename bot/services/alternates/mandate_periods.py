"""Parse and compare how long a mandate lasts: one meeting, a period of days, or until it is ended."""

from dataclasses import dataclass
from datetime import date, datetime, timedelta
from typing import Protocol
from zoneinfo import ZoneInfo

from bot.rules.days.dates import begins
from bot.rules.facts.findings import Finding
from bot.rules.terms.parts import Terms
from bot.services.checks.fields import FieldErrors, read_day, reject_field
from storage.facts import Body, Mandate, Meeting
from storage.transaction import Transaction

MEETING, PERIOD, STANDING = "meeting", "period", "standing"
UNTIL_BACK, NAMED = "open", "named"
"""The scopes of an absence with no last day, and of naming a deputy without being away."""


class SpanForm(Protocol):
    """The form fields for a span. `scope` is one of those above; `first` and `last` are ISO dates or empty."""

    @property
    def scope(self) -> str: ...
    @property
    def meeting(self) -> str: ...
    @property
    def first(self) -> str: ...
    @property
    def last(self) -> str: ...


@dataclass(frozen=True, slots=True, kw_only=True)
class Span:
    """One meeting, or the UTC period from `begins_at` up to `ends_at`. If all fields are None, it has no end."""

    meeting: str | None = None
    begins_at: datetime | None = None
    ends_at: datetime | None = None
    only_when_away: bool = False


def span_of(mandate: Mandate) -> Span:
    return Span(
        meeting=mandate.meeting,
        begins_at=mandate.begins_at,
        ends_at=mandate.ends_at,
        only_when_away=mandate.only_when_away,
    )


def read_span(tx: Transaction, body: Body, form: SpanForm, now: datetime, *, standing: bool) -> Span | FieldErrors:
    """Parse the form into a span, or return errors by field. `standing` allows a span with no end."""
    terms = tx.terms(body.terms)
    if form.scope == MEETING:
        meeting_ids = {meeting.id for meeting in meetings_ahead(tx, body, terms, now)}
        return (
            Span(meeting=form.meeting)
            if form.meeting in meeting_ids
            else reject_field("meeting", code="meeting-unknown")
        )
    if form.scope == PERIOD:
        return _read_period(terms, form, now)
    if not standing or form.scope not in (STANDING, NAMED, UNTIL_BACK):
        return reject_field("scope", code="scope-unknown")
    return _read_open_period(terms, form, now) if form.scope == UNTIL_BACK else Span(only_when_away=form.scope == NAMED)


def _read_open_period(terms: Terms, form: SpanForm, now: datetime) -> Span | FieldErrors:
    first = read_day(form.first) if form.first else None
    if isinstance(first, Finding):
        return FieldErrors(errors={"first": first})
    return Span(begins_at=max(_get_day_start(first, terms), now) if first else now)


def meetings_ahead(tx: Transaction, body: Body, terms: Terms, now: datetime) -> tuple[Meeting, ...]:
    """Return the body's meetings from today onwards, earliest first."""
    today = _get_day_start(now.astimezone(ZoneInfo(terms.time_zone)).date(), terms)
    return tx.meetings(body.id, after=today - timedelta(microseconds=1))


def meet(tx: Transaction, one: Span, other: Span) -> bool:
    """Return whether two spans overlap. Being named takes up no time."""
    if one.only_when_away or other.only_when_away:
        return False
    if one.meeting is not None and other.meeting is not None:
        return one.meeting == other.meeting
    (a_begins, a_ends), (b_begins, b_ends) = _get_bounds(tx, one), _get_bounds(tx, other)
    apart = (a_ends is not None and b_begins is not None and a_ends <= b_begins) or (
        b_ends is not None and a_begins is not None and b_ends <= a_begins
    )
    return not apart


def is_cut_short(tx: Transaction, old: Span, new: Span) -> bool:
    """Return whether `new` overlaps the period `old`, but does not cover all that is left of it."""
    if old.meeting is not None or not meet(tx, old, new):
        return False
    if new.meeting is not None:
        return True
    now = tx.now()
    begins_later = new.begins_at is not None and new.begins_at > max(old.begins_at or now, now)
    return begins_later or (new.ends_at is not None and (old.ends_at is None or new.ends_at < old.ends_at))


def is_same_time(tx: Transaction, one: Span, other: Span) -> bool:
    """Return whether two spans are the same meeting, or the same period from now on."""
    now = tx.now()
    begin_together = max(one.begins_at or now, now) == max(other.begins_at or now, now)
    return begin_together and (one.meeting, one.ends_at) == (other.meeting, other.ends_at)


def _get_bounds(tx: Transaction, span: Span) -> tuple[datetime | None, datetime | None]:
    """Return a span's start and end. A meeting counts as the instant at which it begins."""
    meeting = tx.meeting(span.meeting) if span.meeting is not None else None
    if meeting is not None:
        return meeting.held_at, meeting.held_at + timedelta(microseconds=1)
    return span.begins_at, span.ends_at


def _read_period(terms: Terms, form: SpanForm, now: datetime) -> Span | FieldErrors:
    if not form.last:
        return reject_field("last", code="last-day-missing")
    today = now.astimezone(ZoneInfo(terms.time_zone)).date()
    first, last = (read_day(form.first) if form.first else today), read_day(form.last)
    errors = {name: day for name, day in (("first", first), ("last", last)) if isinstance(day, Finding)}
    if isinstance(first, Finding) or isinstance(last, Finding):
        return FieldErrors(errors=errors)
    if last < today and first <= today:
        return reject_field("last", code="last-day-passed")
    if last < first:
        facts = {"first": first.isoformat()}
        finding = Finding(code="last-day-before-first", met=False, facts=facts, reading="entry")
        return FieldErrors(errors={"last": finding})
    begins = _get_day_start(first, terms) if first > today else now
    return Span(begins_at=begins, ends_at=_get_day_start(last + timedelta(days=1), terms))


def _get_day_start(day: date, terms: Terms) -> datetime:
    """Return the start of a day in the body's time zone."""
    return begins(day, ZoneInfo(terms.time_zone))
