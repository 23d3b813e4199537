"""Give, accept, decline and revoke proxies on a decision. A member's own ballot overrides their proxy."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.conduct.acting import may_be_free
from bot.rules.conduct.votes import may_give_proxy
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Choice
from bot.services.alternates.offers import (
    end_proxies,
    end_proxies_by,
    nominations_for,
    proxies_of,
)
from bot.services.alternates.settling_cover import settle_cover
from bot.services.common.looking import LIVE_OFFER_STATES
from bot.services.common.messages import notify
from bot.services.common.permissions import check_permission, check_timing, not_met
from bot.services.common.refusals import refuse, refuse_unknown
from bot.services.common.roles import Role
from bot.services.people.missed import vote_lost
from bot.services.people.on_decision import seat_held
from bot.services.people.recusals import recusals_on
from bot.services.record.displaced_votes import tell_member_covered
from bot.services.record.owing_votes import owing
from bot.services.record.rules_input import load_facts
from bot.services.votes.calling import call_vote_if_opposed
from storage.facts import Act, LodgedProxy, OfferState
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms
    from storage.facts import Decision
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class GiveProxy:
    """A request for the member `holder_person` to hold the actor's proxy.

    `instruction` is how it must vote, and is secret until the close. If it is None, the holder chooses, provided that
    the terms allow free proxies.
    """

    act: Act
    decision: str
    holder_person: str
    instruction: Choice | None


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ProxyGiven:
    proxy: str
    decision: str
    ref: str
    seat: str
    holder: str
    holder_person: str
    instruction: Choice | None


@dataclass(frozen=True, slots=True, kw_only=True)
class AnswerProxy:
    act: Act
    proxy: str
    accept: bool


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ProxyAnswered:
    proxy: str
    decision: str
    ref: str
    seat: str
    accepted: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class RevokeProxy:
    act: Act
    proxy: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ProxyRevoked:
    proxy: str
    decision: str
    ref: str
    seat: str


def give_proxy(tx: Transaction, command: GiveProxy) -> ProxyGiven | Refusal:
    """Ask a member to hold the actor's proxy, replacing any earlier one for the seat.

    A free proxy counts once it is accepted and cast. An instructed one counts at once, and its holder is only told.
    """
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None:
        return refuse_unknown("no-such-decision")
    now = tx.now()
    terms = tx.terms_on(decision)
    seat = seat_held(tx, decision, terms, command.act.person)
    if isinstance(seat, Finding):
        return refuse(tx, "proxy", seat, decision)
    holder = seat_held(tx, decision, terms, command.holder_person)
    finding = check_timing("proxy", decision, now) or vote_lost(tx, decision, terms, seat)
    if finding is not None:
        return refuse(tx, "proxy", finding, decision)
    if isinstance(holder, Finding):
        no_seat = not_met(terms, "holder-has-no-seat", "proxies", person=command.holder_person)
        return refuse(tx, "proxy", no_seat, decision)
    proxy = LodgedProxy(
        team=command.act.team,
        id=tx.new_id(),
        decision=decision.id,
        grantor=seat,
        holder=holder,
        holder_person=command.holder_person,
        instruction=command.instruction,
        lodged_by=command.act.person,
        lodged_at=now,
    )
    if command.instruction is not None:
        proxy = replace(proxy, state=OfferState.ACCEPTED, answered_at=now, is_binding=True)
    if (finding := _check_proxy(tx, decision, terms, proxy)) is not None:
        return refuse(tx, "proxy", finding, decision)
    if command.instruction is None and not (free := may_be_free(terms, by=seat)).met:
        return refuse(tx, "proxy", free, decision)

    end_proxies(tx, decision, seat, "replaced")
    end_proxies_by(tx, decision, command.act.person, "replaced")
    return _store_proxy(tx, decision, proxy, command.instruction)


def _store_proxy(tx: Transaction, decision: Decision, proxy: LodgedProxy, instruction: Choice | None) -> ProxyGiven:
    tx.add(proxy)
    data = {"proxy": proxy.id, "seat": proxy.grantor, "holder": proxy.holder, "person": proxy.holder_person}
    tx.log(
        decision.body,
        "slack:proxy:given",
        {**data, "instruction": tx.text(instruction.value) if instruction else None},
        decision=decision.id,
    )
    notify(tx, "proxy-offer", decision, proxy.holder_person, proxy.id, data=data)
    if instruction is not None:
        notify(tx, "proxy-answered", decision, proxy.lodged_by, proxy.id, data={**data, "accepted": True})
        call_vote_if_opposed(tx, decision)
    return ProxyGiven(
        proxy=proxy.id,
        decision=decision.id,
        ref=decision.ref,
        seat=proxy.grantor,
        holder=proxy.holder,
        holder_person=proxy.holder_person,
        instruction=instruction,
    )


def _check_proxy(tx: Transaction, decision: Decision, terms: Terms, proxy: LodgedProxy) -> Finding | None:
    """Return why a proxy is not allowed, such as an existing vote or alternate or a holder who is away, or None."""
    seat, holder = proxy.grantor, proxy.holder
    voted, elsewhere = tx.live_ballots_for(decision.id, seat, proxy.lodged_by)
    if voted is not None:
        return not_met(terms, "already-voted", "proxies", seat=seat)
    if elsewhere is not None:
        return not_met(terms, "one-person-one-vote", "membership", seat=elsewhere.seat)
    has_deputy = any(n.state is OfferState.ACCEPTED and n.mandate is None for n in nominations_for(tx, decision, seat))
    if has_deputy and proxy.instruction is None:
        return not_met(terms, "alternate-acts", "alternates", seat=seat)
    if proxies_of(tx, decision, holder):
        return not_met(terms, "proxy-chain", "proxies", seat=holder)
    holders = [p.holder for p in tx.proxies(decision.id) if p.state is OfferState.ACCEPTED and p.grantor != seat]
    barred = recusals_on(tx, decision.id).barred({seat: proxy.lodged_by, holder: proxy.holder_person})
    finding = may_give_proxy(terms, by=seat, holder=holder, holder_has=holders.count(holder), recused=barred)
    return None if finding.met else finding


def found_proxy(tx: Transaction, ident: str) -> tuple[LodgedProxy, Decision] | None:
    """Lock the decision of the proxy with ID `ident`, and return the proxy and decision, or None if not found."""
    proxy = tx.get(LodgedProxy, ident)
    decision = tx.lock_decision(proxy.decision, exclusive=True) if proxy else None
    proxy = tx.get(LodgedProxy, ident)
    return (proxy, decision) if proxy and decision else None


def answer_proxy(tx: Transaction, command: AnswerProxy) -> ProxyAnswered | Refusal:
    """Accept or decline a request to hold a proxy. On acceptance, the proxy's validity is checked again.

    An instructed vote is the member's, so its holder can't decline it.
    """
    locked = found_proxy(tx, command.proxy)
    if locked is None:
        return refuse_unknown("no-such-offer")
    proxy, decision = locked
    now = tx.now()
    terms = tx.terms_on(decision)
    roles = frozenset({Role.PROXY_HOLDER} if proxy.holder_person == command.act.person else ())
    finding = check_permission("proxy-answer", roles, decision=decision, terms=terms, now=now)
    if finding is None and proxy.instruction is not None and proxy.state in LIVE_OFFER_STATES:
        if command.accept:
            return ProxyAnswered(
                proxy=proxy.id, decision=decision.id, ref=decision.ref, seat=proxy.grantor, accepted=True
            )
        finding = not_met(terms, "proxy-is-instructed", "proxies", seat=proxy.grantor)
    if finding is None and proxy.state is not OfferState.OFFERED:
        code = "offer-ended" if proxy.state is OfferState.ENDED else "already-answered"
        finding = not_met(terms, code, "proxies", state=proxy.state.value)
    if finding is None and command.accept:
        finding = _check_proxy(tx, decision, terms, proxy)
    if finding is not None:
        return refuse(tx, "proxy-answer", finding, decision)

    tx.answer_proxy(proxy.id, OfferState.ACCEPTED if command.accept else OfferState.DECLINED, now)
    data = {"proxy": proxy.id, "holder": proxy.holder, "accepted": command.accept}
    tx.log(decision.body, "slack:proxy:answered", {**data, "grantor": proxy.grantor}, decision=decision.id)

    notify(tx, "proxy-answered", decision, proxy.lodged_by, proxy.id, data={**data, "seat": proxy.grantor})
    if command.accept:
        notify(tx, "proxy-ballot", decision, proxy.holder_person, proxy.id, data={"proxy": proxy.id})
    return ProxyAnswered(
        proxy=proxy.id, decision=decision.id, ref=decision.ref, seat=proxy.grantor, accepted=command.accept
    )


def revoke_proxy(tx: Transaction, command: RevokeProxy) -> ProxyRevoked | Refusal:
    """Revoke a proxy at any time before the close, and notify its holder."""
    locked = found_proxy(tx, command.proxy)
    if locked is None:
        return refuse_unknown("no-such-offer")
    proxy, decision = locked
    now = tx.now()
    terms = tx.terms_on(decision)
    roles = frozenset({Role.GRANTOR} if proxy.lodged_by == command.act.person else ())
    finding = check_permission("proxy-revocation", roles, decision=decision, terms=terms, now=now)
    if finding is None and proxy.state not in LIVE_OFFER_STATES:
        finding = not_met(terms, "offer-ended", "proxies", state=proxy.state.value)
    if finding is None and load_facts(tx, decision).holders.get(proxy.grantor) != proxy.lodged_by:
        # A leaver's vote stands as it was cast, whether in person or by proxy.
        finding = check_permission("proxy", frozenset(), decision=decision, terms=terms, now=now)
    if finding is not None:
        return refuse(tx, "proxy-revocation", finding, decision)

    end_proxies(tx, decision, proxy.grantor, "revoked")
    settle_cover(tx, decision.body)  # It can give the vote back to a deputy, who is asked below.
    facts = load_facts(tx, decision)
    if proxy.instruction and (response := facts.answered.get(proxy.grantor)):  # It has become the seat's vote.
        tell_member_covered(tx, decision, response)
    for seat, person in owing(terms, facts) if proxy.instruction else ():
        if seat == proxy.grantor and person != proxy.lodged_by:  # The deputy was told that they had no vote.
            notify(tx, "reminder", decision, person, f"{proxy.id}:revoked", data={"seat": seat})
    return ProxyRevoked(proxy=proxy.id, decision=decision.id, ref=decision.ref, seat=proxy.grantor)
