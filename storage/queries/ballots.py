"""Ballots: every one that was handed in stays on record, and at most one of a seat is live."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from sqlalchemy import bindparam, text, union_all, update

from storage import tables as t
from storage.database.connection import Prepared
from storage.facts import CastBallotFact
from storage.queries.decisions import DecisionQueries
from storage.queries.row_mapper import RowMapper

BALLOTS = RowMapper(CastBallotFact, t.Ballots)
_table = t.table_of(t.Ballots)

_live = text("live")
"""As the index of live ballots says it: otherwise SQLite would not use it."""
_of_decision = BALLOTS.select().where(_table.c.decision == bindparam("decision"))
_LIVE = Prepared(_of_decision.where(_table.c.seat == bindparam("seat"), _live))
_own = _of_decision.where(_table.c.cast_by == bindparam("person"), _table.c.seat != bindparam("seat"))
_MET = Prepared(
    union_all(
        _of_decision.where(_table.c.seat == bindparam("seat"), _live),
        _own.where(_live, text("NOT second")),
    )
)
_ALL = Prepared(_of_decision.order_by(_table.c.number))
_ALL_LIVE = Prepared(_of_decision.where(_live).order_by(_table.c.number))
_BY = Prepared(BALLOTS.select().where(_table.c.cast_by == bindparam("person")).order_by(_table.c.number))
_END = Prepared(
    update(_table)
    .where(_table.c.team == bindparam("by_team"), _table.c.decision == bindparam("by_decision"))
    .where(_table.c.id == bindparam("by_id"), _live)
    .values(live=False, ended=bindparam("ended"))
)


def tapped(action_ts: str) -> tuple[int, int]:
    """Slack's time of a tap as a number of seconds and microseconds, to compare by."""
    seconds, _, fraction = action_ts.partition(".")
    return int(seconds), int(fraction[:6].ljust(6, "0"))


class BallotQueries(DecisionQueries):
    """The part of a transaction that knows ballots."""

    def __init__(self, *given: Any, **named: Any) -> None:
        super().__init__(*given, **named)
        self._live: dict[tuple[str, str], CastBallotFact | None] = {}

    def live_ballot(self, decision: str, seat: str) -> CastBallotFact | None:
        """The ballot that counts for a seat, as this act goes by it.

        Nothing is locked: should somebody else vote for the seat meanwhile, the index of live ballots refuses whoever
        comes second, and the store runs that act again, which then sees the other's ballot.
        """
        place = (decision, seat)
        if place not in self._live:
            self._live[place] = self._one(BALLOTS, _LIVE, decision=decision, seat=seat)
        return self._live[place]

    def ballots_met(self, decision: str, seat: str, person: str) -> tuple[CastBallotFact | None, CastBallotFact | None]:
        """What a vote meets, by one question: the ballot that counts for the seat, and the voter's own for another.

        As with `live_ballot` nothing is locked: an index lets nobody have two ballots that count on one decision.
        """
        asked = {"decision": decision, "seat": seat, "person": person}
        found = {ballot.seat == seat: ballot for ballot in self._all(BALLOTS, _MET, **asked)}
        self._live[decision, seat] = found.get(True)
        return found.get(True), found.get(False)

    def add_ballot(self, ballot: CastBallotFact) -> CastBallotFact:
        """Store a ballot and return it as it was stored: the live one of its seat, which ends the one before.

        Of two ballots of one caster the later tap stands: an earlier tap that comes late is stored as superseded.
        """
        self._own(ballot.team)
        before = self.live_ballot(ballot.decision, ballot.seat)
        taps = ("", "") if before is None or before.cast_by != ballot.cast_by else (ballot.action_ts, before.action_ts)
        if not ballot.live or (all(taps) and tapped(taps[0]) < tapped(taps[1])):
            ballot = replace(ballot, live=False, ended=ballot.ended or "superseded")
        elif before is not None:
            self.void_ballots(ballot.decision, ballot.seat, "superseded")
        BALLOTS.add(self._link, ballot)
        if ballot.live:
            self._live[ballot.decision, ballot.seat] = ballot
        return ballot

    def ballots(self, decision: str, *, live_only: bool = True) -> tuple[CastBallotFact, ...]:
        """In the order in which they were handed in."""
        return self._all(BALLOTS, _ALL_LIVE if live_only else _ALL, decision=decision)

    def ballots_by(self, person: str) -> tuple[CastBallotFact, ...]:
        """Every ballot that somebody ever cast, or that was taken down for them, in the order in which they came."""
        return self._all(BALLOTS, _BY, person=person)

    def void_ballots(self, decision: str, seat: str, why: str) -> tuple[CastBallotFact, ...]:
        """End the live ballot of a seat (`superseded`, `recused`, ...); returns what was ended, as it stands now."""
        before = self.live_ballot(decision, seat)
        if before is None:
            return ()
        self._link.change(_END, by_team=self.team, by_decision=decision, by_id=before.id, ended=why)
        self._live[decision, seat] = None
        return (replace(before, live=False, ended=why),)
