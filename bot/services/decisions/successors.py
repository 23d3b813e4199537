"""Keep each interest in an open decision with its person when a seat changes hands."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.record import Capacity
from bot.services.matters.entries import choose_seat
from bot.services.people.on_decision import get_seat_holders, seats_of
from bot.services.record.ruling_notices import announce_predecessors_ruling
from storage.facts import OfferState

if TYPE_CHECKING:
    from storage.facts import Decision
    from storage.transaction import Transaction


def can_bar_seat(tx: Transaction, decision: Decision, seat: str, person: str) -> bool:
    """Return whether a ruling on this person can bar the seat: they hold it, and no predecessor's vote counts."""
    if seat not in seats_of(tx, decision, person):
        return False
    ballot = tx.live_ballot(decision.id, seat)
    if ballot is None:
        return not _has_predecessors_proxy_vote(tx, decision, seat, person)
    if ballot.cast_by == person:
        return True
    if ballot.capacity is Capacity.SELF:
        return False
    named = (offer for offer in tx.nominations(decision=decision.id) if offer.seat == seat)
    senders = {offer.nominated_by for offer in named if offer.person == ballot.cast_by}
    return person in senders or seat in tx.elector_seats(decision.id, person)


def _has_predecessors_proxy_vote(tx: Transaction, decision: Decision, seat: str, person: str) -> bool:
    accepted = (proxy for proxy in tx.proxies(decision.id) if proxy.state is OfferState.ACCEPTED)
    return any(
        proxy.instruction or any(vote.proxy == proxy.id for vote in tx.proxy_votes(decision.id))
        for proxy in accepted
        if proxy.grantor == seat and proxy.lodged_by != person
    )


def reseat_interests(tx: Transaction, decision: Decision) -> None:
    """Update the seat that each interest bars, after a seat has changed hands or a predecessor's vote was set aside.

    A successor starts clear, and the person who rules is told of the predecessor's ruling.
    """
    conflicts = tx.conflicts(decision.id)
    holders = get_seat_holders(tx, decision, tx.electorate(decision.id)) if conflicts else {}
    for conflict in conflicts:
        held = seats_of(tx, decision, conflict.declared_by)
        # A seat that they gain during the vote is already counted in it, so the bar stays on the one that they had.
        seat = conflict.seat if conflict.seat in held else choose_seat(conflict.seat, held)
        is_vacated = conflict.bars_seat and holders.get(seat) is None
        bars_seat = is_vacated or can_bar_seat(tx, decision, seat, conflict.declared_by)
        if (seat, bars_seat) == (conflict.seat, conflict.bars_seat):
            continue
        tx.reseat_conflict(conflict.id, seat, bars_seat=bars_seat)
        data = {"conflict": conflict.id, "of_seat": seat, "bars_seat": bars_seat}
        tx.log(decision.body, "slack:conflict:reseated", data, decision=decision.id)
        if conflict.bars_seat and holders.get(conflict.seat) not in (None, conflict.declared_by):
            announce_predecessors_ruling(tx, decision, conflict, holders[conflict.seat])
