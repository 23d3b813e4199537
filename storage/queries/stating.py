"""What is said on a decision besides ballots, the chair's steps on it, and votes taken down."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from sqlalchemy import bindparam, select, text, union_all, update

from storage import tables as t
from storage.database.connection import Prepared
from storage.facts.guidance import Guidance
from storage.facts.proposals import Proposal
from storage.facts.stating import MoneyWord, RecordedVote, Statement, Step
from storage.queries.row_mapper import RowMapper
from storage.queries.scope import TransactionScope

STATEMENTS = RowMapper(Statement, t.Statements)
STEPS = RowMapper(Step, t.Steps, by="decision")
RECORDED = RowMapper(RecordedVote, t.RecordedVotes, by="ballot")
MONEY = RowMapper(MoneyWord, t.MoneyWords)
PROPOSALS, GUIDANCE = RowMapper(Proposal, t.Proposals), RowMapper(Guidance, t.Guidances)
_m = MONEY.table.c
_s, _p, _r = STATEMENTS.table.c, STEPS.table.c, RECORDED.table.c
_outbox = t.table_of(t.Outbox)

_of_decision = STATEMENTS.select().where(_s.decision == bindparam("decision"))
_ALL = Prepared(_of_decision.order_by(_s.number))
_STANDING = Prepared(_of_decision.where(text("ended = ''")).order_by(_s.number))
_decisions, _ballots = t.table_of(t.Decisions), t.table_of(t.Ballots)
_ANSWERED = Prepared(
    union_all(
        *(
            select(one.c.decision, one.c.seat)
            .join(_decisions, (_decisions.c.team == one.c.team) & (_decisions.c.id == one.c.decision))
            .where(one.c.team == bindparam("team"), _decisions.c.body == bindparam("body"), text(counts))
            for one, counts in (
                (_ballots, "live"),
                (STATEMENTS.table, "ended = '' AND kind IN ('agree', 'concern', 'block')"),
            )
        )
    )
)
_STEPS = Prepared(STEPS.select().where(_p.decision == bindparam("decision")).order_by(_p.at))
_MONEY = Prepared(MONEY.select().where(_m.decision == bindparam("decision")).order_by(_m.number))
_RECORDED = Prepared(RECORDED.select().where(_r.decision == bindparam("decision")).order_by(_r.at, _r.ballot))
_RECORDED_FOR = Prepared(RECORDED.select().where(_r.person == bindparam("person")).order_by(_r.at, _r.ballot))
_OBJECT = Prepared(
    update(RECORDED.table)
    .where(
        _r.team == bindparam("by_team"), _r.decision == bindparam("by_decision"), _r.ballot == bindparam("by_ballot")
    )
    .values(objected_at=bindparam("objected_at"), objection=bindparam("objection"))
)
_WITHDRAW = Prepared(
    update(RECORDED.table)
    .where(
        _r.team == bindparam("by_team"), _r.decision == bindparam("by_decision"), _r.ballot == bindparam("by_ballot")
    )
    .values(withdrawn_at=bindparam("withdrawn_at"))
)
_CARD_AT = Prepared(
    select(_outbox.c.decision).where(
        _outbox.c.team == bindparam("team"),
        _outbox.c.sent_channel == bindparam("channel"),
        _outbox.c.sent_ts == bindparam("ts"),
        text("kind = 'card'"),
    )
)

_GUIDANCE = Prepared(
    GUIDANCE.select().where(GUIDANCE.table.c.body == bindparam("body")).order_by(GUIDANCE.table.c.number)
)
_STARTED_AS = Prepared(PROPOSALS.select().where(PROPOSALS.table.c.decision == bindparam("decision")))
_PROPOSED = Prepared(
    PROPOSALS.select()
    .where(PROPOSALS.table.c.body == bindparam("body"), text("answered_at IS NULL"))
    .order_by(PROPOSALS.table.c.proposed_at, PROPOSALS.table.c.id)
)


class StatementQueries(TransactionScope):
    """The part of a transaction that knows statements, steps and recorded votes."""

    def add_statement(self, statement: Statement) -> None:
        """One of a kind stands for a seat (a position: for an organisation): end the one before first."""
        self._add(STATEMENTS, statement)

    def statement(self, statement: str) -> Statement | None:
        return self._find(STATEMENTS, statement)

    def statements(self, decision: str, *, standing_only: bool = True) -> tuple[Statement, ...]:
        """In the order in which they were made."""
        return self._all(STATEMENTS, _STANDING if standing_only else _ALL, decision=decision)

    def answered_in(self, body: str) -> frozenset[tuple[str, str]]:
        """Decision and seat of every vote, and of every answer where agreement was sought, that stands in a body."""
        return frozenset((one, seat) for one, seat in self._link.rows(_ANSWERED, team=self.team, body=body))

    def end_statement(self, statement: str, why: str) -> None:
        STATEMENTS.update(self._link, self.team, statement, {"ended": why})

    def add_step(self, step: Step) -> None:
        """One of a kind on a decision, and for good."""
        self._add(STEPS, step)

    def steps(self, decision: str) -> tuple[Step, ...]:
        return self._all(STEPS, _STEPS, decision=decision)

    def add_money_word(self, word: MoneyWord) -> None:
        self._add(MONEY, word)

    def money_words(self, decision: str) -> tuple[MoneyWord, ...]:
        """Whether it commits money, as people have said, in the order in which they did."""
        return self._all(MONEY, _MONEY, decision=decision)

    def add_recorded_vote(self, vote: RecordedVote) -> None:
        """How the ballot of this reference came to be; the ballot itself is added first."""
        self._add(RECORDED, vote)

    def recorded_votes(self, decision: str) -> tuple[RecordedVote, ...]:
        return self._all(RECORDED, _RECORDED, decision=decision)

    def recorded_for(self, person: str) -> tuple[RecordedVote, ...]:
        """Every vote that was taken down for somebody."""
        return self._all(RECORDED, _RECORDED_FOR, person=person)

    def object_to_recorded(self, decision: str, ballot: str, at: datetime, words: str) -> None:
        """Keep that the member objected; the ballot is made void apart from this."""
        found = {"by_decision": decision, "by_ballot": ballot}
        self._link.change(_OBJECT, by_team=self.team, **found, objected_at=at, objection=words)

    def withdraw_objection(self, decision: str, ballot: str, at: datetime) -> None:
        """Keep that the member takes the objection back, once and for good."""
        self._link.change(_WITHDRAW, by_team=self.team, by_decision=decision, by_ballot=ballot, withdrawn_at=at)

    def add_proposal(self, proposal: Proposal) -> None:
        self._add(PROPOSALS, proposal)

    def proposal(self, proposal: str) -> Proposal | None:
        return self._find(PROPOSALS, proposal)

    def proposal_behind(self, decision: str) -> Proposal | None:
        """Return the member's proposal for which this vote was started, if there was one."""
        return self._one(PROPOSALS, _STARTED_AS, decision=decision)

    def proposals_open(self, body: str) -> tuple[Proposal, ...]:
        """What was proposed and not answered, the earliest first."""
        return self._all(PROPOSALS, _PROPOSED, body=body)

    def update_proposal(self, proposal: str, **changes: Any) -> None:
        """Keep the answer."""
        PROPOSALS.update(self._link, self.team, proposal, changes)

    def add_guidance(self, guidance: Guidance) -> None:
        self._add(GUIDANCE, guidance)

    def guidance(self, body: str) -> tuple[Guidance, ...]:
        """All that a body ever entered, in its order."""
        return self._all(GUIDANCE, _GUIDANCE, body=body)

    def decision_of_card(self, channel: str, ts: str) -> str | None:
        """The decision whose card is the message at this place; None where there is none."""
        row = self._link.row(_CARD_AT, team=self.team, channel=channel, ts=ts)
        return None if row is None else str(row[0])
