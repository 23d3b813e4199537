"""A small body, a decision and simplified services, for tests of the storage layer."""

from dataclasses import dataclass, replace
from datetime import UTC, datetime
from typing import Any

from bot.rules.facts.findings import Finding, Outcome, Refusal, Result
from bot.rules.facts.record import Capacity, Channel, Choice
from storage.facts import Act, Body, CastBallotFact, Decision, DecisionState, Elector, Person
from storage.queries.inbox import service_result
from storage.transaction import Transaction

TEAM, BODY, DECISION = "T1", "B000000001", "D000000001"
SEATS = tuple(f"m{n}" for n in range(20))
AT = datetime(2026, 11, 22, 9, 30, 0, 123456, tzinfo=UTC)
FAR = datetime(2999, 1, 1, tzinfo=UTC)
TERMS = {"name": "Small cluster", "clauses": {"1": "words"}}


def act(person: str = "U0", request: str = "", team: str = TEAM, **more: str) -> Act:
    return Act(team=team, person=person, request=request, via="test", **more)


@dataclass(frozen=True, slots=True, kw_only=True)
class Do:
    act: Act
    what: Any = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Cast:
    act: Act
    seat: str
    choice: Choice = Choice.FOR
    decision: str = DECISION


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class BallotIn:
    ballot: str
    seat: str
    choice: Choice
    replaced: Choice | None
    live: bool


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ClosedWith:
    votes: int
    first: bool


def found_body(tx: Transaction, _: Do) -> None:
    sha = tx.put_terms(TERMS, {"lead": "U0"})
    tx.add(Body(team=tx.team, id=BODY, key="cluster", name="Cluster", channel="C1", terms=sha))
    for n, seat in enumerate(SEATS):
        tx.put_person(Person(team=tx.team, id=f"U{n}", name=f"Person {n}"))
        tx.appoint(BODY, seat, f"U{n}")


def decision(tx: Transaction, **changes: Any) -> Decision:
    body = tx.body(BODY)
    assert body
    opened = Decision(
        team=tx.team,
        id=DECISION,
        ref=tx.next_ref(BODY, 2026),
        body=BODY,
        title="Buy a van",
        text="That we buy a van.",
        decision_class="financial",
        channel=Channel.REMOTE,
        opened_by="U0",
        opened_at=tx.now(),
        terms=body.terms,
        text_sha="0" * 64,
        electorate_sha="0" * 64,
        amount_pence=123_450,
        closes_at=FAR,
    )
    return replace(opened, **changes)


def open_decision(tx: Transaction, do: Do) -> None:
    opened = decision(tx, **(do.what or {}))
    tx.add_decision(opened, tuple(Elector(seat=s, person=p) for s, p in tx.holders(BODY).items()))
    tx.log(BODY, "slack:decision:opened", {"ref": opened.ref}, opened.id)


def ballot(tx: Transaction, seat: str, by: str, **changes: Any) -> CastBallotFact:
    cast = CastBallotFact(
        team=tx.team,
        id=tx.new_ballot_ref(),
        decision=DECISION,
        seat=seat,
        cast_by=by,
        capacity=Capacity.SELF,
        choice=Choice.FOR,
        cast_at=tx.now(),
    )
    return replace(cast, **changes)


def cast(tx: Transaction, vote: Cast) -> BallotIn | Refusal:
    """Cast a vote as the real service does: lock, check, store the ballot, log it and queue two messages."""
    locked = tx.lock_decision(vote.decision)
    assert locked
    now = tx.now()
    if locked.state is not DecisionState.OPEN or (locked.closes_at and now >= locked.closes_at):
        return Refusal(finding=Finding(code="closed", facts={"ref": locked.ref}))
    if vote.seat not in tx.elector_seats(locked.id, tx.act.person):
        return Refusal(finding=Finding(code="not-entitled"))
    previous = tx.live_ballot(locked.id, vote.seat)
    fresh = ballot(tx, vote.seat, tx.act.person, decision=locked.id, choice=vote.choice, cast_at=now)
    stored = tx.add_ballot(replace(fresh, action_ts=tx.act.action_ts))
    event = {"seat": vote.seat, "capacity": "self", "ballot": stored.id}
    tx.log(locked.body, "slack:ballot:cast", event, locked.id)
    tx.limit_redraws()
    tx.post("card", body=locked.body, to="C1", key=f"card:{locked.id}", decision=locked.id, share=True)
    receipt = {"ballot": stored.id}
    key = f"receipt:{locked.id}:{stored.id}"
    tx.post("receipt", body=locked.body, to=tx.act.person, key=key, decision=locked.id, data=receipt)
    replaced = previous.choice if previous else None
    return BallotIn(ballot=stored.id, seat=vote.seat, choice=vote.choice, replaced=replaced, live=stored.live)


def close(tx: Transaction, do: Do) -> ClosedWith:
    locked = tx.lock_decision(do.what or DECISION, exclusive=True)
    assert locked
    if locked.state is not DecisionState.OPEN:
        return ClosedWith(votes=-1, first=False)
    live = tx.ballots(locked.id)
    now = tx.now()
    outcome = Outcome(result=Result.CARRIED, votes_for=len(live))
    ended = {"state": DecisionState.CLOSED, "closed_at": now, "processed_at": now, "outcome": outcome}
    tx.update_decision(locked.id, **ended)
    tx.log(locked.body, "sweep:decision:closed", {"votes": len(live)}, locked.id)
    tx.post("result", body=locked.body, to="C1", key=f"result:{locked.id}", decision=locked.id)
    return ClosedWith(votes=len(live), first=True)


async def do(store, work):
    """Run `work(tx)` in a write transaction and return its result, which is not stored in the inbox."""
    out = []
    await store.run(lambda tx, _: out.append(work(tx)), Do(act=act()))
    return out[0]


async def ask(store, question):
    return await store.read(lambda tx, _: question(tx), Do(act=act()))
