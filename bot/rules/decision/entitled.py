"""Work out whose votes a count without names can include, and build the record for one way of assigning it."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.decision.franchise import build_roll
from bot.rules.decision.lodged import find_proxy_voters
from bot.rules.decision.rights import build_facts, count_ballots
from bot.rules.facts.record import Ballot, Capacity, Channel, Choice
from bot.rules.terms.by_class import as_for

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.rules.facts.record import Record
    from bot.rules.terms.parts import Terms


def list_entitled(terms: Terms, record: Record) -> tuple[str, ...]:
    """Return the seats that can vote at the meeting and have no ballot: in person, by an alternate or by free proxy.

    Someone who awaits a ruling can vote so far. Every member of an organisation is listed, as any may raise a hand.
    """
    candidates = _find_candidates(record)
    terms = as_for(terms, record.decision_class, record.opened_as)
    trial = assign_votes(record, dict.fromkeys(candidates, Choice.FOR))
    roll = build_roll(terms, trial)
    by_proxy = find_proxy_voters(record).intersection(roll.proxied)
    counted = by_proxy.union(count_ballots(build_facts(terms, trial, None))) - roll.instructed
    return tuple(seat.id for seat in terms.seats if seat.id in candidates & counted)


def _find_candidates(record: Record) -> frozenset[str]:
    """Return the seats that could raise a hand, as far as the record shows without the terms."""
    if record.channel is not Channel.MEETING or record.objections is not None:
        return frozenset()
    acting = {alternate.seat for alternate in record.alternates}
    able = [alternate for alternate in record.alternates if not (alternate.recused or alternate.attends)]
    barred = record.recused.difference(alternate.seat for alternate in able if alternate.cleared)
    seats = (record.present - acting).union((alternate.seat for alternate in able), find_proxy_voters(record))
    return seats.difference(barred, record.vacant, (ballot.seat for ballot in record.ballots))


def set_aside_lost_votes(counted: Record, now: Record) -> Record:
    """Return `now`, noting who could vote when the count was taken and no longer can. It may include their votes."""
    if now.unnamed is None:
        return now
    instructed = {proxy.grantor for proxy in counted.proxies if proxy.binding and not proxy.recused}
    instructed &= {alternate.seat for alternate in counted.alternates} - counted.recused
    lost = _find_candidates(counted) - instructed - _find_candidates(now)
    return replace(now, unnamed=replace(now.unnamed, set_aside=now.unnamed.set_aside | lost))


def assign_votes(record: Record, votes: Mapping[str, Choice]) -> Record:
    """Return the record with these seats' votes in place of its count. This is a hypothesis: never store or show it."""
    by_proxy, acting = find_proxy_voters(record), {alternate.seat for alternate in record.alternates}
    ballots = (
        Ballot(seat=seat, choice=choice, capacity=Capacity.ALTERNATE if seat in acting else Capacity.SELF)
        for seat, choice in votes.items()
        if seat not in by_proxy
    )
    proxies = (
        replace(proxy, instruction=votes.get(proxy.grantor)) if proxy.grantor in by_proxy else proxy
        for proxy in record.proxies
    )
    return replace(
        record,
        unnamed=None,
        ballots=(*record.ballots, *ballots),
        proxies=tuple(proxies),
        unsure=record.unsure.difference(votes),
    )
