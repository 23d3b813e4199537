"""The limit on writing up a meeting that earlier releases had. The product no longer applies it."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING

from bot.services.common.permissions import not_met
from bot.services.people.meeting_hours import TOGETHER, before_its_time

if TYPE_CHECKING:
    from datetime import datetime

    from bot.rules.facts.findings import Finding
    from bot.rules.terms.parts import Terms
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import Meeting, Sitting

TAKEN_DOWN = timedelta(days=14)


def not_the_hour(house: MeetingFacts, now: datetime) -> Finding | None:
    return before_its_time(house, now) or long_past(house.terms, house.meeting, now)


def long_past(terms: Terms, meeting: Meeting, now: datetime) -> Finding | None:
    if now <= meeting.held_at + TAKEN_DOWN:
        return None
    return not_met(terms, "meeting-long-past", "meeting", held_at=meeting.held_at.isoformat())


def is_write_up(meeting: Meeting, sitting: Sitting, now: datetime) -> bool:
    """Return whether any of a meeting is entered afterwards: it was not called in Quorate, or it must have ended."""
    return sitting.outside_notice is not None or (sitting.closed_at or now) > meeting.held_at + TOGETHER
