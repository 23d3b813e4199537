"""Find results that releases before 0.3.0 counted by the wrong rule, or let the wrong person decide."""

from __future__ import annotations

import json
from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import datetime
from enum import Enum, auto
from functools import lru_cache

from bot.rules.engine.decide import judge_votes
from bot.rules.facts.record import Channel
from bot.rules.terms.parts import Terms
from bot.rules.terms.reading import read_terms
from bot.services.common.cover import is_in_force
from bot.services.matters.interests import get_interest_id
from bot.services.people.places import as_written
from bot.services.record.presence_denials import ratified_since
from bot.services.record.ratification_votes import judged_there
from bot.services.record.rules_input import build_record, load_facts
from storage.facts import Act, Decision, DecisionState, StepKind
from storage.transaction import Transaction


class Doubt(Enum):
    RATIFIED_BY_TOO_FEW = auto()
    DEPUTY_ENDED_TIE = auto()
    MAJORITY_OF_VOTERS = auto()
    RULER_RULED_OUT = auto()
    WITHDRAWN_BY_LEAVER = auto()


@dataclass(frozen=True, slots=True, kw_only=True)
class DoubtfulResultsQuery:
    act: Act
    body: str


@dataclass(frozen=True, slots=True, kw_only=True)
class DoubtfulResult:
    ref: str
    state: DecisionState
    doubt: Doubt
    name: str
    """The name of the person who should not have acted, or empty if the fault was in the count."""


def list_doubtful_results(tx: Transaction, query: DoubtfulResultsQuery) -> tuple[DoubtfulResult, ...]:
    """List a committee's decisions that one of these faults could have changed, oldest first."""
    leavers, results = dict(_list_withdrawals_by_leavers(tx, query.body)), []
    for decision in filter(None, map(tx.decision, reversed(tx.decision_ids(query.body)))):
        doubts = [] if decision.state is DecisionState.WITHDRAWN else list(_list_doubts(tx, decision))
        if decision.id in leavers:
            doubts.append((Doubt.WITHDRAWN_BY_LEAVER, leavers[decision.id]))
        for doubt, person in dict.fromkeys(doubts):
            name = known.name if (known := tx.person(person)) else person
            results.append(DoubtfulResult(ref=decision.ref, state=decision.state, doubt=doubt, name=name))
    return tuple(results)


def _list_doubts(tx: Transaction, decision: Decision) -> Iterator[tuple[Doubt, str]]:
    if _was_ratified_by_too_few(tx, decision):
        yield Doubt.RATIFIED_BY_TOO_FEW, ""
    if _depends_on_majority_of_voters(tx, decision):
        yield Doubt.MAJORITY_OF_VOTERS, ""
    if deputy := _find_deputy_who_ended_tie(tx, decision):
        yield Doubt.DEPUTY_ENDED_TIE, deputy
    yield from ((Doubt.RULER_RULED_OUT, ruler) for ruler in _list_ruled_out_rulers(tx, decision))


def _was_ratified_by_too_few(tx: Transaction, decision: Decision) -> bool:
    answer = ratified_since(tx, decision)
    if answer is None or answer.vote is None or not (answer.ratified and answer.vote.voted):
        return False
    return not judged_there(tx, decision, replace(answer.vote, needs_majority=True), ratified=True).met


def _depends_on_majority_of_voters(tx: Transaction, decision: Decision) -> bool:
    """Return whether a cluster's majority for meetings decided this vote between them, or still could."""
    terms = tx.terms(decision.terms)
    corrected = _read_with_majority_of_members(terms) if decision.channel is Channel.REMOTE else None
    if corrected is None:
        return False
    if decision.state is DecisionState.OPEN:
        used, right = (version.decision_class(decision.judged_as).vote.condition for version in (terms, corrected))
        return used != right
    record = build_record(load_facts(tx, decision))
    return judge_votes(terms, record).result is not judge_votes(corrected, record).result


@lru_cache(maxsize=16)
def _read_with_majority_of_members(terms: Terms) -> Terms | None:
    data, fill = as_written(terms)
    is_affected = terms.id == "cluster" and fill.get("majority_of") == "votes"
    return read_terms(data, {**fill, "majority_of": "members"}) if is_affected else None


def _find_deputy_who_ended_tie(tx: Transaction, decision: Decision) -> str | None:
    """Return the deputy who gave or declined the casting vote although an office holder was free to chair."""
    kinds = (StepKind.CASTING, StepKind.CASTING_DECLINED)
    step = next((step for step in tx.steps(decision.id) if step.kind in kinds), None)
    if step is None:
        return None
    facts = load_facts(tx, decision)
    if facts.room is None or step.seat not in facts.room.sent or facts.room.there[step.seat] != step.person:
        return None
    in_person = facts.room.present(facts.holders) - facts.recused
    return None if in_person.isdisjoint(tx.terms_on(decision).may_preside) else step.person


def _list_ruled_out_rulers(tx: Transaction, decision: Decision) -> Iterator[str]:
    """Yield whoever gave a ruling that applied to the decision while they were ruled out of its matter themselves."""
    entries = tx.matter_conflicts(decision.matter)
    if not entries:
        return
    declarers = {get_interest_id(entry): entry.declared_by for entry in entries}
    history = {(entry.ruled_at, get_interest_id(entry), entry.ruled_by, entry.ruling) for entry in entries}
    given = (row for row in tx.matter_rulings(decision.matter) if row.interest in declarers)
    history |= {(row.ruled_at, row.interest, row.ruled_by, row.ruling) for row in given}
    rulings = sorted((at, interest, by, ruling) for at, interest, by, ruling in history if at and by and ruling)
    applied = {(conflict.ruled_by, conflict.declared_by) for conflict in tx.conflicts(decision.id)}
    if (answer := tx.ratification(decision.id)) is not None:
        applied |= {
            (by, declarers[interest]) for at, interest, by, _ in rulings if decision.opened_at < at <= answer.at
        }
    recusing: dict[str, bool] = {}
    for _, interest, by, ruling in rulings:
        is_ruled_out = any(recuses and declarers[own] == by for own, recuses in recusing.items())
        if is_ruled_out and by != declarers[interest] and (by, declarers[interest]) in applied:
            yield by
        recusing[interest] = ruling.recuses


def _list_withdrawals_by_leavers(tx: Transaction, body: str) -> Iterator[tuple[str, str]]:
    """Yield each (decision, person). Only the audit log says who withdrew a decision."""
    for event in tx.audit(body) if tx.decisions(body=body, state=DecisionState.WITHDRAWN, limit=1) else ():
        if event.type == "slack:decision:withdrawn":
            entry = json.loads(event.bytes)
            if _had_left(tx, body, entry["actor"]["user"], event.at):
                yield entry["data"]["decision"], entry["actor"]["user"]


def _had_left(tx: Transaction, body: str, person: str, at: datetime) -> bool:
    ends = [post.ended_at for post in tx.appointments(body) if post.person == person and post.entered_at <= at]
    if not ends or any(end is None or at <= end for end in ends):
        return False
    held = (cover for cover in tx.mandates_ever(body) if cover.person == person and is_in_force(cover, at))
    return not any(cover.given_at <= at <= (cover.ended_at or at) for cover in held)
