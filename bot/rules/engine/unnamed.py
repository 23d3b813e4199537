"""Decide a vote that was recorded as three numbers, by trying each way of assigning them to those entitled."""

from __future__ import annotations

from collections import Counter
from dataclasses import replace
from itertools import islice, product
from typing import TYPE_CHECKING

from bot.rules.decision.entitled import assign_votes, list_entitled
from bot.rules.decision.franchise import build_roll
from bot.rules.decision.naming import hide_blockers
from bot.rules.decision.quorum_of_votes import bound_votes
from bot.rules.engine.alike import list_vote_comparisons, make_rule_key, make_voter_key
from bot.rules.facts.findings import Finding, Outcome, Result, Waiting
from bot.rules.facts.record import Choice
from bot.rules.terms.by_class import as_for

if TYPE_CHECKING:
    from collections.abc import Callable, Collection, Hashable, Iterator, Sequence

    from bot.rules.facts.findings import Fact
    from bot.rules.facts.record import Record, UnnamedCount
    from bot.rules.terms.parts import Terms

MAX_ASSIGNMENTS = 500
"""The most assignments that are tried, counting only those that a rule can tell apart. With more, names are needed."""

_ANSWERS = (Choice.FOR, Choice.AGAINST, Choice.ABSTAIN, None)
_NAMES_VOTERS = frozenset({"not-counted", "proxies-counted", "proxies-replaced"})
"""The findings whose seats depend on who voted."""


def decide_count(terms: Terms, record: Record, count: UnnamedCount, decider: Callable[[Record], Outcome]) -> Outcome:
    """Return the outcome that every assignment of the count shares. If there is none, nothing is decided.

    `decider` decides a record in which every vote has a name. The outcome never says how a seat in the count voted.
    """
    entitled = list_entitled(terms, record)
    set_aside = sorted(count.set_aside.intersection(terms.voters).difference(entitled))
    silent = len(entitled) + len(set_aside) - count.total
    if silent < 0:
        return _leave_undecided("count-too-large", votes=count.total, entitled=len(entitled))
    groups: dict[Hashable, list[str]] = {}
    voter_key = make_voter_key(terms, record, entitled)
    for seat in entitled:
        groups.setdefault(voter_key(seat), []).append(seat)
    ways = _enumerate_assignments([*groups.values(), set_aside], (*count.figures, silent))
    assignments = list(islice(ways, MAX_ASSIGNMENTS + 1))
    if len(assignments) > MAX_ASSIGNMENTS:
        return _leave_undecided("names-needed", why=_explain_difference(terms, record, entitled, (), set_aside))
    outcomes: list[Outcome] = []
    for votes in assignments:
        outcome = decider(assign_votes(record, {seat: votes[seat] for seat in entitled if seat in votes}))
        if outcomes and (outcome.result, outcome.waiting_for) != (outcomes[0].result, outcomes[0].waiting_for):
            waits = outcome.waiting_for | outcomes[0].waiting_for
            return _leave_undecided("names-needed", why=_explain_difference(terms, record, entitled, waits, set_aside))
        outcomes.append(outcome)
    merged = _merge_outcomes(outcomes, entitled, has_everyone_voted=not silent)
    if len({(outcome.votes_for, outcome.votes_against, outcome.abstentions) for outcome in outcomes}) > 1:
        merged = _count_heads(terms, record, count, merged)
    facts: dict[str, Fact] = dict(zip(("for", "against", "abstain"), count.figures, strict=True))
    return replace(merged, findings=(Finding(code="unnamed-count", facts=facts), *merged.findings))


def _leave_undecided(code: str, **facts: Fact) -> Outcome:
    return Outcome(result=Result.UNDETERMINED, findings=(Finding(code=code, met=False, facts=facts),))


def _enumerate_assignments(groups: Sequence[Sequence[str]], left: tuple[int, ...]) -> Iterator[dict[str, Choice]]:
    """Yield one assignment for each way of sharing the answers among the groups. `left` has one for every seat."""
    if not groups:
        yield {}
        return
    seats, *others = groups
    shares = product(*(range(min(number, len(seats)) + 1) for number in left[:-1])) if others else [left[:-1]]
    for voting in shares:
        share = (*voting, len(seats) - sum(voting))
        if 0 <= share[-1] <= left[-1]:
            answers = (answer for answer, number in zip(_ANSWERS, share, strict=True) for _ in range(number))
            votes = {seat: answer for seat, answer in zip(seats, answers, strict=True) if answer is not None}
            rest = tuple(number - used for number, used in zip(left, share, strict=True))
            yield from (votes | more for more in _enumerate_assignments(others, rest))


def _merge_outcomes(outcomes: Sequence[Outcome], entitled: Collection[str], *, has_everyone_voted: bool) -> Outcome:
    """Keep what is true of every assignment. Attendance can depend on a free proxy, so the lowest is given."""
    lowest = min(outcomes, key=lambda outcome: outcome.present or 0)
    shown = [_hide_voters(outcome, entitled, has_everyone_voted=has_everyone_voted) for outcome in outcomes]
    shown = bound_votes(shown)
    has_one_threshold = len({(outcome.needed, outcome.base) for outcome in outcomes}) == 1
    return replace(
        lowest,
        needed=lowest.needed if has_one_threshold else None,
        base=lowest.base if has_one_threshold else None,
        refused={
            seat: why
            for seat, why in lowest.refused.items()
            if seat not in entitled and all(outcome.refused.get(seat) == why for outcome in outcomes)
        },
        findings=tuple(finding for finding in shown[0] if all(finding in findings for findings in shown)),
    )


def _hide_voters(outcome: Outcome, entitled: Collection[str], *, has_everyone_voted: bool) -> list[Finding]:
    """Return the findings without the names that come from one assignment, which stands for many."""
    findings = []
    for finding in outcome.findings:
        seats = finding.facts.get("seats")
        is_certain = has_everyone_voted and finding.code != "not-counted"
        if finding.code in _NAMES_VOTERS and isinstance(seats, tuple) and not is_certain:
            others = tuple(seat for seat in seats if seat not in entitled)
            facts = {**finding.facts, "seats": others} | ({"count": len(others)} if "count" in finding.facts else {})
            findings += [replace(finding, facts=facts)] if others else []
        elif not finding.facts.get("lacking"):
            findings.append(hide_blockers(finding))
    return findings


def _count_heads(terms: Terms, record: Record, count: UnnamedCount, outcome: Outcome) -> Outcome:
    """Give the figures as they were recorded, with any named votes, because the rules' own depend on who voted."""
    roll = build_roll(as_for(terms, record.decision_class, record.opened_as), record, record.closes_at)
    named = Counter(roll.votes.values())
    return replace(
        outcome,
        votes_for=count.votes_for + named[Choice.FOR],
        votes_against=count.votes_against + named[Choice.AGAINST],
        abstentions=count.abstentions + named[Choice.ABSTAIN],
        needed=None,
        base=None,
    )


def _explain_difference(
    terms: Terms, record: Record, entitled: Collection[str], waits: Collection[Waiting], set_aside: Collection[str]
) -> str:
    """Return what makes one person's vote differ from another's."""
    comparisons, rule_key = list_vote_comparisons(terms, record), make_rule_key(terms, record)
    are_alike = len({rule_key(seat) for seat in entitled}) <= 1
    by_organisation = any(count.groups or (count.measure and not count.weighs) for count in comparisons)
    reasons = {
        "ruling": Waiting.RULING in waits,
        "member": Waiting.MEMBER in waits,
        "set-aside": are_alike and bool(set_aside),
        "proxies": are_alike and bool(record.proxies),
        "weights": bool(terms.weights) or any(count.weighs for count in comparisons),
        "organisations": terms.ballots.unit == "organisation" or by_organisation,
    }
    return next((why for why, applies in reasons.items() if applies), "groups")
