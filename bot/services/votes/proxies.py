"""Give, accept, decline and revoke a proxy on a decision, and cast a free proxy.

A ballot in the member's own seat overrides their proxy.
"""

from dataclasses import dataclass, replace

from bot.rules.conduct.actors import may_be_free
from bot.rules.conduct.votes import may_cast, may_give_proxy
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Channel, Choice
from bot.rules.terms.parts import Terms
from bot.services.alternates.cover import settle_cover
from bot.services.alternates.vote_cover import end_proxies, end_proxies_by, nominations_for, proxies_of
from bot.services.checks.permissions import Role, check_permission, check_timing, not_met
from bot.services.participants.attendance_history import vote_lost
from bot.services.participants.decision_roles import check_period, check_voter_present, seat_held
from bot.services.participants.recusals import recusals_on
from bot.services.participants.seats import BY_TERMS
from bot.services.participants.viewers import LIVE_OFFER_STATES
from bot.services.results.periods import still_discussed
from bot.services.results.rules_input import load_facts
from bot.services.results.voters import owing
from bot.services.shared_writes.messages import notify, refresh_card
from bot.services.shared_writes.refusals import refuse, refuse_unknown
from bot.services.shared_writes.set_aside_votes import tell_member_covered
from bot.services.votes.full_votes import call_vote_if_opposed
from storage.facts import Act, Decision, LodgedProxy, OfferState, ProxyVote
from storage.queries.inbox import service_result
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


@dataclass(frozen=True, slots=True, kw_only=True)
class CastForProxy:
    """A request to vote with the free proxy whose ID is `proxy`."""

    act: Act
    proxy: str
    choice: Choice


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ProxyVoteCast:
    """The holder's receipt. `vote` is the reference to quote. `stands` is False if a later click arrived first."""

    proxy: str
    decision: str
    ref: str
    seat: str
    choice: Choice
    vote: str
    replaced: Choice | None
    stands: bool


def cast_for_proxy(tx: Transaction, command: CastForProxy) -> ProxyVoteCast | Refusal:
    """Cast the vote of a free proxy. A changed vote is stored as a new one, and the earlier one stays on record."""
    locked = found_proxy(tx, command.proxy)
    if locked is None:
        return refuse_unknown("no-such-offer")
    proxy, decision = locked
    now = tx.now()
    finding = check_proxy_vote(tx, proxy, decision, command.act.person)
    if finding is not None:
        return refuse(tx, "proxy-vote", finding, decision)

    prior = next((vote for vote in tx.proxy_votes(decision.id) if vote.proxy == proxy.id), None)
    vote = tx.add_proxy_vote(
        ProxyVote(
            team=command.act.team,
            id=tx.new_ballot_ref(),
            decision=decision.id,
            proxy=proxy.id,
            seat=proxy.grantor,
            cast_by=command.act.person,
            choice=command.choice,
            cast_at=now,
            action_ts=command.act.action_ts,
        )
    )
    tx.limit_redraws(proxy.lodged_by)
    return _log_proxy_vote(tx, decision, vote, prior.choice if prior is not None and vote.live else None)


def _log_proxy_vote(tx: Transaction, decision: Decision, vote: ProxyVote, replaced: Choice | None) -> ProxyVoteCast:
    facts = {"proxy": vote.proxy, "vote": vote.id, "seat": vote.seat, "choice": vote.choice.value, "stands": vote.live}
    logged = {**facts, "choice": tx.text(vote.choice.value)}
    tx.log(decision.body, "slack:proxy:voted", logged, decision=decision.id)
    receipt = {**facts, "replaced": replaced.value if replaced else None}
    notify(tx, "proxy-receipt", decision, vote.cast_by, f"{decision.id}:{vote.id}", data=receipt)
    refresh_card(tx, decision)
    call_vote_if_opposed(tx, decision)
    return ProxyVoteCast(
        proxy=vote.proxy,
        decision=decision.id,
        ref=decision.ref,
        seat=vote.seat,
        choice=vote.choice,
        vote=vote.id,
        replaced=replaced,
        stands=vote.live,
    )


def check_proxy_vote(
    tx: Transaction, proxy: LodgedProxy, decision: Decision, person: str, *, by_hands: bool = False
) -> Finding | None:
    """Return the reason why this person cannot cast the proxy now, or None if they can.

    `by_hands` is true if the vote is being recorded from a show of hands.
    """
    terms = tx.terms_on(decision)
    roles = frozenset({Role.PROXY_HOLDER} if proxy.holder_person == person else ())
    finding = check_permission("proxy-vote", roles, decision=decision, terms=terms, now=tx.now())
    finding = finding or still_discussed(tx, terms, decision) or check_period(tx, decision, terms, proxy)
    if finding is not None:
        return finding
    if proxy.state is OfferState.OFFERED:
        return not_met(terms, "proxy-not-accepted", "proxies", seat=proxy.grantor)
    if proxy.state is not OfferState.ACCEPTED:
        return not_met(terms, "offer-ended", "proxies", state=proxy.state.value)
    if _has_either_left(tx, decision, proxy):
        return not_met(terms, "offer-ended", "proxies", state="left")
    if proxy.instruction is not None:
        return not_met(terms, "proxy-is-instructed", "proxies", seat=proxy.grantor)
    if tx.live_ballots_for(decision.id, proxy.grantor, person)[0] is not None:  # The receipt repeats this query.
        return not_met(terms, "already-voted", "proxies", seat=proxy.grantor)
    if isinstance(seat_held(tx, decision, terms, person), Finding):
        return not_met(terms, "carrier-left", "proxies", seat=proxy.grantor)
    voted = any(vote.proxy == proxy.id for vote in tx.proxy_votes(decision.id))
    barred = recusals_on(tx, decision.id).barred({proxy.grantor: person})
    in_order = may_cast(terms, by=proxy.grantor, channel=decision.channel, recused=barred, voted=voted)
    absent = check_voter_present(tx, decision, proxy.holder, person, by_hands=by_hands, proxy_for=proxy.grantor)
    return absent if in_order.met else in_order


def _has_either_left(tx: Transaction, decision: Decision, proxy: LodgedProxy) -> bool:
    """Return whether a proxy's giver or holder has left since it was lodged, even if they have been reappointed."""
    places = {(proxy.grantor, proxy.lodged_by), (proxy.holder, proxy.holder_person)}
    return decision.channel is Channel.REMOTE and any(
        post.ended_at is not None and post.ended_at >= proxy.lodged_at and post.ended_why != BY_TERMS
        for post in tx.appointments(decision.body)
        if (post.place, post.person) in places and not post.moved_to
    )
