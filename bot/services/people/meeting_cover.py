"""Cover that applied at a meeting and has been ended since. It gives no powers, but the meeting's record needs it."""

from __future__ import annotations

from dataclasses import replace
from zoneinfo import ZoneInfo

from bot.services.common.cover import HOLDER_LEFT, lasts, list_cover_ended_after
from bot.services.people.departures import list_departures
from bot.services.people.meeting_hours import TOGETHER
from bot.services.people.seats import judged_as_of
from storage.facts import Mandate, MandateKind, Meeting, OfferState, Sitting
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

    def has_deputy_left(mandate: Mandate) -> bool:
        """Return whether the deputy had left by then, although that was entered later."""
        if (mandate.kind, mandate.why) != (MandateKind.ALTERNATE, HOLDER_LEFT):
            return False
        zone = ZoneInfo(meeting.zone)
        departures = list_departures(tx, meeting.body, zone, {}, start=meeting.held_at, entered_from=meeting.held_at)
        own = (row for row in departures if row.person == mandate.person and not row.has_other_role)
        return any(row.is_before and row.until <= (closed_at or now) for row in own)

    return [
        replace(mandate, state=OfferState.ACCEPTED)
        for mandate in list_cover_ended_after(tx, meeting.body, at)
        if (mandate.only_when_away or lasts(mandate, at, meeting.id)) and not was_ended_during(mandate)
        if not has_deputy_left(mandate)
    ]
