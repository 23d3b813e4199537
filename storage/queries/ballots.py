"""Ballot queries. Every ballot stays on record, and at most one per seat and decision is live (counts)."""

from dataclasses import replace
from typing import Any

from sqlalchemy import bindparam, text, union_all, update

from storage import tables as t
from storage.facts import CastBallotFact
from storage.facts.base import table_of
from storage.queries.decisions import DecisionQueries

_table = table_of(t.Ballots)

_live = text("live")
"""Must match the condition of the partial index on live ballots, or SQLite will not use the index."""
_of_decision = CastBallotFact.select().where(_table.c.decision == bindparam("decision"))
_SELECT_LIVE = _of_decision.where(_table.c.seat == bindparam("seat"), _live)
_own = _of_decision.where(_table.c.cast_by == bindparam("person"), _table.c.seat != bindparam("seat"))
_SELECT_FOR_SEAT_OR_VOTER = union_all(
    _of_decision.where(_table.c.seat == bindparam("seat"), _live),
    _own.where(_live, text("NOT second")),
)
_SELECT_ALL = _of_decision.order_by(_table.c.number)
_SELECT_ALL_LIVE = _of_decision.where(_live).order_by(_table.c.number)
_SELECT_ANY = _of_decision.limit(1)
_SELECT_ANY_BY_VOTER = _of_decision.where(_table.c.cast_by == bindparam("person")).limit(1)
_SELECT_BY_VOTER = CastBallotFact.select().where(_table.c.cast_by == bindparam("person")).order_by(_table.c.number)
_END_BALLOT = (
    update(_table)
    .where(_table.c.team == bindparam("by_team"), _table.c.decision == bindparam("by_decision"))
    .where(_table.c.id == bindparam("by_id"), _live)
    .values(live=False, ended=bindparam("ended"))
)
_MARK_BALLOT = (
    update(_table)
    .where(_table.c.team == bindparam("by_team"), _table.c.decision == bindparam("by_decision"))
    .where(_table.c.id == bindparam("by_id"))
    .values(live=bindparam("live"), ended=bindparam("ended"))
)


def parse_action_ts(action_ts: str) -> tuple[int, int]:
    """Parse Slack's `action_ts` as `(seconds, microseconds)`, for comparison."""
    seconds, _, fraction = action_ts.partition(".")
    return int(seconds), int(fraction[:6].ljust(6, "0"))


class BallotQueries(DecisionQueries):
    def __init__(self, *given: Any, **named: Any) -> None:
        super().__init__(*given, **named)
        self._live: dict[tuple[str, str], CastBallotFact | None] = {}

    def live_ballot(self, decision: str, seat: str) -> CastBallotFact | None:
        """Return the seat's live ballot. The result is cached for this transaction.

        This takes no lock. If two transactions vote for the seat at once, the unique index on live ballots rejects the
        second. The store then retries it, and it sees the first one's ballot.
        """
        key = (decision, seat)
        if key not in self._live:
            self._live[key] = self._one(CastBallotFact, _SELECT_LIVE, decision=decision, seat=seat)
        return self._live[key]

    def live_ballots_for(
        self, decision: str, seat: str, person: str
    ) -> tuple[CastBallotFact | None, CastBallotFact | None]:
        """Return the seat's live ballot and the person's live ballot for another seat, in one query.

        The second result excludes ballots marked `second`. As in `live_ballot`, no lock is needed: a unique index stops
        one person from having two such ballots on a decision.
        """
        params = {"decision": decision, "seat": seat, "person": person}
        by_same_seat = {
            ballot.seat == seat: ballot for ballot in self._all(CastBallotFact, _SELECT_FOR_SEAT_OR_VOTER, **params)
        }
        self._live[decision, seat] = by_same_seat.get(True)
        return by_same_seat.get(True), by_same_seat.get(False)

    def add_ballot(self, ballot: CastBallotFact) -> CastBallotFact:
        """Store a ballot, superseding the seat's live one, and return it as stored.

        Between two ballots from one person, the later click wins. An earlier click that arrives late is stored as
        already superseded.
        """
        self._own(ballot.team)
        previous = self.live_ballot(ballot.decision, ballot.seat)
        click_times = (
            ("", "")
            if previous is None or previous.cast_by != ballot.cast_by
            else (ballot.action_ts, previous.action_ts)
        )
        if not ballot.live or (all(click_times) and parse_action_ts(click_times[0]) < parse_action_ts(click_times[1])):
            ballot = replace(ballot, live=False, ended=ballot.ended or "superseded")
        elif previous is not None:
            self._end_ballot(previous, "superseded")
        self._add(ballot)
        if ballot.live:
            self._live[ballot.decision, ballot.seat] = ballot
        return ballot

    def ballots(self, decision: str, *, live_only: bool = True) -> tuple[CastBallotFact, ...]:
        """Return a decision's ballots in the order in which they were stored."""
        return self._all(CastBallotFact, _SELECT_ALL_LIVE if live_only else _SELECT_ALL, decision=decision)

    def has_ballot(self, decision: str, person: str | None = None) -> bool:
        """Return whether anyone, or this person, has ever cast a ballot on a decision, without reading them all."""
        if person is None:
            return self._one(CastBallotFact, _SELECT_ANY, decision=decision) is not None
        return self._one(CastBallotFact, _SELECT_ANY_BY_VOTER, decision=decision, person=person) is not None

    def ballots_by(self, person: str) -> tuple[CastBallotFact, ...]:
        """Return every ballot cast by a person or recorded for them, in the order in which they were stored."""
        return self._all(CastBallotFact, _SELECT_BY_VOTER, person=person)

    def void_ballots(self, decision: str, seat: str, why: str) -> tuple[CastBallotFact, ...]:
        """End the seat's live ballot, if any, and return it as updated. `why` is `superseded`, `recused` and so on."""
        ballot = self.live_ballot(decision, seat)
        if ballot is None:
            return ()
        self._end_ballot(ballot, why)
        return (replace(ballot, live=False, ended=why),)

    def mark_ballot(self, ballot: CastBallotFact, ended: str) -> None:
        """Store why a ballot is set aside or, with "", make it live. The database refuses if it has ended for good."""
        row = {"by_team": self.team, "by_decision": ballot.decision, "by_id": ballot.id}
        self._link.change(_MARK_BALLOT, **row, live=not ended, ended=ended)
        self._live.pop((ballot.decision, ballot.seat), None)

    def _end_ballot(self, ballot: CastBallotFact, why: str) -> None:
        self._link.change(_END_BALLOT, by_team=self.team, by_decision=ballot.decision, by_id=ballot.id, ended=why)
        self._live[ballot.decision, ballot.seat] = None
