"""Say when a meeting can be started, and for how long it can be in progress. It can be written up at any time."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.services.common.late_entries import LATE_AFTER
from bot.services.common.permissions import not_met
from storage.facts import SittingState

if TYPE_CHECKING:
    from datetime import datetime

    from bot.rules.facts.findings import Finding
    from bot.rules.terms.parts import Terms
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import Meeting, Sitting

EARLY = timedelta(hours=1)
"""How early a meeting can start, for calendars that missed a clock change. No business is taken that early."""
TOGETHER = LATE_AFTER
"""How long after its scheduled time a meeting may be in progress, as it can start late or pass midnight."""
PROMPT = timedelta(hours=2)
"""A meeting that is started in Quorate more than this long after its scheduled time is being written up."""
LONGEST = timedelta(hours=12)
"""The longest that a meeting is taken to have lasted, if no one says when it ended."""


def not_its_time(terms: Terms, meeting: Meeting, now: datetime) -> Finding | None:
    """Return a finding if it is too early to start a meeting, and otherwise None."""
    if now < meeting.held_at - EARLY:
        facts = {"begins_at": (meeting.held_at - EARLY).isoformat()}
        return not_met(terms, "meeting-not-yet", "meeting", held_at=meeting.held_at.isoformat(), **facts)
    return None


def before_its_time(house: MeetingFacts, now: datetime) -> Finding | None:
    """Return a finding if a meeting's scheduled time has not come, so that no business can be taken yet.

    A meeting that started at or after its time passes this check, even if the clock has since gone back.
    """
    held = house.meeting.held_at
    if max(now, house.sitting.began_at or now) >= held:
        return None
    return not_met(house.terms, "before-its-time", "meeting", held_at=held.isoformat())


def was_observed(meeting: Meeting, sitting: Sitting, entered_at: datetime) -> bool:
    """Return whether something was entered while the meeting was run live, so that this is also when it happened."""
    is_prompt = sitting.began_at is not None and sitting.began_at <= meeting.held_at + PROMPT
    return is_prompt and entered_at < meeting.held_at + LONGEST


def is_agenda_past(meeting: Meeting, sitting: Sitting, now: datetime) -> bool:
    """Return whether an agenda only records what a past meeting took, so that no one has to agree to it."""
    is_unstarted = sitting.state is SittingState.CALLED and now > meeting.held_at + PROMPT
    return is_unstarted or sitting.outside_notice is not None


def has_day_passed(terms: Terms, meeting: Meeting, now: datetime) -> bool:
    zone = ZoneInfo(terms.time_zone)
    return meeting.held_at.astimezone(zone).date() < now.astimezone(zone).date()


def dispersed(terms: Terms, meeting: Meeting, now: datetime) -> Finding | None:
    """Return a finding if a meeting must have ended, so that no one can mark themselves present or vote in it."""
    if now <= meeting.held_at + TOGETHER:
        return None
    return not_met(terms, "meeting-dispersed", "meeting", held_at=meeting.held_at.isoformat())
