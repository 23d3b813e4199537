"""Decide which seat counts for someone who holds several. They vote once and attend once (reading 27)."""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from bot.rules.facts.conditions import counts
from bot.rules.facts.record import EDITION, FOURTH_EDITION
from bot.rules.terms.parts import Terms
from bot.rules.terms.seats import Seat

Holders = Mapping[str, str | None]


def rank_seats(terms: Terms, held: Iterable[str], edition: int = EDITION, *, alone: bool = False) -> tuple[str, ...]:
    """Order one person's seats, starting with the one that counts.

    `alone` is for a chair's action, which needs their office and not their vote.
    """
    names = tuple(held)
    if len(names) <= 1:
        return names

    def rank(seat: Seat) -> tuple[bool, ...]:
        has_office = seat.office is not None
        if edition <= FOURTH_EDITION:
            return seat.votes, has_office
        if alone:
            return seat.id == terms.chair, has_office, seat.votes
        is_needed = _is_office_counted(terms, seat)
        if terms.ballots.unit != "organisation":
            return seat.votes, is_needed, has_office
        # Merely having an office is left out, so that an election moves no organisation's vote.
        return seat.votes, is_needed, _casts_for_organisation(terms, seat), seat.id in terms.counts_first

    known = sorted((seat for seat in terms.seats if seat.id in names), key=rank, reverse=True)
    return (*(seat.id for seat in known), *(name for name in names if name not in terms.seat_ids))


def list_own_seats(terms: Terms, holders: Holders, person: str) -> tuple[str, ...]:
    """Return a person's seats, starting with the one that counts."""
    return rank_seats(terms, (seat for seat, holder in holders.items() if holder == person))


def map_second_seats(terms: Terms, holders: Holders, edition: int = EDITION, *, alone: bool = False) -> dict[str, str]:
    """Map each seat that does not count to the one in which its holder does."""
    held: dict[str, list[str]] = {}
    for seat, person in holders.items():
        if person and seat in terms.seat_ids:
            held.setdefault(person, []).append(seat)
    ranked = (rank_seats(terms, seats, edition, alone=alone) for seats in held.values() if len(seats) > 1)
    return {second: first for first, *others in ranked for second in others}


def list_officer_seats(terms: Terms, seconds: Mapping[str, str]) -> tuple[tuple[str, str], ...]:
    """Return the entries of `map_second_seats` whose office the count looks for, such as a Chair's without a vote."""
    return tuple((seat, seconds[seat]) for seat in sorted(seconds) if _is_office_counted(terms, terms.seat(seat)))


def map_rival_seats(terms: Terms, holders: Holders) -> dict[str, tuple[str, ...]]:
    """Return, by person, the seats to choose between because they cast different organisations' votes."""
    rivals = {}
    for first in dict.fromkeys(map_second_seats(terms, holders).values()):
        person = holders[first] or ""
        own = (terms.seat(seat) for seat in list_own_seats(terms, holders, person) if seat in terms.seat_ids)
        casting = [seat for seat in own if _casts_for_organisation(terms, seat)]
        if len({seat.organisation for seat in casting}) > 1 and not _is_office_counted(terms, terms.seat(first)):
            rivals[person] = tuple(seat.id for seat in casting)
    return rivals


def _casts_for_organisation(terms: Terms, seat: Seat) -> bool:
    """Return whether a seat casts its organisation's vote: as its lead, or because it has no lead."""
    if terms.ballots.unit != "organisation" or not seat.votes or seat.organisation is None:
        return False
    return terms.leads.get(seat.organisation, seat.id) == seat.id


def _is_office_counted(terms: Terms, seat: Seat) -> bool:
    """Return whether the count itself looks for this seat's office, as a quorum that must include the Chair does."""
    if seat.office is None:
        return False
    if terms.tie.only_vote and seat.id == terms.chair:
        return True
    quorums = (terms.quorum_of(kind, channel) for kind in terms.classes.values() for channel in terms.channels)
    rules = [rule for quorum in quorums for rule in (*quorum.rules, quorum.to_go_on)]
    rules += [rule for kind in terms.classes.values() for rule in (kind.vote, *kind.vote_by_channel.values())]
    return any(seat.office.value in count.offices for rule in rules if rule for count in counts(rule.condition))
