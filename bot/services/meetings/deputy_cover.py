"""Work out whom a deputy covers when their one line of attendance is ticked, and when the form must ask."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.services.people.at_meeting import list_notified_seats
from bot.services.people.attendance import load_attendance_list
from bot.services.people.recusals import find_replaced_at
from bot.services.record.roll import list_mandates
from storage.facts import MandateKind

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.services.people.meeting_facts import MeetingFacts
    from storage.transaction import Transaction

NO_ONE = "none"
"""In place of a seat, the answer that someone is not there as a deputy."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Cover:
    """A seat in which a person can deputise at a meeting without the member's confirmation."""

    seat: str
    person: str
    is_arranged: bool = False
    """The member is known to be away, and this deputy covers that absence."""
    has_ruling: bool = False
    """A ruling lets a deputy vote instead of the member on an item of this meeting."""

    @property
    def key(self) -> str:
        return f"{self.seat}:{self.person}"


def list_covers(tx: Transaction, meeting: MeetingFacts) -> list[Cover]:
    mandates = list_mandates(tx, meeting)
    deputies = [mandate for mandate in mandates if mandate.kind is MandateKind.ALTERNATE]
    if not deputies:
        return []
    away = load_attendance_list(tx, meeting.meeting.id, meeting.holders).apologies
    arranged = {
        (row.seat, row.person) for row in deputies if row.is_for_absence or (row.is_standing and row.seat in away)
    }
    replaced = find_replaced_at(tx, meeting.meeting.id)
    return [
        Cover(
            seat=seat,
            person=person,
            is_arranged=(seat, person) in arranged,
            has_ruling=meeting.holders.get(seat) in replaced,
        )
        for seat, person in dict.fromkeys((row.seat, row.person) for row in deputies)
        if seat in list_notified_seats(tx, meeting, person)
    ]


def find_plain_cover(covers: Sequence[Cover], *, has_own_role: bool) -> Cover | None:
    """Return the one of a person's `covers` that a tick means, or None if the form must ask.

    Someone with a role of their own would attend anyway, so their tick implies only cover that was arranged.
    """
    likely = [cover for cover in covers if cover.is_arranged] or ([] if has_own_role else covers)
    return likely[0] if len(likely) == 1 else None
