"""Keep the confirmation of a member's absence up to date. It is rendered from its own data."""

from __future__ import annotations

from bot.services.alternates.mandate_spans import Span, meet, span_of
from bot.services.common.cover import list_current_cover
from bot.services.people.away import describe_missed_meetings, list_absences
from storage.facts import MandateKind, Meeting, OfferState
from storage.facts.absences import Absence
from storage.message_keys import make_key
from storage.transaction import Transaction


def describe_deputy(tx: Transaction, absence: Absence) -> dict[str, object]:
    """Return the message data that says who deputises during an absence that its member reported."""
    period = Span(begins_at=absence.begins_at, ends_at=absence.ends_at)
    current = list_current_cover(tx, absence.body, MandateKind.ALTERNATE, with_requests=True)
    deputies = [cover for cover in current if cover.given_by == absence.person and meet(tx, span_of(cover), period)]
    chosen = next((cover for cover in deputies if cover.id == absence.cover), None)
    return {
        "person": chosen.person if chosen else "",
        "is_covered": chosen is not None and chosen.state is OfferState.ACCEPTED,
        "has_other_deputy": chosen is None and bool(deputies),
    }


def follow_cover(tx: Transaction, body: str, member: str) -> None:
    for absence in list_absences(tx, body, member):
        if absence.recorded_by == member:
            tx.amend_message(make_key("absence-recorded", absence.id, member), describe_deputy(tx, absence))


def follow_move(tx: Transaction, meeting: Meeting) -> None:
    """Give a moved meeting's new date wherever an absence lists its apologies."""
    absences = [absence for absence in tx.absences(meeting.body) if meeting.id in absence.meeting_ids]
    for absence in absences:
        keys = [make_key("absence-recorded", absence.id, absence.person)]
        if absence.cover:
            kinds = ("absence-recorded", "cover-requested", "mandate-answered")
            keys += [make_key(kind, absence.cover, absence.person) for kind in kinds]
        for key in keys:
            message = tx.parcel(key)
            if message is not None and "apologies" in message.data:
                tx.amend_message(message.key, describe_missed_meetings(tx, absence))
