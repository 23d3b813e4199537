"""Find the seats that will have become vacant by the day of a meeting."""

from __future__ import annotations

from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.days.local_times import day_of
from storage.facts import AppointmentState, PlaceKind

if TYPE_CHECKING:
    from storage.facts import Appointment, Meeting
    from storage.transaction import Transaction


def list_vacated_seats(tx: Transaction, meeting: Meeting) -> frozenset[str]:
    """Return the seats whose holder's last day is before a meeting, and in which no successor will have started."""
    day = day_of(meeting.held_at, ZoneInfo(meeting.zone)).isoformat()
    posts = [post for post in tx.appointments(meeting.body) if post.kind is PlaceKind.SEAT]
    ending = (post for post in posts if post.state is AppointmentState.CURRENT and post.until and post.until < day)
    filled = {post.place for post in posts if post.state is AppointmentState.COMING and post.since <= day}
    return frozenset(post.place for post in ending if not _stays_a_member(post, day)) - filled


def _stays_a_member(post: Appointment, day: str) -> bool:
    """Return whether only an office ends, so that its holder may still come."""
    return post.member_until is not None and not post.ended_why and day <= (post.member_until or day)
