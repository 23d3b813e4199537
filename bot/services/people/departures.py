"""Find the departures that were entered after their day, and say how they affect a vote or meeting. Read-only."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, datetime
from zoneinfo import ZoneInfo

from bot.rules.days.dates import DAY
from bot.rules.days.local_times import begins, day_of
from bot.services.people.moves import Holders, find_seat
from storage.facts import Appointment, AppointmentState, PlaceKind, Presence, PresenceState
from storage.facts.departures import Departure
from storage.facts.record_corrections import CorrectionState, DepartureChange
from storage.transaction import Transaction

_STANDING = (CorrectionState.WAITING, CorrectionState.APPLYING, CorrectionState.APPLIED)


def list_departures(
    tx: Transaction, body: str, zone: ZoneInfo, holders: Holders, *, start: datetime, entered_from: datetime
) -> tuple[Departure, ...]:
    """Return the late departures, entered since `entered_from`, for something that began at `start` with `holders`.

    A departure is undone by appointing the person again, with no gap or from before the start.
    """
    posts = [post for post in tx.appointments(body) if post.state is not AppointmentState.COMING]
    departures = []
    for post in posts:
        if not (post.member_until and post.ended_by and post.ended_at) or post.moved_to or post.ended_at < entered_from:
            continue
        left_at = begins(date.fromisoformat(post.member_until) + DAY, zone)
        later = [other for other in posts[posts.index(post) + 1 :] if _is_same_place(other, post)]
        returns = (_find_first_moment(other, zone) for other in later if other.person == post.person)
        until = min([post.ended_at, *returns])
        is_undone = until < post.ended_at and until <= max(left_at, start)
        if is_undone or post.ended_at <= left_at:
            continue
        seat = find_seat(tx, body, holders, post.place, post.person) if post.kind is PlaceKind.SEAT else ""
        is_before = left_at <= start and holders.get(seat, post.person) == post.person
        day = day_of(start, zone).isoformat()
        successor = next((other for other in reversed(later) if _has_day(other, day)), None) if is_before else None
        others = (other for other in posts if other.person == post.person and not _is_same_place(other, post))
        departure = Departure(
            person=post.person,
            seat=seat if seat in holders else "",
            left_at=left_at,
            until=post.ended_at if is_before else until,
            entered_by=(post.ended_by, *([successor.entered_by] if successor else [])),
            is_before=is_before,
            successor=successor.person if successor else None,
            has_other_role=any(other.ended_at is None or post.ended_at < other.ended_at for other in others),
        )
        departures.append(departure)
    return tuple(departures)


def _is_same_place(one: Appointment, other: Appointment) -> bool:
    return (one.kind, one.place) == (other.kind, other.place)


def _find_first_moment(post: Appointment, zone: ZoneInfo) -> datetime:
    return begins(date.fromisoformat(post.since), zone) if post.since else post.entered_at


def _has_day(post: Appointment, day: str) -> bool:
    return bool(post.since) and post.since <= day <= (post.member_until or post.until or day)


def find_departure_change(tx: Transaction, meeting: str) -> DepartureChange:
    """Return the departures that were entered after a meeting began, unless their correction was dropped."""
    changes = (row.change for row in reversed(tx.record_corrections(meeting)) if row.state in _STANDING)
    return next((change for change in changes if isinstance(change, DepartureChange)), DepartureChange())


def find_left_out(tx: Transaction, meeting: str, entries: Sequence[Presence]) -> set[str]:
    """Return the IDs of the entries that keep former members and their deputies out while a correction waits.

    No one reported that these people walked out, so nothing may say that they did.
    """
    last = {(entry.seat, entry.person): entry for entry in entries}
    left = {place: entry.id for place, entry in last.items() if entry.state is PresenceState.LEFT}
    lines = find_departure_change(tx, meeting).removed if left else ()
    return {left[place] for line in lines if line.has_left is False and (place := (line.seat, line.person)) in left}
