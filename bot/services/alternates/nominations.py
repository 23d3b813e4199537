"""Nominate an alternate for one decision, and record their answer."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.conduct.acting import asks_for_authority, may_act
from bot.rules.conduct.votes import find_barring_seat, may_nominate_alternate
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Capacity, Channel
from bot.services.alternates.offers import end_nomination, end_proxies, nominations_for
from bot.services.alternates.vote_stand_ins import list_candidates
from bot.services.common.cover import list_register
from bot.services.common.looking import LIVE_OFFER_STATES
from bot.services.common.messages import notify
from bot.services.common.permissions import check_permission, check_timing, not_met
from bot.services.common.refusals import refuse, refuse_unknown
from bot.services.common.roles import Role
from bot.services.interests.suggestions import suggest_to_alternate
from bot.services.people.address_checks import request_address_checks
from bot.services.people.in_body import may_sit
from bot.services.people.on_decision import seat_held
from bot.services.people.recusals import list_asked_about, recusals_on
from bot.services.people.seats import signs_for
from bot.services.record.displaced_votes import apply_deputy_limit, ask_freed_deputies
from bot.services.record.rules_input import load_facts
from storage.facts import Act, DecisionState, Mandate, Nomination, OfferState
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms
    from storage.facts import Decision
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class NominateAlternate:
    """`person` is the proposed alternate. `authority` says whether they have delegated authority, if the terms ask."""

    act: Act
    decision: str
    person: str
    authority: bool | None = None


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class AlternateNominated:
    nomination: str
    decision: str
    ref: str
    seat: str
    person: str
    barred: bool = False
    """The member may not vote because of a conflict."""
    signs: bool = False
    """The alternate is one of the people who would be asked to sign the decision."""


@dataclass(frozen=True, slots=True, kw_only=True)
class AnswerNomination:
    act: Act
    nomination: str
    accept: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class CancelNomination:
    act: Act
    nomination: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class NominationAnswered:
    nomination: str
    decision: str
    ref: str
    seat: str
    accepted: bool


def nominate_alternate(tx: Transaction, command: NominateAlternate) -> AlternateNominated | Refusal:
    """Ask someone to deputise in the nominator's seat on one decision. All but a named deputy must accept first.

    A new nomination ends an earlier one for the same seat, unless that alternate has voted already.
    """
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None:
        return refuse_unknown("no-such-decision")
    now = tx.now()
    terms = tx.terms_on(decision)
    seat = seat_held(tx, decision, terms, command.act.person)
    if isinstance(seat, Finding):
        return refuse(tx, "nomination", seat, decision)
    nomination = Nomination(
        team=command.act.team,
        id=tx.new_id(),
        body=decision.body,
        decision=decision.id,
        seat=seat,
        person=command.person,
        nominated_by=command.act.person,
        nominated_at=now,
        authority=command.authority if asks_for_authority(terms) else None,
    )
    finding = check_timing("nomination", decision, now) or _check_nominee(tx, decision, terms, nomination)
    if finding is not None:
        return refuse(tx, "nomination", _suggest_stand_in(tx, decision, nomination, finding), decision)
    return _add_nomination(tx, decision, nomination)


def _suggest_stand_in(tx: Transaction, decision: Decision, nomination: Nomination, finding: Finding) -> Finding:
    """Point the Chair to a stand-in, if the member whom they wanted as a deputy could be one."""
    if nomination.person not in list_candidates(tx, load_facts(tx, decision), nomination.nominated_by):
        return finding
    return not_met(tx.terms_on(decision), "member-can-stand-in", "stand-in", person=nomination.person)


def _add_nomination(tx: Transaction, decision: Decision, nomination: Nomination) -> AlternateNominated:
    seat, person, terms = nomination.seat, nomination.person, tx.terms_on(decision)
    for earlier in nominations_for(tx, decision, seat):
        end_nomination(tx, decision, earlier, "replaced")
    tx.add_nomination(nomination)
    data = {"nomination": nomination.id, "seat": seat, "person": person}
    tx.log(decision.body, "slack:alternate:nominated", data, decision=decision.id)
    is_named = bool(list_register(tx, decision.body, seat, person))
    notify(
        tx, "alternate-offer", decision, person, nomination.id, data={**data, "presumed": True} if is_named else data
    )
    if is_named:
        _record_answer(tx, decision, nomination, accept=True)
    request_address_checks(tx, decision.body)
    return AlternateNominated(
        nomination=nomination.id,
        decision=decision.id,
        ref=decision.ref,
        seat=seat,
        person=person,
        barred=seat in recusals_on(tx, decision.id).seats,
        signs=signs_for(tx, decision, terms, person),
    )


def _check_nominee(tx: Transaction, decision: Decision, terms: Terms, nomination: Nomination) -> Finding | None:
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


def answer_nomination(tx: Transaction, command: AnswerNomination) -> NominationAnswered | Refusal:
    """Accept or decline a nomination. Accepting ends any proxies that the seat had given."""
    nomination = tx.nomination(command.nomination)
    decision = tx.lock_decision(nomination.decision, exclusive=True) if nomination and nomination.decision else None
    nomination = tx.nomination(command.nomination)
    if nomination is None or decision is None:
        return refuse_unknown("no-such-offer")
    now = tx.now()
    terms = tx.terms_on(decision)
    roles = frozenset({Role.NOMINEE} if nomination.person == command.act.person else ())
    finding = check_permission("nomination-answer", roles, decision=decision, terms=terms, now=now)
    is_backing_out = not command.accept and nomination.state is OfferState.ACCEPTED
    if finding is None and is_backing_out and list_register(tx, decision.body, nomination.seat, nomination.person):
        finding = seat_settled(tx, decision, terms, nomination.seat)
    elif finding is None and nomination.state is not OfferState.OFFERED:
        ended = nomination.state is OfferState.ENDED
        code = "offer-ended" if ended else "already-answered"
        finding = not_met(terms, code, "alternates", state=nomination.state.value)
    if finding is None and command.accept:
        finding = _check_nominee(tx, decision, terms, nomination)
    if finding is not None:
        return refuse(tx, "nomination-answer", finding, decision)
    _record_answer(tx, decision, nomination, accept=command.accept)
    return NominationAnswered(
        nomination=nomination.id,
        decision=decision.id,
        ref=decision.ref,
        seat=nomination.seat,
        accepted=command.accept,
    )


def answer_with_naming(tx: Transaction, named: Mandate, *, accept: bool) -> None:
    """Give a deputy's answer to being named to the member's requests for open votes too, so that they answer once."""
    wanted = (named.given_by, named.person, OfferState.OFFERED)
    for decision_id in sorted(vote.id for vote in tx.unsettled(named.body) if vote.state is DecisionState.OPEN):
        decision = tx.lock_decision(decision_id, exclusive=True)
        if decision is None or check_timing("nomination", decision, tx.now()) is not None:
            continue
        for offer in nominations_for(tx, decision, named.seat):
            is_waiting = (offer.nominated_by, offer.person, offer.state) == wanted
            if is_waiting and _check_nominee(tx, decision, tx.terms_on(decision), offer) is None:
                _record_answer(tx, decision, offer, accept=accept)


def _record_answer(tx: Transaction, decision: Decision, nomination: Nomination, *, accept: bool) -> None:
    state = OfferState.ACCEPTED if accept else OfferState.DECLINED
    tx.answer_nomination(nomination.id, state, tx.now())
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
        end_proxies(tx, decision, nomination.seat, "alternate-acts")
        notify(tx, "alternate-answered", decision, nomination.person, nomination.id, data=data)
        suggest_to_alternate(tx, decision, nomination.person, tx.now())
    else:
        ask_freed_deputies(tx, decision)


def cancel_nomination(tx: Transaction, command: CancelNomination) -> NominationAnswered | Refusal:
    """Let a member withdraw their request, or a deputy hand back one vote, until a vote is cast for the seat."""
    nomination = tx.nomination(command.nomination)
    decision = tx.lock_decision(nomination.decision, exclusive=True) if nomination and nomination.decision else None
    nomination = tx.nomination(command.nomination)
    if nomination is None or decision is None:
        return refuse_unknown("no-such-offer")
    is_single = nomination.mandate is None and decision.channel is not Channel.MEETING
    is_handed_back = is_single and nomination.person == command.act.person
    if not is_handed_back and nomination.nominated_by != command.act.person:
        return refuse_unknown("no-such-offer")
    terms = tx.terms_on(decision)
    finding = check_timing("nomination", decision, tx.now()) or seat_settled(tx, decision, terms, nomination.seat)
    if finding is None and nomination.state not in LIVE_OFFER_STATES:
        finding = not_met(terms, "offer-ended", "alternates", state=nomination.state.value)
    if finding is not None:
        return refuse(tx, "nomination", finding, decision)
    if is_handed_back:
        _record_answer(tx, decision, nomination, accept=False)
    else:
        end_nomination(tx, decision, nomination, "cancelled")
    return NominationAnswered(
        nomination=nomination.id, decision=decision.id, ref=decision.ref, seat=nomination.seat, accepted=False
    )
