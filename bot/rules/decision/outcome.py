"""How a decision ends when every fact is certain: who may vote, is there a quorum, is it carried, what follows."""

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
from bot.rules.decision.tie import evaluate_tie, explain_unused_casting_vote
from bot.rules.decision.without_a_vote import decide_by_one_person, decide_planned, is_agreed_in_plan
from bot.rules.facts.findings import Fact, Finding, Outcome, Result
from bot.rules.facts.record import Channel, Choice, Record
from bot.rules.facts.sets import Sets
from bot.rules.terms.by_class import as_for
from bot.rules.terms.parts import DecisionClass, Terms

_Ended = tuple[Result, tuple[Finding, ...]]
"""How the group's decision ended, before anything follows from it, and why."""


class _Case(NamedTuple):
    """One decision of a group, as far as it is worked out."""

    terms: Terms
    record: Record
    kind: DecisionClass
    roll: Roll
    sets: Sets
    rules: InForce


def decide_certain(terms: Terms, record: Record) -> Outcome:
    """The outcome of a record that is whole and leaves nothing in doubt. Outside the rules ask `doubts.decide`."""
    if record.opened_as:
        return _by_both_classes(terms, record)
    if terms.told_apart:
        terms = as_for(terms, record.decision_class)
    kind = terms.decision_class(record.decision_class)
    if not kind.taken_in(record.channel):
        elsewhere = Finding(code="class-not-here", clause=kind.clause, met=False, facts={"class": kind.id})
        return Outcome(result=Result.INQUORATE, findings=(elsewhere,))
    if record.channel is Channel.URGENT:
        return decide_by_one_person(terms, record, kind)

    who = build_roll(terms, record, record.closes_at)
    if is_agreed_in_plan(terms, record, kind, who):
        return decide_planned(terms, record, kind, who)

    sets = build_sets(terms, who)
    rules = resolve_rules(terms, kind, record, sets)
    quorum = rules.quorum

    silence = assent(kind, record.channel, record.edition) is not None
    agreement = terms.consensus is not None and record.objections is not None
    line = None if agreement else evaluate_majority(terms, rules.vote, sets, silence=silence, edition=record.edition)
    case = _Case(terms, record, kind, who, sets, rules)
    result, why = _hindered(case) or (_by_consensus(case) if line is None else _by_vote(case, line))

    result, waiting, later = stages.apply_later_stages(terms, record, kind, result, ratify=rules.ratify)
    return Outcome(
        result=result,
        waiting_for=waiting,
        quorate=quorum.met if terms.channels[record.channel].allowed else False,
        present=quorum.present,
        quorum=quorum.needed,
        votes_for=terms.weight_of(sets["for"]),
        votes_against=terms.weight_of(sets["against"]),
        abstentions=terms.weight_of(sets["abstain"]),
        needed=None if line is None else line.needed,
        base=None if line is None else line.base,
        refused=who.refused,
        findings=(
            *_put_to_the_group(terms, record, kind),
            *explain_participation(terms, record, who),
            *quorum.findings,
            *why,
            *later,
        ),
    )


def _by_both_classes(terms: Terms, record: Record) -> Outcome:
    """A member said that it commits money: judged by the class for money, and by the one under which it was opened."""
    money, own = (
        decide_certain(terms, replace(record, decision_class=name, opened_as=""))
        for name in (record.decision_class, record.opened_as)
    )
    return combine_outcomes(terms, record, money, own)


def _put_to_the_group(terms: Terms, record: Record, kind: DecisionClass) -> tuple[Finding, ...]:
    """What is to be said of the channel, and of a plan that had agreed it already."""
    said, found = terms.channels[record.channel], []
    if not said.allowed:
        found.append(not_met("channel-not-allowed", said, channel=record.channel.value))
    elif record.channel is not Channel.MEETING:
        where = {"channel": record.channel.value}
        found.append(Finding(code="decided-remotely", clause=said.clause, met=True, facts=where, reading=said.reading))
    if kind.ratification_only:
        found.append(Finding(code="planned-asked", clause=kind.clause, facts={"class": kind.id}, reading=kind.reading))
    return tuple(found)


def _hindered(case: _Case) -> _Ended | None:
    """What keeps the group from deciding: the channel, no quorum, too many recused, or a member without authority."""
    terms, record, quorum = case.terms, case.record, case.rules.quorum
    if not terms.channels[record.channel].allowed or quorum.met is False:
        return Result.INQUORATE, _missed(case)
    if (too_many := check_recusal_limit(terms, case.roll)) is not None:
        return Result.INQUORATE, (too_many,)
    if quorum.met is None:
        return Result.UNDETERMINED, ()
    lacking = record.lacks_authority & case.roll.in_post & terms.voters - case.roll.recused
    if not lacking or terms.deferral is None:
        return None
    seats: dict[str, Fact] = {"seats": tuple(sorted(lacking))}
    return Result.DEFERRED, (Finding(code="lacks-authority", clause=terms.deferral.clause, met=False, facts=seats),)


def _missed(case: _Case) -> tuple[Finding, ...]:
    """What the terms say of a vote between meetings that missed its quorum; the body above takes a meeting's too."""
    said = case.terms.quorum_of(case.kind, case.record.channel).missed
    if said is None or case.rules.quorum.met is not False:
        return ()
    if case.record.channel is not Channel.REMOTE and said.then != "above":
        return ()
    facts: dict[str, Fact] = {"then": said.then, "attempt": case.record.attempt}
    return (Finding(code="quorum-missed", clause=said.clause, facts=facts, reading=said.reading),)


def is_referred_to_parent(outcome: Outcome) -> bool:
    """Whether the body above decides it instead."""
    return any(one.facts.get("then") == "above" for one in outcome.findings)


def _by_consensus(case: _Case) -> _Ended:
    """Agreed, or open for a vote."""
    found = stages.evaluate_consensus(case.terms, case.record, case.roll, case.rules.vote)
    return Result.CARRIED if found[0].met else Result.NO_CONSENSUS, found


def _by_vote(case: _Case, line: Majority) -> _Ended:
    """Carried, lost, or tied with what the terms make of a tie."""
    terms, record = case.terms, case.record
    if line.met is None:
        return Result.UNDETERMINED, line.findings
    if line.met and (early := too_early(case.kind, record)) is not None:
        return Result.UNDETERMINED, (*line.findings, early)
    level = None if line.met else evaluate_tie(terms, record, case.sets, case.rules.vote)
    if level is None:
        return Result.CARRIED if line.met else Result.LOST, (
            *line.findings,
            *explain_unused_casting_vote(terms, record),
        )
    found = (*line.findings, *level.findings)
    if not terms.tie.casting_vote:
        return Result.CARRIED if terms.tie.otherwise == "carried" else Result.REFERRED, found
    if level.casting is None:
        return Result.TIED, found
    return Result.CARRIED if level.casting is Choice.FOR else Result.LOST, found
