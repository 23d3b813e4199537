"""A snapshot of a body, from which all of its duties are derived."""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from datetime import date, datetime, timedelta
from functools import lru_cache
from typing import TYPE_CHECKING, Unpack
from zoneinfo import ZoneInfo

from bot.rules.calendar.duties import ladder_of
from bot.rules.days.local_times import day_of, ends
from bot.services.duties.duty import NO_DAY, Duty
from bot.services.duties.owners import BodyPeople
from bot.services.duties.reading_ahead import meetings_that_matter
from bot.services.people.at_meeting import load_meeting
from bot.services.people.chairs_deputy import add_deputies
from bot.services.people.confidence import to_everybody
from bot.services.people.held_meetings import is_held
from bot.services.people.looking_at_meetings import find_expected_chair
from bot.services.people.meeting_facts import MeetingFacts
from bot.services.people.on_decision import SECRETARIAT
from bot.services.people.parents import goes_up
from storage.facts import Sitting, SittingState

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping

    from bot.rules.calendar.duties import Due
    from bot.rules.schema.duty_slots import DutyForm
    from bot.services.duties.duty import DutyFields
    from storage.facts import Body, Decision, Meeting
    from storage.transaction import Transaction

DUTY_DONE = "duty-done"
"""The `act` of a duty that is complete only when someone marks it as done."""
_ARRANGING = frozenset({"call-meeting", "meeting-agenda", "meeting-stand-down"})
"""The acts of the duties that an absent officer's deputy shares."""


@dataclass(frozen=True, slots=True, kw_only=True)
class BodyThatDay(BodyPeople):
    """A snapshot of a body's people, terms and meetings, loaded once to derive all of its duties."""

    now: datetime
    until: datetime
    meetings: tuple[Meeting, ...]
    """The meetings, earliest first, except those cancelled or settled long ago."""
    sittings: Mapping[str, Sitting]
    done: frozenset[str]
    """The keys of the duties that have been marked as done."""
    aside: str = ""
    """If set, a person with no seat who does not chair. Duties that belong to seats may then be left out."""
    reader: str = ""
    """If set, duties that do not concern this person may be left out."""
    with_overdue: bool = False
    """Whether everyone's overdue duties are needed, as well as the reader's own."""
    zone: ZoneInfo = field(init=False)

    def __post_init__(self) -> None:
        object.__setattr__(self, "zone", ZoneInfo(self.terms.time_zone))

    @property
    def today(self) -> date:
        return day_of(self.now, self.zone)

    @property
    def last(self) -> date:
        """Return the last local date of the period being queried."""
        return day_of(self.until, self.zone)

    @property
    def ahead(self) -> tuple[Meeting, ...]:
        """Return the meetings that are in the future."""
        return tuple(meeting for meeting in self.meetings if meeting.held_at > self.now)

    @property
    def held(self) -> tuple[Meeting, ...]:
        """Return the meetings that have been held, except one that is in progress, where people can still arrive."""
        held = (meeting for meeting in self.meetings if is_held(self.tx, meeting, self.sittings.get(meeting.id)))
        return tuple(meeting for meeting in held if self.sittings[meeting.id].state is not SittingState.SITTING)

    def can_skip(self, people: Iterable[str | None]) -> bool:
        """Return whether duties that can only concern these people may be left out."""
        return bool(self.reader) and not self.with_overdue and self.reader not in people

    def day(self, at: datetime) -> date:
        """Return the date of a moment in the body's time zone."""
        return day_of(at, self.zone)

    def last_day(self, due: datetime) -> date:
        """Return the local date of a deadline. A deadline at midnight belongs to the day before."""
        return date.max if due == NO_DAY else day_of(due - timedelta(microseconds=1), self.zone)

    def end(self, on: date) -> datetime:
        """Return the moment at which a local day ends."""
        return _end(on, self.zone)

    def within(self, arose: datetime) -> date:
        """Return the default due date for a duty that arose at the given moment."""
        return self.day(arose) + timedelta(days=self.terms.ladder.within)

    def keeps(self, on: date) -> bool:
        """Return whether a duty missed on this date stays outstanding after its next occurrence is due."""
        since = self.body.missed_since
        return since is None or on >= self.day(since)

    def form(self, name: str) -> DutyForm | None:
        """Return the definition of the named duty in the terms, or None."""
        return next((duty for duty in self.terms.duties if duty.name == name), None)

    def owed(
        self, name: str, /, about: str, on: date, owners: tuple[str, ...], act: str, **more: Unpack[DutyFields]
    ) -> Duty:
        """Build a duty that is due at the end of the local day `on`. Its key is `name:about`.

        Without owners, it falls to the person presiding, or else to the secretariat.
        """
        fields: DutyFields = {
            "key": f"{name}:{about}",
            "name": name,
            "body": self.body.id,
            "subject": "",
            "title": "",
            "due": NO_DAY if on == date.max else self.end(on),
            "clause": "",
            "ladder": ladder_of(self.terms, name),
            "zone": self.terms.time_zone,
            "currency": self.terms.currency,
            "words": self.terms.words,
        }
        fields.update(more)
        owners = owners or self.presiding or self.secretariat
        if act in _ARRANGING:
            owners = add_deputies(self.tx, self.body.id, self.terms, owners)
        return Duty(on=on, owners=owners, act=act, **fields)

    def about(
        self, meeting: Meeting, name: str, /, on: date, owners: tuple[str, ...], act: str, **more: Unpack[DutyFields]
    ) -> Duty:
        """Build a duty about a meeting that has no entry in the terms."""
        fields: DutyFields = {**at_meeting(meeting), "subject": meeting.id, **more}
        return self.owed(name, meeting.id, on, owners, act, **fields)

    def running(self, house: MeetingFacts) -> tuple[str, ...]:
        """Return who can run a meeting: the person who chairs it or is to do so, the Chair and the secretaries."""
        chair = self.holders.get(self.terms.may_preside[0]) if self.terms.may_preside else None
        people = (find_expected_chair(self.tx, house), chair, *self.tx.officers(self.body.id, SECRETARIAT))
        return tuple(dict.fromkeys(person for person in people if person))

    def house(self, meeting: Meeting, *, with_attendance: bool = True) -> MeetingFacts:
        """Return the facts of a meeting. Leaving out the attendance saves reading it.

        They are loaded in full only while someone has, or is to take, the chair. Until then the snapshot is enough.
        """
        sitting = self.sittings.get(meeting.id)
        has_chair = sitting is not None and bool(sitting.presiding) and sitting.closed_at is None
        if has_chair and (facts := load_meeting(self.tx, meeting.id, lock=False)) is not None:
            return facts
        unknown = Sitting(
            team=meeting.team, meeting=meeting.id, body=self.body.id, called_by="", called_at=meeting.held_at
        )
        return MeetingFacts(
            meeting=meeting,
            body=self.body,
            terms=self.terms,
            sitting=sitting or unknown,
            holders=self.holders,
            in_post=self.holders,
            there=self.tx.present_seats(meeting.id) if with_attendance else {},
            stored=sitting is not None,
        )

    def of_terms(self, due: Due, /, about: str, owners: tuple[str, ...], act: str, **more: Unpack[DutyFields]) -> Duty:
        """Build a duty that the terms define, due on the day that they give."""
        form = self.form(due.name)
        fields: DutyFields = {"clause": due.clause}
        if form is not None and form.title:
            fields |= {"name": form.called, "title": form.title}
        if form is not None and goes_up(self.terms, form.to):
            fields["asks"] = form.asks
        fields.update(more)
        return self.owed(due.name, about, due.on, owners, act, **fields)


@lru_cache(maxsize=2048)
def _end(on: date, zone: ZoneInfo) -> datetime:
    return ends(on, zone)


def without_repeats(owed: Duty) -> Duty:
    """Return a copy of the duty with repeat reminders turned off. It still appears in lists."""
    return replace(owed, ladder=replace(owed.ladder, again=0))


def has_merged_reminders(tx: Transaction, duty: Duty) -> bool:
    """Return whether a task's reminders are still those of terms that were stored before 0.8.0.

    They keep their meaning through any other change to the rules, so that no one is reminded more often than before.
    """
    earlier = (tx.terms(version.terms) for version in tx.versions(duty.body) if not version.has_exact_reminders)
    name = duty.key.partition(":")[0]
    return any(ladder_of(terms, name).before == duty.ladder.before for terms in earlier)


def at_meeting(meeting: Meeting) -> DutyFields:
    """Return the fields that tie a duty to a meeting."""
    return {"meeting": meeting.id, "held_at": meeting.held_at}


def on_decision(decision: Decision) -> DutyFields:
    """Return the fields that tie a duty to a decision. A confidential decision is redacted for everyone."""
    decision = to_everybody(decision)
    return {
        "title": decision.title,
        "decision": decision.id,
        "ref": decision.ref,
        "text": decision.text,
        "amount_pence": decision.amount_pence,
    }


def body_that_day(tx: Transaction, body: Body, now: datetime, until: datetime) -> BodyThatDay:
    """Load the snapshot from which a body's duties up to `until` are derived."""
    meetings, sittings = meetings_that_matter(tx, body)
    return BodyThatDay(
        tx=tx,
        body=body,
        terms=tx.terms(body.terms),
        now=now,
        until=until,
        holders=tx.holders(body.id),
        meetings=meetings,
        sittings=sittings,
        done=tx.duties_said(body.id),
    )
