"""The one answer to who is away."""

from __future__ import annotations

from datetime import datetime
from zoneinfo import ZoneInfo

from bot.rules.days.local_times import day_of
from bot.rules.terms.parts import Terms
from bot.services.common.cover import is_in_force, list_cover_at
from bot.services.people.cover_choices import is_attending
from storage.facts import Mandate, Meeting
from storage.facts.absences import Absence
from storage.transaction import Transaction


def find_away(tx: Transaction, body: str, meeting: Meeting | None = None) -> set[str]:
    """Return the members who are away now, or who will be for a meeting.

    Cover for a period or a meeting counts too, because it can be given without an absence. A standing deputy does not.
    Someone who has since said that they will attend the meeting is not away for it.
    """
    at, meeting_id = (meeting.held_at, meeting.id) if meeting else (tx.now(), None)
    absences = [away for away in tx.absences(body) if away.includes(at)]
    absent = {away.person for away in absences if meeting is None or away.keeps_from(meeting)}
    covered = {cover.given_by for cover in list_cover_at(tx, body, at, meeting=meeting_id) if cover.is_for_absence}
    members = covered | {person for person in absent if person in tx.holders(body).values()}
    if meeting is None or not members:
        return members
    ids = [absence.id for absence in absences]
    choices = tx.cover_choices([meeting.id, *ids])
    return {
        member for member in members if not is_attending([c for c in choices if c.member == member], meeting.id, ids)
    }


def find_away_since_start(tx: Transaction, meeting: Meeting, began_at: datetime) -> set[str]:
    """Return the people whose absence covers a meeting's day, but was entered too late to send apologies."""
    zone, start = ZoneInfo(meeting.zone), min(began_at, meeting.held_at)
    day = day_of(meeting.held_at, zone).isoformat()
    late = (away for away in tx.absences(meeting.body) if away.begins_at >= start and not away.is_over(meeting.held_at))
    return {away.person for away in late if (away.first_day or day_of(away.begins_at, zone).isoformat()) <= day}


def can_vice_chair_act(tx: Transaction, body: str, terms: Terms) -> bool:
    """Return whether chair's action has passed to the Vice Chair, because the Chair is away or the office is vacant."""
    if not terms.is_reserve_for_chair(terms.vice_chair):
        return False
    chair = tx.holders(body).get(terms.chair or "")
    return chair is None or chair in find_away(tx, body)


def list_absences(tx: Transaction, body: str, member: str) -> list[Absence]:
    """Return a member's absences that are not over, including any that lie ahead."""
    return [absence for absence in tx.absences(body) if absence.person == member and not absence.is_over(tx.now())]


def describe_missed_meetings(tx: Transaction, absence: Absence) -> dict[str, str]:
    """Return the message data that says which meetings an absence sent apologies for."""
    times = sorted(meeting.held_at for meeting in map(tx.meeting, absence.meeting_ids) if meeting)
    return {"apologies": " ".join(at.isoformat() for at in times)}


def find_uncovered_absence(tx: Transaction, body: str, member: str) -> Absence | None:
    """Return the member's present absence that ends last, unless they have cover for it or are waiting for some."""
    present = [absence for absence in list_absences(tx, body, member) if absence.includes(tx.now())]
    if not present:
        return None
    if any(is_in_force(cover, tx.now()) for cover in _list_periods(tx, body, member)):
        return None
    return max(present, key=lambda absence: (absence.ends_at is None, absence.ends_at or tx.now()))


def list_planned_absences(tx: Transaction, body: str, member: str) -> list[Absence]:
    """Return the member's absences that have not begun and start with no cover, given or asked for, earliest first."""
    ahead = [absence for absence in list_absences(tx, body, member) if absence.begins_at > tx.now()]
    periods = _list_periods(tx, body, member) if ahead else []
    uncovered = (absence for absence in ahead if not any(is_in_force(cover, absence.begins_at) for cover in periods))
    by_dates = {(absence.begins_at, absence.ends_at): absence for absence in uncovered}  # Two people may enter one.
    return sorted(by_dates.values(), key=lambda absence: absence.begins_at)


def _list_periods(tx: Transaction, body: str, member: str) -> list[Mandate]:
    """Return the member's cover for periods, including requests and a standing deputy whom they chose for one."""
    linked = {absence.cover for absence in list_absences(tx, body, member)}
    given = (cover for cover in tx.mandates_of(member) if (cover.body, cover.given_by) == (body, member))
    return [cover for cover in given if cover.begins_at or cover.id in linked]
