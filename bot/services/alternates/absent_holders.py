"""Warn members that the holder of their free proxy will be away for votes between meetings.

The proxy stays in place, because recording an absence must not let an officer take away someone else's vote.
"""

from __future__ import annotations

from bot.rules.facts.record import Channel
from bot.services.alternates.mandate_messages import told_of
from bot.services.alternates.mandate_spans import Span, meet, span_of
from bot.services.common.cover import list_current_cover
from bot.services.common.messages import notify, notify_about_body
from bot.services.common.permissions import check_timing
from storage.facts import Body, Decision, LodgedProxy, Mandate, MandateKind, OfferState
from storage.transaction import Transaction


def find_givers_at_risk(tx: Transaction, body: Body, holder: str, absence: Span) -> set[str]:
    """Return the members whose free proxy the holder has yet to cast, and could miss in this absence."""
    uncast = (proxy for vote in _list_missed_votes(tx, body, absence) for proxy in _list_uncast(tx, vote, holder))
    return {proxy.lodged_by for proxy in uncast} | {m.given_by for m in _list_periods(tx, body, holder, absence)}


def warn_of_absence(tx: Transaction, body: Body, holder: str, absence: Span) -> bool:
    """Warn those whose proxy is for a vote that closes in a period, or overlaps it. Return whether there are any."""
    warned = [warn_of_missed_vote(tx, vote, holder) for vote in _list_missed_votes(tx, body, absence)]
    mandates = _list_periods(tx, body, holder, absence)
    begins, ends = (at.isoformat() if at else "" for at in (absence.begins_at, absence.ends_at))
    for mandate in mandates:
        data = {**told_of(tx, body, mandate), "begins_at": begins, "ends_at": ends}
        notify_about_body(tx, "proxy-period-at-risk", body, mandate.given_by, tx.new_id(), data=data)
    return any(warned) or bool(mandates)


def warn_of_missed_vote(tx: Transaction, vote: Decision, holder: str) -> bool:
    """Warn each member whose proxy on this vote is not yet cast, once. Return whether there are any."""
    proxies = _list_uncast(tx, vote, holder)
    for proxy in proxies:
        notify(tx, "proxy-at-risk", vote, proxy.lodged_by, proxy.id, data={"proxy": proxy.id})
    return bool(proxies)


def _list_missed_votes(tx: Transaction, body: Body, absence: Span) -> list[Decision]:
    return [
        vote
        for vote in tx.unsettled(body.id)
        if absence.begins_at and vote.closes_at
        if absence.begins_at < vote.closes_at <= (absence.ends_at or vote.closes_at)
    ]


def _list_uncast(tx: Transaction, vote: Decision, holder: str) -> list[LodgedProxy]:
    if vote.channel is Channel.MEETING or check_timing("nomination", vote, tx.now()) is not None:
        return []
    cast = {choice.proxy for choice in tx.proxy_votes(vote.id)}
    proxies = (proxy for proxy in tx.proxies(vote.id) if proxy.state is OfferState.ACCEPTED and proxy.id not in cast)
    return [proxy for proxy in proxies if proxy.holder_person == holder and proxy.instruction is None]


def _list_periods(tx: Transaction, body: Body, holder: str, absence: Span) -> list[Mandate]:
    return [
        mandate
        for mandate in list_current_cover(tx, body.id, MandateKind.PROXY)
        if mandate.person == holder and mandate.meeting is None and mandate.instruction is None
        if absence.begins_at and meet(tx, span_of(mandate), absence)
    ]
