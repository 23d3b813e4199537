"""Say which secretaries can be on a meeting's attendance list, and which an older record implies."""

from __future__ import annotations

import json
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.days.local_times import day_of
from bot.services.people.came import get_first_day
from bot.services.people.on_decision import SECRETARIAT
from bot.services.people.stays import ARRIVED
from storage.facts import AppointmentState, PlaceKind, PresenceState

if TYPE_CHECKING:
    from collections.abc import Collection

    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import Appointment
    from storage.transaction import Transaction


def _list_posts(tx: Transaction, meeting: MeetingFacts) -> list[Appointment]:
    posts = tx.appointments(meeting.body.id)
    return [post for post in posts if (post.kind, post.place) == (PlaceKind.OFFICE, SECRETARIAT)]


def find_secretaries(tx: Transaction, meeting: MeetingFacts) -> frozenset[str]:
    """Return the secretaries at the meeting's close, or today's if it is not closed."""
    moment = meeting.sitting.closed_at or tx.now()
    return frozenset(
        post.person for post in _list_posts(tx, meeting) if post.entered_at <= moment <= (post.ended_at or moment)
    )


def map_secretary_lines(tx: Transaction, meeting: MeetingFacts) -> dict[str, bool]:
    """Map each secretary who is not a member or attendee to whether they were already in post on the day."""
    zone, held_at = ZoneInfo(meeting.meeting.zone), meeting.meeting.held_at
    day = day_of(max(held_at, tx.versions(meeting.body.id)[0].entered_at), zone)
    listed = {*meeting.holders.values(), *tx.attendees(meeting.body.id).values()}
    posts = [post for post in _list_posts(tx, meeting) if post.state is not AppointmentState.COMING]
    in_post = {
        post.person for post in posts if get_first_day(post, zone) <= day and held_at <= (post.ended_at or held_at)
    }
    people = (in_post | find_secretaries(tx, meeting)) - listed
    return {post.person: post.person in in_post for post in posts if post.person in people}


def were_secretaries_listed(tx: Transaction, meeting: MeetingFacts) -> bool:
    """Return whether the form that started the meeting asked about its secretaries."""
    starts = (json.loads(event.bytes)["data"] for event in tx.entries_of(meeting.body.id, "slack:meeting:begun"))
    return any(data["meeting"] == meeting.meeting.id and data.get("lists_secretaries") for data in starts)


def list_implied_secretaries(tx: Transaction, meeting: MeetingFacts, secretaries: Collection[str]) -> list[str]:
    """List those who recorded others' attendance and were never asked about their own. They are minuted as there."""
    began, closed = meeting.sitting.began_at, meeting.sitting.closed_at
    entries = tx.comings(meeting.meeting.id)
    during = [entry for entry in entries if began and began <= entry.at <= (closed or entry.at)]
    listed = {entry.person for entry in entries if entry.state in ARRIVED or (entry.correction and not entry.seat)}
    listed |= {
        entry.person for entry in during if entry.recorded_by == entry.person or entry.state is PresenceState.LEFT
    }
    recorders = dict.fromkeys(entry.recorded_by for entry in during)
    implied = [who for who in recorders if who in secretaries and who not in listed]
    return [] if not implied or were_secretaries_listed(tx, meeting) else implied
