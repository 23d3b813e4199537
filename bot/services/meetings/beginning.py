"""Beginning a meeting on its day, and saying who presides at it."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.conduct.meetings import may_take_chair
from bot.rules.facts.findings import Finding, Refusal
from bot.services.agenda.coming import prepared
from bot.services.agenda.invitations import retell_invited
from bot.services.agenda.item_interests import apply_to_item
from bot.services.agenda.standing import complete_welcome
from bot.services.common.permissions import not_met
from bot.services.common.refusals import refuse_unknown
from bot.services.decisions.ratification import settle_answered_items
from bot.services.meetings.attendance import Noted, note, noted, own_place
from bot.services.meetings.hand_over import check_hand_over
from bot.services.people.at_meeting import (
    after_votes,
    change,
    load_meeting,
    named_for,
    open_at,
    refuse_at,
    tell_at,
    unfit_at,
    unsettled,
)
from bot.services.people.meeting_facts import MeetingFacts
from bot.services.people.meeting_hours import dispersed, not_its_time
from bot.services.people.on_decision import SECRETARIAT
from bot.services.record.roll import take_roll
from storage.facts import Act, PresenceState, SittingState
from storage.facts.around_meetings import Chairing

if TYPE_CHECKING:
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class Begin:
    """If `attends` is False, the person who starts the meeting is neither recorded as present nor put in the chair."""

    act: Act
    meeting: str
    attends: bool = True


@dataclass(frozen=True, slots=True, kw_only=True)
class Preside:
    """`seat`: of whoever presides from now on; somebody must be noted as being there in it."""

    act: Act
    meeting: str
    seat: str


def begin(tx: Transaction, command: Begin) -> Noted | Refusal:
    """Begin a meeting at about its time. Whoever begins it and may take the chair presides until another does."""
    house = load_meeting(tx, command.meeting)
    if house is None:
        return refuse_unknown("no-such-meeting-here")
    now = tx.now()
    finding = unfit_at(tx, "beginning", house, command.act.person)
    finding = finding or not_its_time(house.terms, house.meeting, now) or _another(tx, house)
    if finding is not None:
        return refuse_at(tx, "beginning", finding, house)

    house = prepared(tx, house, now)
    settle_answered_items(tx, house.meeting.id)
    complete_welcome(tx, house.meeting.id)
    mine = {*house.seats_of(command.act.person), *named_for(tx, house, command.act.person)}
    chair = next((seat for seat in (*house.terms.may_preside, house.stand_in) if seat in mine and command.attends), "")
    items = unsettled(tx.items(house.meeting.id))
    for pending in items:  # an item from before revision 0063 lacks its matter's earlier rulings
        apply_to_item(tx, pending, announce=False)
    house = change(
        tx,
        house,
        state=SittingState.SITTING,
        began_at=now,
        presiding=chair or house.stand_in,
        item=items[0].id if items else "",
    )
    tx.log(house.body.id, "slack:meeting:begun", {"meeting": house.meeting.id, "presiding": chair})
    if chair:
        state = PresenceState.PRESENT if chair in house.seats_of(command.act.person) else PresenceState.ACTING
        note(tx, house, chair, command.act.person, state, now)
        house = _in_the_chair(tx, house)
    elif command.attends and dispersed(house.terms, house.meeting, now) is None:
        note(tx, house, *_as_whoever_writes(tx, house), now)
    for item in {one.item for one in tx.invitations(house.meeting.id)}:
        retell_invited(tx, house, item)
    return noted(tx, house)


def _as_whoever_writes(tx: Transaction, house: MeetingFacts) -> tuple[str, str, PresenceState]:
    """The secretariat that begins a meeting at its hour is there, too."""
    seat, state = own_place(tx, house, tx.act.person, PresenceState.PRESENT)
    return seat, tx.act.person, state


def _in_the_chair(tx: Transaction, house: MeetingFacts) -> MeetingFacts:
    """Record who chairs the meeting from now on. A casting vote belongs to the person in the chair at the close."""
    _record_chair(tx, house, house.sitting.presiding, None)
    return house


def _chair_current_item(tx: Transaction, meeting: MeetingFacts, seat: str) -> MeetingFacts:
    _record_chair(tx, meeting, seat, meeting.sitting.item)
    return replace(meeting, item_chairs={**meeting.item_chairs, meeting.sitting.item: seat})


def _record_chair(tx: Transaction, meeting: MeetingFacts, seat: str, item: str | None) -> None:
    chairing = Chairing(
        team=meeting.meeting.team,
        id=tx.new_id(),
        meeting=meeting.meeting.id,
        seat=seat,
        said_by=tx.act.person,
        at=after_votes(tx, meeting.meeting.id, tx.now()),
        item=item,
    )
    tx.add_chairing(chairing)


def _not_theirs_to_give(tx: Transaction, house: MeetingFacts, command: Preside) -> Finding | None:
    """A chair who is there and presides hands over; the secretariat notes that they did, but not during a vote."""
    chair, person = house.terms.chair, command.act.person
    presides = house.sitting.presiding == chair and house.there.get(chair or "") == house.holders.get(chair or "")
    if command.seat == chair or not presides or house.there.get(chair or "") == person:
        return None
    if person not in tx.officers(house.body.id, SECRETARIAT) or open_at(tx, house.meeting.id):
        return not_met(house.terms, "chair-presides", "membership", seat=chair or "")
    return None


def _another(tx: Transaction, house: MeetingFacts) -> Finding | None:
    held = tx.sitting_now(house.body.id)
    meeting = tx.meeting(held) if held is not None and held != house.meeting.id else None
    if meeting is None:
        return None
    return not_met(house.terms, "another-meeting", "meeting", held_at=meeting.held_at.isoformat())


def _tell_presiders(tx: Transaction, house: MeetingFacts, before: str | None, *, for_item: bool) -> None:
    """Whoever takes the chair of a meeting hears of it, and whoever had it; but for who said so."""
    now, ident = house.presider, tx.new_id()
    for person in dict.fromkeys((now, before)) if now != before else ():
        if person is not None and person != tx.act.person:
            tell_at(tx, "chair-handed", house, person, ident, by=tx.act.person, presides=now, for_item=for_item)


def preside(tx: Transaction, command: Preside) -> Noted | Refusal:
    """Put someone in the chair, with all its powers.

    If the meeting's chair is ruled out of the item that is being taken, this is for that item only.
    """
    house = load_meeting(tx, command.meeting)
    if house is None:
        return refuse_unknown("no-such-meeting-here")
    finding = unfit_at(tx, "presiding", house, command.act.person)
    if finding is None and (command.seat not in house.terms.seat_by_id or command.seat not in house.there):
        finding = not_met(house.terms, "presider-not-there", "meeting", seat=command.seat)
    if finding is None and not may_take_chair(house.terms, command.seat):
        finding = not_met(house.terms, "not-to-preside", "chair-absent", seat=command.seat)
    roll = take_roll(tx, house, tx.item(house.sitting.item))
    for_item = house.sitting.presiding in roll.ruled_out
    if finding is None:
        finding = check_hand_over(tx, roll, command.seat) if for_item else _not_theirs_to_give(tx, house, command)
    if finding is not None:
        return refuse_at(tx, "presiding", finding, house)

    before, data = house.presider, {"meeting": house.meeting.id, "presiding": command.seat}
    if not for_item:
        house = _in_the_chair(tx, change(tx, house, presiding=command.seat))
    if for_item or house.sitting.item in house.item_chairs:
        house = _chair_current_item(tx, house, command.seat)
    _tell_presiders(tx, house, before, for_item=for_item)
    tx.log(house.body.id, "slack:meeting:presiding", data | ({"item": house.sitting.item} if for_item else {}))
    return noted(tx, house)
