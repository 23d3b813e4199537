"""Every assignment of for, against, abstain, absent and recused to a small body's seats, reckoned twice and compared."""

from itertools import islice

import pytest

from tests.proofs import tries
from tests.rules.proof.helpers.exhaustive import CASTINGS, LEAST, all_agree
from tests.support.rules.proof.brute import reckon
from tests.support.rules.proof.primitives import FRANCHISES
from tests.support.rules.proof.small import (
    LODGING,
    RICH,
    again,
    body,
    every,
    going_on,
    plain,
    rich,
    told_apart,
    unreasoned,
)
from tests.support.rules.proof.ties import PLAIN, TIES

pytestmark = pytest.mark.e2e

SMALL, LARGE, LARGEST = 3, 7, tries(7, 9)
FEW = 700
ONLY_BY_CASTING = "tie: the casting vote of a chair without whom it is lost"
"""Nobody casts it here; the tests of ties do."""


def agree(name, size, choose):
    return all_agree(body(size, **PLAIN[name]), choose, size)


def few_enough(name, size):
    return len(list(islice(told_apart(body(size, **PLAIN[name])), FEW + 1))) <= FEW


def each(_data, size):
    return every(size)


def some(data, _size):
    return told_apart(data)


@pytest.mark.parametrize("name", PLAIN)
class TestEveryAssignment:
    def test_to_three_seats(self, name):
        for size in range(LEAST.get(name, 1), SMALL + 1):
            agree(name, size, each)

    @pytest.mark.long(of="test_to_three_seats")
    def test_to_seven_seats_but_for_the_exchange_of_like_ones(self, name):
        """Where more than a few hundred are left, use six seats, or five."""
        size = next(size for size in range(LARGE, 0, -1) if few_enough(name, size))
        assert (name == ONLY_BY_CASTING) != ("carried" in agree(name, size, some))

    @pytest.mark.long(of="test_to_three_seats")
    def test_to_four_five_and_six_seats(self, name):
        for size in range(SMALL + 1, LARGE):
            agree(name, size, each)

    @pytest.mark.long(of="test_to_three_seats")
    def test_to_seven_seats_or_nine_but_for_the_exchange_of_like_ones(self, name):
        for size in range(LARGE, LARGEST + 1):
            agree(name, size, some)


INSTEAD = "quorum: fewer instead"


@pytest.mark.parametrize("size", [3, 4, 5])
def test_on_the_second_occasion_fewer_are_enough_and_need_all_votes(size):
    data = body(size, **PLAIN[INSTEAD])
    all_agree(data, each, size, again)
    alone = ("for", *["absent"] * (size - 1))
    two = ("for", "for", *["absent"] * (size - 2)) if size > 3 else alone
    first, second = (reckon(data, make(two))["result"] for make in (plain, again))
    assert (first, second) == ("inquorate", "carried" if size > 3 else "inquorate")


@pytest.mark.parametrize("size", range(1, 7))
def test_a_meeting_that_had_its_quorum_goes_on_with_fewer(size):
    data = body(size, **PLAIN["quorum: fewer to go on"])
    all_agree(data, some, size, going_on)
    two = ("for", "for", *["absent"] * (size - 2))
    if size > 3:
        assert [reckon(data, make(two))["result"] for make in (plain, going_on)] == ["inquorate", "carried"]


@pytest.mark.parametrize("size", range(1, 7))
def test_at_the_next_meeting_fewer_are_enough(size):
    data = body(size, **PLAIN["quorum: fewer at the next meeting"])
    all_agree(data, some, size, again)
    one = ("for", *["absent"] * (size - 1))
    assert reckon(data, again(one))["result"] == "carried"
    assert reckon(data, plain(one))["result"] == ("carried" if size == 1 else "inquorate")


@pytest.mark.parametrize("size", range(1, 7))
def test_of_votes_against_those_without_a_reason_are_left_out(size):
    data = body(size, **PLAIN["majority: reasons for votes against"])
    all_agree(data, each if size < 5 else some, size, unreasoned)
    split = ("for", "against", *["for", "against"] * 2)[:size]
    assert reckon(data, unreasoned(split))["against"] == 0


PEOPLE = FRANCHISES | TIES


def richly(_data, size):
    return every(size, RICH)


@pytest.mark.parametrize("name", TIES)
def test_every_assignment_with_every_casting_vote(name):
    found = all_agree(body(4, **TIES[name]), each, 4, castings=CASTINGS)
    larger = name.endswith(("more is needed", "must agree"))
    assert ("tied" in found) is (TIES[name].get("tie", {}).get("casting_vote", False) and not larger)


@pytest.mark.parametrize("name", PEOPLE)
class TestEveryoneWhoCanBeThere:
    """Vacant, recused, represented with and without notice, cleared, and with votes lodged."""

    def test_of_two_seats(self, name):
        all_agree(body(2, **PEOPLE[name]), richly, 2, rich, CASTINGS if name in TIES else (None,))

    @pytest.mark.long(of="test_of_two_seats")
    def test_of_three_seats(self, name):
        all_agree(body(3, **PEOPLE[name]), richly, 3, rich, CASTINGS if name in TIES else (None,))


@pytest.mark.parametrize("name", [name for name in FRANCHISES if "proxies" in FRANCHISES[name] or name == "alternates"])
def test_every_way_to_lodge_four_votes_with_one_holder(name):
    data = body(4, **FRANCHISES[name])
    all_agree(data, lambda _, size: every(size, LODGING), 4, rich)


def test_what_is_left_out_for_likeness_is_only_an_exchange_of_seats():
    data = body(4)
    assert {tuple(sorted(states)) for states in told_apart(data)} == {tuple(sorted(states)) for states in every(4)}
    chaired = body(4, **PLAIN["tie: the casting vote"])
    seen = {(states[0], tuple(sorted(states[1:]))) for states in told_apart(chaired)}
    assert seen == {(states[0], tuple(sorted(states[1:]))) for states in every(4)}
    apart = body(4, **PLAIN["quorum: one of each organisation"])
    assert len(set(told_apart(apart))) > len(set(told_apart(data)))
