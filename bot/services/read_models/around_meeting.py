"""What goes on around a meeting: moved days, views, copies, and results that wait for a member's word."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING

from bot.rules.conduct.acting import asks_for_authority
from bot.rules.facts.findings import Waiting
from bot.services.agenda.declarations import silent_seats, unanswered, undeclared
from bot.services.agenda.papers import Papers, papers_of
from bot.services.meetings.apologies import Absent, arranged, chair_is_covered
from bot.services.meetings.missing_reports import MissingReport, missing_reports
from bot.services.meetings.moving import why_not_move
from bot.services.minutes.copies import Copying, copying_of
from bot.services.minutes.witnessing import CheckWords, check_words
from bot.services.people.absent_partners import absent_partners
from bot.services.people.confidence import marks_told
from bot.services.people.unconfirmed_alternates import disavowed, doubted, latest
from bot.services.record.outcomes import outcome_now
from bot.services.record.rules_input import load_facts
from storage.facts import Invitation, PresenceState, SittingState

if TYPE_CHECKING:
    from bot.rules.facts.findings import Outcome
    from bot.services.people.absent_partners import AbsentPartner
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import Decision
    from storage.facts.around_meetings import Moving, Sending, ViewShared
    from storage.facts.matters import Marked
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class Hanging:
    """A decision that waits for the word of a member, and how it ends with either."""

    decision: Decision
    if_sent: Outcome
    if_not: Outcome
    if_attends: Outcome | None = None
    """If they were sent to attend, and not to vote; None where the terms know no such alternate."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Around:
    """`silent`: seats that have not said whether they have anything to declare; `mine`: those of the reader."""

    moved: tuple[Moving, ...] = ()
    silent: tuple[str, ...] = ()
    undeclared: tuple[str, ...] = ()
    """Silent seats whose members are there, while declarations are still to be taken: no vote opens before that."""
    nothing: tuple[str, ...] = ()
    """Seats that have nothing to declare."""
    mine: tuple[str, ...] = ()
    views: tuple[ViewShared, ...] = ()
    invitations: tuple[Invitation, ...] = ()
    absent: Mapping[str, Absent] = field(default_factory=dict)
    """By seat: what is arranged for those who sent apologies."""
    own_cover: Absent | None = None
    """What is still arranged for a reader who has said that they will attend."""
    chair_covered: bool = True
    copying: Copying | None = None
    may_move: bool = False
    sendings: tuple[Sending, ...] = ()
    """Whether members sent those who act for them without having been named."""
    papers: Papers = field(default_factory=Papers)
    reports: tuple[MissingReport, ...] = ()
    """What the terms want before a meeting, and nobody has given."""
    unanswered: tuple[str, ...] = ()
    """Seats whose members were at a meeting that is over, and never said whether they had anything to declare."""
    partners_away: tuple[AbsentPartner, ...] = ()
    """Partners that nobody commits at this meeting, with what they wrote beforehand."""
    marks: tuple[Marked, ...] = ()
    """Risks and matters for attention that an agenda recalls."""
    hanging: tuple[Hanging, ...] = ()
    """Results that turn on what the reader has not said yet of that."""
    check: CheckWords | None = None
    """Once it is closed: words by which an alteration of its record would be seen."""

    @property
    def unconfirmed(self) -> tuple[Sending, ...]:
        """People of whom only whoever ran the meeting says that they were sent."""
        return tuple(one for one in doubted(self.sendings) if one.sent is None)

    @property
    def disavowed(self) -> tuple[Sending, ...]:
        """People of whom the member says that they did not send them."""
        return disavowed(self.sendings)


def around(tx: Transaction, house: MeetingFacts, reader: str | None, then: MeetingFacts) -> Around:
    """Everything of a meeting besides its agenda and attendance, as a reader may see it; `then`: as it was held."""
    open_ = house.sitting.state in (SittingState.CALLED, SittingState.SITTING)
    silent = silent_seats(tx, house) if open_ else ()
    mine = set(house.seats_of(reader)) if reader else set()
    apologies = [
        one.seat
        for one in tx.presences(house.meeting.id)
        if one.state is PresenceState.APOLOGIES and house.holders.get(one.seat) == one.person
    ]
    expected = (one.seat for one in tx.presences(house.meeting.id) if one.state is PresenceState.EXPECTED)
    coming = mine.intersection(expected)
    return Around(
        moved=tx.movings(house.meeting.id),
        silent=silent,
        undeclared=undeclared(tx, house) if house.sitting.state is SittingState.SITTING else (),
        nothing=tuple(dict.fromkeys(one.seat for one in tx.nothing_declared(house.meeting.id))),
        mine=tuple(seat for seat in silent if seat in mine),
        views=tx.views_shared(house.meeting.id),
        invitations=tx.invitations(house.meeting.id),
        absent={seat: arranged(tx, house, seat) for seat in apologies},
        own_cover=arranged(tx, house, min(coming)) if coming else None,
        chair_covered=chair_is_covered(tx, house) if open_ else True,
        copying=copying_of(tx, house) if house.sitting.state is SittingState.CLOSED else None,
        marks=marks_told(tx, tx.marks_open(house.body.id), reader or "") if open_ else (),
        sendings=tx.sendings(house.meeting.id),
        papers=papers_of(tx, house, reader),
        reports=missing_reports(tx, house.body.id, house.terms) if open_ else (),
        unanswered=() if open_ else unanswered(tx, then),
        partners_away=absent_partners(tx, house),
        check=check_words(tx, house, reader),
        hanging=hanging_on(tx, house.meeting.id, reader) if reader else (),
        may_move=bool(reader) and tx.act.person == reader and why_not_move(tx, house) is None,
    )


def hanging_on(tx: Transaction, meeting: str, member: str | None) -> tuple[Hanging, ...]:
    """What was decided at a meeting and turns on what this member has not said yet."""
    asked = [one for one in latest(tx.sendings(meeting)).values() if one.sent is None and one.member == member]
    put = [tx.decision(one.decision) for one in tx.tabled_at(meeting)] if asked else []
    waiting = [one for one in put if one is not None and one.outcome and Waiting.MEMBER in one.outcome.waiting_for]
    found = (_hanging(tx, decision, sending) for decision in waiting for sending in asked)
    return tuple(one for one in found if one is not None)


def _hanging(tx: Transaction, decision: Decision, asked: Sending) -> Hanging | None:
    facts = load_facts(tx, decision)
    answers = (replace(asked, sent=True), replace(asked, sent=False), replace(asked, sent=True, attends=True))
    sent, not_sent, attends = (
        outcome_now(tx, replace(facts, sendings=(*facts.sendings, answer))) for answer in answers
    )
    third = attends if asks_for_authority(tx.terms_on(decision)) else None
    if sent is None or not_sent is None or {sent.result} == {one.result for one in (not_sent, third or sent)}:
        return None
    return Hanging(decision=decision, if_sent=sent, if_not=not_sent, if_attends=third)
