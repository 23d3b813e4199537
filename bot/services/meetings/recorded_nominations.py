"""Record that the absent Chair nominated the member who is in the chair. The Chair is asked to confirm it."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Refusal
from bot.services.alternates.standing_in import NameStandIn, name_stand_in
from bot.services.common.permissions import not_met
from bot.services.common.refusals import refuse_unknown
from bot.services.meetings.attendance import Noted, noted
from bot.services.people.at_meeting import after_votes, load_meeting, unfit_at
from bot.services.people.meeting_messages import retell_at, tell_at
from bot.services.people.meeting_refusals import refuse_at
from bot.services.people.unconfirmed_alternates import latest, map_nominees
from bot.services.record.meeting_entries import list_entries
from storage.facts import Act, DecisionState
from storage.facts.around_meetings import Sending

if TYPE_CHECKING:
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordNomination:
    """`seat` is that of the member who is in the chair."""

    act: Act
    meeting: str
    seat: str


def find_possible_nominee(tx: Transaction, meeting: MeetingFacts) -> str:
    """Return the seat of the member in the chair, if their nomination can be recorded, and otherwise ""."""
    chair, seat = meeting.terms.chair or "", meeting.sitting.presiding
    if meeting.terms.stand_in is None or meeting.holders.get(chair) is None or chair in meeting.there:
        return ""
    person = meeting.holders.get(seat)
    if person in (None, meeting.holders[chair]) or meeting.there.get(seat) != person or seat in meeting.put_there:
        return ""
    return "" if seat in map_nominees(tx.sendings(meeting.meeting.id)) else seat


def record_nomination(tx: Transaction, command: RecordNomination) -> Noted | Refusal:
    """Let the meeting go on. Until the Chair confirms, any result that depends on the nomination waits."""
    meeting = load_meeting(tx, command.meeting)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    finding = unfit_at(tx, "presiding", meeting, command.act.person)
    if finding is None and meeting.terms.stand_in is None:
        finding = not_met(meeting.terms, "no-stand-in", "membership")
    if finding is None and command.seat and command.seat == meeting.stand_in:
        return noted(tx, meeting)
    if finding is None and (not command.seat or command.seat != find_possible_nominee(tx, meeting)):
        finding = not_met(meeting.terms, "nomination-not-possible", "stand-in")
    if finding is not None:
        return refuse_at(tx, "presiding", finding, meeting)

    chair_seat, nominee = meeting.terms.chair or "", meeting.there[command.seat]
    chair = meeting.holders[chair_seat] or ""
    if chair == command.act.person:
        named = name_stand_in(tx, NameStandIn(act=command.act, meeting=command.meeting, person=nominee))
        if isinstance(named, Refusal):
            return named
        _withdraw_unused(tx, meeting)
        return noted(tx, meeting)
    _withdraw_unused(tx, meeting)
    sending = Sending(
        team=tx.team,
        id=tx.new_id(),
        meeting=command.meeting,
        seat=chair_seat,
        member=chair,
        person=nominee,
        said_by=command.act.person,
        sent=None,
        at=after_votes(tx, command.meeting, tx.now()),
        stand_in=command.seat,
    )
    tx.add_sending(sending)
    data = {"meeting": command.meeting, "of_seat": chair_seat, "person": nominee, "named": False}
    tx.log(meeting.body.id, "slack:alternate:vouched-for", {**data, "stand_in": command.seat})
    tell_at(tx, "alternate-noted", meeting, chair, sending.id, sending=sending.id)
    return noted(tx, meeting)


def _withdraw_unused(tx: Transaction, meeting: MeetingFacts) -> None:
    """Withdraw each earlier nomination that the Chair has not answered, unless business was taken under it."""
    for earlier in latest(tx.sendings(meeting.meeting.id)).values():
        if earlier.stand_in and earlier.sent is None and not _has_business(tx, meeting, earlier):
            at = after_votes(tx, earlier.meeting, tx.now())
            tx.add_sending(replace(earlier, id=tx.new_id(), said_by=tx.act.person, at=at, is_withdrawn=True))
            data = {"meeting": earlier.meeting, "person": earlier.person, "stand_in": earlier.stand_in}
            tx.log(meeting.body.id, "slack:meeting:nomination-withdrawn", data)
            retell_at(tx, "alternate-noted", meeting, earlier.member, earlier.id, sending=earlier.id)


def _has_business(tx: Transaction, meeting: MeetingFacts, nomination: Sending) -> bool:
    """Return whether a motion closed with the nominee in the chair, or another outcome waits for the nomination."""
    motions = filter(None, (tx.decision(tabled.decision) for tabled in tx.tabled_at(nomination.meeting)))
    closes = (motion.closed_at for motion in motions if motion.state is DecisionState.CLOSED)
    if any(at and at >= nomination.at and tx.presided(nomination.meeting, at) == nomination.stand_in for at in closes):
        return True
    entries = list_entries(tx, meeting.meeting)
    return any(entry.nominee == nomination.stand_in and entry.is_correct is None for entry in entries)
