"""Explain a decision's outcome, and verify stored outcomes against the facts and the audit log."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any

from bot.rules.facts.findings import Outcome
from bot.rules.facts.record import Choice
from bot.rules.terms.parts import Terms
from bot.services.bodies.erasure import ERASED
from bot.services.briefs.decision import DecisionBrief
from bot.services.briefs.decision_for_reader import brief_of
from bot.services.corrections.ratifications import VOIDED
from bot.services.decisions import spending_flags
from bot.services.decisions.casting_vote import CASTING_EVENTS
from bot.services.decisions.closing import RECOUNTED, STRUCK_OUT, check_early_close
from bot.services.decisions.editing import EXTENDED, RETITLED
from bot.services.decisions.late_departures import BALLOT_COPIED, DEPARTURES_CHANGED
from bot.services.decisions.opening import electorate_digest, text_digest
from bot.services.participants.viewers import find_visible_decision
from bot.services.results.facts import STAND_IN_CHANGED, DecisionFacts
from bot.services.results.outcomes import outcome_at_close, outcome_now
from bot.services.results.periods import TIME_GIVEN
from bot.services.results.ratification_votes import judged_there, on_record
from bot.services.results.rules_input import load_facts
from bot.services.results.withdrawals import WITHDRAWN
from bot.services.shared_writes.confirmations import ENTRY_EVENTS, HOLD_LIFTED, read_logged_vote
from bot.services.shared_writes.restored_bodies import DEADLINE_MOVED
from bot.services.votes.show_of_hands import COUNT_RECORDED, describe_count
from storage.facts import Act, CastBallotFact, Decision, DecisionState, StepKind
from storage.facts.departures import map_reseated
from storage.facts.stating import StoredCount
from storage.proof.going_through import GoingThrough
from storage.queries.audit import verify_chain
from storage.transaction import Transaction

CAST = frozenset({"slack:ballot:cast", "slack:ballot:recorded"})
OPENED = "slack:decision:opened"
CLOSED = "clock:decision:closed"
UNOPPOSED = "clock:veto:lapsed"
MONEY = frozenset({"slack:money:said", "slack:money:taken-back"})
RATIFIED = {"slack:ratification:recorded": False, "slack:ratification:awaits-ruling": True}
"""The events for a meeting's answer on ratification, each with whether it waited for a ruling."""
SIGNED = frozenset({"slack:signature:given", "slack:signature:declined"})


@dataclass(frozen=True, slots=True, kw_only=True)
class ExplainQuery:
    """A request to explain a decision, by reference (`cluster-2026-3`) or ID. No `reader` means everyone."""

    act: Act
    ref_or_id: str
    reader: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class VerifyQuery:
    """A request to verify one body, by key or ID, or every body in the workspace if `body` is None."""

    act: Act
    body: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class VerifyReport:
    """The result of checking the audit log and replaying every outcome. `problems` is empty if all agree.

    `earlier` counts the decisions imported from before a body used Quorate, which cannot be recounted.
    """

    bodies: int
    events: int
    decisions: int
    problems: tuple[str, ...]
    earlier: int = 0
    adopted_rows: int = 0
    """Rows from before an upgrade, which are checked against how they stood after it."""
    unchecked_rows: int = 0
    """Rows from before an upgrade, which the log does not cover yet."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Explanation:
    """A decision with its outcome as announced and as replayed from the database."""

    brief: DecisionBrief
    outcome: Outcome | None
    announced_equals_replay: bool


def explain(tx: Transaction, query: ExplainQuery) -> Explanation | None:
    """Return a decision's current outcome and whether a replay matches the announced one. None if not visible."""
    decision = find_visible_decision(tx, query.ref_or_id, query.act.person)
    if decision is None:
        return None
    facts = load_facts(tx, decision)
    same = decision.state is not DecisionState.CLOSED or outcome_at_close(tx, facts) == decision.outcome
    return Explanation(
        brief=brief_of(tx, decision, query.reader, tx.now()),
        outcome=outcome_now(tx, facts),
        announced_equals_replay=same,
    )


def verify(tx: Transaction, query: VerifyQuery) -> VerifyReport:
    """Check each body's audit log, compare the tables with it, and replay every outcome from the stored facts.

    This cannot detect a log that was replaced together with the whole database. That needs an external witness.
    """
    named = query.body
    bodies = [body for body in tx.bodies() if named is None or named in (body.id, body.key)]
    problems = [f"{named}: no such body"] if named is not None and not bodies else []
    problems += _check_workspace(tx) if named is None else []
    events = decisions = 0
    for body in bodies:
        size, leaf = tx.audit_head(body.id)
        through = GoingThrough(tx, body.id)
        breaks = verify_chain(through.log(), origin=tx.origin(body.id), size=size, leaf=leaf)
        problems += [f"{body.key}: {problem}" for problem in breaks or tx.checkpoint_problems(body.id)]
        events += through.events
        idents = tx.decision_ids(body.id)
        decisions += len(idents)
        for ident in (*idents, *(motion.id for motion in tx.removed_motions(body.id))):
            problems += _check_decision(tx, ident, through.about(ident))
    earlier = sum(len(tx.earlier_decisions(body.id)) for body in bodies)
    report = VerifyReport(
        bodies=len(bodies), events=events, decisions=decisions, problems=tuple(problems), earlier=earlier
    )
    if named is not None and not bodies:
        return report
    tables = tx.compare_with_log(None if named is None else bodies[0].id)
    problems += [f"{tx.team}: {problem}" for problem in tables.problems]
    return replace(report, problems=tuple(problems), adopted_rows=tables.adopted, unchecked_rows=tables.waiting)


def _check_decision(tx: Transaction, ident: str, events: list[Mapping[str, Any]]) -> list[str]:
    """List a decision's problems. Altered rows can make it impossible to load, which is reported as one too."""
    name, problems = ident, list[str]()
    try:
        if (decision := tx.decision(ident)) is not None:
            name = decision.ref
            problems.extend(_find_problems(tx, decision, events))
    except (LookupError, ValueError, TypeError) as error:
        problems.append(f"it cannot be counted again ({type(error).__name__})")
    return [f"{name}: {problem}" for problem in problems]


def _check_workspace(tx: Transaction) -> list[str]:
    """List the problems with the workspace's own audit log, and with the free texts that the logs refer to."""
    size, leaf = tx.audit_head("")
    breaks = verify_chain(tx.audit(""), origin=tx.origin(""), size=size, leaf=leaf)
    problems = [f"{tx.team}: {problem}" for problem in breaks]
    if altered := tx.altered_texts():
        problems.append(f"{tx.team}: free texts that are not what the log stands for: {altered}")
    return problems


def _find_problems(tx: Transaction, decision: Decision, events: list[Mapping[str, Any]]) -> Iterator[str]:
    """Yield every inconsistency between a decision, its stored facts and its audit events."""
    facts = load_facts(tx, decision)
    if text_digest(decision) != decision.text_sha and not any(event["type"].endswith(ERASED) for event in events):
        yield "its words are not those that were frozen"
    yield from _check_titles(tx, decision, events)
    yield from _check_extension(decision, events)
    yield from _check_stand_in(decision, events)
    yield from _check_departures(facts, events)
    if electorate_digest(tx.frozen_electorate(decision.id)) != decision.electorate_sha:
        yield "its electorate is not the one that was frozen"
    yield from _check_ballots(tx, decision, events)
    yield from _check_counts(tx, decision, [event["data"] for event in events if event["type"] == COUNT_RECORDED])
    if not decision.rescinds:
        yield from _check_money(tx, facts, _list_money_entries(events))
    else:
        yield from _check_rescission(decision, [event["data"] for event in events if event["type"] == OPENED])
    closings = [event for event in events if event["type"] == CLOSED]
    recounts = [event for event in events if event["type"] == RECOUNTED]
    if decision.state is not DecisionState.CLOSED:
        if closings and all(event["type"] != STRUCK_OUT for event in events):
            yield "the log closes it, the database does not"
        return
    if len(closings) != 1:
        yield f"the log closes it {len(closings)} times"
    yield from _check_outcome(tx, facts, recounts[-1:] or closings)
    yield from _check_steps(facts, events, CASTING_EVENTS, "its casting vote is not what the log says")
    yield from _check_steps(facts, _drop_lifted(events), ENTRY_EVENTS, "its confirmation is not what the log says")
    reworded = [index for index, event in enumerate(events) if event["type"] == RECOUNTED and "text" in event["data"]]
    since = events[reworded[-1] :] if reworded else events  # New words need a new signature.
    yield from _check_signature(tx, decision, [event["data"] for event in since if event["type"] in SIGNED])
    if (decision.unopposed_at is not None) is not any(event["type"] == UNOPPOSED for event in since):
        yield "whether the time for a veto has passed is not what the log says"
    withdrawals = [event["data"]["by"] for event in events if event["type"] == WITHDRAWN]
    if withdrawals != ([] if decision.withdrawn_at is None else [decision.withdrawn_by]):
        yield "its withdrawal is not what the log says"
    yield from _check_ratification(tx, facts, _list_ratification_events(events))


def _drop_lifted(events: list[Mapping[str, Any]]) -> list[Mapping[str, Any]]:
    """Leave out each hold that was lifted when a slip was put right."""
    last = max((index for index, event in enumerate(events) if event["type"] == HOLD_LIFTED), default=0)
    return [event for event in events[:last] if event["type"] != ENTRY_EVENTS[StepKind.TO_CONFIRM]] + events[last:]


def _check_extension(decision: Decision, events: list[Mapping[str, Any]]) -> Iterator[str]:
    """A deadline is never brought forward, so it is at least the one that was logged."""
    logged = [event["data"] for event in events if event["type"] == EXTENDED]
    is_kept = all(
        decision.closes_at and decision.closes_at >= datetime.fromisoformat(data["closes_at"]) for data in logged
    )
    if [data["by"] for data in logged] != [*filter(None, [decision.chair_extended_by])] or not is_kept:
        yield "its extension is not what the log says"


def _check_stand_in(decision: Decision, events: list[Mapping[str, Any]]) -> Iterator[str]:
    logged = [event["data"] for event in events if event["type"] == STAND_IN_CHANGED]
    latest = logged[-1] if logged else {}
    if (latest.get("person"), latest.get("of_seat")) != (decision.stand_in, decision.stand_in_seat):
        yield "its stand-in for the Chair is not what the log says"


def _check_departures(facts: DecisionFacts, events: list[Mapping[str, Any]]) -> Iterator[str]:
    logged = [event["data"] for event in events if event["type"] == DEPARTURES_CHANGED]
    people, seats = (logged[-1]["people"], logged[-1]["seats"]) if logged else ([], {})
    if (people, seats) != ([row.person for row in facts.departures], map_reseated(facts.departures)):
        yield "its late departures are not what the log says"


def _check_titles(tx: Transaction, decision: Decision, events: list[Mapping[str, Any]]) -> Iterator[str]:
    logged = [tx.text_of(event["data"]["title"]) for event in events if event["type"] == RETITLED]
    if list(decision.titles[1:]) != logged and not any(event["type"].endswith(ERASED) for event in events):
        yield "its title is not what the log says"


def _list_ratification_events(events: list[Mapping[str, Any]]) -> list[Mapping[str, Any]]:
    """List the meetings' answers, apart from those that a correction has voided."""
    answers: list[Mapping[str, Any]] = []
    for event in events:
        if event["type"] == VOIDED:
            answers = [answer for answer in answers if answer["data"]["meeting"] != event["data"]["meeting"]]
        answers += [event] if event["type"] in RATIFIED else []
    return answers


def _list_money_entries(events: list[Mapping[str, Any]]) -> list[Mapping[str, Any]]:
    """List what the log says about committing money. If the deadline has moved since, use the new one."""
    entries: list[Mapping[str, Any]] = []
    for event in events:
        if event["type"] in MONEY:
            entries.append(event["data"])
        elif entries and event["type"] in (DEADLINE_MOVED, EXTENDED, TIME_GIVEN) and "closes_at" in event["data"]:
            entries[-1] = {**entries[-1], "closes_at": event["data"]["closes_at"]}
    return entries


def _check_money(tx: Transaction, facts: DecisionFacts, logged: list[Mapping[str, Any]]) -> Iterator[str]:
    """Check that the spending statements, class and deadline match the log and follow from the terms."""
    decision = facts.decision
    words = tx.money_words(decision.id)
    claims = [(data.get("seat"), data.get("person"), data.get("commits", True)) for data in logged]
    now = spending_flags.on_record(decision, words[-1]) if words else {}
    if words and decision.extended_at is not None and decision.extended_at > words[-1].at:
        del now["closes_at"]  # The deadline was later extended for lack of a quorum.
    if claims != [(word.seat, word.person, word.commits) for word in words] or any(
        logged[-1].get(name) != now[name] for name in now
    ):
        yield "what is said to commit money is not what the log says"
    if bool(decision.is_out_of_order) != bool(logged and logged[-1].get("out_of_order")):
        yield "whether it could start as spending is not what the log says"
    kind = spending_flags.find_reported_class(tx.terms_on(decision), decision, words[-1]) if words else None
    judged = kind.id if kind and words[-1].commits else decision.decision_class
    if decision.money_class != (judged if words else None):
        yield "the class that judges it does not follow from its terms and the log"


def _check_rescission(decision: Decision, openings: list[Mapping[str, Any]]) -> Iterator[str]:
    """Check the report of spending that a rescission took from the original when it opened."""
    reports = [data.get("report", {}) for data in openings]
    if [(row.get("class"), row.get("amount_pence")) for row in reports] != [
        (decision.money_class, decision.reported_pence)
    ]:
        yield "the class that judges it is not what the log says"


def _check_counts(tx: Transaction, decision: Decision, logged: list[Mapping[str, Any]]) -> Iterator[str]:
    stored = [describe_count(count) for count in tx.all(StoredCount, decision=decision.id)]
    if len(stored) != len(logged) or any(
        not row.items() <= data.items() for row, data in zip(stored, logged, strict=True)
    ):
        yield "its count without names is not what the log says"


def _check_outcome(tx: Transaction, facts: DecisionFacts, closings: list[Mapping[str, Any]]) -> Iterator[str]:
    decision = facts.decision
    if not _is_closed_in_time(tx.terms_on(decision), facts):
        yield "it was not closed as of its deadline"
    if outcome_at_close(tx, facts) != decision.outcome:
        yield "its outcome does not follow from its terms and record"
    for event in closings:
        data = event["data"]
        if decision.outcome is not None and data["result"] != decision.outcome.result:
            yield "the log announces another result"
        if data["ballots"] != sorted(ballot.id for ballot in facts.ballots):
            yield "the log counts other ballots"


def _check_steps(
    facts: DecisionFacts, events: list[Mapping[str, Any]], types: Mapping[StepKind, str], problem: str
) -> Iterator[str]:
    """Check that the steps of some kinds are stored as they were logged. `types` has each kind's event."""
    stored = {(types[step.kind], step.seat, step.choice) for step in facts.steps if step.kind in types}
    logged = {
        (event["type"], event["data"]["seat"], event["data"].get("choice"))
        for event in events
        if event["type"] in types.values()
    }
    if stored != logged:
        yield problem


def _check_signature(tx: Transaction, decision: Decision, logged: list[Mapping[str, Any]]) -> Iterator[str]:
    """Check that the signatory's latest answer matches the log."""
    stored = tx.signature(decision.id)
    expected = (logged[-1]["person"], logged[-1]["signed"]) if logged else None
    if expected != (None if stored is None else (stored.person, stored.signed)):
        yield "its signature is not what the log says"


def _check_ratification(tx: Transaction, facts: DecisionFacts, logged: list[Mapping[str, Any]]) -> Iterator[str]:
    """Check that the meeting's answer matches the log, and follows from its attendance and votes."""
    answer = facts.ratification
    entries = [(RATIFIED[event["type"]], event["data"]) for event in logged]
    expected = [(waits, data["meeting"], data["ratified"], read_logged_vote(tx, data)) for waits, data in entries]
    stored = tx.meeting_answers(facts.decision.id)
    if expected != [(row.waits, row.meeting, row.ratified, on_record(row.vote)) for row in stored]:
        yield "its ratification is not what the log says"
    if answer is None or answer.vote is None:
        return
    if not judged_there(tx, facts.decision, answer.vote, ratified=answer.ratified).met:
        yield "its ratification does not follow from who was at the meeting"


def _is_closed_in_time(terms: Terms, facts: DecisionFacts) -> bool:
    """Return whether a vote closed at its deadline, early as the terms allow, or at any time in a meeting."""
    closed, deadline = facts.decision.closed_at, facts.decision.closes_at
    if deadline is None and facts.room is not None:
        return closed is not None
    if closed is None or deadline is None or closed >= deadline:
        return closed == deadline
    return check_early_close(terms, facts, closed).met is True


def _read_choice(tx: Transaction, logged: str) -> str | None:
    """Return the choice that an event refers to. Early releases logged the choice as plain text."""
    return logged if logged in set(Choice) else tx.text_of(logged)


def _has_logged_voter_and_reason(tx: Transaction, ballot: CastBallotFact, event: Mapping[str, Any]) -> bool:
    """Compare who voted, and why, with the event. Earlier releases did not log the reason for a recorded vote."""
    data, is_own_vote = event["data"], event["type"] == "slack:ballot:cast"
    if ballot.cast_by != (event["actor"]["user"] if is_own_vote else data.get("of", ballot.cast_by)):
        return False
    if data.get("reason"):
        return tx.text_of(data["reason"]) in (ballot.reason, None)  # None: it was erased.
    return not ballot.reason or not (is_own_vote or "reason" in data)


def _map_logged_ballots(events: list[Mapping[str, Any]]) -> dict[str, Mapping[str, Any]]:
    """Return the event that cast each ballot. A copy has its original's, with its own seat."""
    logged = {str(event["data"]["ballot"]): event for event in events if event["type"] in CAST}
    for copy in (event["data"] for event in events if event["type"] == BALLOT_COPIED):
        if (original := logged.get(copy["original"])) is not None:
            logged[copy["ballot"]] = {**original, "data": {**original["data"], "seat": copy["seat"]}}
    return logged


def _check_ballots(tx: Transaction, decision: Decision, events: list[Mapping[str, Any]]) -> Iterator[str]:
    """Check that stored and logged ballots match, and that each one counts, was replaced or was voided."""
    stored = {ballot.id: ballot for ballot in tx.ballots(decision.id, live_only=False)}
    logged = _map_logged_ballots(events)
    for ident in sorted(stored.keys() - logged.keys()):
        yield f"ballot {ident} is not in the log"
    for ident in sorted(logged.keys() - stored.keys()):
        yield f"ballot {ident} is in the log alone"
    for ident in sorted(stored.keys() & logged.keys()):
        ballot, data = stored[ident], logged[ident]["data"]
        expected = (
            data.get("seat", data.get("of_seat")),
            _read_choice(tx, data["choice"]),
            data.get("capacity", "self"),
            logged[ident]["type"] == "slack:ballot:cast" and logged[ident]["via"].get("door") == "web",
        )
        if expected != (ballot.seat, ballot.choice.value, ballot.capacity.value, ballot.on_web):
            yield f"ballot {ident} is not what the log says"
        if not _has_logged_voter_and_reason(tx, ballot, logged[ident]):
            yield f"the voter or the reason of ballot {ident} is not what the log says"
        if decision.closes_at is not None and ballot.cast_at >= decision.closes_at:
            yield f"ballot {ident} was cast after the deadline"
        if ballot.live != (not ballot.ended):
            yield f"ballot {ident} neither counts nor says why not"
    if len({b.seat for b in stored.values() if b.live}) != sum(b.live for b in stored.values()):
        yield "two ballots of one seat count"
