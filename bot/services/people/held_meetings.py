"""Say which meetings were held. A meeting is held once its attendance has been recorded, by any route."""

from __future__ import annotations

from typing import TYPE_CHECKING

from storage.facts import SittingState

if TYPE_CHECKING:
    from storage.facts import Meeting, Sitting
    from storage.transaction import Transaction


def is_held(tx: Transaction, meeting: Meeting, sitting: Sitting | None) -> bool:
    """Return whether a meeting was started in Quorate, or its attendance was given with a ratification's outcome."""
    if sitting is None or sitting.state is SittingState.STOOD_DOWN:
        return False
    if sitting.state is not SittingState.CALLED:
        return True
    return meeting.held_at <= tx.now() and bool(tx.present_seats(meeting.id))


def list_held(tx: Transaction, body: str) -> tuple[Meeting, ...]:
    """Return the meetings that a body has held, earliest first."""
    sittings = {sitting.meeting: sitting for sitting in tx.sittings(body)}
    return tuple(meeting for meeting in tx.meetings(body) if is_held(tx, meeting, sittings.get(meeting.id)))
