"""Choose the worked examples that tell a draft's rules from every likely rival, each with the engine's outcome."""

import hashlib
import json
from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta
from functools import lru_cache
from itertools import product
from typing import Any, Protocol

from bot.rules.parsing.numbers import ALL, MAJORITY, Share
from bot.rules.terms.parts import Terms
from bot.rules.terms.reading import read_terms
from bot.terms.cases.answers import answer
from bot.terms.cases.form import DecisionCase, NoticeCase
from bot.terms.interview.phrases import parse_period
from bot.terms.interview.roles import Role, read_committee
from bot.terms.interview.rule_data import (
    BASES,
    NEEDS,
    ORDINARY,
    RULE_OF_CLASS,
    Attendance,
    Majority,
    Quorum,
    Tally,
    build_sections,
    is_chair_left_out,
    read_majorities,
    read_quorum,
)
from bot.terms.interview.topics import select_answers

_FRACTIONS = (
    (1, 5),
    (1, 4),
    (3, 10),
    (1, 3),
    (2, 5),
    (1, 2),
    (11, 20),
    (3, 5),
    (2, 3),
    (7, 10),
    (3, 4),
    (4, 5),
    (9, 10),
)
SHARES = (*(Share(top, bottom, is_strict) for top, bottom in _FRACTIONS for is_strict in (False, True)), ALL)
"""The shares that rivals use."""
_MAX_VARIATION = 12
"""The most vacancies, absences or abstentions that an example has."""

EXAMPLE_STEPS = ("examples-quorum", "examples-vote", "examples-notice")
MEETING_DAY = date(2027, 3, 15)
"""A Monday, so that even the shortest notice spans a weekend and shows which days count."""


# Choose the few attendances and votes that tell a draft's quorum and majorities from every likely rival.
# A rival is a rule that the document might really mean. Each rival that differs from the draft at all gives a different
# outcome in at least one chosen situation, so a secretary who knows the real rule will disagree with the draft there.


class Rule[Situation](Protocol):
    def is_met(self, situation: Situation, /) -> bool: ...


def _cover[Situation](
    draft: Rule[Situation], rivals: Iterable[Rule[Situation]], first: Sequence[Situation], others: Iterable[Situation]
) -> list[Situation]:
    """Return `first`, then add whichever of `others` exposes most rivals until none is left that can be exposed."""
    chosen = list(first)
    remaining = [rival for rival in rivals if all(rival.is_met(case) == draft.is_met(case) for case in chosen)]
    exposes = []
    for case in dict.fromkeys(others):
        outcome = draft.is_met(case)
        exposes.append((case, {index for index, rival in enumerate(remaining) if rival.is_met(case) != outcome}))
    while exposes := [(case, exposed) for case, exposed in exposes if exposed]:
        best, covered = max(exposes, key=lambda entry: len(entry[1]))
        chosen.append(best)
        exposes = [(case, exposed - covered) for case, exposed in exposes]
    return chosen


def choose_attendances(quorum: Quorum, *, has_deputies: bool) -> list[Attendance]:
    """Return attendances on and below the quorum, and others that test vacancies, named roles and deputies."""
    committee = quorum.committee
    officers = [role for role in (committee.vice_chair, committee.chair) if role is not None]
    order = [*(role for role in committee.members if role not in officers), *officers]
    candidates = list(_list_boundaries(quorum, order, 0))
    first = [*candidates]
    step = max(1, len(order) - quorum.needed(), len(order) // _MAX_VARIATION)
    for start in range(0, len(order), step if len(order) > _MAX_VARIATION else 1):
        for vacancies in range(min(len(quorum.counted) // 2, _MAX_VARIATION if start < 2 * step else 0) + 1):
            candidates += _list_boundaries(quorum, order[start:] + order[:start], vacancies)
    candidates += _list_role_variations(quorum, has_deputies=has_deputies)
    return _cover(quorum, _list_quorum_rivals(quorum), first, candidates)


def fill_quorum(
    quorum: Quorum, order: Sequence[Role], size: int, avoid: Collection[str] = ()
) -> tuple[list[Role], list[Role]]:
    """Return the roles that the quorum names, and enough others to make up `size`.

    Both are taken in `order`, except that the groups in `avoid` come last.
    """
    order = sorted(order, key=lambda role: role.group in avoid)
    counted = {role.id for role in quorum.counted}
    named: list[Role] = []
    for roles, minimum in sorted(quorum.list_named(), key=lambda entry: entry[1] is None):
        while sum(role in roles for role in named) < (minimum or MAJORITY.needed(max(size, len(named)))):
            if (role := next((role for role in order if role in roles and role not in named), None)) is None:
                break
            named.append(role)
    in_groups = {role.id for roles, _ in quorum.list_named() for role in roles}
    taken = {role.id for role in named}
    spare = sorted(
        (role for role in order if role.id in counted - taken),
        key=lambda role: (role.group in avoid, role.id in in_groups),
    )
    return named, spare[: max(0, size - len(counted & taken))]


def _list_boundaries(
    quorum: Quorum, order: Sequence[Role], vacancies: int, avoid: Collection[str] = ()
) -> Iterator[Attendance]:
    """Yield the smallest quorate attendance with so many vacancies, and the same with one fewer."""
    named, others = fill_quorum(quorum, order, quorum.needed(vacancies), avoid)
    kept, officers = {role.id for role in (*named, *others)}, (quorum.committee.chair, quorum.committee.vice_chair)
    spare = (role for role in reversed(order) if role.votes and role.id not in kept)
    vacant = tuple(sorted(spare, key=officers.__contains__)[:vacancies])
    if len(vacant) < vacancies:
        return
    yield Attendance((*named, *others), vacant)
    if short := (*named, *others)[:-1]:
        yield Attendance(short, vacant)
        voteless = [role for role in order if not role.votes and role not in short]
        if voteless and not vacancies:
            yield Attendance((*short, voteless[0]))


def _list_role_variations(quorum: Quorum, *, has_deputies: bool) -> Iterator[Attendance]:
    """Yield full meetings that lack an officer or fall just short of a named group, and those with a deputy."""
    committee = quorum.committee

    def omit(is_absent: Callable[[Role], bool]) -> Attendance:
        return Attendance(tuple(role for role in committee.members if not is_absent(role)))

    for absent in ((committee.chair, committee.vice_chair), (committee.chair,), (committee.vice_chair,)):
        yield omit(absent.__contains__)
    for roles in (*(roles for roles, _ in quorum.list_named()), *(committee.groups[name] for name in quorum.groups)):
        for kept in range(min(len(roles), max(len(NEEDS), max(quorum.counts, default=0) + 1))):
            yield omit(roles[kept:].__contains__)
        if has_deputies:
            named, others = fill_quorum(quorum, committee.members, quorum.needed())
            yield from (Attendance((*named, *others), deputised=role) for role in named if role in roles)
    grouped = {role.group for group in quorum.groups for role in committee.groups[group]}
    yield omit(lambda role: role.group in grouped and role not in (committee.chair, committee.vice_chair))
    for groups in _list_group_sets(quorum)[: 2 * _MAX_VARIATION]:
        yield from _list_boundaries(quorum, committee.members, 0, groups)


def _list_group_sets(quorum: Quorum) -> list[frozenset[str]]:
    """Return the groups that a rival might name: any one group, alone or with those that the draft names.

    Quorums often name several of the roles that more than one person holds, so those are tried together too.
    """
    named = frozenset(quorum.committee.groups[group][0].group for group in quorum.groups)
    groups = dict.fromkeys(role.group for role in quorum.committee.members)
    sets = [base | {group} for group in groups for base in (frozenset[str](), named)]
    shared = frozenset(roles[0].group for roles in quorum.committee.groups.values() if len(roles) > 1)
    return list(dict.fromkeys([*sets, *(shared - {group} for group in sorted(shared) if len(shared) > 1)]))


@dataclass(frozen=True, slots=True)
class _AlsoNeeds:
    """A rival quorum that also needs so many from some groups."""

    quorum: Quorum
    groups: frozenset[str]
    count: int

    def is_met(self, attendance: Attendance) -> bool:
        present = sum(role.group in self.groups for role in attendance.present)
        return present >= self.count and self.quorum.is_met(attendance)


def _list_quorum_rivals(quorum: Quorum) -> Iterator[Rule[Attendance]]:
    size, total = quorum.needed(), len(quorum.counted)
    bases = ("voting", "seats", *(["everyone"] if quorum.committee.has_non_voting_members else []))
    for base in bases:
        yield replace(quorum, of=base)
        yield replace(quorum, of=base, number=size, share=None)
        yield from (replace(quorum, of=base, number=None, share=share) for share in SHARES)
    # A number and a share together can match the draft at full strength only if one of them does.
    for share in SHARES:
        if share.needed(total) > size:
            yield replace(quorum, number=size, share=share, both="smaller", of="voting")
        elif share.needed(total) == size:
            numbers = range(max(1, size - _MAX_VARIATION), size)
            yield from (replace(quorum, number=number, share=share, both="larger", of="voting") for number in numbers)
    chairs = ("no", "chair", *(["either"] if quorum.committee.vice_chair else []))
    yield from (replace(quorum, chair=chair) for chair in chairs)
    yield replace(quorum, in_person=not quorum.in_person)
    for group in quorum.groups:
        kept = [at for at, name in enumerate(quorum.groups) if name != group]
        own = tuple(quorum.counts[at] for at in kept if quorum.counts)
        yield replace(quorum, groups=tuple(quorum.groups[at] for at in kept), counts=own)
    for at, step in product(range(len(quorum.counts)), (-1, 1)):
        yield replace(quorum, counts=(*quorum.counts[:at], max(1, quorum.counts[at] + step), *quorum.counts[at + 1 :]))
    if quorum.groups:
        yield replace(quorum, groups=())
        yield from (replace(quorum, need=need) for need in NEEDS)
    counts = range(1, 5 if quorum.groups else 2)
    yield from (_AlsoNeeds(quorum, groups, count) for groups in _list_group_sets(quorum) for count in counts)


def choose_tallies(majority: Majority, voters: int, fewest: int, *, casting: int, both_ways: bool) -> list[Tally]:
    """Return votes among `voters` members, at least `fewest` of them present, that pin down a majority.

    Ties are left out, because the rule on ties decides them. With `both_ways`, one is carried and one is not.
    """
    candidates = []
    for absent, abstaining in product(range(_MAX_VARIATION + 1), repeat=2):
        cast = voters - absent - abstaining
        if cast > 0 and voters - absent >= fewest:
            tallies = [Tally(count, cast - count, abstaining, absent, casting) for count in range(1, cast + 1)]
            tallies = [tally for tally in tallies if tally.in_favour != tally.against]
            candidates += [tally for tally in tallies if not majority.is_met(tally)][-1:]
            candidates += [tally for tally in tallies if majority.is_met(tally)][:1]
    candidates.sort(key=lambda tally: tally.absent + tally.abstaining)
    rivals = [Majority(share, base) for share in SHARES for base in BASES if 2 * share.top >= share.bottom]
    chosen = _cover(majority, rivals, (), candidates)
    for outcome in (True, False) if both_ways else ():
        if all(majority.is_met(tally) != outcome for tally in chosen):
            chosen += [tally for tally in candidates if majority.is_met(tally) == outcome][:1]
    return chosen


@dataclass(frozen=True, slots=True, kw_only=True)
class Example:
    """A question with a yes or no answer. `facts` are those of a case, and `outcome` is Quorate's answer."""

    step: str
    rule: str
    situation: Attendance | Tally | date
    facts: Mapping[str, Any]
    outcome: bool

    @property
    def key(self) -> str:
        """An identifier that depends only on the facts, so an answer survives a change to the draft."""
        return f"{self.rule}-{hashlib.sha256(json.dumps(self.facts, sort_keys=True).encode()).hexdigest()[:8]}"

    def expect(self) -> dict[str, Any]:
        """Return the `expect` section of the case."""
        if isinstance(self.situation, Tally):
            return {"result": "carried" if self.outcome else "lost"}
        return {"quorate" if isinstance(self.situation, Attendance) else "allowed": self.outcome}


def list_examples(answers: Mapping[str, str]) -> tuple[Example, ...]:
    """Return the examples for answers that are complete and valid."""
    return _list_cached(tuple(sorted(select_answers(answers).items())))


@lru_cache(maxsize=32)
def _list_cached(items: tuple[tuple[str, str], ...]) -> tuple[Example, ...]:
    answers = {field: value for field, value in items if field != "time_zone"}  # No example depends on it.
    terms = read_terms(build_sections(answers, lambda _: {"clause": "1"}, defaultdict(lambda: "Decision")))
    quorum = read_quorum(answers, read_committee(answers))
    examples = (
        *_list_quorum_examples(terms, quorum, has_deputies=answers["deputies"] in {"vote", "no-vote"}),
        *_list_vote_examples(terms, quorum, answers),
        *_list_notice_examples(terms, answers),
    )
    return tuple({example.key: example for example in examples}.values())  # A key names a field, so it can't repeat.


def run_facts(terms: Terms, facts: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return what the rules make of an example's facts."""
    kind, expect = (NoticeCase, {"allowed": True}) if "notice" in facts else (DecisionCase, {"quorate": True})
    return answer(terms, kind.model_validate_json(json.dumps({"name": "example", **facts, "expect": expect})))


def _list_quorum_examples(terms: Terms, quorum: Quorum, *, has_deputies: bool) -> Iterator[Example]:
    for attendance in choose_attendances(quorum, has_deputies=has_deputies):
        facts: dict[str, Any] = {"decision": {"class": ORDINARY}, "present": [role.id for role in attendance.present]}
        if attendance.vacant:
            facts["vacant"] = [role.id for role in attendance.vacant]
        if attendance.deputised is not None:
            facts["alternates"] = {attendance.deputised.id: {"notified": True}}
        outcome = bool(run_facts(terms, facts)["quorate"])
        yield Example(step=EXAMPLE_STEPS[0], rule="quorum", situation=attendance, facts=facts, outcome=outcome)


def _list_vote_examples(terms: Terms, quorum: Quorum, answers: Mapping[str, str]) -> Iterator[Example]:
    committee = quorum.committee
    silent = [role for role in committee.members if not role.votes]
    if committee.chair is not None and is_chair_left_out(answers, committee):
        silent.append(committee.chair)
    # The Chair and the named roles come first, so that the last few can be absent from a quorate meeting.
    named, _ = fill_quorum(quorum, committee.members, len(quorum.counted))
    ordered = dict.fromkeys(role for role in (committee.chair, *named, *committee.voting) if role is not None)
    voters = [role for role in ordered if role not in silent]
    fewest = len(voters)
    while fewest > 1 and quorum.is_met(Attendance((*silent, *voters[: fewest - 1]))):
        fewest -= 1
    casting = len(committee.voting) - len(voters)
    for name, majority in read_majorities(answers).items():
        tallies = choose_tallies(majority, len(voters), fewest, casting=casting, both_ways=name == ORDINARY)
        if name == ORDINARY and majority.share == MAJORITY and len(voters) > 1:
            tallies.append(Tally(len(voters) // 2, len(voters) // 2, len(voters) % 2, 0, casting))
        for tally in tallies:
            choices = ["for"] * tally.in_favour + ["against"] * tally.against + ["abstain"] * tally.abstaining
            ballots = {role.id: choice for role, choice in zip(voters, choices, strict=False)}
            facts: dict[str, Any] = {
                "decision": {"class": name},
                "present": [*(role.id for role in silent), *ballots],
                "ballots": ballots,
            }
            rule = "tie" if tally.in_favour == tally.against else RULE_OF_CLASS[name]
            facts |= {"casting": "for"} if rule == "tie" else {}
            outcome = run_facts(terms, facts)["result"] == "carried"
            yield Example(step=EXAMPLE_STEPS[1], rule=rule, situation=tally, facts=facts, outcome=outcome)


def _list_notice_examples(terms: Terms, answers: Mapping[str, str]) -> Iterator[Example]:
    """Yield the last day for notice and the day after it, once for each way of counting days."""
    units = {"hours"}
    for rule, kind in (("notice", "ordinary"), ("extra_notice", "extraordinary")):
        period = parse_period(answers.get(rule, ""))
        if period is None or period.unit in units:
            continue
        units.add(period.unit)
        last = MEETING_DAY - timedelta(days=period.count)
        while not run_facts(terms, _describe_notice(kind, last))["allowed"]:
            last -= timedelta(days=1)
        for day in (last + timedelta(days=1), last):
            facts = _describe_notice(kind, day)
            yield Example(step=EXAMPLE_STEPS[2], rule=rule, situation=day, facts=facts, outcome=day == last)


def _describe_notice(kind: str, given: date) -> dict[str, Any]:
    return {"notice": {"kind": kind, "given": f"{given}T10:00", "held": f"{MEETING_DAY}T14:00"}}
