"""The entries in a body's calendar: meetings, related dates, voting deadlines and dated duties."""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import UTC, date, datetime, timedelta
from enum import StrEnum
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.calendar.duties import from_meeting
from bot.rules.calendar.rhythm import last_for_notice
from bot.rules.days.local_times import day_of, ends
from bot.rules.terms.titles import titled
from bot.services.common.looking import can_see_in_body
from bot.services.common.visibility import Shown
from bot.services.duties.body_that_day import DUTY_DONE
from bot.services.duties.owed import owed_by
from bot.services.people.at_meeting import days_off
from bot.services.people.confidence import to_everybody
from storage.facts import Agreement, Consent, DecisionState, SittingState

if TYPE_CHECKING:
    from collections.abc import Iterator

    from bot.services.duties.duty import Duty
    from storage.facts import Body, Decision, Meeting
    from storage.transaction import Transaction

BACK, AHEAD = timedelta(days=31), timedelta(days=366)
"""The calendar's range: enough to look up recent events and to plan the next year."""
MAX_DECISIONS = 200
OF_THE_BODY = frozenset({DUTY_DONE, "action", "call-meeting"})
"""The actions of the duties that appear in a body's shared calendar. All other duties are personal."""
FOR_ALL = frozenset({"agenda-items", "papers", "minutes"})
"""The deadlines around a meeting that appear in everyone's calendar, regardless of who owns them."""
_HAS_DEADLINE_ENTRY = frozenset({"vote", "consent"})


class EntryKind(StrEnum):
    """The type of a calendar entry. `AROUND` is a named deadline before or after a meeting."""

    MEETING = "meeting"
    NOTICE = "notice"
    AROUND = "around"
    DEADLINE = "deadline"
    DUTY = "duty"


@dataclass(frozen=True, slots=True, kw_only=True)
class Entry:
    """A calendar entry, either at a time (`at`, UTC) or for a whole local day (`on`), but never both.

    `name` is a meeting's type, a duty's name or a decision's reference. `sequence` increases with every change that
    people are notified of, and `modified` is the time of the latest.
    """

    uid: str
    kind: EntryKind
    body: Body
    zone: str
    name: str
    modified: datetime
    title: str = ""
    at: datetime | None = None
    on: date | None = None
    about: datetime | None = None
    """The time of the related meeting."""
    place: str = ""
    lasts: int | None = None
    """A meeting's planned length in minutes, or None if it was not given."""
    clause: str = ""
    cancelled: bool = False
    sequence: int = 0
    duty: Duty | None = None
    given: date | None = None
    """The date on which notice of a meeting was given."""

    @property
    def over(self) -> datetime:
        """Return the time (UTC) from which the entry is in the past."""
        if self.at is not None:
            return self.at
        if self.on is None:
            raise ValueError(self.uid)
        return ends(self.on, ZoneInfo(self.zone))


def entries_of(tx: Transaction, body: Body, reader: str, *, own: bool) -> tuple[Entry, ...]:
    """Return the calendar entries that the reader may see, in order, from a month ago to a year ahead.

    With `own`, include the reader's own duties instead of those of the body as a whole.
    """
    meetings = _list_meeting_entries(tx, body) if can_see_in_body(tx, Shown.MEETING, body.id, reader) else ()
    entries = (*meetings, *_list_deadlines(tx, body, reader), *_list_duty_entries(tx, body, reader if own else None))
    return tuple(sorted(entries, key=lambda entry: (entry.over, entry.uid)))


def _list_meeting_entries(tx: Transaction, body: Body) -> Iterator[Entry]:
    for meeting in tx.meetings_ever(body.id, tx.now() - BACK):
        if (sitting := tx.sitting(meeting.id)) is None or sitting.outside_notice is None:
            yield from _build_meeting_entries(tx, body, meeting)


def build_meeting_entry(tx: Transaction, body: Body, meeting: Meeting) -> Entry:
    """Return the entry for a meeting itself, as every calendar has it."""
    return next(_build_meeting_entries(tx, body, meeting))


def _build_meeting_entries(tx: Transaction, body: Body, meeting: Meeting) -> Iterator[Entry]:
    """Yield the entries for a meeting and its related deadlines. All are cancelled if the meeting is."""
    terms, sitting = tx.terms(body.terms), tx.sitting(meeting.id)
    movings, versions = tx.date_and_venue_changes(meeting.id), tx.versions(body.id)
    off = sitting is not None and sitting.state is SittingState.STOOD_DOWN
    changed = [move.at for move in movings]
    changed += [
        consent.at for consent in tx.all(Agreement, meeting=meeting.id) if off and consent.about is Consent.STAND_DOWN
    ]
    called = sitting.called_at if sitting is not None and sitting.called_by else tx.adopted_at(body.id)
    zone = ZoneInfo(meeting.zone)
    held = day_of(meeting.held_at, zone)
    main = Entry(
        uid=f"meeting-{meeting.id}",
        kind=EntryKind.MEETING,
        body=body,
        zone=terms.time_zone,
        name=titled(terms, meeting.kind),
        modified=max((*changed, *(version.entered_at for version in versions), called or meeting.held_at)),
        at=meeting.held_at,
        about=meeting.held_at,
        place=sitting.place if sitting is not None else "",
        lasts=sitting.lasts if sitting is not None else None,
        cancelled=off,
        sequence=len(movings) + off + max(len(versions) - 1, 0),
        given=day_of(sitting.called_at, zone) if sitting is not None and sitting.called_by else None,
    )
    yield main
    holidays = days_off(terms, meeting.held_at)
    notice = last_for_notice(terms, kind=meeting.kind, held=held, holidays=holidays)
    bare = replace(main, at=None, place="", lasts=None, given=None)
    if notice is not None and main.given is None:
        clause = terms.meetings.kinds[meeting.kind].clause
        yield replace(bare, uid=f"notice-{meeting.id}", kind=EntryKind.NOTICE, on=notice, clause=clause)
    for due in from_meeting(terms, held, holidays, kind=meeting.kind):
        if due.name in FOR_ALL and due.on != held:
            uid = f"{due.name}-{meeting.id}"
            yield replace(bare, uid=uid, kind=EntryKind.AROUND, name=due.name, on=due.on, clause=due.clause)


def _list_deadlines(tx: Transaction, body: Body, reader: str) -> Iterator[Entry]:
    since = tx.now() - BACK
    everything = can_see_in_body(tx, Shown.DECISION, body.id, reader)
    for decision in tx.decisions(body=body.id, limit=MAX_DECISIONS):
        if decision.closes_at is None or decision.closes_at <= since:
            continue
        if everything or any(nomination.person == reader for nomination in tx.nominations(decision=decision.id)):
            yield _build_deadline(tx, body, decision, decision.closes_at)


def _build_deadline(tx: Transaction, body: Body, decision: Decision, closes_at: datetime) -> Entry:
    """Build the entry for a voting deadline, which moves if it is extended, spending is flagged or it closes early."""
    withdrawn = decision.state is DecisionState.WITHDRAWN
    changes = [flag.at for flag in tx.money_words(decision.id)] if decision.money_class else []
    changes += filter(None, (decision.extended_at, decision.chair_extended_at))
    if decision.state is DecisionState.CLOSED and decision.closed_at is not None and decision.closed_at < closes_at:
        closes_at = decision.closed_at
        changes.append(closes_at)
    return Entry(
        uid=f"deadline-{decision.id}",
        kind=EntryKind.DEADLINE,
        body=body,
        zone=decision.zone,
        name=decision.ref,
        title=to_everybody(decision).title,
        at=closes_at,
        cancelled=withdrawn,
        sequence=len(changes) + withdrawn,
        modified=max([(decision.closed_at or decision.opened_at) if withdrawn else decision.opened_at, *changes]),
    )


def _list_duty_entries(tx: Transaction, body: Body, person: str | None) -> Iterator[Entry]:
    now, adopted = tx.now(), tx.adopted_at(body.id)
    entered = [version.entered_at for version in tx.versions(body.id)] or [adopted or now]
    changes = [*entered[1:], *(sitting.called_at for sitting in tx.sittings(body.id)), *tx.rescheduled(body.id)]
    for duty in owed_by(tx, body, now, now + AHEAD):
        if _is_shown(duty, person) and duty.name not in FOR_ALL:
            flagged = [flag.at for flag in tx.money_words(duty.decision)] if duty.decision else []
            yield Entry(
                uid=f"duty-{duty.body}-{duty.key}",
                kind=EntryKind.DUTY,
                body=body,
                zone=tx.terms(body.terms).time_zone,
                name=duty.name,
                title=duty.title,
                on=duty.on,
                clause=duty.clause,
                sequence=len(changes) + len(flagged),
                modified=max([adopted or entered[0], entered[0], *changes, *flagged]).astimezone(UTC),
                duty=duty,
            )


def _is_shown(owed: Duty, person: str | None) -> bool:
    """Return whether a duty belongs in the person's calendar, or in the body's if `person` is None.

    Votes are left out, because their deadlines have their own entries.
    """
    if owed.name in _HAS_DEADLINE_ENTRY:
        return False
    if owed.confidential_item:  # A calendar service fetches the feed without signing in.
        return False
    return owed.act in OF_THE_BODY if person is None else person in owed.owners
