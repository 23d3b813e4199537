"""Privately remind people of registered interests that a decision seems to concern. They decide whether to declare."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.common.messages import notify
from bot.services.interests.matches import list_texts, match_entries
from bot.services.people.on_decision import get_seat_holders
from bot.services.people.recusals import has_declared
from storage.facts import DecisionState, OfferState

if TYPE_CHECKING:
    from collections.abc import Iterable
    from datetime import datetime

    from storage.facts import Decision, Interest
    from storage.transaction import Transaction

LIMIT = 50
"""The number of a body's newest open decisions that a new declaration is checked against."""


def suggest_on(tx: Transaction, decision: Decision, now: datetime) -> int:
    """Remind each voter of their interests that a new decision seems to concern. Return the number of reminders."""
    return _suggest_all(tx, decision, bearing(tx.interests(decision.body), tx, decision, now))


def suggest_interest(tx: Transaction, interest: Interest, now: datetime) -> int:
    """Send reminders of a new interest for each open decision that it seems to concern, and return their number."""
    if not interest.organisation:
        return 0
    return sum(
        _suggest_all(tx, decision, bearing((interest,), tx, decision, now))
        for decision in tx.decisions(body=interest.body, state=DecisionState.OPEN, limit=LIMIT)
        if decision.closes_at is None or now < decision.closes_at
    )


def suggest_to_alternate(tx: Transaction, decision: Decision, person: str, now: datetime) -> int:
    """Remind a new alternate of relevant interests, both their own and the member's. Return the number of reminders.

    An interest that names an organisation applies to the seat, whoever occupies it (readings, 14).
    """
    return _suggest_all(tx, decision, bearing(tx.interests(decision.body), tx, decision, now), only=person)


def bearing(interests: Iterable[Interest], tx: Transaction, decision: Decision, now: datetime) -> tuple[Interest, ...]:
    """Return the current interests whose organisation the decision names."""
    return match_entries(interests, tx.terms_on(decision), list_texts(tx, decision), now, now)


def _suggest_all(tx: Transaction, decision: Decision, interests: tuple[Interest, ...], *, only: str = "") -> int:
    """Send a reminder of each interest to the voter who has it, and to any alternate in their seat.

    Return how many were sent. `only` limits the reminders to one person.
    """
    if not interests:
        return 0
    holders = get_seat_holders(tx, decision, tx.electorate(decision.id))
    accepted = (n for n in tx.nominations(decision=decision.id) if n.state is OfferState.ACCEPTED)
    voters = [*holders.items(), *((nomination.seat, nomination.person) for nomination in accepted)]
    return sum(
        _suggest(tx, decision, interest, seat, person)
        for seat, person in voters
        if person is not None and only in {"", person}
        for interest in interests
        if interest.person in {person, holders.get(seat)}
    )


def _suggest(tx: Transaction, decision: Decision, interest: Interest, seat: str, person: str) -> bool:
    """Send the reminder once. Return False if the person has already declared an interest in this decision."""
    if has_declared(tx, decision.id, person):
        return False
    data = {
        "interest": interest.id,
        "organisation": interest.organisation,
        "kind": interest.kind,
        "seat": seat,
        "own": interest.person == person,
    }
    notify(tx, "interest-suggestion", decision, person, f"{decision.id}:{interest.id}", data=data)
    return True
