"""Load what decides a member's cover: their absences, their deputies, their own arrangements and their choices."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from dataclasses import dataclass
from datetime import datetime

from bot.rules.facts.record import Channel
from bot.services.common.cover import list_current_cover
from bot.services.common.permissions import check_timing
from bot.services.matters.interests import get_interest_id
from bot.services.people.attendance import load_attendance_list
from bot.services.people.cover_choices import Wishes, combine_choices, is_attending, list_meeting_choices
from bot.services.people.meeting_hours import was_observed
from bot.services.people.recusals import list_deputy_rulings
from storage.facts import Body, Decision, ItemConflict, Mandate, MandateKind, Meeting, OfferState, SittingState
from storage.facts.absences import Absence, CoverChoice
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class OpenMeeting:
    """A meeting that is not yet due to start, or is being run live."""

    meeting: Meeting
    is_ahead: bool
    apologies: frozenset[str]
    present: frozenset[str]
    rulings: tuple[ItemConflict, ...]
    """The rulings on its items that let a deputy vote."""


@dataclass(frozen=True, slots=True, kw_only=True)
class CoverFacts:
    """One member's facts. `deputies` are those who can be called, in order, and `cover` includes requests."""

    body: Body
    member: str
    now: datetime
    deputies: tuple[Mandate, ...]
    cover: tuple[Mandate, ...]
    absences: tuple[Absence, ...]
    choices: tuple[CoverChoice, ...]
    meetings: tuple[OpenMeeting, ...]
    votes: tuple[Decision, ...]

    def list_choices(self, subjects: Collection[str]) -> list[CoverChoice]:
        return [choice for choice in self.choices if choice.subject in subjects]

    def list_absences_over(self, meeting: Meeting) -> list[Absence]:
        return [absence for absence in self.absences if absence.includes(meeting.held_at)]

    def will_attend(self, meeting: Meeting) -> bool:
        return is_attending(self.choices, meeting.id, {away.id for away in self.list_absences_over(meeting)})

    def will_miss(self, entry: OpenMeeting) -> bool:
        if self.member in entry.apologies:
            return True
        is_on_leave = any(away.keeps_from(entry.meeting) for away in self.absences)
        return is_on_leave and not self.will_attend(entry.meeting)

    def read_period_wishes(self, absences: Collection[Absence]) -> Wishes:
        """An officer's entry of nothing but a meeting's day is the same absence as apologies for that meeting."""
        choices = self.list_choices({absence.id for absence in absences})
        if all(away.recorded_by != self.member and away.is_one_day for away in absences):
            meetings = (entry.meeting for entry in self.meetings)
            that_day = (meeting for meeting in meetings if any(away.includes(meeting.held_at) for away in absences))
            choices += [choice for meeting in that_day for choice in list_meeting_choices(self.choices, meeting.id)]
        return combine_choices(choices, is_refused=any(map(self._is_from_earlier_release, absences)))

    def read_meeting_wishes(self, entry: OpenMeeting) -> Wishes:
        """A choice about the meeting itself outweighs one about a period that includes it, in either order."""
        meeting, absences = entry.meeting, self.list_absences_over(entry.meeting)
        is_entered = bool(self.list_choices({meeting.id})) or any(meeting.id in away.meeting_ids for away in absences)
        is_earlier = self.member in entry.apologies and not is_entered
        is_earlier = is_earlier or any(map(self._is_from_earlier_release, absences))
        general = self.list_choices({absence.id for absence in absences})
        return combine_choices([*general, *list_meeting_choices(self.choices, meeting.id)], is_refused=is_earlier)

    def _is_from_earlier_release(self, absence: Absence) -> bool:
        """Releases before 0.7.0 did not store "No one", so their absences without cover count as that."""
        return not self.list_choices({absence.id}) and all(cover.id != absence.cover for cover in self.cover)


def list_cover_facts(tx: Transaction, body: Body, member: str = "") -> Iterator[CoverFacts]:
    """Yield the facts of `member`, or else of each member who has a deputy or has asked for one."""
    mandates = list_current_cover(tx, body.id, with_requests=True)
    members = {member} if member else {m.given_by for m in mandates if m.kind is MandateKind.ALTERNATE}
    if not members:
        return
    now = tx.now()
    meetings = tuple(_list_open_meetings(tx, body.id, now))
    absences = [absence for absence in tx.absences(body.id) if not absence.is_over(now)]
    votes = tuple(
        vote
        for vote in tx.unsettled(body.id)
        if vote.channel is Channel.REMOTE and check_timing("nomination", vote, now) is None
    )
    subjects = [absence.id for absence in absences] + [vote.id for vote in votes]
    subjects += [entry.meeting.id for entry in meetings]
    subjects += [get_interest_id(ruling) for entry in meetings for ruling in entry.rulings]
    choices = tx.cover_choices(subjects)
    for person in sorted(members):
        own = [mandate for mandate in mandates if mandate.given_by == person]
        yield CoverFacts(
            body=body,
            member=person,
            now=now,
            deputies=tuple(m for m in own if m.state is OfferState.ACCEPTED and not m.is_for_absence),
            cover=tuple(mandate for mandate in own if not mandate.only_when_away),
            absences=tuple(absence for absence in absences if absence.person == person),
            choices=tuple(choice for choice in choices if choice.member == person),
            meetings=meetings,
            votes=votes,
        )


def load_cover_facts(tx: Transaction, body: Body, member: str) -> CoverFacts:
    return next(list_cover_facts(tx, body, member))


def _list_open_meetings(tx: Transaction, body: str, now: datetime) -> Iterator[OpenMeeting]:
    sittings = {sitting.meeting: sitting for sitting in tx.sittings_at_hand(body)}
    for meeting in tx.meetings_at_hand(body):
        sitting = sittings.get(meeting.id)
        is_ahead = now < meeting.held_at and (sitting is None or sitting.state is SittingState.CALLED)
        is_live = sitting is not None and sitting.state is SittingState.SITTING and was_observed(meeting, sitting, now)
        if not (is_ahead or is_live):
            continue
        attendance = load_attendance_list(tx, meeting.id, tx.holders(body))
        yield OpenMeeting(
            meeting=meeting,
            is_ahead=is_ahead,
            apologies=frozenset(attendance.apologies.values()),
            present=frozenset(attendance.present.values()),
            rulings=tuple(list_deputy_rulings(tx, meeting.id)),
        )
