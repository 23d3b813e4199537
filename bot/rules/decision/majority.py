"""Is the vote carried? Weighs the votes for against what the terms ask of this class of decision."""

from __future__ import annotations

from dataclasses import replace
from typing import NamedTuple

from bot.rules.decision.quorum import describe_share, explain_other_count, select_explanation
from bot.rules.facts.comparing import Count, Op, Weighed
from bot.rules.facts.conditions import weigh
from bot.rules.facts.findings import Fact, Finding
from bot.rules.facts.record import EDITION, FIRST_EDITION, SECOND_EDITION
from bot.rules.facts.sets import Sets
from bot.rules.terms.parts import Terms
from bot.rules.terms.requirements import Rule

_ONE = 1
"""The fewest votes for that carry anything, whatever a share of nothing comes to."""


class Majority(NamedTuple):
    """`met` is None while a blank that it rests on is open; `needed` and `base` where the rule has no such number."""

    met: bool | None
    needed: int | None
    base: int | None
    findings: tuple[Finding, ...]


def evaluate_majority(
    terms: Terms, rule: Rule, sets: Sets, *, silence: bool = False, edition: int = EDITION
) -> Majority:
    """Weigh a vote. `silence`: it is assent, so nobody need vote for."""
    fewest = 0 if silence and edition != FIRST_EDITION else _ONE
    answer = weigh(rule.condition, sets, "for")
    found = [
        _in_each(one, rule, edition) or _finding(terms, one, rule, sets, fewest)
        for one in select_explanation(answer, edition)
    ]
    if edition != FIRST_EDITION:
        found = [_as_counted(one) for one in found]
    if (
        edition > SECOND_EDITION and not answer.met
    ):  # that there were enough in each by another measure would only puzzle
        found = [one for one in found if one.code != "votes-in-each" or not one.met]
    met = answer.met
    if met and not sets["for"] and not silence:
        met = False
        found.append(Finding(code="no-vote-for", clause=rule.clause, met=False, facts={"for": 0}))
    line = answer.deciding
    return Majority(
        met=met,
        needed=None if line is None else max(line.needed, fewest),
        base=None if line is None else line.base,
        findings=tuple(found),
    )


def _as_counted(one: Finding) -> Finding:
    """A finding whose numbers say what it says: without any vote for, a share of nothing is not met either.

    Of some votes, or by a weight, none may be needed.
    """
    votes, needed = one.facts.get("for", one.facts.get("count")), one.facts.get("needed")
    if not one.met or one.code == "ceiling" or not isinstance(votes, int) or not isinstance(needed, int):
        return one
    if votes >= needed:
        return one
    return replace(one, met=False) if "for" in one.facts else replace(one, facts={**one.facts, "needed": votes})


def _in_each(one: Weighed, rule: Rule, edition: int) -> Finding | None:
    """Of votes that are needed in each organisation, which fell short: no sum over all of them says that."""
    count = one.of
    if (
        edition == FIRST_EDITION
        or count.groups is None
        or one.limit is None
        or count.what != "for"
        or not count.is_floor
    ):
        return None
    clause, reading = count.clause or rule.clause, count.reading or rule.reading
    return Finding(code="votes-in-each", clause=clause, met=one.met, facts={"lacking": one.lacking}, reading=reading)


def _finding(terms: Terms, one: Weighed, rule: Rule, sets: Sets, fewest: int) -> Finding:
    count = one.of
    clause, reading = count.clause or rule.clause, count.reading or rule.reading
    if one.limit is None:
        return Finding(code="blank-open", clause=clause, facts={"blank": count.blank}, reading=reading)
    if count.what != "for" or not count.is_floor:
        return explain_other_count(one, clause, reading)
    if count.measure is not None or count.narrowed:
        by = "" if count.measure is None else count.measure.by
        found: dict[str, Fact] = {
            "count": one.counted,
            "needed": max(one.needed, fewest),
            "by": by,
            **describe_share(one),
        }
        code = "votes-weighed" if by else "votes-of-some"
        return Finding(code=code, clause=clause, met=one.met, facts=found, reading=reading)
    facts: dict[str, Fact] = {
        "for": len(sets["for"]),
        "against": len(sets["against"]),
        "abstain": len(sets["abstain"]),
        "needed": max(one.needed, fewest),
        "unit": terms.ballots.unit,
    }
    facts.update(describe_share(one))
    return Finding(code=_code(count), clause=clause, met=one.met, facts=facts, reading=reading)


def _code(count: Count) -> str:
    if count.share is None:
        return "votes"
    if count.share == 1:
        return "unanimity"
    return "majority" if count.op is Op.MORE_THAN else "share"
