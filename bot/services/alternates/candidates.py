"""List the people whom a member could ask to deputise, with previous deputies first."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.conduct.votes import may_deputise_from, may_nominate_alternate
from bot.rules.facts.findings import Finding
from bot.services.alternates.vote_deputies import seat_settled
from bot.services.common.cover import list_asked_deputies
from bot.services.common.looking import LIVE_OFFER_STATES
from bot.services.common.permissions import check_timing, not_met
from bot.services.people.in_body import may_sit
from bot.services.people.names import plain_name
from bot.services.people.on_decision import seat_held
from bot.services.people.places import offices_of
from bot.services.people.recusals import list_asked_about, recusals_on
from storage.facts import Act

if TYPE_CHECKING:
    from collections.abc import Collection

    from bot.rules.terms.parts import Terms
    from storage.facts import Decision
    from storage.transaction import Transaction

People = tuple[tuple[str, str], ...]
"""The ID and name of each person."""


@dataclass(frozen=True, slots=True, kw_only=True)
class CandidatesQuery:
    """`decision` is the decision's ID."""

    act: Act
    decision: str


def who_can_be_sent(tx: Transaction, query: CandidatesQuery) -> People | Finding:
    """Return the people who could deputise for the user on a decision, or the reason why no one can now."""
    decision = tx.decision(query.decision)
    if decision is None:
        return ()
    terms, person = tx.terms_on(decision), query.act.person
    seat = seat_held(tx, decision, terms, person)
    if isinstance(seat, Finding):
        return seat
    barred = check_timing("nomination", decision, tx.now()) or seat_settled(tx, decision, terms, seat)
    if barred is not None or not (barred := may_nominate_alternate(terms, by=seat, person="anybody")).met:
        return barred
    ruled = recusals_on(tx, decision.id)
    if seat in ruled.barred({}, acting=True) or (person in ruled.people and seat not in ruled.for_alternates):
        return not_met(terms, "recused", "conflicts", by=seat)
    return candidates(tx, decision.body, seat, {*ruled.people, *_list_unavailable(tx, decision, terms, seat)})


def candidates(tx: Transaction, body: str, seat: str, busy: Collection[str | None] = ()) -> People:
    """List the people who could deputise for a seat, leaving out those who are `busy`.

    The seat's previous deputies come first, then other members' deputies, then everyone else by name. People with
    another role in the body come last, because a signatory cannot sign what they voted on.
    """
    stored_body = tx.body(body)
    offices = offices_of(tx.terms(stored_body.terms)) if stored_body else ()
    with_role = {*tx.attendees(body).values(), *(who for office in offices for who in tx.officers(body, office))}
    named = [(nomination.seat, nomination.person) for nomination in tx.nominations(body=body)]
    named += list_asked_deputies(tx, body)
    own_deputies = {person for covered, person in named if covered == seat}
    past_deputies = {person for _, person in named}
    terms = tx.terms(stored_body.terms) if stored_body else None
    holders = tx.holders(body).items()
    members = {who for own_seat, who in holders if terms is None or not may_deputise_from(terms, own_seat, seat)}
    left_out = {*members, *busy}
    free = [user for user in tx.everybody() if may_sit(user) and user.id not in left_out]
    free.sort(
        key=lambda user: (
            user.id not in own_deputies,
            user.id not in past_deputies,
            user.id in with_role,
            plain_name(user.name),
        )
    )
    return tuple((user.id, user.name) for user in free)


def _list_unavailable(tx: Transaction, decision: Decision, terms: Terms, seat: str) -> set[str | None]:
    """Return who cannot deputise on this decision: its electors, other members' deputies, and the seat's ruler.

    The ruler is the person asked to rule on an interest declared for the seat.
    """
    electors = (elector for elector in tx.electorate(decision.id) if elector.seat in terms.seat_by_id)
    sat = {elector.person for elector in electors if not may_deputise_from(terms, elector.seat, seat)}
    acting = {n.person for n in tx.nominations(decision=decision.id) if n.seat != seat and n.state in LIVE_OFFER_STATES}
    return sat | acting | list_asked_about(tx, decision.id, seat)
