"""Released questions about which results need a second person."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.services.matters.interests import has_interest
from bot.services.people.meeting_hours import dispersed
from bot.services.record.meeting_entries import find_entry, is_waiting
from bot.services.record.rules_input import load_facts
from bot.services.record.second_person import find_meeting_doubt, find_motion_doubt

if TYPE_CHECKING:
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import Decision, Meeting
    from storage.transaction import Transaction


def needs_second_person(tx: Transaction, meeting: MeetingFacts, motion: Decision, person: str) -> bool:
    """Return whether a motion would need a second person if it closed now."""
    if has_interest(tx, motion.matter, person) or find_meeting_doubt(meeting):
        return True
    facts = load_facts(tx, replace(motion, closed_at=motion.closed_at or tx.now()))
    return find_motion_doubt(tx, meeting, facts) is not None


def is_reopened_late(meeting: MeetingFacts) -> bool:
    """Return whether a meeting was reopened once its members had gone."""
    at = meeting.sitting.reopened_at
    return at is not None and dispersed(meeting.terms, meeting.meeting, at) is not None


def is_approval_waiting(tx: Transaction, meeting: Meeting) -> bool:
    """Return whether a later meeting is said to have approved these minutes, and that is still to be confirmed."""
    held = (later for later in tx.meetings(meeting.body, after=meeting.held_at) if later.held_at <= tx.now())
    entries = filter(None, (find_entry(tx, later, meeting.id) for later in held))
    return any(is_waiting(tx, entry) for entry in entries)
