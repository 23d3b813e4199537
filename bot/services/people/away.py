"""The one answer to who is away."""

from __future__ import annotations

from bot.rules.terms.parts import Terms
from bot.services.common.cover import is_in_force, list_cover_at
from storage.facts import Meeting, OfferState
from storage.facts.absences import Absence
from storage.transaction import Transaction


def find_away(tx: Transaction, body: str, meeting: Meeting | None = None) -> set[str]:
    """Return the members who are away now, or who will be for a meeting.

    Cover for a period or a meeting counts too, because it can be given without an absence. A standing deputy does not.
    An absence that sent apologies for the meeting is left to those, since the member may have withdrawn them.
    """
    at, meeting_id = (meeting.held_at, meeting.id) if meeting else (tx.now(), None)
    absent = {away.person for away in tx.absences(body) if away.includes(at) and meeting_id not in away.meeting_ids}
    covered = {cover.given_by for cover in list_cover_at(tx, body, at, meeting=meeting_id) if cover.is_for_absence}
    return covered | {person for person in absent if person in tx.holders(body).values()}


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
    given = [cover for cover in tx.mandates_of(member) if (cover.body, cover.given_by) == (body, member)]
    if any(cover.state is OfferState.ACCEPTED and cover.begins_at and is_in_force(cover, tx.now()) for cover in given):
        return None
    uncovered = (absence for absence in present if absence.cover not in {cover.id for cover in given})
    return max(uncovered, key=lambda absence: (absence.ends_at is None, absence.ends_at or tx.now()), default=None)


def list_planned_absences(tx: Transaction, body: str, member: str) -> list[Absence]:
    """Return the member's absences that have not begun and have no cover, given or asked for, earliest first."""
    ahead = [absence for absence in list_absences(tx, body, member) if absence.begins_at > tx.now()]
    given = {cover.id for cover in tx.mandates_of(member)} if ahead else set()
    return sorted((absence for absence in ahead if absence.cover not in given), key=lambda absence: absence.begins_at)
