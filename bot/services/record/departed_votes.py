"""Say which ballots, responses and proxies count once late departures are allowed for. Pure functions."""

from __future__ import annotations

from collections import defaultdict
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.facts.record import Capacity
from storage.facts.stating import CONSENSUS_ANSWERS
from storage.queries.ballots import parse_action_ts

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping, Sequence
    from datetime import datetime

    from storage.facts import CastBallotFact, LodgedProxy, Nomination, ProxyVote, Statement
    from storage.facts.departures import Departure

DEPARTED = "departed"
"""The reason stored with a ballot that a departure has set aside."""


@dataclass(frozen=True, slots=True, kw_only=True)
class DepartedVotes:
    """The effect of some departures on one decision."""

    departures: tuple[Departure, ...]
    nominations: tuple[Nomination, ...]
    moves: Mapping[tuple[str, str], str]
    """By (seat, person), the seat in which someone with two roles now counts instead."""

    def has_left(self, seat: str, person: str, capacity: Capacity, at: datetime) -> bool:
        """Return whether a voter, or the member for whom they deputised, had left by a moment."""
        departures = [row for row in self.departures if row.covers(at)]
        if capacity is Capacity.SELF:
            own = self.moves.get((seat, person), seat)
            return any((row.seat, row.person) == (own, person) for row in departures)
        senders = {row.nominated_by for row in self.nominations if (row.seat, row.person) == (seat, person)}
        return any(
            not row.has_other_role
            if row.person == person
            else row.seat == seat and row.successor != person and (not senders or row.person in senders)
            for row in departures
        )

    def choose_ballots(self, cast: Sequence[CastBallotFact]) -> tuple[CastBallotFact, ...]:
        """Return, from every ballot that was cast, those that count, each in the seat in which it does."""
        by_seat: defaultdict[str, list[CastBallotFact]] = defaultdict(list)
        changed = set()
        for ballot in cast:
            seat = self.moves.get((ballot.seat, ballot.cast_by), ballot.seat)
            has_left = self.has_left(ballot.seat, ballot.cast_by, ballot.capacity, ballot.cast_at)
            if has_left or ballot.ended == DEPARTED or seat != ballot.seat:
                changed.add(seat)
            by_seat[seat] += [] if has_left else [replace(ballot, seat=seat)]
        chosen = [ballot for seat in by_seat.keys() - changed for ballot in by_seat[seat] if ballot.live]
        for last in (_find_last(by_seat[seat]) for seat in sorted(changed) if by_seat[seat]):
            if last.ended in ("", DEPARTED, "superseded") and all(other.cast_by != last.cast_by for other in chosen):
                chosen.append(last)
        order = {ballot.id: index for index, ballot in enumerate(cast)}
        return tuple(sorted(chosen, key=lambda ballot: order[ballot.id]))

    def choose_statements(self, statements: Iterable[Statement]) -> tuple[Statement, ...]:
        return tuple(
            replace(row, seat=self.moves.get((row.seat, row.person), row.seat))
            if row.kind in CONSENSUS_ANSWERS
            else row
            for row in statements
            if not self.has_left(row.seat, row.person, row.capacity, row.at)
        )

    def choose_proxies(self, proxies: Iterable[LodgedProxy], votes: Sequence[ProxyVote]) -> tuple[LodgedProxy, ...]:
        """A leaver's own proxy goes, and so does one whose vote they chose. An instruction belongs to its member."""
        chosen = {
            vote.proxy
            for vote in votes
            for row in self.departures
            if row.person == vote.cast_by and row.covers(vote.cast_at) and not row.has_other_role
        }
        return tuple(
            replace(proxy, grantor=self.moves.get((proxy.grantor, proxy.lodged_by), proxy.grantor))
            for proxy in proxies
            if proxy.id not in chosen and not self._has_giver_left(proxy)
        )

    def _has_giver_left(self, proxy: LodgedProxy) -> bool:
        """A proxy for a period can have been given before its member's last day."""
        giver = self.moves.get((proxy.grantor, proxy.lodged_by), proxy.grantor), proxy.lodged_by
        own = (row for row in self.departures if (row.seat, row.person) == giver)
        return any(row.is_before or row.covers(proxy.lodged_at) for row in own)


def _find_last(ballots: Sequence[CastBallotFact]) -> CastBallotFact:
    """Return a seat's last ballot. Between two from one person, the later click wins."""
    last = max(reversed(ballots), key=lambda ballot: (ballot.cast_at, ballot.live))
    own = [ballot for ballot in reversed(ballots) if ballot.cast_by == last.cast_by]
    is_timed = all(ballot.action_ts for ballot in own)
    return max(own, key=lambda ballot: (parse_action_ts(ballot.action_ts), ballot.live)) if is_timed else last
