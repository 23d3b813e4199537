"""Add to a finding which group it counted, and who blocked the proposal, so that explanations can name them."""

from dataclasses import replace

from bot.rules.facts.conditions import IN_PERSON, Count, Sets, Weighed
from bot.rules.facts.findings import Fact, Finding
from bot.rules.facts.record import THIRD_EDITION

BLOCKED_BY = "blocked_by"
_COUNTS_OF_A_GROUP = frozenset({"quorum-some", "quorum-weighed", "votes-of-some", "votes-weighed", "floor", "ceiling"})


def name_group(finding: Finding, count: Count, edition: int) -> Finding:
    """Add the group to which a count is restricted, as the terms name it: by class, by organisation or by seat.

    If the count leaves out alternates and proxies, add that too.
    """
    if count.in_person:
        finding = replace(finding, facts={**finding.facts, IN_PERSON: True})
    if edition <= THIRD_EDITION or finding.code not in _COUNTS_OF_A_GROUP or not (count.narrowed and count.among):
        return finding
    group: dict[str, Fact] = {"group": count.organisations, "group_classes": count.classes}
    if not (count.classes or count.organisations):
        group["group"] = tuple(sorted(count.among))
    return replace(finding, facts={**finding.facts, **group})


def name_blockers(finding: Finding, comparison: Weighed, sets: Sets, edition: int) -> Finding:
    """Add who cast a veto, or who kept a vote from being unanimous. Do not call this if ballots are secret."""
    count = comparison.of
    if edition <= THIRD_EDITION or finding.met is not False or count.groups is not None:
        return finding
    blockers: frozenset[str] = frozenset()
    if finding.code == "ceiling" and count.what == "against" and comparison.limit == 0:
        blockers = sets["against"] if count.among is None else sets["against"] & count.among
    elif finding.code == "unanimity" and count.base not in {None, "against"} and not count.is_sum:
        base = sets[count.base or ""]
        blockers = (base if count.base_among is None else base & count.base_among) - sets["for"]
    return replace(finding, facts={**finding.facts, BLOCKED_BY: tuple(sorted(blockers))}) if blockers else finding


def hide_blockers(finding: Finding) -> Finding:
    """Remove the names, for readers who may not know how anyone voted."""
    return replace(finding, facts={name: fact for name, fact in finding.facts.items() if name != BLOCKED_BY})
