"""Say which proxies on a decision are binding: the member chose the vote, so no cover overrides it."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.services.common.looking import LIVE_OFFER_STATES
from storage.facts import DecisionState, OfferState

if TYPE_CHECKING:
    from storage.facts import Decision, LodgedProxy
    from storage.transaction import Transaction


def load_proxies(tx: Transaction, decision: Decision) -> tuple[LodgedProxy, ...]:
    """Return a decision's proxies. While it is open, an instruction from before 0.8.0 binds too, even if unanswered."""
    proxies = tx.proxies(decision.id)
    return tuple(map(_bind, proxies)) if decision.state is DecisionState.OPEN else proxies


def _bind(proxy: LodgedProxy) -> LodgedProxy:
    if proxy.is_binding or proxy.instruction is None or proxy.state not in LIVE_OFFER_STATES:
        return proxy
    return replace(proxy, is_binding=True, state=OfferState.ACCEPTED, answered_at=proxy.answered_at or proxy.lodged_at)


def has_binding_vote(tx: Transaction, decision: Decision, seat: str) -> bool:
    """Return whether a seat's member has given a binding vote. A ruling or the terms' limit may still set it aside."""
    proxies = load_proxies(tx, decision)
    return any(proxy.grantor == seat and proxy.is_binding and proxy.state is OfferState.ACCEPTED for proxy in proxies)
