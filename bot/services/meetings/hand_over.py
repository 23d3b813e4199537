"""Hand the chair over for one agenda item, if its chair is ruled out or a write-up has gone back to it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.common.permissions import not_met
from bot.services.people.at_meeting import JUST_AFTER, open_at
from bot.services.people.item_times import list_item_times
from bot.services.people.meeting_hours import was_observed
from bot.services.record.outcomes import list_motions

if TYPE_CHECKING:
    from bot.rules.facts.findings import Finding
    from bot.services.people.meeting_facts import MeetingFacts
    from bot.services.record.roll import MeetingRoll
    from storage.facts import AgendaItem
    from storage.transaction import Transaction


def check_chair_is_free(roll: MeetingRoll) -> Finding | None:
    """Return a finding if the chair must be handed over before a motion is put or its vote is closed."""
    if not roll.needs_hand_over:
        return None
    return not_met(roll.meeting.terms, "chair-ruled-out", "conflicts", seat=roll.meeting.chair_seat)


def check_hand_over(tx: Transaction, roll: MeetingRoll, seat: str) -> Finding | None:
    """Return the reason why this seat cannot take the chair for the roll's item, or None if it can."""
    meeting = roll.meeting
    if seat not in roll.possible_chairs:
        code = "new-chair-ruled-out" if seat in roll.ruled_out else "others-chair-first"
        return not_met(meeting.terms, code, "conflicts", seat=seat, seats=roll.possible_chairs)
    # Otherwise the person who is ruled out could choose who has the casting vote while a vote is open.
    is_taken = meeting.presider not in (None, tx.act.person) and meeting.chair_seat not in roll.ruled_out
    if is_taken and (open_votes := open_at(tx, meeting.meeting.id)):
        return not_met(meeting.terms, "vote-still-open", "meeting", ref=open_votes[0].ref)
    return None


def check_chair_is_known(tx: Transaction, roll: MeetingRoll, item: AgendaItem) -> Finding | None:
    """Return a finding if a write-up must say who chaired an item before a motion is entered under it."""
    if not list_earlier_item_chairs(tx, roll, item):
        return None
    return not_met(roll.meeting.terms, "item-chair-unknown", "meeting")


def list_earlier_item_chairs(tx: Transaction, roll: MeetingRoll, item: AgendaItem) -> tuple[str, ...]:
    """Return the seats that may have chaired an item to which a write-up has gone back, or none if that is known."""
    meeting = roll.meeting
    if was_observed(meeting.meeting, meeting.sitting, tx.now()):
        return ()
    seats = _list_chairs_around(tx, meeting, item)
    if len(seats) <= 1 or open_at(tx, meeting.meeting.id):
        return ()
    taking_part = meeting.there.keys() - roll.ruled_out - roll.unconfirmed_seats
    if meeting.item_chairs.get(item.id) in taking_part:
        return ()
    able = tuple(seat for seat in seats if seat in taking_part)
    return able if able == seats else tuple(dict.fromkeys((*able, *roll.possible_chairs)))


def _list_chairs_around(tx: Transaction, meeting: MeetingFacts, item: AgendaItem) -> tuple[str, ...]:
    """List who has had the chair since the write-up skipped this item.

    The list is empty if the chair has never changed hands, or nothing below the item has been entered.
    """
    ident, began = meeting.meeting.id, meeting.sitting.began_at or meeting.meeting.held_at
    chairings = tx.chairings(ident)
    if len({entry.seat for entry in chairings}) <= 1:
        return ()
    moments = [
        (at, other.place)
        for other in tx.items(ident)
        for at, _ in list_item_times(other, list_motions(tx, other), began)
    ]
    below = [at for at, place in moments if place > item.place]
    if not below:
        return ()
    since = max((at for at, place in moments if place < item.place and at < min(below)), default=None)
    if since is None:
        return tuple(dict.fromkeys(entry.seat for entry in chairings))
    since += JUST_AFTER  # An election takes effect just after its vote.
    seats = (tx.presided(ident, since), *(entry.seat for entry in chairings if entry.at > since))
    return tuple(dict.fromkeys(filter(None, seats)))
