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
from bot.rules.facts.record import Choice, Proxy


def can_cast_free_proxy(holder: str, present: Collection[str], acting: Collection[str] = ()) -> bool:
    """Return whether the member in the seat `holder` can cast a free proxy on a motion or a ratification.

    They must be at the meeting themselves. `acting` has the seats in which a deputy is present instead.
    """
    return holder in present and holder not in acting


def count_proxies(
    facts: Facts, present: frozenset[str], counted: dict[str, Choice]
) -> tuple[tuple[str, ...], tuple[str, ...]]:
    """Add the proxies that count to `counted`, and record the reasons for refused ones in `facts.refused`.

    Return the seats whose proxy counts, and the seats whose proxy was overridden by a ballot.
    """
    rule = facts.terms.proxies
    max_per_holder, max_total = (0, 0) if rule is None else (rule.per_holder, rule.at_most)
    count_by_holder: dict[str, int] = {}
    accepted: list[str] = []
    replaced: list[str] = []
    for proxy in facts.record.proxies:
        if proxy.grantor in counted:
            replaced.append(proxy.grantor)
            continue
        reason = _find_refusal_reason(facts, proxy, present)
        if reason is None and proxy.instruction is None:
            continue
        if reason is None and (count_by_holder.get(proxy.holder, 0) >= max_per_holder or len(accepted) == max_total):
            reason = PROXY_OVER_LIMIT
        if reason is not None:
            facts.refused.setdefault(proxy.grantor, reason)
            continue
        count_by_holder[proxy.holder] = count_by_holder.get(proxy.holder, 0) + 1
        accepted.append(proxy.grantor)
    for proxy in facts.record.proxies:
        if proxy.grantor in accepted and proxy.instruction is not None:
            counted[proxy.grantor] = proxy.instruction
    return tuple(accepted), tuple(replaced)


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
    if facts.terms.proxies is not None and (proxy.holder == seat.id or proxy.holder not in facts.terms.voters):
        return NOT_ENTITLED
    if seat.id in facts.notified:
        return ALTERNATE_ACTING
    return ATTENDING if seat.id in present - facts.record.vouched else None
