"""A vote that the member instructed needs no holder, and counts instead of their alternate's."""

from dataclasses import replace

import pytest

from bot.rules.decision.franchise import build_roll, find_voteless
from bot.rules.decision.participation import list_entitled, set_aside_lost_votes
from bot.rules.engine.decide import decide
from bot.rules.facts.record import Alternate, Ballot, Capacity, Choice, Proxy, Record, UnnamedCount
from bot.rules.terms.reading import read_terms
from tests.support.services.world import FILL, terms_data

FIVE = ("lead", "gp", "pharmacy", "optometry", "nursing")
AGAINST = Proxy(grantor="dental", holder="", instruction=Choice.AGAINST, binding=True)
DEPUTY = Alternate(seat="dental")


def build_terms(**proxies):
    data = terms_data()
    return read_terms({**data, "proxies": {**data["proxies"], **proxies}}, FILL)


def build_record(*proxies, capacity=Capacity.ALTERNATE, **changes):
    ballots = [Ballot(seat=seat, choice=Choice.FOR) for seat in FIVE]
    ballots.append(Ballot(seat="dental", choice=Choice.FOR, capacity=capacity))
    record = Record(decision_class="ordinary", present=frozenset(FIVE), ballots=tuple(ballots), proxies=proxies)
    return replace(record, **{"alternates": (DEPUTY,) if capacity is Capacity.ALTERNATE else (), **changes})


@pytest.mark.parametrize(
    ("proxy", "capacity", "figures"),
    [
        (AGAINST, Capacity.ALTERNATE, (6, 5, 1)),
        (AGAINST, Capacity.SELF, (6, 6, 0)),
        (replace(AGAINST, holder="gp", binding=False), Capacity.ALTERNATE, (6, 6, 0)),
        (replace(AGAINST, recused=True), Capacity.ALTERNATE, (6, 6, 0)),
    ],
)
def test_it_gives_way_only_to_the_member_or_a_ruling(proxy, capacity, figures):
    outcome = decide(build_terms(), build_record(proxy, capacity=capacity))
    assert (outcome.present, outcome.votes_for, outcome.votes_against) == figures


def test_it_is_not_reported_as_refused_if_the_alternate_only_attends():
    roll = build_roll(build_terms(), build_record(AGAINST, alternates=(replace(DEPUTY, attends=True),)))
    assert (roll.votes["dental"], roll.refused) == (Choice.AGAINST, {})


@pytest.mark.parametrize(
    ("at_most", "holder", "counted"),
    [(1, "", ("ahp",)), (2, "", ("ahp", "dental")), (3, "", ("ahp", "dental")), (3, "gp", ("ahp",))],
)
def test_it_counts_towards_the_total_and_towards_the_limit_of_any_holder(at_most, holder, counted):
    first = Proxy(grantor="ahp", holder=holder, instruction=Choice.FOR, binding=True)
    terms, record = build_terms(at_most=at_most), build_record(first, replace(AGAINST, holder=holder))
    roll = build_roll(terms, record)
    assert roll.proxied == counted
    assert roll.votes["dental"] is (Choice.AGAINST if "dental" in counted else Choice.FOR)
    assert ("dental" in find_voteless(terms, record)) is ("dental" in counted)


def test_the_alternate_has_no_hand_in_a_count_without_names():
    record = build_record(AGAINST, ballots=(), unnamed=UnnamedCount(votes_for=5))
    assert set(list_entitled(build_terms(), record)) == set(FIVE)
    barred = replace(record, alternates=(replace(DEPUTY, recused=True),))
    assert set_aside_lost_votes(record, barred).unnamed.set_aside == frozenset()


@pytest.mark.parametrize(("choice", "result"), [(Choice.FOR, "carried"), (Choice.AGAINST, "no-consensus")])
def test_it_decides_whether_the_seat_objects(choice, result):
    objections = frozenset({"dental"} if choice is Choice.FOR else ())
    record = build_record(replace(AGAINST, instruction=choice), ballots=(), objections=objections)
    assert decide(build_terms(), record).result.value == result
