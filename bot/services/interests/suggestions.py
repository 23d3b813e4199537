"""Privately remind people of registered interests that a decision seems to concern. They decide whether to declare."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.record import Channel
from bot.services.common.messages import notify
from bot.services.common.spending import is_vote_called
from bot.services.interests.matches import find_paid_contractors, list_texts, match_entries
from bot.services.interests.representatives import find_representatives, list_deputies
from bot.services.people.on_decision import get_seat_holders
from bot.services.people.recusals import has_declared
from storage.facts import DecisionState

if TYPE_CHECKING:
    from collections.abc import Container, Iterable, Mapping
    from datetime import datetime

    from storage.facts import Decision, Interest
    from storage.transaction import Transaction

LIMIT = 50
"""The number of a body's newest open decisions that a new declaration is checked against."""


def suggest_on(tx: Transaction, decision: Decision, now: datetime) -> int:
    """Remind each voter of their interests that a new decision seems to concern. Return the number of reminders."""
    named = bearing(tx.interests(decision.body), tx, decision, now)
    return _suggest_all(tx, decision, named) + suggest_to_contractors(tx, decision, now)


def suggest_interest(tx: Transaction, interest: Interest, now: datetime) -> int:
    """Send reminders of a new interest for each open decision that it seems to concern, and return their number."""
    return sum(
        _suggest_all(tx, decision, bearing((interest,), tx, decision, now)) + suggest_to_contractors(tx, decision, now)
        for decision in tx.decisions(body=interest.body, state=DecisionState.OPEN, limit=LIMIT)
        if decision.closes_at is None or now < decision.closes_at
    )


def suggest_to_alternate(tx: Transaction, decision: Decision, person: str, now: datetime) -> int:
    """Remind a new alternate of relevant interests, both their own and the member's. Return the number of reminders.

    An interest that names an organisation applies to the seat, whoever occupies it (readings, 14).
    """
    named = bearing(tx.interests(decision.body), tx, decision, now)
    return _suggest_all(tx, decision, named, only=person) + suggest_to_contractors(tx, decision, now)


def suggest_to_contractors(tx: Transaction, decision: Decision, now: datetime) -> int:
    """Remind, once, each voter whose kind of business the spending mentions. Return the number of reminders.

    Anyone who is reminded because the decision names their organisation gets no second message. Planned spending
    has no voters until a vote is called.
    """
    roles, terms = find_paid_contractors(tx, decision), tx.terms_on(decision)
    is_planned = terms.classes[decision.judged_as].ratification_only
    if not roles or (is_planned and not is_vote_called(tx.steps(decision.id))):
        return 0
    register = tx.interests(decision.body)
    named = {entry.person for entry in bearing(register, tx, decision, now)}
    entries = {entry.person: entry.id for entry in match_entries(register, terms, (), now, now, contractors=roles)}
    representatives = find_representatives(tx, decision, roles)
    holders = get_seat_holders(tx, decision, tx.electorate(decision.id))
    count = 0
    for seat, person in _map_voters(tx, decision, holders).items():
        member = holders.get(seat)
        reason = choose_contractor_reason(person, member, entries, representatives)
        if reason and named.isdisjoint((person, member)) and not has_declared(tx, decision.id, person):
            data = {"interest": entries.get(person, ""), "seat": seat, "contractor": reason}
            notify(tx, "interest-suggestion", decision, person, f"{decision.id}:contractor", data=data)
            count += 1
    return count


def choose_contractor_reason(
    person: str, member: str | None, registered: Container[str | None], representatives: Container[str]
) -> str:
    """Return why spending may concern a person who votes in `member`'s seat, or "" if it doesn't seem to."""
    if person in registered:
        return "entry"
    if person in representatives:
        return "role"
    return "member" if member in registered else ""


def _map_voters(tx: Transaction, decision: Decision, holders: Mapping[str, str | None]) -> dict[str, str]:
    """Map each seat to the person who is expected to vote in it: at a meeting, only those who are present."""
    tabled = tx.tabled(decision.id) if decision.channel is Channel.MEETING else None
    acting = tx.present_seats(tabled.meeting) if tabled else {**holders, **dict(list_deputies(tx, decision))}
    return {seat: person for seat, person in acting.items() if person is not None and seat in holders}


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
    voters = [*holders.items(), *list_deputies(tx, decision)]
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
