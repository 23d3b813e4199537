"""Is there a quorum to decide? Counts heads, offices and organisations against what the terms ask."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from bot.rules.facts.comparing import Count, Weighed, written
from bot.rules.facts.conditions import Answer, all_of, counts, weigh
from bot.rules.facts.findings import Fact, Finding
from bot.rules.facts.record import EDITION, FIRST_EDITION, Channel, Record
from bot.rules.facts.sets import Sets
from bot.rules.terms.parts import DecisionClass, Terms
from bot.rules.terms.requirements import Fallback, Quorums, Rule


class Quorum(NamedTuple):
    """`met` is None while a blank that it rests on is open. `present` and `needed` are heads.

    `needed` is None where the terms count no heads, but weigh them.
    """

    met: bool | None
    present: int
    needed: int | None
    findings: tuple[Finding, ...]


def evaluate_quorum(sets: Sets, asked: Quorums, edition: int = EDITION) -> Quorum:
    """Weigh the quorum to meet and the quorum to decide; the larger head count of the two is the one reported."""
    rules = asked.rules
    answers = [weigh(rule.condition, sets, "present") for rule in rules]
    whole = all_of(answers)
    head = whole.deciding or _narrowed(rules, sets).deciding
    found = [
        _finding(one, rule, sets, edition)
        for rule, answer in zip(rules, answers, strict=True)
        for one in select_explanation(answer, edition)
    ]
    present = len(sets["present"]) if head is None else head.counted
    needed = None if head is None else head.needed
    if whole.met is False:
        facts: dict[str, Fact] = {"present": present, "needed": needed or 0}
        clause = asked.without.clause or rules[0].clause
        found.append(Finding(code="inquorate", clause=clause, met=False, facts=facts))
    return Quorum(met=whole.met, present=present, needed=needed, findings=tuple(found))


class InForce(NamedTuple):
    """The quorum of a decision or what the terms accept instead, the vote that carries it, and who must agree later."""

    quorum: Quorum
    vote: Rule
    ratify: bool


def get_quorum_rules(terms: Terms, kind: DecisionClass, record: Record) -> Quorums:
    """What a quorum needs for this decision: of a meeting that has had its quorum, what keeps it able to decide."""
    needs = terms.quorum_of(kind, record.channel)
    return needs.once_begun() if record.had_quorum and record.channel is Channel.MEETING else needs


def resolve_rules(terms: Terms, kind: DecisionClass, record: Record, sets: Sets) -> InForce:
    """Weigh the quorum of this class in this channel; where there is none, what the terms accept at this attempt."""
    needs = get_quorum_rules(terms, kind, record)
    enough = evaluate_quorum(sets, needs, record.edition)
    vote, fallback = kind.vote_in(record.channel), needs.fallback
    if enough.met is not False or fallback is None or not fallback.holds_at(record.attempt, record.channel):
        return InForce(enough, vote, ratify=False)
    enough = _instead(fallback, enough, sets, record.edition)
    if not enough.met:
        return InForce(enough, vote, ratify=False)
    return InForce(enough, fallback.vote or vote, ratify=fallback.needs_ratification)


def list_comparisons(terms: Terms, record: Record) -> Iterator[Count]:
    """Every comparison by which a decision may be judged: of its vote, its quorum, and what is enough instead."""
    for kind in (terms.decision_class(name) for name in (record.decision_class, record.opened_as) if name):
        needs = get_quorum_rules(terms, kind, record)
        rules = [kind.vote_in(record.channel), *needs.rules]
        if needs.fallback is not None:
            rules += [one for one in (needs.fallback.rule, needs.fallback.vote) if one is not None]
        for rule in rules:
            yield from counts(rule.condition)


def _instead(fallback: Fallback, short: Quorum, sets: Sets, edition: int) -> Quorum:
    """What the terms accept where there is no quorum, after the findings that there is none.

    Where they do accept it, it is not found besides that nothing could be decided; once it was.
    """
    answer = weigh(fallback.rule.condition, sets, "present")
    head = answer.deciding
    found = [_finding(one, fallback.rule, sets, edition) for one in select_explanation(answer, edition)]
    facts: dict[str, Fact] = {"present": short.present, "needed": short.needed or 0}
    instead = Finding(code="quorum-fallback", clause=fallback.rule.clause, met=answer.met, facts=facts)
    needed = short.needed if head is None or not answer.met else head.needed
    kept = [one for one in short.findings if edition == FIRST_EDITION or not answer.met or one.code != "inquorate"]
    return Quorum(met=answer.met, present=short.present, needed=needed, findings=(*kept, instead, *found))


def _narrowed(rules: Sequence[Rule], sets: Sets) -> Answer:
    """The heads that are reported where the terms count only heads of a certain kind."""
    return all_of([weigh(rule.condition, sets, "present", narrowed=True) for rule in rules])


def select_explanation(answer: Answer, edition: int) -> tuple[Weighed, ...]:
    """The comparisons that are found to explain an answer: once all, now those on which it rests."""
    return answer.weighed if edition == FIRST_EDITION else answer.telling


def _finding(one: Weighed, rule: Rule, sets: Sets, edition: int) -> Finding:
    count = one.of
    clause, reading = count.clause or rule.clause, count.reading or rule.reading
    if one.limit is None:
        return Finding(code="blank-open", clause=clause, facts={"blank": count.blank}, reading=reading)
    if edition != FIRST_EDITION and (count.what != "present" or not count.is_floor) and count.groups is None:
        return explain_other_count(one, clause, reading)
    facts: dict[str, Fact] = {"present": one.counted, "needed": one.needed}
    if count.groups is not None:
        facts |= {"each": one.limit, "missing": one.lacking}
        code = "quorum-organisations"
    elif count.offices:
        facts |= {"office": count.offices[0], "seats": tuple(sorted(count.among or ()))}
        code = "quorum-office"
        if (instead := count.standing_in(sets)) and one.met:
            code, facts["standing_in"] = "quorum-stand-in", next(iter(instead))
    elif count.measure is not None and (count.weighs or edition != FIRST_EDITION):
        facts |= {"by": count.measure.by, **describe_share(one)}
        code = "quorum-weighed"
    else:
        code = "quorum-some" if count.narrowed else "quorum-heads"
        facts |= describe_share(one)
    return Finding(code=code, clause=clause, met=one.met, facts=facts, reading=reading)


def explain_other_count(one: Weighed, clause: str, reading: str) -> Finding:
    """That there are enough, or not too many, of others than those who are there or vote for it."""
    code = "floor" if one.of.is_floor else "ceiling"
    facts: dict[str, Fact] = {"count": one.counted, "needed": one.limit or 0, "of": one.of.what}
    return Finding(code=code, clause=clause, met=one.met, facts=facts, reading=reading)


def describe_share(one: Weighed) -> dict[str, Fact]:
    """The numbers of a share: base, share, the exact line before rounding, and what it is taken of ("" and 0: none)."""
    if one.line is None or not one.is_sum:
        return {"base": 0, "share": "", "exact": "", "of": ""}
    return {
        "base": one.base or 0,
        "share": one.of.written_share,
        "exact": written(*one.line),
        "of": one.of.base or "",
    }
