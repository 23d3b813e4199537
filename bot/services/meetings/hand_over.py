"""Hand the chair over for one agenda item, because the person in the chair is ruled out of it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.common.permissions import not_met
from bot.services.people.at_meeting import open_at

if TYPE_CHECKING:
    from bot.rules.facts.findings import Finding
    from bot.services.record.roll import MeetingRoll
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
