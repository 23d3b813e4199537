"""Queries for statements on decisions, the chair's steps, recorded votes, proposals and guidance."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from sqlalchemy import bindparam, delete, null, select, text, union_all, update

from storage import tables as t
from storage.facts.base import table_of
from storage.facts.guidance import Guidance
from storage.facts.proposals import Proposal
from storage.facts.stating import Comment, MoneyWord, RecordedVote, RuleAnswer, Statement, Step, StepKind, StoredCount
from storage.queries.scope import TransactionScope

_m, _a = table_of(MoneyWord).c, table_of(RuleAnswer).c
_s, _p, _r = table_of(Statement).c, table_of(Step).c, table_of(RecordedVote).c
_outbox = table_of(t.Outbox)

_SELECT_RULE_ANSWERS = RuleAnswer.select().where(_a.decision == bindparam("decision")).order_by(_a.number)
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
_SELECT_COMMENTS = (
    Comment.select().where(table_of(Comment).c.decision == bindparam("decision")).order_by(table_of(Comment).c.number)
)
_SELECT_STEPS = Step.select().where(_p.decision == bindparam("decision")).order_by(_p.at)
_DELETE_HOLD = delete(table_of(Step)).where(
    _p.team == bindparam("by_team"), _p.decision == bindparam("by_decision"), _p.kind == StepKind.TO_CONFIRM
)
_SELECT_MONEY_WORDS = MoneyWord.select().where(_m.decision == bindparam("decision")).order_by(_m.number)
_SELECT_COUNTS = (
    StoredCount.select()
    .where(table_of(StoredCount).c.decision == bindparam("decision"))
    .order_by(table_of(StoredCount).c.number)
)
_SELECT_RECORDED = RecordedVote.select().where(_r.decision == bindparam("decision")).order_by(_r.at, _r.ballot)
_SELECT_RECORDED_FOR = RecordedVote.select().where(_r.person == bindparam("person")).order_by(_r.at, _r.ballot)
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

_SELECT_GUIDANCE = (
    Guidance.select().where(table_of(Guidance).c.body == bindparam("body")).order_by(table_of(Guidance).c.number)
)
_SELECT_PROPOSAL_BY_DECISION = Proposal.select().where(table_of(Proposal).c.decision == bindparam("decision"))
_SELECT_OPEN_PROPOSALS = (
    Proposal.select()
    .where(table_of(Proposal).c.body == bindparam("body"), text("answered_at IS NULL"))
    .order_by(table_of(Proposal).c.proposed_at, table_of(Proposal).c.id)
)


class StatementQueries(TransactionScope):
    """Transaction methods for statements, steps and recorded votes."""

    def add_statement(self, statement: Statement) -> None:
        """Store a statement. End any earlier statement of the same kind first.

        Only one of each kind can be current for a seat or, in the case of positions, for an organisation.
        """
        self._add(statement)

    def statement(self, statement: str) -> Statement | None:
        return self._find(Statement, statement)

    def statements(self, decision: str, *, standing_only: bool = True) -> tuple[Statement, ...]:
        """Return a decision's statements, oldest first. By default, leave out those that have ended."""
        return self._all(Statement, _SELECT_CURRENT if standing_only else _SELECT_STATEMENTS, decision=decision)

    def answered_in(self, body: str) -> frozenset[tuple[str, str]]:
        """Return `(decision, seat)` for every live ballot and every current response on consensus in a body."""
        return frozenset(
            (decision, seat) for decision, seat in self._link.rows(_SELECT_ANSWERED, team=self.team, body=body)
        )

    def end_statement(self, statement: str, why: str) -> None:
        self._update(Statement, statement, ended=why)

    def add_comment(self, comment: Comment) -> None:
        self._add(comment)

    def comments(self, decision: str) -> tuple[Comment, ...]:
        """Return the comments on a decision, oldest first."""
        return self._all(Comment, _SELECT_COMMENTS, decision=decision)

    def add_step(self, step: Step) -> None:
        """Store a procedural step. A decision can have only one step of each kind."""
        self._add(step)

    def delete_hold(self, decision: str) -> None:
        """Delete a motion's `TO_CONFIRM` step. The database allows that only while a slip is being applied."""
        self._link.change(_DELETE_HOLD, by_team=self.team, by_decision=decision)

    def steps(self, decision: str) -> tuple[Step, ...]:
        return self._all(Step, _SELECT_STEPS, decision=decision)

    def add_rule_answer(self, answer: RuleAnswer) -> None:
        self._add(answer)

    def rule_answers(self, decision: str) -> tuple[RuleAnswer, ...]:
        return self._all(RuleAnswer, _SELECT_RULE_ANSWERS, decision=decision)

    def add_money_word(self, word: MoneyWord) -> None:
        self._add(word)

    def money_words(self, decision: str) -> tuple[MoneyWord, ...]:
        """Return the statements about whether a decision commits money, oldest first."""
        return self._all(MoneyWord, _SELECT_MONEY_WORDS, decision=decision)

    def add_unnamed_count(self, count: StoredCount) -> None:
        self._add(count)

    def unnamed_counts(self, decision: str) -> tuple[StoredCount, ...]:
        """Return every count without names that was entered for a motion, oldest first."""
        return self._all(StoredCount, _SELECT_COUNTS, decision=decision)

    def unnamed_count(self, decision: str) -> StoredCount | None:
        """Return the count that applies to a motion, or None if it has none."""
        counts = self.unnamed_counts(decision)
        return counts[-1] if counts and counts[-1].count else None

    def add_recorded_vote(self, vote: RecordedVote) -> None:
        """Store who recorded a ballot for someone, and how it was received. Add the ballot itself first."""
        self._add(vote)

    def recorded_votes(self, decision: str) -> tuple[RecordedVote, ...]:
        return self._all(RecordedVote, _SELECT_RECORDED, decision=decision)

    def recorded_for(self, person: str) -> tuple[RecordedVote, ...]:
        """Return every vote that was recorded on a person's behalf."""
        return self._all(RecordedVote, _SELECT_RECORDED_FOR, person=person)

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

    def add_proposal(self, proposal: Proposal) -> None:
        self._add(proposal)

    def proposal(self, proposal: str) -> Proposal | None:
        return self._find(Proposal, proposal)

    def proposal_behind(self, decision: str) -> Proposal | None:
        """Return the member's proposal for which this vote was started, if there was one."""
        return self._one(Proposal, _SELECT_PROPOSAL_BY_DECISION, decision=decision)

    def proposals_open(self, body: str) -> tuple[Proposal, ...]:
        """Return a body's unanswered proposals, oldest first."""
        return self._all(Proposal, _SELECT_OPEN_PROPOSALS, body=body)

    def update_proposal(self, proposal: str, **changes: Any) -> None:
        """Update fields of a proposal, to record the response to it."""
        self._update(Proposal, proposal, **changes)

    def add_guidance(self, guidance: Guidance) -> None:
        self._add(guidance)

    def guidance(self, body: str) -> tuple[Guidance, ...]:
        """Return all the guidance that a body has ever entered, oldest first."""
        return self._all(Guidance, _SELECT_GUIDANCE, body=body)

    def decision_of_card(self, channel: str, ts: str) -> str | None:
        """Return the ID of the decision whose card is this Slack message, or None if the message is not a card."""
        row = self._link.row(_SELECT_CARD, team=self.team, channel=channel, ts=ts)
        return None if row is None else str(row[0])
