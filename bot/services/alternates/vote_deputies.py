"""Check and store a deputy for one vote, and their answer."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.conduct.acting import may_act
from bot.rules.conduct.votes import find_barring_seat, may_nominate_alternate
from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Capacity
from bot.services.alternates.offers import end_free_proxies, end_nomination, nominations_for
from bot.services.common.cover import list_register
from bot.services.common.looking import LIVE_OFFER_STATES
from bot.services.common.messages import notify
from bot.services.common.permissions import check_timing, not_met
from bot.services.interests.suggestions import suggest_to_alternate
from bot.services.people.address_checks import request_address_checks
from bot.services.people.in_body import may_sit
from bot.services.people.recusals import list_asked_about, recusals_on
from bot.services.record.displaced_votes import apply_deputy_limit, ask_freed_deputies
from storage.facts import DecisionState, Mandate, Nomination, OfferState

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms
    from storage.facts import Decision
    from storage.transaction import Transaction


def store_nomination(tx: Transaction, decision: Decision, nomination: Nomination) -> None:
    """Ask someone to deputise on one vote, instead of any earlier deputy. A named deputy need not accept."""
    seat, person = nomination.seat, nomination.person
    for earlier in nominations_for(tx, decision, seat):
        end_nomination(tx, decision, earlier, "replaced")
    tx.add(nomination)
    data = {"nomination": nomination.id, "seat": seat, "person": person}
    tx.log(decision.body, "slack:alternate:nominated", data, decision=decision.id)
    is_named = bool(list_register(tx, decision.body, seat, person))
    notify(
        tx, "alternate-offer", decision, person, nomination.id, data={**data, "presumed": True} if is_named else data
    )
    if is_named:
        record_answer(tx, decision, nomination, accept=True)
    request_address_checks(tx, decision.body)


def check_nominee(tx: Transaction, decision: Decision, terms: Terms, nomination: Nomination) -> Finding | None:
    """Return why the nominee cannot deputise, or None.

    They may be outside the workspace, in another seat or barred by a ruling, or the seat may have voted already.
    """
    seat, person = nomination.seat, nomination.person
    if not may_sit(tx.person(person)):
        return not_met(terms, "not-in-workspace", "alternates", person=person)
    if (settled := seat_settled(tx, decision, terms, seat)) is not None:
        return settled
    others = tuple(
        n.seat
        for n in tx.nominations(decision=decision.id)
        if n.person == person and n.seat != seat and n.state in LIVE_OFFER_STATES
    )
    held = tx.elector_seats(decision.id, person)
    now_held = tuple(name for body, name in tx.seats_of(person) if body == decision.body)
    if (barred := _check_rulings(tx, decision, terms, nomination)) is not None:
        return barred
    finding = may_nominate_alternate(
        terms, by=seat, person=person, holds_seat=find_barring_seat(terms, (*held, *now_held), seat), acts_for=others
    )
    finding = may_act(terms, seat=seat, authority=None) if finding.met else finding
    return None if finding.met else finding


def seat_settled(tx: Transaction, decision: Decision, terms: Terms, seat: str) -> Finding | None:
    """Return a finding if the seat has already voted and so needs no alternate, or None."""
    live = tx.live_ballot(decision.id, seat)
    if live is None:
        return None
    code = "already-voted" if live.capacity is Capacity.SELF else "alternate-has-voted"
    return not_met(terms, code, "alternates", seat=seat)


def _check_rulings(tx: Transaction, decision: Decision, terms: Terms, nomination: Nomination) -> Finding | None:
    """Return a finding if a ruling bars the alternate or any cover for the member, or the alternate is to rule."""
    seat, person = nomination.seat, nomination.person
    ruled = recusals_on(tx, decision.id)
    let_in = seat in ruled.for_alternates
    if seat in ruled.barred({seat: person}, acting=True) or (nomination.nominated_by in ruled.people and not let_in):
        return not_met(terms, "recused", "conflicts", by=seat)
    if person in list_asked_about(tx, decision.id, seat):
        return not_met(terms, "rules-on-the-seat", "conflicts", person=person, seat=seat)
    return None


def answer_with_naming(tx: Transaction, named: Mandate, *, accept: bool) -> None:
    """Give a deputy's answer to being named to the member's requests for open votes too, so that they answer once."""
    wanted = (named.given_by, named.person, OfferState.OFFERED)
    for decision_id in sorted(vote.id for vote in tx.unsettled(named.body) if vote.state is DecisionState.OPEN):
        decision = tx.lock_decision(decision_id, exclusive=True)
        if decision is None or check_timing("nomination", decision, tx.now()) is not None:
            continue
        for offer in nominations_for(tx, decision, named.seat):
            is_waiting = (offer.nominated_by, offer.person, offer.state) == wanted
            if is_waiting and check_nominee(tx, decision, tx.terms_on(decision), offer) is None:
                record_answer(tx, decision, offer, accept=accept)


def record_answer(tx: Transaction, decision: Decision, nomination: Nomination, *, accept: bool) -> None:
    state = OfferState.ACCEPTED if accept else OfferState.DECLINED
    tx.update(Nomination, nomination.id, state=state, answered_at=tx.now())
    on_record = {"nomination": nomination.id, "of_seat": nomination.seat, "accepted": accept}
    tx.log(decision.body, "slack:alternate:answered", on_record, decision=decision.id)
    data = {
        "nomination": nomination.id,
        "seat": nomination.seat,
        "person": nomination.person,
        "accepted": accept,
    }
    # A member who was told that they were covered needs a new message, not an edit of that one.
    about = f"{nomination.id}:declined" if nomination.state is OfferState.ACCEPTED else nomination.id
    if not accept or nomination.seat not in apply_deputy_limit(tx, decision):
        notify(tx, "alternate-answered", decision, nomination.nominated_by, about, data=data)
    if accept:
        end_free_proxies(tx, decision, nomination.seat, "alternate-acts")
        notify(tx, "alternate-answered", decision, nomination.person, nomination.id, data=data)
        suggest_to_alternate(tx, decision, nomination.person, tx.now())
    else:
        ask_freed_deputies(tx, decision)
