"""Load a meeting's supporting details: date changes, views, copies and results awaiting confirmation."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING

from bot.rules.conduct.acting import asks_for_authority
from bot.rules.facts.findings import Waiting
from bot.services.agenda.declarations import list_nil_seats, silent_seats, unanswered, undeclared
from bot.services.agenda.items import find_item_deadline
from bot.services.agenda.papers import Papers, papers_of
from bot.services.meetings.apologies import Absent, arranged, chair_is_covered
from bot.services.meetings.missing_reports import MissingReport, missing_reports
from bot.services.meetings.moving import why_not_move
from bot.services.meetings.venue import check_may_change_venue
from bot.services.minutes.copies import Copying, copying_of
from bot.services.minutes.witnessing import CheckWords, check_words
from bot.services.people.absent_partners import absent_partners
from bot.services.people.attendance import load_attendance_list
from bot.services.people.confidence import marks_told
from bot.services.people.unconfirmed_alternates import disavowed, doubted, latest
from bot.services.record.outcomes import outcome_now
from bot.services.record.rules_input import load_facts
from storage.facts import Invitation, PresenceState, SittingState
from storage.facts.around_meetings import ViewShared

if TYPE_CHECKING:
    from datetime import date

    from bot.rules.facts.findings import Outcome
    from bot.services.people.absent_partners import AbsentPartner
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import Decision
    from storage.facts.around_meetings import Moving, Sending
    from storage.facts.matters import Marked
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class Hanging:
    """A decision whose outcome depends on whether a member confirms that they sent a deputy."""

    decision: Decision
    if_sent: Outcome
    if_not: Outcome
    if_attends: Outcome | None = None
    """The outcome if the deputy was sent to attend but not to vote. None if the terms do not allow that."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Around:
    """The details of a meeting other than its agenda and attendance.

    `silent` lists the seats that have not said whether they have an interest to declare, and `mine` the reader's seats
    among them.
    """

    moved: tuple[Moving, ...] = ()
    silent: tuple[str, ...] = ()
    undeclared: tuple[str, ...] = ()
    """The silent seats whose members are present while declarations are still to be taken. They block voting."""
    nothing: tuple[str, ...] = ()
    """Seats that have nothing to declare."""
    mine: tuple[str, ...] = ()
    views: tuple[ViewShared, ...] = ()
    invitations: tuple[Invitation, ...] = ()
    absent: Mapping[str, Absent] = field(default_factory=dict)
    """The cover arranged for each member who sent apologies, by seat."""
    own_cover: Absent | None = None
    """The cover that is still arranged for a reader who has said that they will attend."""
    chair_covered: bool = True
    copying: Copying | None = None
    items_by: date | None = None
    """The last day for suggesting agenda items, if the terms set one."""
    may_move: bool = False
    may_change_venue: bool = False
    venue_changes: tuple[Moving, ...] = ()
    sendings: tuple[Sending, ...] = ()
    """Members' answers on whether they sent the deputies who attended without being named in advance."""
    papers: Papers = field(default_factory=Papers)
    reports: tuple[MissingReport, ...] = ()
    """The reports that the terms require before a meeting and that no one has submitted."""
    unanswered: tuple[str, ...] = ()
    """Seats whose members were at a meeting that is over, and never said whether they had anything to declare."""
    partners_away: tuple[AbsentPartner, ...] = ()
    """The partner organisations that no one can commit at this meeting, with their written positions."""
    marks: tuple[Marked, ...] = ()
    """The open risks and matters for attention that the agenda repeats."""
    hanging: tuple[Hanging, ...] = ()
    """The results that depend on the reader confirming that they sent a deputy."""
    check: CheckWords | None = None
    """The verification code of a closed meeting, which changes if its record is altered."""

    @property
    def unconfirmed(self) -> tuple[Sending, ...]:
        """The deputies recorded by the person running the meeting whom the member has not yet confirmed."""
        return tuple(sending for sending in doubted(self.sendings) if sending.sent is None)

    @property
    def disavowed(self) -> tuple[Sending, ...]:
        """The deputies whom the member denies having sent."""
        return disavowed(self.sendings)


def load_details(tx: Transaction, meeting: MeetingFacts, then: MeetingFacts) -> Around:
    """Return the part of `around` that does not depend on the reader. Nothing in it is redacted."""
    is_open = meeting.sitting.state in (SittingState.CALLED, SittingState.SITTING)
    attendance = load_attendance_list(tx, meeting.meeting.id, meeting.holders)
    changes = tx.date_and_venue_changes(meeting.meeting.id)
    return Around(
        moved=tuple(move for move in changes if move.is_new_date),
        venue_changes=tuple(move for move in changes if not move.is_new_date),
        silent=silent_seats(tx, meeting) if is_open else (),
        undeclared=undeclared(tx, meeting) if meeting.sitting.state is SittingState.SITTING else (),
        nothing=list_nil_seats(tx, meeting),
        views=tx.all(ViewShared, meeting=meeting.meeting.id),
        invitations=tx.invitations(meeting.meeting.id),
        absent={seat: arranged(tx, meeting, seat) for seat in attendance.apologies if seat in meeting.holders},
        chair_covered=chair_is_covered(tx, meeting) if is_open else True,
        copying=copying_of(tx, meeting) if meeting.sitting.state is SittingState.CLOSED else None,
        sendings=tx.sendings(meeting.meeting.id),
        reports=missing_reports(tx, meeting.body.id, meeting.terms) if is_open else (),
        unanswered=() if is_open else unanswered(tx, then),
        partners_away=absent_partners(tx, meeting),
        items_by=find_item_deadline(meeting) if meeting.sitting.state is SittingState.CALLED else None,
    )


def add_readers_details(tx: Transaction, meeting: MeetingFacts, details: Around, reader: str | None) -> Around:
    is_open = meeting.sitting.state in (SittingState.CALLED, SittingState.SITTING)
    mine = set(meeting.seats_of(reader)) if reader else set()
    coming = mine.intersection(tx.derive_once(_list_expected, meeting.meeting.id, meeting))
    is_own = bool(reader) and tx.act.person == reader
    may_move = is_own and why_not_move(tx, meeting) is None
    is_ahead = meeting.sitting.state is SittingState.CALLED
    return replace(
        details,
        mine=tuple(seat for seat in details.silent if seat in mine and reader in meeting.in_post.values()),
        own_cover=arranged(tx, meeting, min(coming)) if coming else None,
        marks=marks_told(tx, tx.marks_open(meeting.body.id), reader or "") if is_open else (),
        papers=papers_of(tx, meeting, reader),
        check=check_words(tx, meeting, reader),
        hanging=hanging_on(tx, meeting.meeting.id, reader) if reader else (),
        may_move=may_move,
        may_change_venue=may_move or (is_own and is_ahead and check_may_change_venue(tx, meeting) is None),
    )


def _list_expected(tx: Transaction, meeting: MeetingFacts) -> tuple[str, ...]:
    return tuple(load_attendance_list(tx, meeting.meeting.id, meeting.holders).find_people(PresenceState.EXPECTED))


def hanging_on(tx: Transaction, meeting: str, member: str | None) -> tuple[Hanging, ...]:
    """Return a meeting's decisions that depend on this member confirming that they sent a deputy."""
    unconfirmed = [
        sending
        for sending in latest(tx.sendings(meeting)).values()
        if sending.sent is None and sending.member == member
    ]
    motions = [tx.decision(tabled.decision) for tabled in tx.tabled_at(meeting)] if unconfirmed else []
    waiting = [
        motion
        for motion in motions
        if motion is not None and motion.outcome and Waiting.MEMBER in motion.outcome.waiting_for
    ]
    pending = (_compare_outcomes(tx, decision, sending) for decision in waiting for sending in unconfirmed)
    return tuple(entry for entry in pending if entry is not None)


def _compare_outcomes(tx: Transaction, decision: Decision, sending: Sending) -> Hanging | None:
    facts = load_facts(tx, decision)
    answers = (replace(sending, sent=True), replace(sending, sent=False), replace(sending, sent=True, attends=True))
    sent, not_sent, attends = (
        outcome_now(tx, replace(facts, sendings=(*facts.sendings, answer))) for answer in answers
    )
    third = attends if asks_for_authority(tx.terms_on(decision)) and not sending.stand_in else None
    if sent is None or not_sent is None or {sent.result} == {outcome.result for outcome in (not_sent, third or sent)}:
        return None
    return Hanging(decision=decision, if_sent=sent, if_not=not_sent, if_attends=third)
