"""Whom a member can send to act in their seat: only those who could accept, whoever acted for them before first."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.conduct.votes import may_deputise_from, may_nominate_alternate
from bot.rules.facts.findings import Finding
from bot.services.alternates.nominations import seat_settled
from bot.services.common.looking import LIVE_OFFER_STATES
from bot.services.common.permissions import check_timing, not_met
from bot.services.people.names import plain_name
from bot.services.people.on_decision import seat_held
from bot.services.people.places import offices_of
from bot.services.people.recusals import recusals_on
from storage.facts import Act, MandateKind, PersonKind

if TYPE_CHECKING:
    from collections.abc import Collection

    from bot.rules.terms.parts import Terms
    from storage.facts import Decision
    from storage.transaction import Transaction

People = tuple[tuple[str, str], ...]
"""(id, name) of each."""


@dataclass(frozen=True, slots=True, kw_only=True)
class CandidatesQuery:
    """`decision`: its id."""

    act: Act
    decision: str


def who_can_be_sent(tx: Transaction, query: CandidatesQuery) -> People | Finding:
    """Those who could act in one's seat on a decision; or why nobody can be sent to it now."""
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
    return candidates(tx, decision.body, seat, {*ruled.people, *_busy(tx, decision, terms, seat)})


def candidates(tx: Transaction, body: str, seat: str, busy: Collection[str | None] = ()) -> People:
    """List the people who could deputise for a seat, leaving out those who are `busy`.

    Whoever acted in the seat before comes first, then whoever acted for another member, then everybody by name; those
    who have another part in the body (a signatory signs nothing on which they voted) come last.
    """
    found = tx.body(body)
    offices = offices_of(tx.terms(found.terms)) if found else ()
    part = {*tx.attendees(body).values(), *(who for office in offices for who in tx.officers(body, office))}
    named = [(one.seat, one.person) for one in tx.nominations(body=body)]
    named += [(one.seat, one.person) for one in tx.mandates(body, MandateKind.ALTERNATE)]
    here = {person for of, person in named if of == seat}
    before = {person for _, person in named}
    terms = tx.terms(found.terms) if found else None
    holders = tx.holders(body).items()
    members = {who for own_seat, who in holders if terms is None or not may_deputise_from(terms, own_seat, seat)}
    left_out = {*members, *busy}
    free = [one for one in tx.everybody() if one.kind is PersonKind.MEMBER and one.id not in left_out]
    free.sort(key=lambda one: (one.id not in here, one.id not in before, one.id in part, plain_name(one.name)))
    return tuple((one.id, one.name) for one in free)


def _busy(tx: Transaction, decision: Decision, terms: Terms, seat: str) -> set[str | None]:
    """Who sat here at the opening, acts for another member, or is to rule on a conflict of this seat."""
    electors = (elector for elector in tx.electorate(decision.id) if elector.seat in terms.seat_by_id)
    sat = {elector.person for elector in electors if not may_deputise_from(terms, elector.seat, seat)}
    acting = {n.person for n in tx.nominations(decision=decision.id) if n.seat != seat and n.state in LIVE_OFFER_STATES}
    return sat | acting | {one.asked for one in tx.conflicts(decision.id) if one.seat == seat}
