"""Validate and decide a record with no missing answers: the roll, the quorum, the votes and the later stages."""

from collections.abc import Collection, Iterator
from dataclasses import replace
from typing import NamedTuple

from bot.rules.conduct.actors import not_met
from bot.rules.conduct.votes import assent, too_early
from bot.rules.decision import stages
from bot.rules.decision.franchise import Roll, build_roll, build_sets
from bot.rules.decision.majority import Majority, evaluate_majority
from bot.rules.decision.money import combine_outcomes
from bot.rules.decision.participation import check_recusal_limit, explain_participation
from bot.rules.decision.quorum import InForce, resolve_rules
from bot.rules.decision.quorum_questions import label_votes
from bot.rules.decision.rights import find_attending_only
from bot.rules.decision.stages import decide_by_one_person, decide_planned, is_agreed_in_plan
from bot.rules.decision.tie import evaluate_tie, explain_unused_casting_vote
from bot.rules.facts.conditions import Sets
from bot.rules.facts.findings import OPEN_QUESTIONS, Fact, Finding, Outcome, Result, Waiting
from bot.rules.facts.record import Channel, Choice, Record
from bot.rules.schema.counting import UncheckedForm
from bot.rules.terms.parts import DecisionClass, Terms, as_for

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
    if record.is_out_of_order or not decision_class.taken_in(record.channel):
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


def find_missing_facts(terms: Terms, record: Record) -> tuple[Finding, ...]:
    """Return a finding for each problem that prevents a result. A complete record has none."""
    return tuple(
        Finding(code="record-incomplete", facts={"what": what, "names": tuple(sorted(names))})
        for what, names in _find_gaps(terms, record)
        if names
    )


def _find_gaps(terms: Terms, record: Record) -> Iterator[tuple[str, Collection[str]]]:
    seats, places = terms.seat_ids, terms.places
    yield "vacant", record.vacant - seats
    yield "recused", record.recused - places
    if record.unruled:
        yield "unruled", record.unruled - places
    yield "present", record.present - places
    if record.objections:
        yield "objections", record.objections - places
    yield "lacks-authority", record.lacks_authority - seats
    if record.positions:
        yield "positions", record.positions.keys() - terms.organisations.keys()
    if record.presiding is not None:
        yield "presiding", {record.presiding} - seats
    yield "two-ballots", _find_duplicates([ballot.seat for ballot in record.ballots])
    if record.alternates:
        yield "alternates", {alternate.seat for alternate in record.alternates} - seats
        yield "two-alternates", _find_duplicates([alternate.seat for alternate in record.alternates])
    if record.proxies:
        yield "proxies", {proxy.grantor for proxy in record.proxies} - seats
        yield "proxy-holders", {proxy.holder for proxy in record.proxies if not proxy.binding} - places
        yield "two-proxies", _find_duplicates([proxy.grantor for proxy in record.proxies])
    if record.attempt < 1:
        yield "attempt", (str(record.attempt),)
    channel = terms.channels[record.channel]
    if channel.allowed and channel.alone and not record.decided_by:
        yield "decided-by", ("?",)


def _find_duplicates(names: list[str]) -> Collection[str]:
    return () if len(names) == len(set(names)) else {name for name in names if names.count(name) > 1}


def list_unchecked(terms: Terms, record: Record) -> tuple[UncheckedForm, ...]:
    """Return the rules that apply to a decision. One that was reported as spending has both of its classes.

    A rule for a cost band applies to all spending that reaches the band, even if it also reaches a higher one, and to
    reported spending with no amount.
    """
    names = {record.decision_class, record.opened_as} - {""}
    is_spending = not record.rescinds and any(terms.classes[name].financial for name in names)
    scopes = {"every", record.channel.value, *(["spending"] if is_spending else [])}
    cost = max(record.cost_pence or 0, *(terms.classes[name].least_pence for name in names))
    is_unknown = bool(record.opened_as) and not record.cost_pence
    names |= {other for name in names for other in terms.classes[name].spending_classes}
    names -= {band.id for band in terms.bands}
    names |= {band.id for band in terms.bands if is_spending and (is_unknown or band.least_pence <= cost)}
    return tuple(rule for rule in terms.unchecked if rule.applies in scopes or rule.of_class in names)


def apply_unchecked(terms: Terms, record: Record, outcome: Outcome) -> Outcome:
    """Return the outcome once these rules are considered. Their answers can stop a decision, but never carry one."""
    rules = list_unchecked(terms, record) if terms.unchecked and _has_passed(outcome) else ()
    findings = tuple(_explain(rule, record) for rule in rules)
    if any(finding.met is False for finding in findings):
        answered = (finding for finding in findings if finding.met is not None)
        return replace(outcome, result=Result.LOST, waiting_for=frozenset(), findings=(*answered, *outcome.findings))
    if any(finding.met is None for finding in findings):
        waiting = frozenset({Waiting.CONFIRMATION})
        return replace(
            outcome, result=Result.UNDETERMINED, waiting_for=waiting, findings=(*findings, *outcome.findings)
        )
    return replace(outcome, findings=(*outcome.findings, *findings)) if findings else outcome


def _has_passed(outcome: Outcome) -> bool:
    """Return whether it is carried, or would be once signed."""
    needs_only_signing = Waiting.SIGNATURE in outcome.waiting_for and outcome.waiting_for.isdisjoint(OPEN_QUESTIONS)
    return outcome.result is Result.CARRIED or needs_only_signing


def _explain(rule: UncheckedForm, record: Record) -> Finding:
    met = False if rule.id in record.rules_not_met else True if rule.id in record.rules_met else None
    code = {None: "rule-unchecked", True: "rule-confirmed", False: "rule-not-met"}[met]
    return Finding(code=code, clause=rule.clause, met=met, facts={"rule": rule.id}, reading=rule.reading)
