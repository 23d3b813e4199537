"""A wrong quorum, majority or notice period is always exposed by a worked example.

Each test drafts one rule when the committee's real rule is another. The rules engine answers the draft's examples as
a secretary who knows the real rule would. If the two rules can differ at all, an answer must differ.
"""

from itertools import permutations, product

import pytest

from bot.terms.interview.examples import list_examples, run_facts
from bot.terms.interview.state import Interview
from bot.terms.interview.steps import list_steps
from tests.support.interview.secretary import PLAIN, judge, terms_of


def draft(answers):
    interview = Interview(answers={"name": "Hall"} | PLAIN | answers)
    assert "summary" in list_steps(interview), answers
    return list_examples(interview.answers), terms_of(interview)


def find_unexposed(variants, step, describe_behaviour):
    """Return the pairs (draft, real rule) that behave differently although no example shows it."""
    drafts = [(answers, *draft(answers)) for answers in variants]
    behaviour = [describe_behaviour(terms) for _, _, terms in drafts]
    assert len(set(behaviour)) > len(variants) // 3
    return [
        (drafts[wrong][0], drafts[real][0])
        for wrong, real in permutations(range(len(drafts)), 2)
        if behaviour[wrong] != behaviour[real]
        and all(judge(drafts[real][2], case) == case.outcome for case in drafts[wrong][1] if case.step == step)
    ]


def is_quorate(terms, present, **facts):
    return run_facts(terms, {"decision": {"class": "ordinary"}, "present": present, **facts})["quorate"]


@pytest.mark.parametrize("size", [5, 8, *(pytest.param(size, marks=pytest.mark.e2e) for size in (11, 12))])
def test_a_wrong_size_of_quorum_is_exposed(size):
    shares = ("a quarter", "a third", "40%", "half", "more than half", "two thirds", "75%")
    variants = [{"quorum_number": str(number)} for number in range(2, size + 1)]
    variants += [
        {"quorum_number": "", "quorum_share": share, "quorum_of": of} for share in shares for of in ("voting", "seats")
    ]
    variants += [
        {"quorum_number": number, "quorum_share": share, "quorum_of": "voting", "quorum_both": both}
        for number, share, both in product("34", ("a third", "half"), ("larger", "smaller"))
    ]
    roles = {"members": f"Chair, Vice-Chair, Member x{size - 2}"}

    def describe(terms):
        seats = [seat.id for seat in terms.seats]
        return tuple(
            is_quorate(terms, seats[:present], vacant=seats[size - vacant :])
            for vacant in range(size // 2 + 1)
            for present in range(1, size - vacant + 1)
        )

    assert find_unexposed([roles | variant for variant in variants], "examples-quorum", describe) == []


@pytest.mark.e2e
def test_wrong_roles_in_a_quorum_are_exposed():
    groups = [{}, *({"quorum_groups": "gp-1", "quorum_need": need} for need in ("1", "2", "most"))]
    groups += [{"quorum_groups": "gp-1,lay-1", "quorum_need": need} for need in ("1", "3", "each-1", "each-2")]
    groups += [{"quorum_groups": "lay-1", "quorum_need": "1"}]
    variants = [
        {"members": "Chair, Vice-Chair, GP x8, Lay x2, Manager x3", "deputies": "vote", "quorum_chair": chair}
        | {"quorum_deputy": deputy, **group}
        for chair, deputy, group in product(("no", "chair", "either"), ("yes", "no"), groups)
    ]

    def describe(terms):
        sets = [
            [
                *officers,
                *(
                    f"{group}-{n + 1}"
                    for group, count in zip(("gp", "lay", "manager"), counts, strict=True)
                    for n in range(count)
                ),
            ]
            for officers in ([], ["chair"], ["vice-chair"], ["chair", "vice-chair"])
            for counts in product(range(6), range(3), (0, 3))
        ]
        deputies = [{seat: {"notified": True} for seat in ("chair", "vice-chair", "gp-1", "lay-1")}]
        few = ["chair", "vice-chair", "gp-1", "lay-1", "manager-1"]
        return (
            *(is_quorate(terms, seats) for seats in sets),
            *(is_quorate(terms, few, alternates=a) for a in deputies),
        )

    assert find_unexposed(variants, "examples-quorum", describe) == []


@pytest.mark.parametrize(
    ("size", "tie"),
    [(5, "casting"), (8, "lost"), (7, "casting-only"), pytest.param(13, "casting", marks=pytest.mark.e2e)],
)
def test_a_wrong_majority_is_exposed(size, tie):
    variants = [
        {"members": f"Chair, Vice-Chair, Member x{size - 2}", "quorum_number": "3", "tie": tie}
        | {"vote_share": share, "vote_of": base, "vote_other": "yes", "money_share": "75%", "money_of": "members"}
        for share in ("majority", "60%", "two thirds", "more than two thirds", "75%", "all")
        for base in ("voting", "present", "members")
        if (tie, share, base) != ("casting-only", "all", "present")
    ]

    def describe(terms):
        voters = [seat.id for seat in terms.seats][tie == "casting-only" :]
        results = []
        for yes, no, abstain in product(range(size + 1), repeat=3):
            if yes > no and 3 <= yes + no + abstain <= len(voters):
                ballots = dict(zip(voters, ["for"] * yes + ["against"] * no + ["abstain"] * abstain, strict=False))
                facts = {"decision": {"class": "ordinary"}, "present": ["chair"], "ballots": ballots}
                results.append(run_facts(terms, facts)["result"])
        return tuple(results)

    assert find_unexposed(variants, "examples-vote", describe) == []


@pytest.mark.parametrize("days", [2, 3, 5, 7, 10])
def test_the_wrong_type_of_day_is_exposed(days):
    variants = [{"notice": f"{days} {unit}"} for unit in ("days", "clear days", "working days", "clear working days")]
    assert find_unexposed(variants, "examples-notice", lambda terms: terms.meetings.kinds["ordinary"]) == []


def test_the_examples_are_on_and_below_each_threshold():
    """Twelve members, of whom five are a quorum. Five working days before Monday 15 March is Monday 8 March."""
    examples, _ = draft({"notice": "5 working days"})
    quorum = [(len(case.situation.present), case.outcome) for case in examples if case.rule == "quorum"]
    assert quorum[:2] == [(5, True), (4, False)]
    assert {case.outcome for case in examples if case.rule == "vote"} == {True, False}
    assert [(case.situation.day, case.outcome) for case in examples if case.rule == "notice"] == [(9, False), (8, True)]
    assert len(examples) <= 10


def test_a_large_committee_of_different_roles_has_few_examples():
    roles = ", ".join(["Chair", "Vice-Chair", *(f"Ward {number}" for number in range(198))])
    examples, _ = draft({"members": roles, "quorum_number": "", "quorum_share": "a third", "quorum_of": "voting"})
    assert [(len(case.situation.present), case.outcome) for case in examples[:2]] == [(67, True), (66, False)]
    assert len(examples) <= 13
