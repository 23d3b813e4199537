"""The stages around a vote: consensus before it; escalation, ratification and signature after it."""

from __future__ import annotations

from collections.abc import Collection

from bot.rules.decision.franchise import Roll
from bot.rules.decision.rights import needs_reason
from bot.rules.facts.findings import Fact, Finding, Result, Waiting
from bot.rules.facts.record import Channel, Choice, Record
from bot.rules.schema.after_slots import RatificationForm, SignatureForm
from bot.rules.terms.parts import DecisionClass, Terms
from bot.rules.terms.requirements import Rule

Judged = tuple[Result, frozenset[Waiting], tuple[Finding, ...]]
"""How a decision ends, what it waits for, and why."""


def evaluate_consensus(terms: Terms, record: Record, roll: Roll, vote: Rule) -> tuple[Finding, ...]:
    """Whether nobody in post objected. A ballot or a proxy against that counts at this stage is an objection too."""
    objecting = (record.objections or frozenset()) & roll.in_post - roll.recused
    if needs_reason(terms, "block"):
        objecting -= record.unreasoned
    against = [one.seat for one in record.ballots if one.choice is Choice.AGAINST and one.seat in roll.present]
    against += [
        one.grantor for one in record.proxies if one.instruction is Choice.AGAINST and one.grantor in roll.proxied
    ]
    names = tuple(sorted(objecting.union(against)))
    said = terms.consensus
    clause, reading = ("", "") if said is None else (said.clause, said.reading)
    facts: dict[str, Fact] = {"objectors": names, "count": len(names)}
    found = (Finding(code="consensus", clause=clause, met=not names, facts=facts, reading=reading),)
    return (*found, Finding(code="vote-follows", clause=vote.clause)) if names else found


def escalate(terms: Terms, record: Record) -> tuple[Result, tuple[Finding, ...]]:
    """What becomes of a vote that was not carried."""
    failure = terms.failure
    if failure is None:
        return Result.LOST, ()
    then = failure.at(record.attempt)
    facts: dict[str, Fact] = {"attempt": record.attempt, "then": then}
    found = [Finding(code="failed-again", clause=failure.clause, facts=facts, reading=failure.reading)]
    if failure.besides.clause:
        found.append(Finding(code="may-escalate", clause=failure.besides.clause, reading=failure.besides.reading))
    return Result(then), tuple(found)


def needs_ratification(terms: Terms, record: Record, kind: DecisionClass, *, voted: bool) -> bool:
    """Whether the next meeting must ratify: it was decided elsewhere, or agreed in the plan and not yet put to one."""
    elsewhere = terms.channels[record.channel].needs_ratification
    return elsewhere or kind.needs_ratification or (kind.ratification_only and not voted)


def apply_later_stages(terms: Terms, record: Record, kind: DecisionClass, result: Result, *, ratify: bool) -> Judged:
    """What comes of the group's decision: it takes effect or waits, or goes another way where it was lost."""
    if result is Result.CARRIED:
        return apply_approvals(terms, record, kind, voted=True, ratify=ratify)
    if result is Result.LOST:
        then, found = escalate(terms, record)
        return then, frozenset(), found
    return result, frozenset({Waiting.CASTING_VOTE} if result is Result.TIED else ()), ()


def apply_approvals(terms: Terms, record: Record, kind: DecisionClass, *, voted: bool, ratify: bool = False) -> Judged:
    """What a carried decision comes to: ratified, refused or waiting; signed or waiting.

    `ratify`: the next meeting must agree, whatever class and channel say.
    """
    waiting: set[Waiting] = set()
    found: list[Finding] = []
    if (said := terms.ratification) is not None and (ratify or needs_ratification(terms, record, kind, voted=voted)):
        found += _ratification(said, record)
        if record.ratified is False:
            return Result.NOT_RATIFIED, frozenset(), tuple(found)
        if record.ratified is None:
            waiting.add(Waiting.RATIFICATION)
    if kind.needs_signature and terms.signature is not None:
        found += _signature(terms.signature, record)
        if record.signed is False and terms.signature.veto:
            return Result.VETOED, frozenset(), (found[-1],)
        if record.signed is not True and not (record.unopposed and terms.signature.within_days):
            waiting.add(Waiting.SIGNATURE)
    return Result.CARRIED, frozenset(waiting), tuple(found)


def _ratification(said: RatificationForm, record: Record) -> list[Finding]:
    """A finding for every clause that asks for ratification; some speak only of what was decided outside a meeting."""
    found = [Finding(code="ratification", clause=said.clause, met=record.ratified, reading=said.reading)]
    if record.channel is not Channel.MEETING:
        found += [Finding(code="ratification", clause=other.clause, met=record.ratified) for other in said.also]
    return found


def _signature(said: SignatureForm, record: Record) -> list[Finding]:
    alone = record.channel is Channel.URGENT and bool(said.alone.clause)
    clause = said.alone.clause if alone else said.clause
    facts: dict[str, Fact] = {"office": said.office, "body": said.of_body}
    if said.veto and record.signed is False:
        return [Finding(code="veto", clause=clause, met=False, reading=said.reading)]
    if said.within_days and record.signed is None:
        return [Finding(code="veto", clause=clause, met=record.unopposed or None, reading=said.reading)]
    met = True if record.signed else None
    found = [Finding(code="signature", clause=clause, met=met, facts=facts, reading=said.reading)]
    if record.signed is False:
        found.append(Finding(code="signature-declined", clause=clause, met=False, facts=facts))
    return found


def is_consensus_first(terms: Terms, channel: Channel) -> bool:
    """Whether agreement is sought in this channel before a vote is held."""
    return terms.consensus is not None and channel in terms.consensus.before_a_vote


def can_block(terms: Terms) -> bool:
    """Whether the terms tell a concern, which is noted, from a block, which stands in the way."""
    return terms.consensus is not None and terms.consensus.block


def find_objectors(terms: Terms, *, concerned: Collection[str], blocking: Collection[str]) -> frozenset[str]:
    """The seats that stand in the way of agreement: those that block, or any with a concern where none can block."""
    return frozenset(blocking) if can_block(terms) else frozenset(blocking).union(concerned)
