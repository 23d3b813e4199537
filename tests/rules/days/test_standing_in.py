"""Who may act in another's place: in the chair, as a deputy or as secretary."""

import pytest

from bot.rules.conduct.actors import SECRETARIAT, can_deputies_vote, get_own_seat, name_secretary
from bot.rules.conduct.meetings import may_take_chair
from bot.rules.conduct.votes import find_barring_seat, may_deputise_from
from tests.support.rules.proof.small import body, ready

SEATS = {
    1: {"organisations": ["north"]},
    2: {"organisations": ["north"], "classes": ["staff"]},
    3: {"organisations": ["south"]},
    4: {"organisations": ["south"], "votes": False},
}


@pytest.mark.parametrize(
    ("rule", "others"),
    [
        (None, {"s2", "s3", "s4"}),
        ({"clause": "3"}, {"s2", "s3", "s4"}),
        ({"who": {"votes": True}}, {"s2", "s3"}),
        ({"who": {"office": "chair"}}, set()),
        ({"who": {"classes": ["staff"]}}, {"s2"}),
        ({"who": {"organisations": ["south"]}}, {"s3", "s4"}),
        ({"who": {"organisations": ["south"], "votes": True}}, {"s3"}),
        ({"who": {"seats": ["s4"]}}, {"s4"}),
    ],
)
def test_the_terms_can_restrict_who_chairs_besides_the_chair(rule, others):
    data = body(4, seats=SEATS)
    data["meetings"]["chair_absent"] = rule
    terms = ready(data)
    assert {seat for seat in terms.seat_ids if may_take_chair(terms, seat)} == {"s1", *others}


@pytest.mark.parametrize(("rule", "expected"), [(None, False), ({"clause": "8"}, True), ({"votes": False}, False)])
def test_deputies_vote_if_they_are_allowed_and_not_denied_a_vote(rule, expected):
    assert can_deputies_vote(ready(body(3, alternates=rule))) is expected


@pytest.mark.parametrize(("own", "other"), [("s4", "unknown"), ("unknown", "s3")])
def test_no_one_deputises_from_or_for_an_unknown_seat(own, other):
    assert not may_deputise_from(ready(body(4, seats=SEATS)), own, other)


@pytest.mark.parametrize(
    ("held", "seat", "barring"),
    [([], "s3", None), (["s4"], "s3", None), (["s4"], "s2", "s4"), (["s4", "s2", "s1"], "s3", "s2")],
)
def test_a_voting_seat_or_another_organisations_seat_bars_a_deputy(held, seat, barring):
    assert find_barring_seat(ready(body(4, seats=SEATS)), held, seat) == barring


def test_a_secretary_without_a_seat_decides_as_the_secretariat():
    assert name_secretary(None) == SECRETARIAT


def test_a_secretary_with_a_seat_is_recorded_in_both_roles():
    assert name_secretary("s2").startswith(SECRETARIAT)
    assert get_own_seat(name_secretary("s2")) == "s2"
