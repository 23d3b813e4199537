"""Decide whether a vote is carried, by comparing the votes with the rule for its decision class."""

from dataclasses import replace
from typing import NamedTuple

from bot.rules.decision.naming import name_blockers, name_group
from bot.rules.decision.quorum import describe_share, explain_other_count, select_explanation
from bot.rules.facts.conditions import Count, Op, Sets, Weighed, weigh
from bot.rules.facts.findings import Fact, Finding
from bot.rules.facts.record import EDITION, FIRST_EDITION, SECOND_EDITION
from bot.rules.terms.parts import Rule, Terms

_MIN_VOTES_FOR = 1
"""Carrying a decision takes at least one vote for, even if the required share works out at zero."""


class Majority(NamedTuple):
    """The result of a majority rule.

    `met` is None if it depends on an unfilled blank in the terms. `needed` and `base` are None if the rule has no such
    number.
    """

    met: bool | None
    needed: int | None
    base: int | None
    findings: tuple[Finding, ...]


def evaluate_majority(
    terms: Terms, rule: Rule, sets: Sets, *, silence: bool = False, edition: int = EDITION
) -> Majority:
    """Apply a majority rule to the votes. With `silence`, silence is assent, so no vote for is needed."""
    minimum = 0 if silence and edition != FIRST_EDITION else _MIN_VOTES_FOR
    answer = weigh(rule.condition, sets, "for")
    findings = [
        _explain_per_organisation(comparison, rule, edition)
        or _add_names(terms, _explain_comparison(terms, comparison, rule, sets, minimum), comparison, sets, edition)
        for comparison in select_explanation(answer, edition)
    ]
    if edition != FIRST_EDITION:
        findings = [_reconcile_with_numbers(finding) for finding in findings]
    if edition > SECOND_EDITION and not answer.met:
        # Saying that each organisation had enough votes would be confusing when the vote failed on another count.
        findings = [finding for finding in findings if finding.code != "votes-in-each" or not finding.met]
    met = answer.met
    if met and not sets["for"] and not silence:
        met = False
        findings.append(Finding(code="no-vote-for", clause=rule.clause, met=False, facts={"for": 0}))
    deciding = answer.deciding
    return Majority(
        met=met,
        needed=None if deciding is None else max(deciding.needed, minimum),
        base=None if deciding is None else deciding.base,
        findings=tuple(findings),
    )


def _add_names(terms: Terms, finding: Finding, comparison: Weighed, sets: Sets, edition: int) -> Finding:
    finding = name_group(finding, comparison.of, edition)
    return finding if terms.ballots.shown == "never" else name_blockers(finding, comparison, sets, edition)


def _reconcile_with_numbers(finding: Finding) -> Finding:
    """Correct a met finding that shows fewer votes than needed, which happens when a share works out at zero.

    A plain count with no vote for becomes unmet. A weighted or restricted count can legitimately need zero votes, so
    its `needed` is lowered instead.
    """
    votes, needed = finding.facts.get("for", finding.facts.get("count")), finding.facts.get("needed")
    if not finding.met or finding.code == "ceiling" or not isinstance(votes, int) or not isinstance(needed, int):
        return finding
    if votes >= needed:
        return finding
    return (
        replace(finding, met=False)
        if "for" in finding.facts
        else replace(finding, facts={**finding.facts, "needed": votes})
    )


def _explain_per_organisation(comparison: Weighed, rule: Rule, edition: int) -> Finding | None:
    """If a rule needs votes in each organisation, name those that fell short, which a total would hide."""
    count = comparison.of
    if (
        edition == FIRST_EDITION
        or count.groups is None
        or comparison.limit is None
        or count.what != "for"
        or not count.is_floor
    ):
        return None
    clause, reading = count.clause or rule.clause, count.reading or rule.reading
    return Finding(
        code="votes-in-each", clause=clause, met=comparison.met, facts={"lacking": comparison.lacking}, reading=reading
    )


def _explain_comparison(terms: Terms, comparison: Weighed, rule: Rule, sets: Sets, minimum: int) -> Finding:
    count = comparison.of
    clause, reading = count.clause or rule.clause, count.reading or rule.reading
    if comparison.limit is None:
        return Finding(code="blank-open", clause=clause, facts={"blank": count.blank}, reading=reading)
    if count.what != "for" or not count.is_floor:
        return explain_other_count(comparison, clause, reading)
    if count.measure is not None or count.narrowed:
        by = "" if count.measure is None else count.measure.by
        weighted_facts: dict[str, Fact] = {
            "count": comparison.counted,
            "needed": max(comparison.needed, minimum),
            "by": by,
            **describe_share(comparison),
        }
        code = "votes-weighed" if by else "votes-of-some"
        return Finding(code=code, clause=clause, met=comparison.met, facts=weighted_facts, reading=reading)
    facts: dict[str, Fact] = {
        "for": len(sets["for"]),
        "against": len(sets["against"]),
        "abstain": len(sets["abstain"]),
        "needed": max(comparison.needed, minimum),
        "unit": terms.ballots.unit,
    }
    facts.update(describe_share(comparison))
    return Finding(code=_choose_finding_code(count), clause=clause, met=comparison.met, facts=facts, reading=reading)


def _choose_finding_code(count: Count) -> str:
    if count.share is None:
        return "votes"
    if count.share == 1:
        return "unanimity"
    return "majority" if count.op is Op.MORE_THAN else "share"
