"""Carry the attendance and proxies of someone with two roles over to the seat in which they count."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from bot.rules.facts.record import FOURTH_EDITION, Channel
from bot.rules.terms.counting_seats import Holders, map_second_seats
from bot.rules.terms.parts import Terms
from storage.facts import Decision, Mandate, MandateKind


def map_seconds_on(terms: Terms, decision: Decision, holders: Holders) -> dict[str, str]:
    """Return `map_second_seats` for a decision's electorate, under the rules with which it opened."""
    return map_second_seats(terms, holders, decision.edition, alone=decision.channel is Channel.URGENT)


def map_carried_seats(terms: Terms, decision: Decision, holders: Holders) -> dict[str, str]:
    """Return the second seats whose attendance and proxies carry over. In earlier editions none did."""
    return map_seconds_on(terms, decision, holders) if decision.edition > FOURTH_EDITION else {}


def map_present_seats(seconds: Mapping[str, str], holders: Holders, there: Mapping[str, str]) -> dict[str, str]:
    """Map each occupied seat to the one in which its occupant counts. A deputy is neither moved nor displaced."""
    counted = {}
    for seat, person in there.items():
        first = seconds.get(seat, seat)
        can_move = person == holders.get(seat) and there.get(first, person) == person
        counted[seat] = first if can_move else seat
    return counted


def find_unlisted_seats(terms: Terms, holders: Holders, there: Mapping[str, str]) -> set[str]:
    """Return the seats that an attendance list leaves out, so that each member has one line.

    That line is the seat that counts, unless they are already present in another, as after a new appointment.
    """
    seconds = map_second_seats(terms, holders)
    lines = {first: first for first in seconds.values()}
    in_person = [second for second in seconds if there.get(second) == holders[second]]
    lines |= {seconds[second]: second for second in in_person if seconds[second] not in there}
    return {*seconds, *lines} - set(lines.values())


def carry_proxy(mandate: Mandate, seconds: Mapping[str, str]) -> Mandate:
    """Return a proxy with the seats in which its giver and its holder count."""
    if mandate.kind is not MandateKind.PROXY or not seconds:
        return mandate
    holder = mandate.holder and seconds.get(mandate.holder, mandate.holder)
    return replace(mandate, seat=seconds.get(mandate.seat, mandate.seat), holder=holder)
