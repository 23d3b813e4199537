"""End nominations and proxies that no longer apply, and keep the messages about them up to date."""

from __future__ import annotations

import json
from typing import TYPE_CHECKING, Any

from bot.services.common.cover import MEMBER_LEFT
from bot.services.common.looking import LIVE_OFFER_STATES
from bot.services.common.messages import notify_each_time
from bot.services.record.displaced_votes import ask_freed_deputies
from storage.facts import Nomination, OfferState

if TYPE_CHECKING:
    from storage.facts import Decision, LodgedProxy
    from storage.transaction import Transaction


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
