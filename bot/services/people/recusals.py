"""Whom rulings on conflicts keep from a decision: seats, whoever acts in them, and people, wherever they sit."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.facts.record import Ruling

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping

    from storage.facts import Conflict, Nomination
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class Recusals:
    """An interest of a seat's holder bars the seat and the person; an alternate's own, the alternate (readings, 14)."""

    seats: frozenset[str] = frozenset()
    people: frozenset[str] = frozenset()
    for_alternates: frozenset[str] = frozenset()
    """Barred seats in which an alternate may act who is free of the conflict."""

    def barred(self, votes: Mapping[str, str | None], *, acting: bool = False) -> frozenset[str]:
        """The seats that have no vote, with those for which somebody barred would vote.

        `votes`: who votes for which seat, as its holder, or (`acting`) as its alternate.
        """
        seats = self.seats - self.for_alternates if acting else self.seats
        if not self.people:
            return seats
        return seats | {seat for seat, person in votes.items() if person in self.people}


NOBODY = Recusals()


def recusals(conflicts: Iterable[Conflict]) -> Recusals:
    """What the rulings so far take away."""
    ruled = [one for one in conflicts if one.ruling is not None and one.ruling.recuses]
    if not ruled:
        return NOBODY
    seats = frozenset(one.seat for one in ruled if one.bars_seat)
    return Recusals(
        seats=seats,
        people=frozenset(one.declared_by for one in ruled if one.bars_person),
        for_alternates=seats - {one.seat for one in ruled if one.bars_seat and one.ruling is not Ruling.SEND_ALTERNATE},
    )


def possible_recusals(conflicts: Iterable[Conflict]) -> Recusals:
    """What the rulings that are still missing could take away."""
    return recusals(replace(one, ruling=Ruling.WITHDRAW) for one in conflicts if one.ruling is None)


def recusals_on(tx: Transaction, decision: str) -> Recusals:
    """What the rulings on a decision take away."""
    return recusals(tx.conflicts(decision))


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
