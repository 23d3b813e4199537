"""The linter reuses the engine's verdicts: they must be the engine's own, and few engine calls must be enough."""

import random
from collections import Counter
from itertools import product
from pathlib import Path

import pytest

from bot.rules.lint import trials as trials_module
from bot.rules.lint.run import lint
from bot.rules.lint.trials import Judge, Stance, alike, trials
from bot.rules.terms.reading import read_terms
from bot.terms.strict_yaml import read_yaml
from tests.rules.written.helpers.verdicts import ask_engine
from tests.support.rules.bodies import cluster, pcpg, pmg

RULES = Path(__file__).parents[1]
MAJORITY = {"count": "for", "more_than": "1/2", "of": "votes_cast"}
A_THIRD = {"count": "present", "at_least": "1/3", "of": "in_post"}


def make_class(rule=MAJORITY, name="ordinary", **slots):
    return {"id": name, "title": name, "financial": False, "vote": {"clause": "2", "rule": rule}, **slots}


def make_terms(seats, *classes, quorum=A_THIRD, **slots):
    """Terms whose first seat is the chair's, with a casting vote."""
    organisations = dict.fromkeys(name for seat in seats for name in seat.get("organisations", ()))
    return {
        "id": "society",
        "title": "Society",
        "time_zone": "Europe/London",
        "holidays": "Wales",
        "organisations": [{"id": name, "title": name} for name in organisations],
        "seats": [{"title": seat["id"], **seat} for seat in seats],
        "offices": [{"office": "chair", "seat": seats[0]["id"]}],
        "quorum": {"to_meet": {"clause": "1", "rule": quorum}},
        "classes": list(classes or [make_class()]),
        "tie": {"casting_vote": True},
        "channels": {"meeting": {"allowed": True, "opened_by": ["member"]}},
        **slots,
    }


def read_file(path):
    return read_yaml(path.read_text("utf-8"), path.name).data


def list_counts(trial, group):
    size = len(trial.groups[group])
    votes = range(size + 1) if trial.voting(group) else (0,)
    return [counts for counts in product(votes, votes, range(size + 1)) if sum(counts) <= size]


SEATS = [
    {"id": "chair", "organisations": ["north"], "weights": {"shares": 3}},
    {"id": "staff", "number": 2, "organisations": ["north"], "classes": ["staff"], "weights": {"shares": 1}},
    {"id": "member", "number": 2, "organisations": ["south"], "weights": {"shares": 2}},
    {"id": "observer", "votes": False},
]
JOINT_POST = [SEATS[0], {"id": "joint", "organisations": ["north", "south"]}, *SEATS[1:3]]
OF_STAFF = {**MAJORITY, "who": {"classes": ["staff"]}, "of_who": {"classes": ["staff"]}}
OF_PRESENT = {"count": "for", "more_than": "1/2", "of": "present"}
REFERRED = {"casting_vote": False, "otherwise": "referred"}
REMOTE = {"remote": {"allowed": True, "opened_by": ["member"]}}
FALLBACK = {
    "to_meet": {"clause": "1", "rule": {"count": "present", "at_least": 5}},
    "fallback": {
        "clause": "1",
        "rule": {"count": "present", "at_least": 2},
        "from_attempt": 1,
        "vote": {"clause": "2", "rule": OF_STAFF},
    },
}
SMALL = {
    "casting vote": make_terms(SEATS),
    "casting vote that may not be enough": make_terms(SEATS, make_class(OF_PRESENT)),
    "chair votes on a tie only": make_terms(SEATS, tie={"casting_vote": True, "only_vote": True}),
    "tie is lost": make_terms(SEATS, tie={"casting_vote": False}),
    "tie is carried": make_terms(SEATS, make_class(OF_PRESENT), tie={"casting_vote": False, "otherwise": "carried"}),
    "tie is referred": make_terms(SEATS, tie=REFERRED),
    "two majorities": make_terms(SEATS, make_class({"all": [MAJORITY, OF_STAFF]})),
    "two majorities, tie is referred": make_terms(SEATS, make_class({"all": [MAJORITY, OF_STAFF]}), tie=REFERRED),
    "few against": make_terms(SEATS, make_class({"count": "against", "at_most": 1}), tie={"casting_vote": False}),
    "weights": make_terms(SEATS, ballots={"by": "shares"}),
    "own electorate": make_terms(SEATS, make_class(voters={"classes": ["staff"]})),
    "between meetings": make_terms(SEATS, channels=REMOTE),
    "fallback": make_terms(SEATS, tie=REFERRED) | {"quorum": FALLBACK},
    "settled in the plan": make_terms(
        SEATS,
        make_class(ratification_only=True),
        quorum={"count": "present", "at_least": 5},
        ratification={"clause": "3", "recorded_by": ["chair"]},
    ),
    "one vote an organisation": make_terms(SEATS, ballots={"unit": "organisation"}),
    "each organisation": make_terms(JOINT_POST, quorum={"count": "present", "at_least": 2, "each": "organisation"}),
    "capped organisations": make_terms(
        SEATS, quorum={"count": "present", "at_least": 3, "each_organisation_at_most": 2}
    ),
}


@pytest.mark.parametrize("name", SMALL)
def test_every_pattern_of_a_small_body_gets_the_engines_verdict(name):
    (trial,) = trials(read_terms(SMALL[name]))
    judge = Judge(trial)
    states = list(product(*(list_counts(trial, group) for group in range(len(trial.groups)))))
    assert len(states) >= 800
    assert [judge.assess(state).verdict for state in states] == [ask_engine(trial, state) for state in states]


def check_random_moves(terms, patterns):
    chance = random.Random(terms.id)
    for trial in trials(terms):
        judge = Judge(trial)
        for _ in range(patterns):
            odds = [chance.random() for _ in Stance]
            before = judge.assess(
                trial.all_in({seat.id: chance.choices(list(Stance), odds)[0] for seat in terms.seats})
            )
            assert before.verdict == ask_engine(trial, before.state)
            group = chance.choice([group for group in range(len(trial.groups)) if trial.voting(group)])
            after = trial.moved(before.state, group, chance.choice(list(Stance)[:3]), chance.choice(list(Stance)))
            if after is not None:
                assert judge.assess_move(before, group, after) == ask_engine(trial, after)


@pytest.mark.parametrize("terms", [cluster(), pcpg(), pmg()], ids=lambda terms: terms.id)
def test_one_members_move_gets_the_engines_verdict(terms):
    check_random_moves(terms, 60)


OTHER_BODIES = [
    path
    for folder in ("terms", "published")
    for path in sorted((RULES / folder).glob("*.yaml"))
    if "-cases" not in path.stem
]


@pytest.mark.long(of="test_one_members_move_gets_the_engines_verdict")
@pytest.mark.parametrize("path", OTHER_BODIES, ids=lambda path: path.stem)
def test_other_bodies_get_the_engines_verdicts(path):
    check_random_moves(read_terms(read_file(path)), 100)


def test_a_class_named_like_a_seat_still_tells_seats_apart():
    rule = {"count": "for", "who": {"seats": ["clerk"]}, "at_least": 1}
    seats = [{"id": name} for name in ("chair", "officer", "reader", "clerk")]
    assert ("clerk",) in alike(read_terms(make_terms(seats, make_class(rule, name="officer"))))


@pytest.fixture
def work(monkeypatch):
    """Counts the linter's calls to the engine: whole decisions, and rolls of who may vote."""
    calls = Counter()

    def count_calls(module, name):
        original = getattr(module, name)

        def counting(*arguments):
            calls[name] += 1
            return original(*arguments)

        monkeypatch.setattr(module, name, counting)

    count_calls(trials_module, "judge_votes")
    count_calls(trials_module, "build_roll")
    return calls


def test_a_published_body_of_sixty_seats_needs_few_engine_calls(work):
    data = read_file(RULES / "published" / "district-democrats.yaml")
    (note,) = lint(data, cited=(), notes=True)
    assert note.kind == "against-makes-quorum"
    assert note.facts["class"] == tuple(kind["id"] for kind in data["classes"])
    assert [note.facts[name] for name in ("for", "against", "present", "seat")] == [19, 5, 24, "chair"]
    assert 0 < work["judge_votes"] <= 12 * len(data["classes"])
    assert 0 < work["build_roll"] <= 4 * len(data["classes"])


TURNOUT = make_class({"all": [MAJORITY, {"count": "votes_cast", "at_least": "1/2", "of": "eligible"}]})
LARGE = {
    "500 members": make_terms([{"id": "chair"}, {"id": "member", "number": 499}], TURNOUT),
    "5,000 members": make_terms([{"id": "chair"}, {"id": "member", "number": 4999}], TURNOUT),
    "100 different seats": make_terms([{"id": f"seat-{n}", "classes": [f"class-{n}"]} for n in range(100)], TURNOUT),
    "100 different weights": make_terms(
        [{"id": f"seat-{n}", "weights": {"shares": 1_000_000_000 - n}} for n in range(100)],
        TURNOUT,
        ballots={"by": "shares"},
    ),
}


@pytest.mark.parametrize("name", LARGE)
def test_the_engine_is_called_no_more_often_for_a_larger_body(name, work):
    kinds = {remark.kind for remark in lint(LARGE[name], notes=True)}
    assert {"quorum-too-small", "against-takes-part"} <= kinds
    assert 0 < work["judge_votes"] <= 30
    assert 0 < work["build_roll"] <= 4


def test_each_organisation_is_counted_once_for_each_way_its_members_vote(work):
    seats = [{"id": f"delegate-{n}", "number": 2, "organisations": [f"branch-{n}"]} for n in range(30)]
    data = make_terms([{"id": "chair", "organisations": ["office"]}, *seats], TURNOUT, ballots={"unit": "organisation"})
    assert "against-takes-part" in {remark.kind for remark in lint(data, notes=True)}
    assert 0 < work["judge_votes"] <= 30
    assert 0 < work["build_roll"] <= 10 * 31


def test_the_corners_of_a_large_body_take_its_seats_in_two_orders():
    seats = [{"id": "chair"}, {"id": "member", "number": 57}, {"id": "observer", "number": 2, "votes": False}]
    (trial,) = trials(read_terms(make_terms(seats)))
    names = [seat for group in trial.groups for seat in group]
    numbers = {0, 1, 2, 3, 19, 20, 21, 29, 30, 31, 58, 59, 60}  # around none, a third, a half and everyone
    expected = {
        trial.all_in(dict.fromkeys(order[: ayes + noes], Stance.AGAINST) | dict.fromkeys(order[:ayes], Stance.FOR))
        for order in (names, [*names[1:], "chair"])
        for ayes in numbers
        for noes in range(61 - ayes)
        if noes in numbers or ayes + noes in numbers
    }
    assert set(trial.states()) == expected
