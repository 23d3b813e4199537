"""Change a meeting's venue or joining link, or correct it for the minutes. Its date and its notice stand."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.parsing.links import PLACE_LIMIT, links_typed
from bot.services.common.fields import check_words, clean_text
from bot.services.people.at_meeting import unfit_at
from bot.services.people.meeting_hours import dispersed
from bot.services.people.meeting_messages import announce_at, tell_at
from bot.services.people.meeting_notices import list_told_of_changes
from bot.services.people.sitting_changes import change
from bot.services.record.ratification_meetings import has_answered
from storage.facts.around_meetings import Moving
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from bot.rules.facts.findings import Finding
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.transaction import Transaction


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class VenueChanged:
    meeting: str
    held_at: str
    is_announced: bool
    """False if the meeting is already over."""


def check_may_change_venue(tx: Transaction, meeting: MeetingFacts) -> Finding | None:
    """Return why the acting user cannot change the venue as an officer, or None."""
    return unfit_at(tx, "venue", meeting, tx.act.person) or has_answered(tx, meeting.terms, meeting.meeting)


def change_venue(tx: Transaction, meeting: MeetingFacts, place: str, reason: str) -> VenueChanged:
    """Store a venue that has been checked, announce it, and correct the messages that gave the old one."""
    ident, held_at, now = meeting.meeting.id, meeting.meeting.held_at, tx.now()
    meeting = change(tx, meeting, place=place, called_at=meeting.sitting.called_at if meeting.stored else now)
    fact = Moving(
        team=tx.team, id=tx.new_id(), meeting=ident, was=held_at, held=held_at, moved_by=tx.act.person, reason=reason,
        at=now,
    )  # fmt: skip
    tx.add(fact)
    data = {"meeting": ident, "place": tx.text(place), "reason": tx.text(reason) if reason else None}
    tx.log(meeting.body.id, "slack:meeting:venue-changed", data)
    is_announced = dispersed(meeting.terms, meeting.meeting, now) is None
    if is_announced:
        announce_at(tx, "venue-changed", meeting, fact.id, moving=fact.id)
        for person in list_told_of_changes(tx, meeting):
            tell_at(tx, "venue-changed", meeting, person, fact.id, moving=fact.id)
    return VenueChanged(meeting=ident, held_at=held_at.isoformat(), is_announced=is_announced)


def check_minuted_venue(typed: str | None) -> dict[str, Finding]:
    """Return the error in a venue that was entered for the minutes, by field. It may be empty."""
    error = check_words(_clean_venue(typed or ""), name="note", limit=PLACE_LIMIT, required=False)
    return {"place": error} if error else {}


def amend_venue(tx: Transaction, meeting: MeetingFacts, typed: str | None) -> bool:
    """Record where a meeting was held, telling no one, and return whether that differs. None changes nothing."""
    if typed is None or (place := _clean_venue(typed)) == meeting.sitting.place:
        return False
    change(tx, meeting, place=place)
    data = {"meeting": meeting.meeting.id, "place": tx.text(place) if place else None, "reason": None}
    tx.log(meeting.body.id, "slack:meeting:venue-changed", data)
    return True


def _clean_venue(typed: str) -> str:
    return clean_text(links_typed(typed))
