"""Cancel a meeting once everyone named in the terms agrees, and notify the members."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.conduct.meetings import may_stand_down, stands_down
from bot.rules.facts.findings import Refusal
from bot.services.agenda.coming import update_agendas
from bot.services.agenda.item_interests import announce_carried_rulings
from bot.services.alternates.mandate_messages import retire_past_cover
from bot.services.common.fields import REASON_LIMIT, FieldErrors, check_words, clean_text
from bot.services.common.refusals import refuse_unknown
from bot.services.common.roles import Phase
from bot.services.people.at_meeting import load_meeting, out_of_phase, unfit_at
from bot.services.people.chairs_deputy import add_deputies, list_agreeing_seats
from bot.services.people.meeting_hours import has_day_passed
from bot.services.people.meeting_messages import announce_at, retell_at, tell_at
from bot.services.people.meeting_notices import list_told_of_changes
from bot.services.people.meeting_refusals import refuse_at
from bot.services.people.sitting_changes import change
from bot.services.record.outdated_notices import name_next_meeting
from bot.services.record.ratification_meetings import has_answered
from storage.facts import Act, Agreement, Consent, SittingState
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from collections.abc import Iterable
    from datetime import datetime

    from bot.services.people.meeting_facts import MeetingFacts
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class StandDown:
    act: Act
    meeting: str
    reason: str = ""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class StoodDown:
    """`missing` lists the seats that still have to agree. If it is empty, the meeting is cancelled."""

    meeting: str
    missing: tuple[str, ...]


def stand_down(tx: Transaction, command: StandDown) -> StoodDown | Refusal | FieldErrors:
    """Propose or agree to cancel a meeting, or record that it was not held.

    A coming meeting is cancelled and announced once all those named in the terms agree.
    """
    meeting = load_meeting(tx, command.meeting)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    finding = out_of_phase(meeting, Phase.AHEAD) or has_answered(tx, meeting.terms, meeting.meeting)
    if finding is not None:
        return refuse_at(tx, "stand-down", finding, meeting)
    now = tx.now()
    reason = clean_text(command.reason, lines=True) or meeting.sitting.reason
    if (error := check_words(reason, name="reason", limit=REASON_LIMIT, required=False)) is not None:
        return FieldErrors(errors={"reason": error})
    required = stands_down(meeting.terms)
    if can_record_not_held(tx, meeting, command.act.person):
        _cancel_meeting(tx, change(tx, meeting, reason=reason), required)
        return StoodDown(meeting=meeting.meeting.id, missing=())
    own_seats = [seat for seat in list_agreeing_seats(tx, meeting, command.act.person) if seat in required]
    agreed = agreed_to_stand_down(tx, meeting) | set(own_seats)
    finding = may_stand_down(meeting.terms, by=own_seats[0] if own_seats else None, agreed_by=agreed)
    if not own_seats:
        return refuse_at(tx, "stand-down", finding, meeting)
    meeting = change(tx, meeting, reason=reason)
    _record_agreement(tx, meeting, own_seats[0], now)
    if not finding.met:
        missing = tuple(seat for seat in required if seat not in agreed)
        ask_to_stand_down(tx, meeting, missing)
        return StoodDown(meeting=meeting.meeting.id, missing=missing)
    _cancel_meeting(tx, meeting, required)
    return StoodDown(meeting=meeting.meeting.id, missing=())


def ask_to_stand_down(tx: Transaction, meeting: MeetingFacts, seats: Iterable[str]) -> None:
    """Ask those who answer for these seats whether they agree to cancel the meeting."""
    for person in _list_people(tx, meeting, seats):
        tell_at(tx, "stand-down-asked", meeting, person)


def _list_people(tx: Transaction, meeting: MeetingFacts, seats: Iterable[str]) -> tuple[str, ...]:
    return add_deputies(tx, meeting.body.id, meeting.terms, filter(None, map(meeting.in_post.get, seats)))


def can_record_not_held(tx: Transaction, meeting: MeetingFacts, person: str) -> bool:
    """Return whether a person may say that a past meeting did not go ahead. That is a fact, so no one has to agree."""
    return has_day_passed(meeting.terms, meeting.meeting, tx.now()) and not unfit_at(tx, "beginning", meeting, person)


def _cancel_meeting(tx: Transaction, meeting: MeetingFacts, required: tuple[str, ...]) -> None:
    """Mark the meeting as cancelled and notify everyone."""
    meeting = change(tx, meeting, state=SittingState.STOOD_DOWN)
    reason = tx.text(meeting.sitting.reason)
    tx.log(meeting.body.id, "slack:meeting:stood-down", {"meeting": meeting.meeting.id, "reason": reason})
    announce_at(tx, "meeting-stood-down", meeting)
    retire_past_cover(tx, meeting.body.id, meeting=meeting.meeting.id)
    for person in list_told_of_changes(tx, meeting):
        tell_at(tx, "meeting-stood-down", meeting, person)
    for person in _list_people(tx, meeting, required) if len(required) > 1 else ():
        retell_at(tx, "stand-down-asked", meeting, person)
    update_agendas(tx, meeting.body.id)  # The rulings that go with the business are announced next.
    announce_carried_rulings(tx, meeting.meeting.id)
    name_next_meeting(tx, meeting.body.id)


def agreed_to_stand_down(tx: Transaction, house: MeetingFacts) -> frozenset[str]:
    """Return the seats whose holders have agreed to cancel the meeting since it was last moved."""
    agreements = [
        agreement for agreement in tx.all(Agreement, meeting=house.meeting.id) if agreement.about is Consent.STAND_DOWN
    ]
    moved_at = max((move.at for move in tx.movings(house.meeting.id)), default=None) if agreements else None
    agreements = [agreement for agreement in agreements if moved_at is None or agreement.at > moved_at]
    return frozenset(seat for agreement in agreements for seat in (agreement.seat, *house.seats_of(agreement.person)))


def _record_agreement(tx: Transaction, meeting: MeetingFacts, seat: str, now: datetime) -> None:
    fact = Agreement(
        team=meeting.meeting.team,
        id=tx.new_id(),
        meeting=meeting.meeting.id,
        about=Consent.STAND_DOWN,
        seat=seat,
        person=tx.act.person,
        at=now,
    )
    tx.add(fact)
    tx.log(meeting.body.id, "slack:meeting:stand-down-agreed", {"meeting": meeting.meeting.id, "seat": seat})
