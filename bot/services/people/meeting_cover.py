"""Cover that applied at a meeting and has been ended since. It gives no powers, but the meeting's record needs it."""

from __future__ import annotations

from dataclasses import replace

from bot.services.common.cover import lasts, list_cover_ended_after
from bot.services.people.meeting_hours import TOGETHER
from bot.services.people.seats import judged_as_of
from storage.facts import Mandate, Meeting, OfferState, Sitting
from storage.transaction import Transaction


def list_ended_since(tx: Transaction, meeting: Meeting, sitting: Sitting | None) -> list[Mandate]:
    """Return the cover and named deputies that were ended only after a meeting, as they stood at it."""
    began_at, closed_at = (sitting.began_at, sitting.closed_at) if sitting else (None, None)
    now = tx.now()
    at = judged_as_of(meeting, closed_at or now)
    if at >= now:
        return []

    def was_ended_during(mandate: Mandate) -> bool:
        ended_at = mandate.ended_at or now
        is_open = began_at is not None and began_at <= ended_at <= (closed_at or now)
        return is_open and ended_at <= meeting.held_at + TOGETHER

    return [
        replace(mandate, state=OfferState.ACCEPTED)
        for mandate in list_cover_ended_after(tx, meeting.body, at)
        if (mandate.only_when_away or lasts(mandate, at, meeting.id)) and not was_ended_during(mandate)
    ]
