"""Nominate an alternate for one decision, and record their answer."""

from dataclasses import dataclass

from bot.rules.conduct.actors import asks_for_authority
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Channel
from bot.services.alternates.applied_mandates import call_named_deputies
from bot.services.alternates.mandates import record_choice
from bot.services.alternates.stand_ins import list_candidates
from bot.services.alternates.vote_cover import (
    check_nominee,
    end_nomination,
    record_answer,
    seat_settled,
    store_nomination,
)
from bot.services.checks.permissions import Role, check_permission, check_timing, not_met
from bot.services.participants.cover import list_register
from bot.services.participants.decision_roles import seat_held
from bot.services.participants.recusals import recusals_on
from bot.services.participants.seats import signs_for
from bot.services.participants.viewers import LIVE_OFFER_STATES
from bot.services.results.rules_input import load_facts
from bot.services.shared_writes.refusals import refuse, refuse_unknown
from storage.facts import Act, Decision, Nomination, OfferState
from storage.facts.absences import CoverAnswer
from storage.queries.inbox import service_result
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
    finding = check_timing("nomination", decision, now) or check_nominee(tx, decision, terms, nomination)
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
    store_nomination(tx, decision, nomination)
    record_choice(tx, decision.body, nomination.nominated_by, decision.id, CoverAnswer.AWAY)
    return AlternateNominated(
        nomination=nomination.id,
        decision=decision.id,
        ref=decision.ref,
        seat=seat,
        person=person,
        barred=seat in recusals_on(tx, decision.id).seats,
        signs=signs_for(tx, decision, terms, person),
    )


def answer_nomination(tx: Transaction, command: AnswerNomination) -> NominationAnswered | Refusal:
    """Accept or decline a nomination. Accepting ends any proxies that the seat had given."""
    nomination = tx.get(Nomination, command.nomination)
    decision = tx.lock_decision(nomination.decision, exclusive=True) if nomination and nomination.decision else None
    nomination = tx.get(Nomination, command.nomination)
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
        finding = check_nominee(tx, decision, terms, nomination)
    if finding is not None:
        return refuse(tx, "nomination-answer", finding, decision)
    record_answer(tx, decision, nomination, accept=command.accept)
    if not command.accept:
        _ask_next_deputy(tx, decision, nomination)
    return NominationAnswered(
        nomination=nomination.id,
        decision=decision.id,
        ref=decision.ref,
        seat=nomination.seat,
        accepted=command.accept,
    )


def cancel_nomination(tx: Transaction, command: CancelNomination) -> NominationAnswered | Refusal:
    """Let a member withdraw their request, or a deputy hand back one vote, until a vote is cast for the seat."""
    nomination = tx.get(Nomination, command.nomination)
    decision = tx.lock_decision(nomination.decision, exclusive=True) if nomination and nomination.decision else None
    nomination = tx.get(Nomination, command.nomination)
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
        record_answer(tx, decision, nomination, accept=False)
        _ask_next_deputy(tx, decision, nomination)
    else:
        end_nomination(tx, decision, nomination, "cancelled")
        record_choice(tx, decision.body, nomination.nominated_by, decision.id, CoverAnswer.NO_ONE)
    return NominationAnswered(
        nomination=nomination.id, decision=decision.id, ref=decision.ref, seat=nomination.seat, accepted=False
    )


def _ask_next_deputy(tx: Transaction, decision: Decision, declined: Nomination) -> None:
    record_choice(tx, decision.body, declined.nominated_by, decision.id, CoverAnswer.DECLINED, deputy=declined.person)
    call_named_deputies(tx, decision)
