"""Give a seat back to its member after the item on which a deputy voted instead of them."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.facts.record import Ruling
from bot.services.matters.shared_interests import (
    list_item_interests,
)
from bot.services.meetings.attendance import note
from bot.services.people.at_meeting import open_at
from bot.services.record.outcomes import ended
from bot.services.record.rules_input import load_facts
from bot.services.record.ties import find_casting_voter, needs_casting_vote
from storage.facts import PresenceState, SittingState

if TYPE_CHECKING:
    from collections.abc import Collection

    from bot.services.people.meeting_facts import MeetingFacts
    from storage.transaction import Transaction


def return_seats(tx: Transaction, meeting: MeetingFacts, item: str, covers: Collection[str] = ()) -> MeetingFacts:
    """Seat again each member who made room for a deputy, as the meeting moves to `item` (an ID, or "" for none).

    A deputy stays if they may vote instead on that item too, or still have a casting vote to give.
    """
    displaced = _list_displaced(tx, meeting) if meeting.sitting.state is SittingState.SITTING else {}
    if not displaced or open_at(tx, meeting.meeting.id):
        return meeting
    following = tx.item(item) if item else None
    interests = list_item_interests(tx, following, covers) if following else ()
    still_replaced = {interest.declared_by for interest in interests if interest.ruling is Ruling.SEND_ALTERNATE}
    for seat, member in displaced.items():
        if member not in still_replaced and not _has_casting_vote(tx, meeting, seat):
            note(tx, meeting, seat, member, PresenceState.PRESENT, tx.now())
    return replace(meeting, there=tx.present_seats(meeting.meeting.id))


def _list_displaced(tx: Transaction, meeting: MeetingFacts) -> dict[str, str]:
    """Return the members, by seat, who were last recorded as present but in whose seat a deputy now acts."""
    deputised = {seat for seat, person in meeting.there.items() if meeting.holders.get(seat) not in (None, person)}
    entries = tx.comings(meeting.meeting.id) if deputised else ()
    last = {entry.seat: entry for entry in entries if entry.person == meeting.holders.get(entry.seat)}
    return {
        seat: entry.person for seat, entry in last.items() if seat in deputised and entry.state is PresenceState.PRESENT
    }


def _has_casting_vote(tx: Transaction, meeting: MeetingFacts, seat: str) -> bool:
    motions = filter(None, (tx.decision(tabled.decision) for tabled in tx.tabled_at(meeting.meeting.id)))
    ties = (motion for motion in motions if needs_casting_vote(tx, motion, ended(tx, motion)))
    voters = (find_casting_voter(tx, load_facts(tx, tie)) for tie in ties)
    return any(voter is not None and voter.seat == seat for voter in voters)
