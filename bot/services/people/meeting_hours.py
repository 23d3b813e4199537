"""How near to the time in its notice a meeting is held: a little early or hours late, and into the night."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING

from bot.services.common.permissions import not_met

if TYPE_CHECKING:
    from datetime import datetime

    from bot.rules.facts.findings import Finding
    from bot.rules.terms.parts import Terms
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import Meeting

EARLY = timedelta(hours=1)
"""Everybody may be there that early whose calendar has missed a change of clocks; nothing is dealt with yet."""
TOGETHER = timedelta(hours=18)
"""For so long after its time people may be in the room: one may begin late, or last past midnight."""
TAKEN_DOWN = timedelta(days=14)
"""For so long what a meeting did without this record may be entered; one that is still to be held is moved."""


def not_its_time(terms: Terms, meeting: Meeting, now: datetime) -> Finding | None:
    """Why a meeting cannot begin now, or None."""
    if now < meeting.held_at - EARLY:
        facts = {"begins_at": (meeting.held_at - EARLY).isoformat()}
        return not_met(terms, "meeting-not-yet", "meeting", held_at=meeting.held_at.isoformat(), **facts)
    return long_past(terms, meeting, now)


def not_the_hour(house: MeetingFacts, now: datetime) -> Finding | None:
    """Why nothing is decided at a meeting now, or None."""
    return before_its_time(house, now) or long_past(house.terms, house.meeting, now)


def before_its_time(house: MeetingFacts, now: datetime) -> Finding | None:
    """Why nothing is dealt with yet at a meeting for which some have come early; None from its hour on.

    One that began at its hour has begun, were the clock set back since.
    """
    held = house.meeting.held_at
    if max(now, house.sitting.began_at or now) >= held:
        return None
    return not_met(house.terms, "before-its-time", "meeting", held_at=held.isoformat())


def long_past(terms: Terms, meeting: Meeting, now: datetime) -> Finding | None:
    """Why nothing is decided at a meeting any more, or None."""
    if now <= meeting.held_at + TAKEN_DOWN:
        return None
    return not_met(terms, "meeting-long-past", "meeting", held_at=meeting.held_at.isoformat())


def dispersed(terms: Terms, meeting: Meeting, now: datetime) -> Finding | None:
    """Why nobody is in the room any more, to say so or to vote there by a tap; None while they may be."""
    if now <= meeting.held_at + TOGETHER:
        return None
    return not_met(terms, "meeting-dispersed", "meeting", held_at=meeting.held_at.isoformat())
