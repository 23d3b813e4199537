"""Check, store, end and restore the deputies and proxies on one vote."""

import json
from collections.abc import Collection
from dataclasses import replace
from typing import Any

from bot.rules.conduct.actors import may_act
from bot.rules.conduct.votes import find_barring_seat, may_give_proxy, may_nominate_alternate
from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Capacity, Channel
from bot.rules.terms.parts import Terms
from bot.services.alternates.address_checks import request_address_checks
from bot.services.checks.permissions import check_timing, not_met
from bot.services.interests.suggestions import suggest_to_alternate
from bot.services.matters.headings import find_motion_scope
from bot.services.participants.body_roles import may_sit
from bot.services.participants.cover import HOLDER_LEFT, MEMBER_LEFT, WITHDRAWN, is_current, list_register
from bot.services.participants.proxy_instructions import apply_instructions, find_instructions
from bot.services.participants.recusals import Recusals, list_asked_about, recusals_on
from bot.services.participants.viewers import LIVE_OFFER_STATES
from bot.services.results.rules_input import load_facts
from bot.services.results.voters import can_replace_deputy_vote, get_voter
from bot.services.shared_writes.messages import notify, notify_each_time
from bot.services.shared_writes.set_aside_votes import (
    HOLDER_RECUSED,
    RECUSED,
    SET_ASIDE,
    apply_deputy_limit,
    ask_freed_deputies,
    list_last_cast,
    list_set_aside,
    tell_overruled,
)
from storage.facts import CastBallotFact, Decision, DecisionState, LodgedProxy, Mandate, Nomination, OfferState
from storage.transaction import Transaction

ALTERNATE_ACTS = "alternate-acts"
"""The reason stored when a free proxy gives way to a deputy for that one vote."""


def nominations_for(tx: Transaction, decision: Decision, seat: str) -> tuple[Nomination, ...]:
    """Return a seat's offered or accepted nominations on a decision."""
    return tuple(n for n in tx.nominations(decision=decision.id) if n.seat == seat and n.state in LIVE_OFFER_STATES)


def proxies_of(tx: Transaction, decision: Decision, seat: str) -> tuple[LodgedProxy, ...]:
    """Return the offered or accepted proxies that a seat has given on a decision."""
    return tuple(p for p in tx.proxies(decision.id) if p.grantor == seat and p.state in LIVE_OFFER_STATES)


def list_cover_parties(tx: Transaction, decision: Decision, seat: str) -> set[str]:
    """Return everyone who has given or been asked for cover in a seat. A vote in it changes their messages."""
    deputies = (
        (offer.person, offer.nominated_by) for offer in tx.nominations(decision=decision.id) if offer.seat == seat
    )
    proxies = ((proxy.holder_person, proxy.lodged_by) for proxy in tx.proxies(decision.id) if proxy.grantor == seat)
    return {person for pair in (*deputies, *proxies) for person in pair}


def map_endings(tx: Transaction, decision: Decision) -> dict[str, dict[str, Any]]:
    """Return, by its ID, what was logged when each nomination or proxy last ended. Only the audit log keeps why."""
    events = (
        (key, json.loads(event.bytes)["data"])
        for kind, key in (("alternate", "nomination"), ("proxy", "proxy"))
        for event in tx.entries_of(decision.body, f"slack:{kind}:ended")
    )
    return {data[key]: data for key, data in events if key in data}


def end_nomination(
    tx: Transaction, decision: Decision, nomination: Nomination, why: str, *, is_silent: bool = False
) -> None:
    """End a nomination and, unless `is_silent`, notify the alternate."""
    tx.update(Nomination, nomination.id, state=OfferState.ENDED, answered_at=tx.now())
    ballot = tx.live_ballot(decision.id, nomination.seat)
    if ballot is not None and ballot.cast_by == nomination.person:
        tx.update(Nomination, nomination.id, had_voted=True)
    data = {"nomination": nomination.id, "why": why}
    on_record = {**data, "of_seat": nomination.seat, "was": nomination.state.value}
    tx.log(decision.body, "slack:alternate:ended", on_record, decision=decision.id)
    if not is_silent:
        message_data = {**data, "seat": nomination.seat, "was": nomination.state.value}
        notify_each_time(tx, "alternate-ended", decision, nomination.person, nomination.id, data=message_data)
    ask_freed_deputies(tx, decision)


def end_proxies(tx: Transaction, decision: Decision, seat: str, why: str) -> None:
    """End every proxy that a seat has given. The messages about this never reveal the instruction."""
    for proxy in proxies_of(tx, decision, seat):
        end_proxy(tx, decision, proxy, why)


def end_free_proxies(tx: Transaction, decision: Decision, seat: str, why: str) -> None:
    for proxy in proxies_of(tx, decision, seat):
        if proxy.instruction is None:
            end_proxy(tx, decision, proxy, why)


def end_proxies_by(tx: Transaction, decision: Decision, person: str, why: str) -> None:
    """End every proxy that a person has given from any seat, so that no one has two votes."""
    for proxy in tx.proxies(decision.id):
        if proxy.lodged_by == person and proxy.state in LIVE_OFFER_STATES:
            end_proxy(tx, decision, proxy, why)


def end_choices_of(tx: Transaction, decision: Decision, person: str, why: str) -> None:
    """End the uncast free proxies held by someone who can no longer vote, so that their grantors can vote.

    Votes already cast and proxies with an instruction stand, because they need nothing more from the holder.
    """
    chosen = {vote.proxy for vote in tx.proxy_votes(decision.id) if vote.live}
    for proxy in tx.proxies(decision.id):
        waits = proxy.instruction is None and proxy.id not in chosen
        if proxy.holder_person == person and proxy.state in LIVE_OFFER_STATES and waits:
            end_proxy(tx, decision, proxy, why)


def end_proxy(tx: Transaction, decision: Decision, proxy: LodgedProxy, why: str) -> None:
    """End a proxy and any vote that its holder chose freely, then notify both people and update their messages."""
    tx.answer_proxy(proxy.id, OfferState.ENDED, tx.now())
    if proxy.instruction is None:
        tx.end_proxy_votes(proxy.id, why)
    data = {"proxy": proxy.id, "why": why}
    on_record = {**data, "grantor": proxy.grantor, "was": proxy.state.value}
    tx.log(decision.body, "slack:proxy:ended", on_record, decision=decision.id)
    message_data = {**data, "seat": proxy.grantor, "was": proxy.state.value}
    holder = (
        () if proxy.state is OfferState.OFFERED else (proxy.holder_person,)
    )  # An unanswered request is updated instead.
    giver = () if why == MEMBER_LEFT else (proxy.lodged_by,)
    for person in sorted({*holder, *giver} - {tx.act.person, ""}):
        notify_each_time(tx, "proxy-void", decision, person, proxy.id, data=message_data)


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
        end_free_proxies(tx, decision, nomination.seat, ALTERNATE_ACTS)
        notify(tx, "alternate-answered", decision, nomination.person, nomination.id, data=data)
        suggest_to_alternate(tx, decision, nomination.person, tx.now())
    else:
        ask_freed_deputies(tx, decision)


# Put back the proxies and nominations that a ruling ended, once it no longer applies.
# Cover for a meeting or a period that had given no vote is left to `restore_mandates`, which applies it afresh.


def find_proxy_bar(proxy: LodgedProxy, recusals: Recusals) -> str:
    """Return the reason why rulings stop a proxy, or "" if they do not.

    It is stopped if its grantor is barred. So it is if its holder is barred, unless it is instructed.
    """
    if proxy.grantor in recusals.seats or proxy.lodged_by in recusals.people:
        return RECUSED
    return HOLDER_RECUSED if proxy.holder_person in recusals.people and proxy.instruction is None else ""


def _map_earlier_states(tx: Transaction, decision: Decision) -> dict[str, OfferState | None]:
    """Return the state of each offer before a ruling ended it. Releases before 0.8.0 did not log that."""
    endings = map_endings(tx, decision).items()
    by_rulings = ((offer, data.get("was")) for offer, data in endings if data.get("why") in (RECUSED, HOLDER_RECUSED))
    return {offer: OfferState(was) if was else None for offer, was in by_rulings}


def restore_proxies(tx: Transaction, decision: Decision, seats: Collection[str]) -> None:
    """Put back each seat's last proxy. An instructed one replaces a deputy's vote where the member's own would."""
    last = {proxy.grantor: proxy for proxy in tx.proxies(decision.id) if proxy.grantor in seats}
    ended = [proxy for proxy in last.values() if proxy.state is OfferState.ENDED]
    if not ended:
        return
    states = _map_earlier_states(tx, decision)
    chosen = {vote.proxy for vote in list_last_cast(tx.proxy_votes_ever(decision.id)) if vote.ended in SET_ASIDE}
    for proxy in (proxy for proxy in ended if proxy.id in states):
        has_vote = proxy.instruction is not None or proxy.id in chosen
        state = states[proxy.id] or (OfferState.ACCEPTED if has_vote else None)
        if state is None or not _can_restore_proxy(tx, decision, proxy, state, has_vote=has_vote):
            continue
        standing, elsewhere = tx.live_ballots_for(decision.id, proxy.grantor, proxy.lodged_by)
        is_own_vote = proxy.instruction is not None
        if elsewhere or (standing and not (is_own_vote and _overrule_deputy(tx, decision, standing, proxy))):
            continue
        restored = proxy
        if proxy.holder and not _has_room(tx, decision, proxy):  # An instructed vote then counts with no holder.
            restored = replace(proxy, id=tx.new_id(), holder="", holder_person="", is_binding=True)
            tx.add(restored)
        tx.answer_proxy(restored.id, state, tx.now())
        data = {"proxy": restored.id, "grantor": proxy.grantor}
        tx.log(decision.body, "slack:proxy:restored", data, decision=decision.id)
        if not is_own_vote and state is OfferState.OFFERED:
            notify_each_time(tx, "proxy-offer", decision, proxy.holder_person, proxy.id, data={"proxy": proxy.id})


def _overrule_deputy(tx: Transaction, decision: Decision, vote: CastBallotFact, proxy: LodgedProxy) -> bool:
    """Tell a deputy that their ballot now counts only towards the quorum. Return False if it has to stand."""
    if not can_replace_deputy_vote(tx, decision, tx.terms_on(decision), vote, proxy.lodged_by):
        return False
    tell_overruled(tx, decision, vote)
    return True


def _can_restore_proxy(
    tx: Transaction, decision: Decision, proxy: LodgedProxy, state: OfferState, *, has_vote: bool
) -> bool:
    """Return whether a proxy would still be in force if no ruling had stopped it."""
    facts, seat = load_facts(tx, decision), proxy.grantor
    if find_proxy_bar(proxy, facts.ruled) or proxies_of(tx, decision, seat):
        return False
    if proxy.mandate is not None and not (has_vote and _is_still_given(tx, decision, proxy)):
        return False
    if proxy.instruction is not None:
        return True
    are_in_post = (facts.holders.get(seat), facts.holders.get(proxy.holder)) == (proxy.lodged_by, proxy.holder_person)
    if not (are_in_post or (has_vote and state is OfferState.ACCEPTED)):
        return False
    deputies = (offer for offer in nominations_for(tx, decision, seat) if offer.mandate is None)
    if any(offer.state is OfferState.ACCEPTED for offer in deputies):
        return False
    return _has_room(tx, decision, proxy)


def _has_room(tx: Transaction, decision: Decision, proxy: LodgedProxy) -> bool:
    held = sum(other.holder == proxy.holder for other in load_facts(tx, decision).proxies_in_force)
    return may_give_proxy(tx.terms_on(decision), by=proxy.grantor, holder=proxy.holder, holder_has=held).met is True


def _is_still_given(tx: Transaction, decision: Decision, proxy: LodgedProxy) -> bool:
    """Return whether the cover from which a proxy's vote came is not withdrawn, and has no new instruction."""
    mandate, tabled = tx.mandate(proxy.mandate or ""), tx.tabled(decision.id)
    if mandate is None:
        return False
    is_held = mandate.state is OfferState.ACCEPTED or mandate.why in (MEMBER_LEFT, HOLDER_LEFT)
    if not (is_held or (mandate.keeps_votes and mandate.why != WITHDRAWN)):
        return False
    if tabled is None:
        return True
    meeting = tx.meeting(tabled.meeting)
    lodged = find_instructions(tx, meeting, proxy.lodged_by) if meeting and proxy.instruction else None
    if proxy.instruction and lodged is None:
        return False
    instructed = apply_instructions(
        tx, [lodged.mandate if lodged else mandate], tabled.meeting, find_motion_scope(tx, tabled)
    )
    return [cover.instruction for cover in instructed] == [proxy.instruction]


def restore_nominations(tx: Transaction, decision: Decision, seats: Collection[str]) -> None:
    """Put back each seat's last nomination between meetings. At a meeting, attendance decides who deputises."""
    last = {offer.seat: offer for offer in tx.nominations(decision=decision.id) if offer.seat in seats}
    ended = [offer for offer in last.values() if offer.state is OfferState.ENDED]
    if not ended or decision.channel is Channel.MEETING:
        return
    states, facts = _map_earlier_states(tx, decision), load_facts(tx, decision)
    voters = {(vote.seat, get_voter(vote)) for vote in list_set_aside(tx, facts)} | facts.responders.items()
    for offer in (offer for offer in ended if offer.id in states):
        has_vote = (offer.seat, offer.person) in voters
        state = states[offer.id] or (OfferState.ACCEPTED if has_vote else None)
        if state is None or not _can_restore_nomination(tx, decision, offer, has_vote=has_vote):
            continue
        tx.update(Nomination, offer.id, state=state, answered_at=tx.now())
        data = {"nomination": offer.id, "of_seat": offer.seat}
        tx.log(decision.body, "slack:alternate:restored", data, decision=decision.id)
        if state is OfferState.OFFERED:
            notify_each_time(tx, "alternate-offer", decision, offer.person, offer.id, data={"nomination": offer.id})
        elif not has_vote and offer.seat not in facts.responded:
            request = {"nomination": offer.id, "accepted": True}
            notify_each_time(tx, "alternate-answered", decision, offer.person, offer.id, data=request)


def _can_restore_nomination(tx: Transaction, decision: Decision, offer: Nomination, *, has_vote: bool) -> bool:
    if offer.mandate is not None:
        mandate = tx.mandate(offer.mandate)
        if not has_vote or mandate is None or not is_current(tx, mandate):
            return False
    is_same_member = load_facts(tx, decision).holders.get(offer.seat) == offer.nominated_by
    free = (proxy for proxy in proxies_of(tx, decision, offer.seat) if proxy.instruction is None)
    has_later_proxy = any(proxy.lodged_at > offer.nominated_at for proxy in free)
    if not is_same_member or has_later_proxy or nominations_for(tx, decision, offer.seat):
        return False
    return check_nominee(tx, decision, tx.terms_on(decision), offer) is None
