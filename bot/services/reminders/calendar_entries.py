"""Everything in a body's calendar: its meetings, the dates around them, deadlines of decisions, duties with a day."""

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
from storage.facts import Consent, DecisionState, SittingState

if TYPE_CHECKING:
    from collections.abc import Iterator

    from bot.services.duties.duty import Duty
    from storage.facts import Body, Decision, Meeting
    from storage.transaction import Transaction

BACK, AHEAD = timedelta(days=31), timedelta(days=366)
"""How far a calendar reaches: so that what has just been can be looked up, and the next year planned."""
MAX_DECISIONS = 200
OF_THE_BODY = frozenset({DUTY_DONE, "action", "call-meeting"})
"""What settles the duties that a body's own calendar shows; all others are between a person and Quorate."""
FOR_ALL = frozenset({"agenda-items", "papers", "minutes"})
"""Dates around a meeting that everybody wants to know, whoever owes what is due then."""
_SAID_BY_ITS_DEADLINE = frozenset({"vote", "consent"})


class EntryKind(StrEnum):
    """What stands in a calendar. `around`: a date before or after a meeting, by its name."""

    MEETING = "meeting"
    NOTICE = "notice"
    AROUND = "around"
    DEADLINE = "deadline"
    DUTY = "duty"


@dataclass(frozen=True, slots=True, kw_only=True)
class Entry:
    """One line of a calendar: at a moment (`at`, UTC) or on a whole local day (`on`), and one of the two only.

    `name`: the kind of a meeting, the name of a duty, the reference of a decision. `sequence` rises with every change
    that people are told of, and `modified` is when the last was made.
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
    """The meeting around which it is."""
    place: str = ""
    lasts: int | None = None
    """Of a meeting: for how many minutes it is called; None: nobody said."""
    clause: str = ""
    cancelled: bool = False
    sequence: int = 0
    duty: Duty | None = None
    given: date | None = None
    """Of a meeting: the day on which notice of it was given."""

    @property
    def over(self) -> datetime:
        """The moment (UTC) at which it is past."""
        if self.at is not None:
            return self.at
        if self.on is None:
            raise ValueError(self.uid)
        return ends(self.on, ZoneInfo(self.zone))


def entries_of(tx: Transaction, body: Body, reader: str, *, own: bool) -> tuple[Entry, ...]:
    """The calendar of a body from a month ago to a year ahead, in order of time, with what the reader may see.

    `own`: with the reader's own duties; else with those of the body as a whole.
    """
    meetings = _meetings(tx, body) if can_see_in_body(tx, Shown.MEETING, body.id, reader) else ()
    found = (*meetings, *_deadlines(tx, body, reader), *_duties(tx, body, reader if own else None))
    return tuple(sorted(found, key=lambda one: (one.over, one.uid)))


def _meetings(tx: Transaction, body: Body) -> Iterator[Entry]:
    for meeting in tx.meetings_ever(body.id, tx.now() - BACK):
        yield from _meeting(tx, body, meeting)


def _meeting(tx: Transaction, body: Body, meeting: Meeting) -> Iterator[Entry]:
    """A meeting with the dates around it; those of one that is stood down are off with it."""
    terms, sitting = tx.terms(body.terms), tx.sitting(meeting.id)
    movings, versions = tx.movings(meeting.id), tx.versions(body.id)
    off = sitting is not None and sitting.state is SittingState.STOOD_DOWN
    changed = [one.at for one in movings]
    changed += [one.at for one in tx.agreements(meeting.id) if off and one.about is Consent.STAND_DOWN]
    called = sitting.called_at if sitting is not None and sitting.called_by else tx.adopted_at(body.id)
    zone = ZoneInfo(meeting.zone)
    held = day_of(meeting.held_at, zone)
    main = Entry(
        uid=f"meeting-{meeting.id}",
        kind=EntryKind.MEETING,
        body=body,
        zone=terms.time_zone,
        name=titled(terms, meeting.kind),
        modified=max((*changed, *(one.entered_at for one in versions), called or meeting.held_at)),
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


def _deadlines(tx: Transaction, body: Body, reader: str) -> Iterator[Entry]:
    since = tx.now() - BACK
    everything = can_see_in_body(tx, Shown.DECISION, body.id, reader)
    for decision in tx.decisions(body=body.id, limit=MAX_DECISIONS):
        if decision.closes_at is None or decision.closes_at <= since:
            continue
        if everything or any(one.person == reader for one in tx.nominations(decision=decision.id)):
            yield _deadline(tx, body, decision, decision.closes_at)


def _deadline(tx: Transaction, body: Body, decision: Decision, closes_at: datetime) -> Entry:
    """A deadline may move when a member says that it commits money, or that is taken back."""
    withdrawn = decision.state is DecisionState.WITHDRAWN
    said = [one.at for one in tx.money_words(decision.id)] if decision.money_class else []
    return Entry(
        uid=f"deadline-{decision.id}",
        kind=EntryKind.DEADLINE,
        body=body,
        zone=decision.zone,
        name=decision.ref,
        title=to_everybody(decision).title,
        at=closes_at,
        cancelled=withdrawn,
        sequence=len(said) + withdrawn,
        modified=max([(decision.closed_at or decision.opened_at) if withdrawn else decision.opened_at, *said]),
    )


def _duties(tx: Transaction, body: Body, person: str | None) -> Iterator[Entry]:
    now, adopted = tx.now(), tx.adopted_at(body.id)
    entered = [one.entered_at for one in tx.versions(body.id)] or [adopted or now]
    changes = [*entered[1:], *(one.called_at for one in tx.sittings(body.id)), *tx.rescheduled(body.id)]
    for owed in owed_by(tx, body, now, now + AHEAD):
        if _shown(owed, person) and owed.name not in FOR_ALL:
            said = [one.at for one in tx.money_words(owed.decision)] if owed.decision else []
            yield Entry(
                uid=f"duty-{owed.body}-{owed.key}",
                kind=EntryKind.DUTY,
                body=body,
                zone=tx.terms(body.terms).time_zone,
                name=owed.name,
                title=owed.title,
                on=owed.on,
                clause=owed.clause,
                sequence=len(changes) + len(said),
                modified=max([adopted or entered[0], entered[0], *changes, *said]).astimezone(UTC),
                duty=owed,
            )


def _shown(owed: Duty, person: str | None) -> bool:
    """Whether a duty stands in this calendar: a member's own, or the body's; a vote's deadline stands there anyway."""
    if owed.name in _SAID_BY_ITS_DEADLINE:
        return False
    if owed.confidential_item:  # A calendar service fetches the feed without signing in.
        return False
    return owed.act in OF_THE_BODY if person is None else person in owed.owners
