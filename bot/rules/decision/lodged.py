"""Count proxy votes: decide which count, which are refused and which are overridden by a ballot."""

from __future__ import annotations

from collections.abc import Collection

from bot.rules.decision.rights import (
    ALTERNATE_ACTING,
    ATTENDING,
    LAPSED,
    NO_SEAT,
    NOT_ENTITLED,
    PROXY_OVER_LIMIT,
    RECUSED,
    Facts,
)
from bot.rules.facts.record import Capacity, Channel, Choice, Proxy, Record


def can_cast_free_proxy(holder: str, present: Collection[str], acting: Collection[str] = ()) -> bool:
    """Return whether the member in the seat `holder` can cast a free proxy on a motion or a ratification.

    They must be at the meeting themselves. `acting` has the seats in which a deputy is present instead.
    """
    return holder in present and holder not in acting


def find_proxy_voters(record: Record) -> frozenset[str]:
    """Return the absent seats whose free proxy has not been cast, and whose holder is there to cast it."""
    acting = {alternate.seat for alternate in record.alternates}
    return frozenset(
        proxy.grantor
        for proxy in record.proxies
        if proxy.instruction is None and not proxy.recused and proxy.grantor not in record.present | acting
        if can_cast_free_proxy(proxy.holder, record.present - record.recused, acting)
    )


def count_proxies(
    facts: Facts, present: frozenset[str], counted: dict[str, Choice]
) -> tuple[tuple[str, ...], tuple[str, ...]]:
    """Add the proxies that count to `counted`, and record the reasons for refused ones in `facts.refused`.

    Return the seats whose proxy counts, and the seats whose proxy was overridden by a ballot. A binding vote takes the
    place of an alternate's ballot, which then counts only as presence.
    """
    accepted: list[Proxy] = []
    replaced: list[str] = []
    for proxy in facts.record.proxies:
        reason = _find_refusal_reason(facts, proxy, present)
        if reason is None and proxy.instruction is not None and _is_over_limit(facts, proxy, accepted):
            reason = PROXY_OVER_LIMIT
        if proxy.grantor in counted and (reason is not None or not _outranks_ballot(facts, proxy)):
            replaced.append(proxy.grantor)
        elif reason is not None:
            facts.refused.setdefault(proxy.grantor, reason)
        elif proxy.instruction is not None:
            accepted.append(proxy)
            counted[proxy.grantor] = proxy.instruction
            if _outranks_ballot(facts, proxy):
                facts.refused.pop(proxy.grantor, None)
    return tuple(proxy.grantor for proxy in accepted), tuple(replaced)


def _outranks_ballot(facts: Facts, proxy: Proxy) -> bool:
    return proxy.binding and any(
        ballot.seat == proxy.grantor and ballot.capacity is Capacity.ALTERNATE for ballot in facts.record.ballots
    )


def _is_over_limit(facts: Facts, proxy: Proxy, accepted: Collection[Proxy]) -> bool:
    rule = facts.terms.proxies
    if rule is None or len(accepted) == rule.at_most:
        return True
    return bool(proxy.holder) and sum(other.holder == proxy.holder for other in accepted) >= rule.per_holder


def list_uncast_proxies(facts: Facts, present: frozenset[str], proxied: Collection[str]) -> list[str]:
    """Return the seats whose free proxy could still be cast at the meeting, beside those in `proxied`."""
    record, rule = facts.record, facts.terms.proxies
    if rule is None or not record.proxies or record.channel is not Channel.MEETING:
        return []
    free = find_proxy_voters(record).difference(ballot.seat for ballot in record.ballots)
    holders = [proxy.holder for proxy in record.proxies if proxy.grantor in proxied]
    uncast = []
    for proxy in record.proxies:
        has_room = holders.count(proxy.holder) < rule.per_holder and len(holders) != rule.at_most
        if proxy.grantor in free and has_room and _find_refusal_reason(facts, proxy, present) is None:
            holders.append(proxy.holder)
            uncast.append(proxy.grantor)
    return uncast


def _find_refusal_reason(facts: Facts, proxy: Proxy, present: frozenset[str]) -> str | None:
    seat = facts.terms.seat_by_id.get(proxy.grantor)
    if seat is None:
        return NOT_ENTITLED if proxy.grantor in facts.terms.attendee_ids else NO_SEAT
    if seat.id in facts.record.vacant:
        return LAPSED if seat.id in facts.record.lapsed else NO_SEAT
    if not seat.votes:
        return NOT_ENTITLED
    if seat.id in facts.record.recused or proxy.recused:
        return RECUSED
    if proxy.binding and seat.id in facts.notified:
        return None
    has_holder = proxy.holder != seat.id and proxy.holder in facts.terms.voters
    if facts.terms.proxies is not None and not (has_holder or proxy.binding):
        return NOT_ENTITLED
    if seat.id in facts.notified:
        return ALTERNATE_ACTING
    return ATTENDING if seat.id in present - facts.record.vouched else None
