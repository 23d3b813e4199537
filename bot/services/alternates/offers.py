"""End nominations and proxies that no longer apply, and keep the messages about them up to date."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.common.cover import MEMBER_LEFT
from bot.services.common.looking import LIVE_OFFER_STATES
from bot.services.common.messages import notify
from bot.services.record.displaced_votes import ask_freed_deputies
from storage.facts import OfferState

if TYPE_CHECKING:
    from storage.facts import Decision, LodgedProxy, Nomination
    from storage.transaction import Transaction


def nominations_for(tx: Transaction, decision: Decision, seat: str) -> tuple[Nomination, ...]:
    """Return a seat's offered or accepted nominations on a decision."""
    return tuple(n for n in tx.nominations(decision=decision.id) if n.seat == seat and n.state in LIVE_OFFER_STATES)


def proxies_of(tx: Transaction, decision: Decision, seat: str) -> tuple[LodgedProxy, ...]:
    """Return the offered or accepted proxies that a seat has given on a decision."""
    return tuple(p for p in tx.proxies(decision.id) if p.grantor == seat and p.state in LIVE_OFFER_STATES)


def refresh_cover_messages(tx: Transaction, decision: Decision, seat: str = "") -> None:
    """Update the messages about cover that a vote in one seat, or else a change to the whole vote, makes stale."""
    for nomination in (n for n in tx.nominations(decision=decision.id) if seat in ("", n.seat)):
        if nomination.state is OfferState.OFFERED:
            refresh_nomination_messages(tx, nomination)
        elif nomination.state is not OfferState.ENDED:
            _refresh_messages(tx, nomination.id, nomination.person, "alternate-answered")
            _refresh_messages(tx, f"{nomination.id}:over-limit", nomination.nominated_by, "alternate-answered")
            if nomination.mandate is None:  # Only cover for one vote has these messages.
                _refresh_messages(tx, nomination.id, nomination.person, "alternate-offer")
                _refresh_messages(tx, nomination.id, nomination.nominated_by, "alternate-answered")
    for proxy in (p for p in tx.proxies(decision.id) if seat in ("", p.grantor)):
        if proxy.state is OfferState.OFFERED:
            refresh_proxy_messages(tx, proxy)
        elif proxy.state is not OfferState.ENDED:
            _refresh_messages(tx, proxy.id, proxy.holder_person, "proxy-ballot")
            _refresh_messages(tx, proxy.id, proxy.lodged_by, "proxy-answered")
            refresh_absence_warning(tx, proxy)


def refresh_nomination_messages(tx: Transaction, nomination: Nomination) -> None:
    """Update the messages that both people already have about a request to deputise. This sends nothing new."""
    _refresh_messages(tx, nomination.id, nomination.person, "alternate-offer", "alternate-answered")
    _refresh_messages(tx, nomination.id, nomination.nominated_by, "cover-requested", "alternate-answered")


def refresh_proxy_messages(tx: Transaction, proxy: LodgedProxy) -> None:
    """Update the messages that both people already have about a proxy. This sends nothing new."""
    _refresh_messages(tx, proxy.id, proxy.holder_person, "proxy-offer", "proxy-ballot")
    _refresh_messages(tx, proxy.id, proxy.lodged_by, "cover-requested", "proxy-answered")
    refresh_absence_warning(tx, proxy)


def refresh_absence_warning(tx: Transaction, proxy: LodgedProxy) -> None:
    """Update any warning that the holder of a free proxy is away."""
    if proxy.instruction is None:
        _refresh_messages(tx, proxy.id, proxy.lodged_by, "proxy-at-risk")


def _refresh_messages(tx: Transaction, request: str, person: str, *kinds: str) -> None:
    for kind in kinds:
        tx.redraw(key=f"{kind}:{request}:{person}")


def end_nomination(tx: Transaction, decision: Decision, nomination: Nomination, why: str) -> None:
    """End a nomination and notify the alternate."""
    tx.answer_nomination(nomination.id, OfferState.ENDED, tx.now())
    ballot = tx.live_ballot(decision.id, nomination.seat)
    if ballot is not None and ballot.cast_by == nomination.person:
        tx.mark_nomination_voted(nomination.id)
    data = {"nomination": nomination.id, "why": why}
    on_record = {**data, "of_seat": nomination.seat}
    tx.log(decision.body, "slack:alternate:ended", on_record, decision=decision.id)
    message_data = {**data, "seat": nomination.seat, "was": nomination.state.value}
    notify(tx, "alternate-ended", decision, nomination.person, nomination.id, data=message_data)
    refresh_nomination_messages(tx, nomination)
    for person in sorted({nomination.person, nomination.nominated_by}):  # The vote passes back to the member.
        tx.redraw(decision=decision.id, to=person)
    ask_freed_deputies(tx, decision)


def end_proxies(tx: Transaction, decision: Decision, seat: str, why: str) -> None:
    """End every proxy that a seat has given. The messages about this never reveal the instruction."""
    for proxy in proxies_of(tx, decision, seat):
        end_proxy(tx, decision, proxy, why)


def end_proxies_by(tx: Transaction, decision: Decision, person: str, why: str) -> None:
    """End every proxy that a person has given from any seat, so that no one has two votes."""
    for proxy in tx.proxies(decision.id):
        if proxy.lodged_by == person and proxy.state in LIVE_OFFER_STATES:
            end_proxy(tx, decision, proxy, why)


def end_choices_of(tx: Transaction, decision: Decision, person: str, why: str) -> None:
    """End the unanswered or uncast proxies held by someone who can no longer vote, so that their grantors can vote.

    Votes already cast and accepted proxies with an instruction stand, because they need nothing more from the holder.
    """
    chosen = {vote.proxy for vote in tx.proxy_votes(decision.id) if vote.live}
    for proxy in tx.proxies(decision.id):
        waits = proxy.state is OfferState.OFFERED or (proxy.instruction is None and proxy.id not in chosen)
        if proxy.holder_person == person and proxy.state in LIVE_OFFER_STATES and waits:
            end_proxy(tx, decision, proxy, why)


def end_proxy(tx: Transaction, decision: Decision, proxy: LodgedProxy, why: str) -> None:
    """End a proxy and any vote that its holder chose freely, then notify both people and update their messages."""
    tx.answer_proxy(proxy.id, OfferState.ENDED, tx.now())
    if proxy.instruction is None:
        tx.end_proxy_votes(proxy.id, why)
    data = {"proxy": proxy.id, "why": why}
    tx.log(decision.body, "slack:proxy:ended", {**data, "grantor": proxy.grantor}, decision=decision.id)
    message_data = {**data, "seat": proxy.grantor, "was": proxy.state.value}
    holder = (
        () if proxy.state is OfferState.OFFERED else (proxy.holder_person,)
    )  # An unanswered request is updated instead.
    giver = () if why == MEMBER_LEFT else (proxy.lodged_by,)
    for person in sorted({*holder, *giver} - {tx.act.person}):
        notify(tx, "proxy-void", decision, person, proxy.id, data=message_data)
    refresh_proxy_messages(tx, proxy)
    for person in sorted({proxy.holder_person, proxy.lodged_by}):  # The vote passes back to the member.
        tx.redraw(decision=decision.id, to=person)
