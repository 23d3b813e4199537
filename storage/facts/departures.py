"""How a departure affects one vote or meeting, if it was entered after the person's last day."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime


@dataclass(frozen=True, slots=True, kw_only=True)
class Departure:
    person: str
    seat: str
    """Their seat in the vote or meeting. Empty if they left another role, and so matter only as a deputy."""
    left_at: datetime
    """The end of their last day."""
    until: datetime
    """When the departure was entered or, if they left and came back during a vote, when they came back."""
    entered_by: tuple[str, ...]
    """Who entered it, and then who entered the successor."""
    is_before: bool
    """They left before the vote or meeting began, so the seat was their successor's or was vacant."""
    successor: str | None = None
    has_other_role: bool = False

    def covers(self, at: datetime) -> bool:
        """Return whether something that they did at this moment was done after they had left."""
        return self.left_at <= at <= self.until

    @property
    def key(self) -> tuple[str, str, datetime]:
        """What identifies it, whoever is later named as the successor."""
        return self.person, self.seat, self.left_at

    def removes(self, seat: str, person: str) -> bool:
        """Return whether someone who took part in a seat was the leaver, or their deputy."""
        if self.seat and seat == self.seat:
            return person != self.successor
        return person == self.person and not self.has_other_role


@dataclass(frozen=True, slots=True, kw_only=True)
class LaterDeparture:
    """A departure that was entered after a decision had closed. The count still includes the member."""

    departure: Departure
    ratified_at: str
    """The meeting whose answer on ratification it affects, or "" if it affects the vote itself."""

    @property
    def entered_at(self) -> datetime:
        return self.departure.until


def map_reseated(departures: Iterable[Departure]) -> dict[str, str | None]:
    """Return who really held each seat whose member had left before the start."""
    return {row.seat: row.successor for row in departures if row.seat and row.is_before}
