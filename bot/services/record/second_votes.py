"""Stop a deputy at a meeting from giving a member with two roles a second vote."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.facts.record import FOURTH_EDITION

if TYPE_CHECKING:
    from bot.services.record.facts import DecisionFacts


def find_second_votes(facts: DecisionFacts) -> frozenset[str]:
    """Return the second seats whose deputy does not count, because their member's one vote is taken or barred."""
    if not facts.doubled or facts.room is None or facts.decision.edition <= FOURTH_EDITION:
        return frozenset()
    members = {elector.seat: elector.person for elector in facts.electorate}
    proxied = (proxy.grantor for proxy in facts.proxies_in_force if proxy.instruction is not None)
    own = {*facts.room.there, *facts.answered, *facts.recused, *proxied} - facts.ruled.for_alternates
    taken = {members.get(seat) for seat in (own | facts.acting) - facts.doubled}
    surplus = set()
    for seat in sorted(facts.doubled & facts.acting):
        if members[seat] in taken:
            surplus.add(seat)
        taken.add(members[seat])
    return frozenset(surplus)


def find_unruled_second_seats(facts: DecisionFacts) -> frozenset[str]:
    """Return the second seats whose deputy would stop counting after a ruling on their member's other seat."""
    return frozenset(second for second, _ in list_unruled_seconds(facts))


def list_unruled_seconds(facts: DecisionFacts) -> tuple[tuple[str, str], ...]:
    """Return each second seat in which a deputy acts, with the seat in which its member awaits a ruling."""
    if not facts.doubled or facts.room is None or facts.decision.edition <= FOURTH_EDITION:
        return ()
    members = {elector.seat: elector.person for elector in facts.electorate}
    interested = {members.get(seat): seat for seat in facts.unruled.seats - facts.doubled}
    seconds = sorted(facts.doubled & facts.acting)
    return tuple((seat, interested[members[seat]]) for seat in seconds if members[seat] in interested)


def would_displace_vote(facts: DecisionFacts, seat: str, person: str) -> bool:
    """Return whether this person's arrival in a seat would stop a vote that a deputy has cast from counting."""
    if facts.room is None:
        return False
    sent = facts.room.sent if facts.holders.get(seat) == person else facts.room.sent | {seat}
    room = replace(facts.room, there={**facts.room.there, seat: person}, sent=sent)
    displaced = find_second_votes(replace(facts, room=room)) - find_second_votes(facts)
    return not displaced.isdisjoint({*facts.answered, *facts.count_voters})
