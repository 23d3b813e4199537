"""Work out which seats and people are barred from a decision by rulings on declared interests."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.facts.record import Ruling
from bot.services.matters.entries import choose_seat
from storage.facts import Conflict

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping

    from bot.services.matters.interests import MatterInterest
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import ItemConflict, Nomination
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class Recusals:
    """The seats and people that rulings bar from a decision.

    A member's interest bars both the seat and the person. An alternate's own bars only the alternate (reading 14).
    """

    seats: frozenset[str] = frozenset()
    people: frozenset[str] = frozenset()
    for_alternates: frozenset[str] = frozenset()
    """The barred seats in which an alternate without the conflict may act."""

    def barred(self, votes: Mapping[str, str | None], *, acting: bool = False) -> frozenset[str]:
        """Return the barred seats, including those in which a barred person would vote.

        `votes` maps each seat to its voter, who is its member or, if `acting` is set, its alternate.
        """
        seats = self.seats - self.for_alternates if acting else self.seats
        if not self.people:
            return seats
        return seats | {seat for seat, person in votes.items() if person in self.people}


NOBODY = Recusals()


def recusals(conflicts: Iterable[Conflict]) -> Recusals:
    """Return the seats and people that the rulings on these interests bar."""
    ruled = [entry for entry in conflicts if entry.ruling is not None and entry.ruling.recuses]
    if not ruled:
        return NOBODY
    seats = frozenset(entry.seat for entry in ruled if entry.bars_seat)
    return Recusals(
        seats=seats,
        people=frozenset(entry.declared_by for entry in ruled if entry.bars_person),
        for_alternates=seats
        - {entry.seat for entry in ruled if entry.bars_seat and entry.ruling is not Ruling.SEND_ALTERNATE},
    )


def possible_recusals(conflicts: Iterable[Conflict]) -> Recusals:
    """Return the seats and people that would be barred if every pending ruling were a recusal."""
    return recusals(replace(entry, ruling=Ruling.WITHDRAW) for entry in conflicts if entry.ruling is None)


def recusals_on(tx: Transaction, decision: str) -> Recusals:
    """Return the seats and people that are barred from the decision with this ID."""
    return recusals(tx.conflicts(decision))


def recusals_on_item(tx: Transaction, meeting: MeetingFacts, item: str) -> Recusals:
    """Return the seats and people that are barred from the agenda item with this ID."""
    return recusals(as_conflict(meeting, entry) for entry in tx.item_conflicts(meeting.meeting.id, item))


def as_conflict(meeting: MeetingFacts, interest: MatterInterest | ItemConflict) -> Conflict:
    """Convert an interest to a `Conflict`. It belongs to a person, so bars a seat only while they hold it."""
    held = meeting.seats_of(interest.declared_by)
    return Conflict(
        team=meeting.meeting.team,
        id=interest.id,
        decision="",
        seat=choose_seat(interest.seat, held),
        declared_by=interest.declared_by,
        kind=interest.kind,
        nature=interest.nature,
        declared_at=interest.declared_at,
        ruling=interest.ruling,
        bars_seat=bool(held),
    )


def find_stopped_deputies(
    conflicts: Iterable[Conflict], nominations: Iterable[Nomination], *, assumed: Ruling | None = None
) -> frozenset[tuple[str, str]]:
    """Return (seat, person) for each deputy who is stopped by the ruling on a member who has since left that seat.

    The seat itself is clear for the successor. `assumed` is the ruling to assume where there is none yet.
    """
    stopping = [
        conflict
        for conflict in conflicts
        if (ruling := conflict.ruling or assumed) and ruling.recuses and ruling is not Ruling.SEND_ALTERNATE
    ]
    in_order = sorted(nominations, key=lambda nomination: nomination.nominated_at) if stopping else ()
    senders = {(nomination.seat, nomination.person): nomination.nominated_by for nomination in in_order}
    return frozenset(
        (seat, deputy)
        for (seat, deputy), member in senders.items()
        for conflict in stopping
        if conflict.declared_by == member and not (conflict.bars_seat and conflict.seat == seat)
    )
