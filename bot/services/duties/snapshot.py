"""Load the snapshot of a committee from which its duties are derived, in batches when there are several."""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime, timedelta
from functools import lru_cache
from typing import Unpack
from zoneinfo import ZoneInfo

from bot.rules.calendar.duties import Due, ladder_of
from bot.rules.days.dates import day_of, ends
from bot.rules.schema.calendar import DutyForm
from bot.rules.terms.interests import Confirms
from bot.services.duties.duty import NO_DAY, BodyPeople, Duty, DutyFields
from bot.services.participants.batch_reads import read_bodies, read_decisions, read_votes
from bot.services.participants.confidentiality import to_everybody
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.participants.meeting_facts import MeetingFacts, is_held
from bot.services.participants.meeting_roles import load_meeting
from bot.services.participants.parents import goes_up
from bot.services.participants.presiding import find_expected_chair
from bot.services.results.earlier_matters import find_matter, find_occasion
from bot.services.shared_writes.matter_questions import list_possible_reviewers
from storage.facts import Body, Decision, DecisionState, Meeting, MinutesState, Sitting, SittingState
from storage.facts.matter_questions import MatterQuestion
from storage.queries.meetings import LATELY
from storage.transaction import Transaction

LATEST = 2
"""How many of a body's latest meetings are always read, in addition to those needed to count absences."""

DUTY_DONE = "duty-done"
"""The `act` of a duty that is complete only when someone marks it as done."""


def read_places(tx: Transaction, bodies: Collection[Body], person: str) -> None:
    """Batch the reads that say which of these bodies a person belongs to, or is asked something in."""
    read_bodies(tx, bodies)
    tx.at_once(
        (body.id for body in bodies),
        tx.attendees,
        lambda _: tx.seats_of(person),
        lambda _: tx.offices_of(person),
        lambda _: tx.mandates_of(person),
        lambda _: tx.bodies_asking(person),
        lambda _: tx.open_nominations_of(person),
    )


def read_ahead(tx: Transaction, bodies: Collection[Body], reader: str = "") -> None:
    """Batch the reads that the duties of these bodies need. With a `reader`, leave out what cannot concern them."""
    read_bodies(tx, bodies)
    _read_body_tables(tx, [body.id for body in bodies])
    unsettled = [decision for body in bodies for decision in tx.unsettled(body.id)]
    meetings = [entry for body in bodies for entry in _list_relevant_meetings(tx, body)]
    active = [meeting for meeting, is_active in meetings if is_active]
    _read_attendance(tx, [meeting for meeting, _ in meetings], has_finished=len(active) < len(meetings))
    _read_matters(tx, bodies, unsettled, reader)
    read_decisions(tx, unsettled, active)
    read_votes(tx, unsettled)
    tx.at_once(active, tx.presences, tx.chairings, tx.item_conflicts, tx.items)
    declared = (conflict.declared_by for decision in unsettled for conflict in tx.conflicts(decision.id))
    seated = (holder for body in bodies for holder in tx.holders(body.id).values() if holder is not None)
    covering = [mandate.person for mandate in tx.mandates_of(tx.act.person)] if tx.act.person else []
    tx.together("people", [tx.act.person, *seated, *declared, *covering])


def _read_attendance(tx: Transaction, meetings: Sequence[str], *, has_finished: bool) -> None:
    """Read the little that is needed of finished meetings too, so that they can be left out of later batches."""
    tx.together("meetings", meetings)
    tx.at_once(meetings, tx.attendance, tx.sendings)
    for meeting in meetings[:1] if has_finished else ():
        tx.attendance(meeting)
        tx.sendings(meeting)


def _read_matters(tx: Transaction, bodies: Collection[Body], unsettled: Collection[Decision], reader: str) -> None:
    """Batch the reads of the decisions and agenda items that open questions name, and of the interests in them."""
    asking = [body for body in bodies if tx.open_matter_questions(body.id)]
    asking = [body for body in asking if not reader or reader in list_possible_reviewers(tx, body)]
    questions = [question for body in asking for question in tx.open_matter_questions(body.id)]
    ids = list_occasion_ids(questions)
    tx.together("decisions", ids)
    others = [ident for ident in ids if tx.matter_of_unrestricted(ident) is None]
    tx.together("agendaitems", others)
    named = [question.later for question in questions if question.later]  # Their titles are in the tasks.
    tx.together("decisions", [*others, *named])
    for ident in named:
        find_occasion(tx, ident)
    matters = [matter for ident in ids if (matter := find_matter(tx, ident)[0])]
    tx.together("matters", [*matters, *(decision.matter for decision in unsettled)])


def list_occasion_ids(questions: Iterable[MatterQuestion]) -> list[str]:
    return sorted({ident for question in questions for ident in (question.earlier, question.later) if ident})


def _read_body_tables(tx: Transaction, bodies: Collection[str]) -> None:
    tx.at_once(
        bodies,
        *(tx.unsettled, tx.holders, tx.attendees, tx.mandates, tx.parent_named),
        lambda body: tx.officers(body, SECRETARIAT),
        *(tx.versions, tx.meetings_at_hand, tx.duties_said),
        *(tx.proposals_open, tx.handovers, tx.actions_open, tx.sub_groups, tx.earlier_meetings),
        *(tx.interests, tx.confirmations, tx.appointments, tx.open_matter_questions),
        lambda body: tx.latest_round(body, Confirms.DECLARATIONS),
        lambda _: tx.drafts(),
    )


def meetings_that_matter(tx: Transaction, body: Body) -> tuple[tuple[Meeting, ...], dict[str, Sitting]]:
    """Return a body's meetings and their sittings, leaving out those that were settled long ago.

    Some duties look back over several meetings. If too few were held recently, all meetings are read. So they are
    if the terms count meetings a year.
    """
    terms, now = tx.terms(body.terms), tx.now()
    meetings, sittings = (
        tx.meetings_at_hand(body.id),
        {sitting.meeting: sitting for sitting in tx.sittings_at_hand(body.id)},
    )
    lately = (meeting for meeting in meetings if now - LATELY < meeting.held_at <= now and meeting.id in sittings)
    held = [meeting.kind for meeting in lately if sittings[meeting.id].state is SittingState.CLOSED]
    back = max(LATEST + terms.meetings.absences, *(duty.due.meetings_missed or 0 for duty in terms.duties), 0)
    rhythm = terms.meetings.rhythm
    if len(held) >= back and (rhythm is None or (rhythm.kind in held and rhythm.times_a_year is None)):
        return meetings, sittings
    meetings, states = tx.meetings_with_sittings(body.id)
    return meetings, {sitting.meeting: sitting for sitting in states}


def _list_relevant_meetings(tx: Transaction, body: Body) -> Iterator[tuple[str, bool]]:
    """Yield each meeting that may lead to a task, and whether more than its attendance is needed.

    More is needed if it is unfinished, or later than a decision that may await ratification.
    """
    now = tx.now()
    closed = [
        decision.closed_at
        for decision in tx.unsettled(body.id)
        if decision.state is DecisionState.CLOSED and decision.closed_at
    ]
    since = min(closed, default=now)
    meetings, sittings = meetings_that_matter(tx, body)
    past = sum(meeting.held_at <= now for meeting in meetings) - LATEST - tx.terms(body.terms).meetings.absences
    for index, meeting in enumerate(meetings):
        sitting = sittings.get(meeting.id)
        unfinished = sitting is not None and sitting.minutes is not MinutesState.APPROVED
        if index >= past or unfinished or meeting.held_at > since:
            yield meeting.id, sitting is None or unfinished or meeting.held_at > since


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
        return Duty(on=on, owners=owners or self.presiding or self.secretariat, act=act, **fields)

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
