"""Decide whether there is a quorum, by counting heads, offices, organisations and votes against the terms."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from bot.rules.decision.naming import name_group
from bot.rules.facts.conditions import VOTING, Answer, Count, Sets, Weighed, all_of, counts, weigh, written
from bot.rules.facts.findings import Fact, Finding
from bot.rules.facts.record import EDITION, FIRST_EDITION, Channel, Record
from bot.rules.terms.parts import DecisionClass, Fallback, Quorums, Rule, Terms

QUORUM_VOTES = "quorum-votes"


class Quorum(NamedTuple):
    """The result of a quorum check. `present` and `needed` are head counts.

    `met` is None if it depends on an unfilled blank in the terms. `needed` is None if the terms count weights or votes
    instead of heads.
    """

    met: bool | None
    present: int
    needed: int | None
    findings: tuple[Finding, ...]


def evaluate_quorum(sets: Sets, asked: Quorums, edition: int = EDITION) -> Quorum:
    """Check the quorum to meet and the quorum to decide, and report the larger of their two head counts."""
    rules = asked.rules
    answers = [weigh(rule.condition, sets, "present") for rule in rules]
    combined = all_of(answers)
    counts_votes = any(comparison.of.what == VOTING for comparison in combined.weighed)
    head_count = combined.deciding or (None if counts_votes else _weigh_restricted_counts(rules, sets).deciding)
    findings = [
        _explain_comparison(comparison, rule, sets, edition)
        for rule, answer in zip(rules, answers, strict=True)
        for comparison in select_explanation(answer, edition)
    ]
    present = len(sets["present"]) if head_count is None else head_count.counted
    needed = None if head_count is None else head_count.needed
    if combined.met is False:
        facts: dict[str, Fact] = {"present": present, "needed": needed or 0}
        clause = asked.without.clause or rules[0].clause
        findings.append(Finding(code="inquorate", clause=clause, met=False, facts=facts))
    return Quorum(met=combined.met, present=present, needed=needed, findings=tuple(findings))


class InForce(NamedTuple):
    """The rules that apply after any fallback: the quorum result, the majority rule, and whether to ratify later."""

    quorum: Quorum
    vote: Rule
    ratify: bool


def get_quorum_rules(terms: Terms, kind: DecisionClass, record: Record) -> Quorums:
    """Return the quorum rules for a decision. A meeting that has already been quorate uses its quorum to continue."""
    quorums = terms.quorum_of(kind, record.channel)
    return quorums.once_begun() if record.had_quorum and record.channel is Channel.MEETING else quorums


def resolve_rules(terms: Terms, kind: DecisionClass, record: Record, sets: Sets) -> InForce:
    """Check the quorum for this class and channel. If it is missed, try the fallback that applies to this attempt."""
    quorums = get_quorum_rules(terms, kind, record)
    quorum = evaluate_quorum(sets, quorums, record.edition)
    vote, fallback = kind.vote_in(record.channel), quorums.fallback
    if quorum.met is not False or fallback is None or not fallback.holds_at(record.attempt, record.channel):
        return InForce(quorum, vote, ratify=False)
    quorum = _evaluate_fallback(fallback, quorum, sets, record.edition)
    if not quorum.met:
        return InForce(quorum, vote, ratify=False)
    return InForce(quorum, vote if kind.special else fallback.vote or vote, ratify=fallback.needs_ratification)


def list_comparisons(terms: Terms, record: Record) -> Iterator[Count]:
    """Yield every comparison that could apply to a decision, from its majority, quorum and fallback rules."""
    for decision_class in (terms.decision_class(name) for name in (record.decision_class, record.opened_as) if name):
        quorums = get_quorum_rules(terms, decision_class, record)
        rules = [decision_class.vote_in(record.channel), *quorums.rules]
        if quorums.fallback is not None:
            rules += [
                fallback_rule
                for fallback_rule in (quorums.fallback.rule, quorums.fallback.vote)
                if fallback_rule is not None
            ]
        for rule in rules:
            yield from counts(rule.condition)


def _evaluate_fallback(fallback: Fallback, missed: Quorum, sets: Sets, edition: int) -> Quorum:
    """Check the fallback for a missed quorum, and append its findings to those of the miss.

    If the fallback is met, drop the "inquorate" finding, except in the first edition, which kept it.
    """
    answer = weigh(fallback.rule.condition, sets, "present")
    head_count = answer.deciding
    findings = [
        _explain_comparison(comparison, fallback.rule, sets, edition)
        for comparison in select_explanation(answer, edition)
    ]
    facts: dict[str, Fact] = {"present": missed.present, "needed": missed.needed or 0}
    summary = Finding(code="quorum-fallback", clause=fallback.rule.clause, met=answer.met, facts=facts)
    needed = missed.needed if head_count is None or not answer.met else head_count.needed
    earlier = [
        finding
        for finding in missed.findings
        if edition == FIRST_EDITION or not answer.met or finding.code != "inquorate"
    ]
    return Quorum(met=answer.met, present=missed.present, needed=needed, findings=(*earlier, summary, *findings))


def _weigh_restricted_counts(rules: Sequence[Rule], sets: Sets) -> Answer:
    """Find the head count to report if the terms count only members of a certain kind."""
    return all_of([weigh(rule.condition, sets, "present", narrowed=True) for rule in rules])


def select_explanation(answer: Answer, edition: int) -> tuple[Weighed, ...]:
    """Return the comparisons that explain an answer: those it depends on or, in the first edition, all of them."""
    return answer.weighed if edition == FIRST_EDITION else answer.telling


def _explain_comparison(comparison: Weighed, rule: Rule, sets: Sets, edition: int) -> Finding:
    count = comparison.of
    clause, reading = count.clause or rule.clause, count.reading or rule.reading
    if comparison.limit is None:
        return Finding(code="blank-open", clause=clause, facts={"blank": count.blank}, reading=reading)
    facts: dict[str, Fact] = {"present": comparison.counted, "needed": comparison.needed}
    if count.what == VOTING:
        facts["counted"] = "cast"
        return Finding(code=QUORUM_VOTES, clause=clause, met=comparison.met, facts=facts, reading=reading)
    if edition != FIRST_EDITION and (count.what != "present" or not count.is_floor) and count.groups is None:
        return name_group(explain_other_count(comparison, clause, reading), count, edition)
    if count.groups is not None:
        facts |= {"each": comparison.limit, "missing": comparison.lacking}
        code = "quorum-organisations"
    elif count.offices:
        facts |= {"office": count.offices[0], "seats": tuple(sorted(count.among or ()))}
        code = "quorum-office"
        if (stand_ins := count.standing_in(sets) & sets["present"]) and comparison.met:
            code, facts["standing_in"] = "quorum-stand-in", next(iter(stand_ins))
    elif count.measure is not None and (count.weighs or edition != FIRST_EDITION):
        facts |= {"by": count.measure.by, **describe_share(comparison)}
        code = "quorum-weighed"
    else:
        code = "quorum-some" if count.narrowed else "quorum-heads"
        facts |= describe_share(comparison)
    return name_group(
        Finding(code=code, clause=clause, met=comparison.met, facts=facts, reading=reading), count, edition
    )


def explain_other_count(one: Weighed, clause: str, reading: str) -> Finding:
    """Explain a comparison that is not a minimum of those present or in favour: a ceiling, or another set's floor."""
    code = "floor" if one.of.is_floor else "ceiling"
    facts: dict[str, Fact] = {"count": one.counted, "needed": one.limit or 0, "of": one.of.what}
    return Finding(code=code, clause=clause, met=one.met, facts=facts, reading=reading)


def describe_share(one: Weighed) -> dict[str, Fact]:
    """Return the facts of a share: its base, the fraction, the threshold before rounding and the set it is taken of.

    The values are empty or zero if the comparison is not a plain share.
    """
    if one.line is None or not one.is_sum:
        return {"base": 0, "share": "", "exact": "", "of": ""}
    return {
        "base": one.base or 0,
        "share": one.of.written_share,
        "exact": written(*one.line),
        "of": one.of.base or "",
    }
