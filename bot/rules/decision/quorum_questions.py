"""Questions around the quorum: who must attend in person, and a quorum of votes that are secret or not yet cast."""

from collections import ChainMap, defaultdict
from collections.abc import Hashable, Sequence
from dataclasses import replace
from functools import lru_cache
from itertools import chain
from typing import Literal, cast

from bot.rules.decision.franchise import build_roll, build_sets
from bot.rules.decision.quorum import QUORUM_VOTES, InForce, Quorum, resolve_rules
from bot.rules.facts.conditions import HEADS, IN_PERSON, MAY_VOTE, VOTING, Sets, counts
from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Channel, Record
from bot.rules.terms.parts import DecisionClass, Terms

Counted = Literal["cast", "consensus", "possible", "hidden"]
"""The votes for and against, those who did not abstain, those in the room who can vote, or secret responses."""


@lru_cache(maxsize=256)
def find_needed_in_person(terms: Terms) -> frozenset[str]:
    """Return the seats for which no cover would give a quorum for ordinary business, even if everyone else came."""
    kind = next(iter(terms.classes.values()))
    rules = terms.quorum_of(kind, Channel.MEETING).rules
    named = {
        seat for rule in rules for count in counts(rule.condition) if count.in_person for seat in count.among or ()
    }
    if not named:
        return frozenset()
    record = Record(decision_class=kind.id, present=terms.seat_ids)
    sets = build_sets(terms, build_roll(terms, record))
    everyone = {name: sets[name] for name in (*HEADS, IN_PERSON)} | {VOTING: sets[MAY_VOTE]}

    def is_quorate(in_person: frozenset[str]) -> bool:
        return resolve_rules(terms, kind, record, {**everyone, IN_PERSON: in_person}).quorum.met is True

    if not is_quorate(terms.seat_ids):
        return frozenset()
    return frozenset(seat for seat in named if not is_quorate(terms.seat_ids - {seat}))


@lru_cache(maxsize=256)
def find_named_in_quorum(terms: Terms) -> frozenset[str]:
    """Return the seats that any quorum asks for by office or by name, such as the Chair's."""
    quorums = (terms.quorum_of(kind, channel) for kind in terms.classes.values() for channel in terms.channels)
    comparisons = (count for quorum in quorums for rule in quorum.rules for count in counts(rule.condition))
    naming = (count for count in comparisons if count.narrowed and not (count.classes or count.organisations))
    return frozenset(seat for count in naming if count.measure is None for seat in count.among or ())


def count_attendance(terms: Terms, kind: DecisionClass, record: Record, sets: Sets) -> Quorum:
    """Return a meeting's quorum apart from any vote. It is enough that those present could cast the votes it needs."""
    quorum = label_votes(resolve_rules(terms, kind, record, _with_voting(sets, sets[MAY_VOTE])).quorum, "possible")
    votes = [finding for finding in quorum.findings if finding.code == QUORUM_VOTES]
    telling = [finding for finding in votes if finding.met is quorum.met] or (votes if quorum.needed is None else [])
    if not telling:
        return quorum
    needed, present = max((int(str(found.facts["needed"])), int(str(found.facts["present"]))) for found in telling)
    do_heads_decide = (quorum.needed or 0) >= needed and (quorum.present >= (quorum.needed or 0)) is quorum.met
    return quorum if do_heads_decide else quorum._replace(present=present, needed=needed)


def resolve_rules_so_far(terms: Terms, kind: DecisionClass, record: Record, sets: Sets) -> tuple[InForce, Sets]:
    """Return the rules in force during a vote, and the sets that were counted. Neither reveals a secret abstention.

    If the quorum depends on whether a secret vote is an abstention, it is neither met nor missed.
    """
    if record.channel is not Channel.MEETING and terms.ballots.shown == "as-cast":
        return resolve_rules(terms, kind, record, sets), sets
    most = _with_voting(sets, sets[MAY_VOTE])
    rules = resolve_rules(terms, kind, record, most)
    quorum = label_votes(rules.quorum, "possible" if record.channel is Channel.MEETING else "hidden")
    if record.channel is not Channel.MEETING and quorum.met and find_votes_needed(quorum.findings):
        fewest = _with_voting(sets, frozenset())
        quorum = quorum._replace(met=resolve_rules(terms, kind, record, fewest).quorum.met or None)
    return rules._replace(quorum=quorum), most


def find_votes_needed(findings: tuple[Finding, ...]) -> Finding | None:
    """Return the finding on the largest number of votes for or against that a quorum needs, if it counts them."""
    votes = (finding for finding in findings if finding.code == QUORUM_VOTES)
    return max(votes, key=lambda finding: int(str(finding.facts["needed"])), default=None)


def bound_votes(ways: Sequence[Sequence[Finding]]) -> list[list[Finding]]:
    """Given the findings for each way in which a count could have been cast, make those on this quorum agree.

    If the number counted varies, it becomes "at-least" the fewest for a quorum that is met, or else "at-most" the most.
    """
    numbers: defaultdict[Hashable, set[int]] = defaultdict(set)

    def get_rule(finding: Finding) -> Hashable:
        return finding.clause, finding.met, finding.facts["needed"]

    def bound(finding: Finding) -> Finding:
        if finding.code != QUORUM_VOTES or len(found := numbers[get_rule(finding)]) == 1:
            return finding
        number, counted = (min(found), "at-least") if finding.met else (max(found), "at-most")
        return replace(finding, facts={**finding.facts, "present": number, "counted": counted})

    for finding in chain.from_iterable(ways):
        if finding.code == QUORUM_VOTES:
            numbers[get_rule(finding)].add(int(str(finding.facts["present"])))
    return [[bound(finding) for finding in findings] for findings in ways]


def _with_voting(sets: Sets, voting: frozenset[str]) -> Sets:
    """Replace one set without copying the others, some of which are only worked out when they are read."""
    return ChainMap({VOTING: voting}, cast("dict[str, frozenset[str]]", sets))


def label_votes(quorum: Quorum, counted: Counted) -> Quorum:
    """Record in each finding on a quorum of votes what it counted."""
    findings = tuple(
        replace(finding, facts={**finding.facts, "counted": counted}) if finding.code == QUORUM_VOTES else finding
        for finding in quorum.findings
    )
    return quorum._replace(findings=findings)
