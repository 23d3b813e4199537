"""Decide a record with no missing answers: build the roll, check the quorum, count the votes, apply later stages."""

from __future__ import annotations

from dataclasses import replace
from typing import NamedTuple

from bot.rules.conduct.actors import not_met
from bot.rules.conduct.periods import assent, too_early
from bot.rules.decision import stages
from bot.rules.decision.franchise import Roll, build_roll, build_sets
from bot.rules.decision.majority import Majority, evaluate_majority
from bot.rules.decision.money import combine_outcomes
from bot.rules.decision.people import check_recusal_limit, explain_participation
from bot.rules.decision.quorum import InForce, resolve_rules
from bot.rules.decision.quorum_of_votes import label_votes
from bot.rules.decision.rights import find_attending_only
from bot.rules.decision.tie import evaluate_tie, explain_unused_casting_vote
from bot.rules.decision.without_a_vote import decide_by_one_person, decide_planned, is_agreed_in_plan
from bot.rules.facts.findings import Fact, Finding, Outcome, Result
from bot.rules.facts.record import Channel, Choice, Record
from bot.rules.facts.sets import Sets
from bot.rules.terms.by_class import as_for
from bot.rules.terms.parts import DecisionClass, Terms

_Verdict = tuple[Result, tuple[Finding, ...]]
"""The group's result and its findings, before later stages such as ratification."""


class _Case(NamedTuple):
    """The intermediate values of one group decision."""

    terms: Terms
    record: Record
    kind: DecisionClass
    roll: Roll
    sets: Sets
    rules: InForce


def decide_certain(terms: Terms, record: Record) -> Outcome:
    """Return the outcome of a complete record with no missing answers. Outside the rules, call `decide` instead."""
    if record.opened_as:
        return _decide_under_both_classes(terms, record)
    if terms.told_apart:
        terms = as_for(terms, record.decision_class)
    decision_class = terms.decision_class(record.decision_class)
    if not decision_class.taken_in(record.channel):
        wrong_channel = Finding(
            code="class-not-here", clause=decision_class.clause, met=False, facts={"class": decision_class.id}
        )
        return Outcome(result=Result.INQUORATE, findings=(wrong_channel,))
    if record.rescinds:
        decision_class = replace(decision_class, ratification_only=False, needs_signature=False)
    if record.lacks_cost:
        decision_class = replace(decision_class, needs_signature=False)
    if record.channel is Channel.URGENT:
        return decide_by_one_person(terms, record, decision_class)

    roll = build_roll(terms, record, record.closes_at)
    if is_agreed_in_plan(terms, record, decision_class, roll):
        return decide_planned(terms, record, decision_class, roll)
    return _count(terms, record, decision_class, roll)


def _count(terms: Terms, record: Record, decision_class: DecisionClass, roll: Roll) -> Outcome:
    """Return the outcome of a vote, or of a search for consensus."""
    sets = build_sets(terms, roll)
    rules = resolve_rules(terms, decision_class, record, sets)
    quorum = rules.quorum

    silence = assent(decision_class, record.channel, record.edition) is not None
    majority = None
    if roll.is_consensus:
        quorum = label_votes(quorum, "consensus")
    else:
        majority = evaluate_majority(terms, rules.vote, sets, silence=silence, edition=record.edition)
    case = _Case(terms, record, decision_class, roll, sets, rules)
    result, reasons = _find_obstacle(case) or (
        _decide_by_consensus(case) if majority is None else _decide_by_vote(case, majority)
    )

    result, waiting, later_findings = _apply_later_stages(case, result)
    return Outcome(
        result=result,
        waiting_for=waiting,
        quorate=quorum.met if terms.channels[record.channel].allowed else False,
        present=quorum.present,
        quorum=quorum.needed,
        votes_for=terms.weight_of(sets["for"]),
        votes_against=terms.weight_of(sets["against"]),
        abstentions=terms.weight_of(sets["abstain"]),
        needed=None if majority is None else majority.needed,
        base=None if majority is None else majority.base,
        refused=roll.refused,
        findings=(
            *_explain_channel(terms, record, decision_class),
            *explain_participation(terms, record, roll),
            *quorum.findings,
            *reasons,
            *later_findings,
        ),
    )


def _apply_later_stages(case: _Case, result: Result) -> stages.Judged:
    """Apply what follows the group's result. Nothing follows a unanimous refusal."""
    terms, record, rules = case.terms, case.record, case.rules
    if result is Result.LOST and (refusal := stages.find_unanimous_refusal(terms, record, case.roll, rules.vote)):
        return result, frozenset(), (refusal,)
    return stages.apply_later_stages(terms, record, case.kind, result, ratify=rules.ratify)


def _decide_under_both_classes(terms: Terms, record: Record) -> Outcome:
    """Decide under both the financial class and the original one, after a member said that it commits money."""
    money, own = (
        decide_certain(terms, replace(record, decision_class=name, opened_as=""))
        for name in (record.decision_class, record.opened_as)
    )
    return combine_outcomes(terms, record, money, own)


def _explain_channel(terms: Terms, record: Record, decision_class: DecisionClass) -> tuple[Finding, ...]:
    """Return the findings on the channel used, and on whether the plan had already agreed the decision."""
    channel_rules, findings = terms.channels[record.channel], []
    if not channel_rules.allowed:
        findings.append(not_met("channel-not-allowed", channel_rules, channel=record.channel.value))
    elif record.channel is not Channel.MEETING:
        where = {"channel": record.channel.value}
        findings.append(
            Finding(
                code="decided-remotely",
                clause=channel_rules.clause,
                met=True,
                facts=where,
                reading=channel_rules.reading,
            )
        )
    if record.rescinds:
        findings.append(Finding(code="rescinds"))
    if decision_class.ratification_only:
        findings.append(
            Finding(
                code="planned-asked",
                clause=decision_class.clause,
                facts={"class": decision_class.id},
                reading=decision_class.reading,
            )
        )
    return tuple(findings)


def _find_obstacle(case: _Case) -> _Verdict | None:
    """Return the verdict if the group cannot decide, or None if it can.

    The obstacles are a channel that is not allowed, no quorum, too many recusals and a member who lacks authority.
    """
    terms, record, quorum = case.terms, case.record, case.rules.quorum
    if not terms.channels[record.channel].allowed or quorum.met is False:
        return Result.INQUORATE, _explain_missed_quorum(case)
    if (too_many := check_recusal_limit(terms, case.roll)) is not None:
        return Result.INQUORATE, (too_many,)
    if quorum.met is None:
        return Result.UNDETERMINED, ()
    without_authority = record.lacks_authority | find_attending_only(record).intersection(case.roll.acting)
    without_authority -= case.roll.instructed
    lacking = without_authority & case.roll.in_post & terms.voters - case.roll.recused
    if not lacking or terms.deferral is None:
        return None
    seats: dict[str, Fact] = {"seats": tuple(sorted(lacking))}
    return Result.DEFERRED, (Finding(code="lacks-authority", clause=terms.deferral.clause, met=False, facts=seats),)


def _explain_missed_quorum(case: _Case) -> tuple[Finding, ...]:
    """Return what the terms prescribe after a missed quorum. At a meeting, only referral to the parent body applies."""
    rule = case.terms.quorum_of(case.kind, case.record.channel).missed
    if rule is None or case.rules.quorum.met is not False:
        return ()
    if case.record.channel is not Channel.REMOTE and rule.then != "above":
        return ()
    facts: dict[str, Fact] = {"then": rule.then, "attempt": case.record.attempt}
    return (Finding(code="quorum-missed", clause=rule.clause, facts=facts, reading=rule.reading),)


def is_referred_to_parent(outcome: Outcome) -> bool:
    """Return whether the parent body takes the decision instead."""
    return any(finding.facts.get("then") == "above" for finding in outcome.findings)


def _decide_by_consensus(case: _Case) -> _Verdict:
    """Return carried if no one objects, and otherwise no consensus, which opens the way to a vote."""
    findings = stages.evaluate_consensus(case.terms, case.record, case.roll, case.rules.vote)
    return Result.CARRIED if findings[0].met else Result.NO_CONSENSUS, findings


def _decide_by_vote(case: _Case, majority: Majority) -> _Verdict:
    """Return the result of the vote, applying the terms' rule on ties if there is one."""
    terms, record = case.terms, case.record
    if majority.met is None:
        return Result.UNDETERMINED, majority.findings
    if majority.met and (early := too_early(case.kind, record)) is not None:
        return Result.UNDETERMINED, (*majority.findings, early)
    tie = None if majority.met else evaluate_tie(terms, record, case.sets, case.rules.vote)
    if tie is None:
        return Result.CARRIED if majority.met else Result.LOST, (
            *majority.findings,
            *explain_unused_casting_vote(terms, record),
        )
    findings = (*majority.findings, *tie.findings)
    if not terms.tie.casting_vote:
        return Result.CARRIED if terms.tie.otherwise == "carried" else Result.REFERRED, findings
    if tie.casting is None and record.casting_ended is None:
        return Result.TIED, findings
    return Result.CARRIED if tie.casting is Choice.FOR else Result.LOST, findings
