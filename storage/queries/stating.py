"""Queries for statements on decisions, the chair's steps, recorded votes, proposals and guidance."""

from datetime import datetime

from sqlalchemy import bindparam, delete, null, select, text, union_all, update

from storage import tables as t
from storage.facts.base import table_of
from storage.facts.proposals import Proposal
from storage.facts.stating import MoneyWord, RecordedVote, RuleAnswer, Statement, Step, StepKind, StoredCount
from storage.queries.scope import TransactionScope

_s, _p, _r = table_of(Statement).c, table_of(Step).c, table_of(RecordedVote).c
_outbox = table_of(t.Outbox)

_of_decision = Statement.select().where(_s.decision == bindparam("decision"))
_SELECT_STATEMENTS = _of_decision.order_by(_s.number)
_SELECT_CURRENT = _of_decision.where(text("ended = ''")).order_by(_s.number)
_decisions, _ballots = table_of(t.Decisions), table_of(t.Ballots)
_SELECT_ANSWERED = union_all(
    *(
        select(table.c.decision, table.c.seat)
        .join(_decisions, (_decisions.c.team == table.c.team) & (_decisions.c.id == table.c.decision))
        .where(table.c.team == bindparam("team"), _decisions.c.body == bindparam("body"), text(counts))
        for table, counts in (
            (_ballots, "live"),
            (table_of(Statement), "ended = '' AND kind IN ('agree', 'concern', 'block')"),
        )
    )
)
_DELETE_HOLD = delete(table_of(Step)).where(
    _p.team == bindparam("by_team"), _p.decision == bindparam("by_decision"), _p.kind == StepKind.TO_CONFIRM
)
_RECORD_OBJECTION = (
    update(table_of(RecordedVote))
    .where(
        _r.team == bindparam("by_team"), _r.decision == bindparam("by_decision"), _r.ballot == bindparam("by_ballot")
    )
    .values(objected_at=bindparam("objected_at"), objection=bindparam("objection"), claim=bindparam("claim"))
    .values(withdrawn_at=null())
)
_WITHDRAW_OBJECTION = (
    update(table_of(RecordedVote))
    .where(
        _r.team == bindparam("by_team"), _r.decision == bindparam("by_decision"), _r.ballot == bindparam("by_ballot")
    )
    .values(withdrawn_at=bindparam("withdrawn_at"), overruled_by=bindparam("overruled_by"))
)
_SELECT_CARD = select(_outbox.c.decision).where(
    _outbox.c.team == bindparam("team"),
    _outbox.c.sent_channel == bindparam("channel"),
    _outbox.c.sent_ts == bindparam("ts"),
    text("kind = 'card'"),
)

_SELECT_PROPOSAL_BY_DECISION = Proposal.select().where(table_of(Proposal).c.decision == bindparam("decision"))
_SELECT_OPEN_PROPOSALS = (
    Proposal.select()
    .where(table_of(Proposal).c.body == bindparam("body"), text("answered_at IS NULL"))
    .order_by(table_of(Proposal).c.proposed_at, table_of(Proposal).c.id)
)


class StatementQueries(TransactionScope):
    """Transaction methods for statements, steps and recorded votes."""

    def statements(self, decision: str, *, standing_only: bool = True) -> tuple[Statement, ...]:
        """Return a decision's statements, oldest first. By default, leave out those that have ended."""
        return self._all(Statement, _SELECT_CURRENT if standing_only else _SELECT_STATEMENTS, decision=decision)

    def answered_in(self, body: str) -> frozenset[tuple[str, str]]:
        """Return `(decision, seat)` for every live ballot and every current response on consensus in a body."""
        return frozenset(
            (decision, seat) for decision, seat in self._link.rows(_SELECT_ANSWERED, team=self.team, body=body)
        )

    def delete_hold(self, decision: str) -> None:
        """Delete a motion's `TO_CONFIRM` step. The database allows that only while a slip is being applied."""
        self._link.change(_DELETE_HOLD, by_team=self.team, by_decision=decision)

    def steps(self, decision: str) -> tuple[Step, ...]:
        return self.all(Step, decision=decision)

    def rule_answers(self, decision: str) -> tuple[RuleAnswer, ...]:
        return self.all(RuleAnswer, decision=decision)

    def money_words(self, decision: str) -> tuple[MoneyWord, ...]:
        """Return the statements about whether a decision commits money, oldest first."""
        return self.all(MoneyWord, decision=decision)

    def unnamed_count(self, decision: str) -> StoredCount | None:
        """Return the count that applies to a motion, or None if it has none."""
        counts = self.all(StoredCount, decision=decision)
        return counts[-1] if counts and counts[-1].count else None

    def recorded_votes(self, decision: str) -> tuple[RecordedVote, ...]:
        return self.all(RecordedVote, decision=decision)

    def object_to_recorded(
        self, decision: str, ballot: str, at: datetime, words: str, claim: str | None = None
    ) -> None:
        """Store a member's objection to a vote recorded for them, in place of any earlier one. It voids no ballot."""
        key = {"by_decision": decision, "by_ballot": ballot}
        self._link.change(_RECORD_OBJECTION, by_team=self.team, **key, objected_at=at, objection=words, claim=claim)

    def withdraw_objection(self, decision: str, ballot: str, at: datetime, overruled_by: str | None = None) -> None:
        """Record that an objection to a recorded vote was withdrawn, or overruled by a meeting, which is final."""
        self._link.change(
            _WITHDRAW_OBJECTION,
            by_team=self.team,
            by_decision=decision,
            by_ballot=ballot,
            withdrawn_at=at,
            overruled_by=overruled_by,
        )

    def proposal_behind(self, decision: str) -> Proposal | None:
        """Return the member's proposal for which this vote was started, if there was one."""
        return self._one(Proposal, _SELECT_PROPOSAL_BY_DECISION, decision=decision)

    def proposals_open(self, body: str) -> tuple[Proposal, ...]:
        """Return a body's unanswered proposals, oldest first."""
        return self._all(Proposal, _SELECT_OPEN_PROPOSALS, body=body)

    def decision_of_card(self, channel: str, ts: str) -> str | None:
        """Return the ID of the decision whose card is this Slack message, or None if the message is not a card."""
        row = self._link.row(_SELECT_CARD, team=self.team, channel=channel, ts=ts)
        return None if row is None else str(row[0])
