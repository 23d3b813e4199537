"""Put back the proxies and nominations that a ruling ended, once it no longer applies.

Cover for a meeting or a period that had given no vote is left to `restore_mandates`, which applies it afresh.
"""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.conduct.votes import may_give_proxy
from bot.rules.facts.record import Channel
from bot.services.alternates.offers import map_endings, nominations_for, proxies_of
from bot.services.alternates.vote_deputies import check_nominee
from bot.services.common.cover import HOLDER_LEFT, MEMBER_LEFT, WITHDRAWN, is_current
from bot.services.common.messages import notify_each_time
from bot.services.matters.headings import find_motion_scope
from bot.services.people.proxy_instructions import apply_instructions, find_instructions
from bot.services.record.deputy_votes import can_replace_deputy_vote, get_voter
from bot.services.record.rules_input import load_facts
from bot.services.record.set_aside_votes import (
    HOLDER_RECUSED,
    RECUSED,
    SET_ASIDE,
    list_last_cast,
    list_set_aside,
    tell_overruled,
)
from storage.facts import Nomination, OfferState

if TYPE_CHECKING:
    from collections.abc import Collection

    from bot.services.people.recusals import Recusals
    from storage.facts import CastBallotFact, Decision, LodgedProxy
    from storage.transaction import Transaction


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
        if not is_own_vote and (state is OfferState.OFFERED or not has_vote):
            kind = "proxy-offer" if state is OfferState.OFFERED else "proxy-ballot"
            notify_each_time(tx, kind, decision, proxy.holder_person, proxy.id, data={"proxy": proxy.id})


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
    if not (is_held or (proxy.instruction and mandate.keeps_votes and mandate.why != WITHDRAWN)):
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
