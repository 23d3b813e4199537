"""Keep the confirmation of a member's absence up to date. It is rendered from its own data."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime

from bot.services.alternates.mandate_spans import Span, meet, span_of
from bot.services.common.cover import is_in_force, list_current_cover, list_meetings_left_out
from bot.services.people.away import describe_missed_meetings, list_absences
from storage.facts import Mandate, MandateKind, Meeting, OfferState
from storage.facts.absences import Absence
from storage.message_keys import make_key
from storage.transaction import Transaction


def find_deputy(tx: Transaction, absence: Absence) -> Mandate | None:
    """Return the deputy whom the member asked to cover an absence, or else the first who covers any of its days."""
    period = Span(begins_at=absence.begins_at, ends_at=absence.ends_at)
    current = list_current_cover(tx, absence.body, MandateKind.ALTERNATE, with_requests=True)
    deputies = [cover for cover in current if cover.given_by == absence.person and meet(tx, span_of(cover), period)]
    periods = [cover for cover in deputies if cover.begins_at or cover.id == absence.cover]
    return min(periods, key=lambda cover: (cover.id != absence.cover, cover.begins_at), default=None)


def list_left_out(tx: Transaction, absence: Absence) -> tuple[datetime, ...]:
    """Return when the meetings are that an absence includes, and its deputy does not cover."""
    deputy = find_deputy(tx, absence)
    return tuple(filter(absence.includes, list_meetings_left_out(tx, deputy))) if deputy else ()


def describe_deputy(tx: Transaction, absence: Absence) -> dict[str, object]:
    """Return the message data that says who deputises during an absence."""
    period = Span(begins_at=absence.begins_at, ends_at=absence.ends_at)
    current = list_current_cover(tx, absence.body, MandateKind.ALTERNATE, with_requests=True)
    has_deputy = any(cover.given_by == absence.person and meet(tx, span_of(cover), period) for cover in current)
    deputy = find_deputy(tx, absence)
    profile = tx.person(deputy.person) if deputy else None
    is_called = deputy is not None and deputy.called_for and is_in_force(deputy, max(absence.begins_at, tx.now()))
    return {
        "mandate": deputy.id if deputy and is_called else "",
        "person": deputy.person if deputy else "",
        "name": profile.name if profile else "",
        "is_covered": deputy is not None and deputy.state is OfferState.ACCEPTED,
        "left_out": " ".join(at.isoformat() for at in list_left_out(tx, absence)),
        "has_other_deputy": deputy is None and has_deputy,
    }


def follow_cover(tx: Transaction, body: str, member: str) -> None:
    for absence in list_absences(tx, body, member):
        tx.amend_message(make_key("absence-recorded", absence.id, member), describe_deputy(tx, absence))


def follow_move(tx: Transaction, meeting: Meeting) -> None:
    """Give a moved meeting's new date wherever an absence lists its apologies."""
    for absence in tx.absences(meeting.body):
        if meeting.id in absence.meeting_ids:
            _follow_apologies(tx, absence)


def set_apologies_sent(tx: Transaction, absence: Absence, meeting: str, *, is_sent: bool) -> None:
    """Store whether an absence has sent apologies for a meeting, and update the messages that list them."""
    others = [ident for ident in absence.meeting_ids if ident != meeting]
    meetings = ",".join([*others, meeting] if is_sent else others)
    tx.update(Absence, absence.id, meetings=meetings)
    _follow_apologies(tx, replace(absence, meetings=meetings))


def _follow_apologies(tx: Transaction, absence: Absence) -> None:
    """Update each message that lists the apologies that an absence sent."""
    called = [cover.id for cover in list_current_cover(tx, absence.body) if cover.called_for == absence.id]
    keys = [make_key("absence-recorded", absence.id, absence.person)]
    for cover in filter(None, (absence.cover, *called)):
        kinds = ("absence-recorded", "cover-requested", "mandate-answered")
        keys += [make_key(kind, cover, absence.person) for kind in kinds]
    for key in keys:
        message = tx.parcel(key)
        if message is not None and "apologies" in message.data:
            tx.amend_message(message.key, describe_missed_meetings(tx, absence))
