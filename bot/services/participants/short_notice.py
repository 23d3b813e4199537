"""Work out whether a meeting at short notice has enough consent.

Consent comes from those who were members when notice was given, so a later appointment changes nothing.
"""

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from datetime import datetime

from bot.rules.calendar.consent import can_be_waived, check_consent
from bot.rules.calendar.notice import check_notice
from bot.rules.facts.findings import Finding
from bot.rules.terms.offices import map_second_seats
from bot.rules.terms.parts import Terms
from bot.services.participants.decision_roles import find_second_seats
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.meeting_roles import days_off
from bot.services.participants.seats import held_on
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class ShortNotice:
    """The consent to one meeting's short notice. `members` may consent, and those in `consenting` do."""

    members: tuple[str, ...]
    consenting: tuple[str, ...]
    finding: Finding


def map_members(tx: Transaction, body: str, terms: Terms, at: datetime) -> dict[str, str]:
    """Map each person who was a member at a moment to the one seat in which they count."""
    holders = {
        seat: person for seat, person in held_on(tx, body, terms, at).items() if person and seat in terms.seat_ids
    }
    doubled = find_second_seats(terms, holders)
    return {person: seat for seat, person in holders.items() if seat not in doubled}


def judge_consent(terms: Terms, kind: str, members: Mapping[str, str], seats: Collection[str]) -> Finding:
    return check_consent(terms, kind, seats, vacant=terms.seat_ids.difference(members.values()))


def read_short_notice(tx: Transaction, meeting: MeetingFacts) -> ShortNotice | None:
    """Return the consent to a meeting's short notice, or None if it does not rely on any."""
    sitting, terms, kind = meeting.sitting, meeting.terms, meeting.meeting.kind
    if sitting.consent is None:
        return None
    given, held = sitting.called_at, meeting.meeting.held_at
    if not can_be_waived(
        terms, kind, check_notice(terms, kind=kind, given=given, held=held, holidays=days_off(terms, given))
    ):
        return None
    members = map_members(tx, meeting.body.id, terms, given)
    seconds = map_second_seats(terms, held_on(tx, meeting.body.id, terms, given))
    seats = [seconds.get(seat, seat) for seat in sitting.consent.split()]
    return ShortNotice(
        members=tuple(members),
        consenting=tuple(person for person, seat in members.items() if seat in seats),
        finding=judge_consent(terms, kind, members, seats),
    )


def find_lack_of_consent(tx: Transaction, meeting: MeetingFacts) -> Finding | None:
    """Return a finding if a meeting at short notice has lost the consent that it needs, or else None."""
    short = read_short_notice(tx, meeting)
    return None if short is None or short.finding.met else short.finding
