"""The stages around a vote: consensus before it, and escalation, ratification and signature after it."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace

from bot.rules.decision.franchise import Roll, build_sets
from bot.rules.decision.rights import needs_reason
from bot.rules.facts.comparing import Count, Op
from bot.rules.facts.conditions import AllOf, Condition, weigh
from bot.rules.facts.findings import Fact, Finding, Result, Waiting
from bot.rules.facts.record import THIRD_EDITION, Channel, Choice, Record
from bot.rules.schema.after_slots import RatificationForm, SignatureForm
from bot.rules.terms.parts import DecisionClass, Terms
from bot.rules.terms.requirements import Rule

Judged = tuple[Result, frozenset[Waiting], tuple[Finding, ...]]
"""A decision's result, what it waits for, and the findings."""


def evaluate_consensus(terms: Terms, record: Record, roll: Roll, vote: Rule) -> tuple[Finding, ...]:
    """Check that no member in post objects. A vote against, by a present seat or counted proxy, objects too."""
    objecting = (record.objections or frozenset()) & roll.in_post - roll.recused
    if needs_reason(terms, "block"):
        objecting -= record.unreasoned
    objecting -= roll.instructed
    voters = roll.present - roll.instructed
    against = [ballot.seat for ballot in record.ballots if ballot.choice is Choice.AGAINST and ballot.seat in voters]
    against += [
        proxy.grantor
        for proxy in record.proxies
        if proxy.instruction is Choice.AGAINST and proxy.grantor in roll.proxied
    ]
    objectors = tuple(sorted(objecting.union(against)))
    section = terms.consensus
    clause, reading = ("", "") if section is None else (section.clause, section.reading)
    facts: dict[str, Fact] = {"objectors": objectors, "count": len(objectors)}
    findings = (Finding(code="consensus", clause=clause, met=not objectors, facts=facts, reading=reading),)
    return (*findings, Finding(code="vote-follows", clause=vote.clause)) if objectors else findings


def needs_unanimity(condition: Condition) -> bool:
    """Return whether a vote rule asks for everyone to vote for, or for no one to vote against."""
    if isinstance(condition, AllOf):
        return any(needs_unanimity(part) for part in condition.parts)
    if not isinstance(condition, Count) or condition.narrowed:
        return False
    if condition.what == "for":
        return condition.op is Op.AT_LEAST and condition.share == 1 and condition.plus == 0
    return condition.what == "against" and condition.op is Op.AT_MOST and condition.number == 0


def find_unanimous_refusal(terms: Terms, record: Record, roll: Roll, vote: Rule) -> Finding | None:
    """Return a finding if the group agreed to refuse, which leaves no disagreement for the terms to escalate.

    The votes against must meet the rule that the votes for would have had to meet. An abstention therefore stands in
    the way of a refusal exactly when it would stand in the way of agreement.
    """
    if terms.failure is None or record.edition <= THIRD_EDITION or not needs_unanimity(vote.condition):
        return None
    choices = set(roll.votes.values())
    if Choice.FOR in choices or Choice.AGAINST not in choices:
        return None
    swapped = {unit: Choice.FOR if choice is Choice.AGAINST else choice for unit, choice in roll.votes.items()}
    if not weigh(vote.condition, build_sets(terms, replace(roll, votes=swapped)), "for").met:
        return None
    return Finding(code="refused-unanimously", clause=terms.failure.clause)


def escalate(terms: Terms, record: Record) -> tuple[Result, tuple[Finding, ...]]:
    """Return the result of a vote that was not carried: lost, or whatever the terms prescribe for this attempt."""
    failure = terms.failure
    if failure is None:
        return Result.LOST, ()
    then = failure.at(record.attempt)
    facts: dict[str, Fact] = {"attempt": record.attempt, "then": then}
    findings = [Finding(code="failed-again", clause=failure.clause, facts=facts, reading=failure.reading)]
    if failure.besides.clause:
        findings.append(Finding(code="may-escalate", clause=failure.besides.clause, reading=failure.besides.reading))
    return Result(then), tuple(findings)


def needs_ratification(terms: Terms, record: Record, kind: DecisionClass, *, voted: bool) -> bool:
    """Return whether the next meeting must ratify: the channel or class says so, or the plan agreed it with no vote."""
    channel_requires = terms.channels[record.channel].needs_ratification
    return channel_requires or kind.needs_ratification or (kind.ratification_only and not voted)


def apply_later_stages(terms: Terms, record: Record, kind: DecisionClass, result: Result, *, ratify: bool) -> Judged:
    """Apply what follows the group's result: approvals if carried, escalation if lost, a casting vote if tied."""
    if result is Result.CARRIED:
        return apply_approvals(terms, record, kind, voted=True, ratify=ratify)
    if result is Result.LOST:
        then, findings = escalate(terms, record)
        return then, frozenset(), findings
    return result, frozenset({Waiting.CASTING_VOTE} if result is Result.TIED else ()), ()


def apply_approvals(terms: Terms, record: Record, kind: DecisionClass, *, voted: bool, ratify: bool = False) -> Judged:
    """Apply ratification and signature to a carried decision, which may then stand, wait, or be rejected or vetoed.

    `ratify` requires ratification regardless of the class and channel.
    """
    waiting: set[Waiting] = set()
    findings: list[Finding] = []
    if (section := terms.ratification) is not None and (ratify or needs_ratification(terms, record, kind, voted=voted)):
        findings += _explain_ratification(section, record)
        if record.ratified is False:
            return Result.NOT_RATIFIED, frozenset(), tuple(findings)
        if record.ratified is None:
            waiting.add(Waiting.RATIFICATION)
    if kind.needs_signature and terms.signature is not None:
        findings += _explain_signature(terms.signature, record)
        if record.signed is False and terms.signature.veto:
            return Result.VETOED, frozenset(), (findings[-1],)
        if record.signed is not True and not (record.unopposed and terms.signature.within_days):
            waiting.add(Waiting.SIGNATURE)
    return Result.CARRIED, frozenset(waiting), tuple(findings)


def _explain_ratification(section: RatificationForm, record: Record) -> list[Finding]:
    """Return a finding for each clause that requires ratification. Some apply only to decisions outside a meeting."""
    findings = [Finding(code="ratification", clause=section.clause, met=record.ratified, reading=section.reading)]
    if record.channel is not Channel.MEETING:
        findings += [
            Finding(code="ratification", clause=citation.clause, met=record.ratified) for citation in section.also
        ]
    return findings


def _explain_signature(section: SignatureForm, record: Record) -> list[Finding]:
    alone = record.channel is Channel.URGENT and bool(section.alone.clause)
    clause = section.alone.clause if alone else section.clause
    facts: dict[str, Fact] = {"office": section.office, "body": section.of_body}
    if section.veto and record.signed is False:
        return [Finding(code="veto", clause=clause, met=False, reading=section.reading)]
    if section.within_days and record.signed is None:
        return [Finding(code="veto", clause=clause, met=record.unopposed or None, reading=section.reading)]
    met = True if record.signed else None
    findings = [Finding(code="signature", clause=clause, met=met, facts=facts, reading=section.reading)]
    if record.signed is False:
        findings.append(Finding(code="signature-declined", clause=clause, met=False, facts=facts))
    return findings


def is_consensus_first(terms: Terms, channel: Channel) -> bool:
    """Return whether consensus is sought in this channel before a vote is held."""
    return terms.consensus is not None and channel in terms.consensus.before_a_vote


def can_block(terms: Terms) -> bool:
    """Return whether the terms distinguish a block, which prevents agreement, from a concern, which is only noted."""
    return terms.consensus is not None and terms.consensus.block


def find_objectors(terms: Terms, *, concerned: Collection[str], blocking: Collection[str]) -> frozenset[str]:
    """Return the seats that prevent agreement. If the terms have no blocks, a concern prevents it too."""
    return frozenset(blocking) if can_block(terms) else frozenset(blocking).union(concerned)
