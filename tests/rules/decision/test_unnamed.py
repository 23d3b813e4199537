"""A count without names decides a motion only if every way of assigning it to those entitled gives the same result."""

from dataclasses import replace

import pytest

from bot.rules.decision.participation import list_entitled, set_aside_lost_votes
from bot.rules.engine import scenarios
from bot.rules.engine.decide import check_count, decide
from bot.rules.facts.record import Alternate, Channel, Choice, Entry, UnnamedCount
from bot.rules.terms.reading import read_terms
from tests.rules import small_body
from tests.rules.small_body import NONE, RULES, SEATS, small
from tests.support.rules.bodies import AGAINST, cluster, finding, proxy, record, votes
from tests.support.rules.proof.small import body

OF_VOTES, CHAIRS_VETO = RULES[1], RULES[3]
CLUSTER = [seat.id for seat in cluster().seats]


def count(ayes=0, noes=0, abstained=0, set_aside=()):
    return UnnamedCount(votes_for=ayes, votes_against=noes, abstentions=abstained, set_aside=frozenset(set_aside))


def meeting(present=SEATS, kind="ordinary", **facts):
    return record(kind, present=frozenset(present), **facts)


def why(terms, facts, hands):
    problem = check_count(terms, facts, hands)
    return problem and (problem.facts.get("why") or problem.code)


def large(size, weights=None):
    data = body(6) | {"quorum": {"none": {"clause": "1"}}, "organisations": [], "offices": []}
    data["seats"] = [{"id": f"seat-{number}", "title": f"Seat {number}"} for number in range(size)]
    data["offices"] = [{"office": "chair", "seat": "seat-0"}]
    data["classes"][0]["vote"] = {"clause": "2", "rule": {"count": "for", "more_than": "1/2", "of": "votes_cast"}}
    if weights:
        data["ballots"] = {"by": "shares"}
        for seat, weight in zip(data["seats"], weights, strict=True):
            seat["weights"] = {"shares": weight}
    terms = read_terms(data)
    return terms, meeting(terms.seat_ids, next(iter(terms.classes)))


@pytest.mark.parametrize(("ayes", "result"), [(8, "lost"), (9, "carried"), (10, "carried")])
def test_three_quarters_of_twelve_is_nine_hands(ayes, result):
    outcome = decide(cluster(), meeting(CLUSTER, "financial", unnamed=count(ayes, 1, 1)))
    assert (outcome.result, outcome.needed) == (result, 9)
    assert (outcome.votes_for, outcome.votes_against, outcome.abstentions) == (ayes, 1, 1)


@pytest.mark.parametrize(("abstained", "problem"), [(0, None), (1, None), (2, "count-too-large")])
def test_a_count_has_at_most_one_vote_for_each_person_entitled(abstained, problem):
    assert why(small(OF_VOTES), meeting(), count(2, 1, abstained)) == problem


@pytest.mark.parametrize("entry", [None, Entry.UNCONFIRMED, Entry.WITHOUT_NOTICE])
def test_a_count_that_no_longer_fits_decides_nothing_and_waits_for_no_one(entry):
    outcome = decide(cluster(), meeting(CLUSTER[:10], "financial", unnamed=count(11), entry=entry))
    assert (outcome.result, outcome.waiting_for, outcome.is_void) == ("undetermined", frozenset(), True)
    assert outcome.count_problem.facts == {"votes": 11, "entitled": 10}


@pytest.mark.parametrize("facts", [{"channel": Channel.REMOTE}, {"objections": frozenset()}])
def test_only_a_vote_at_a_meeting_can_be_counted(facts):
    assert why(cluster(), meeting(CLUSTER, **facts), count(12)) == "count-too-large"


def test_those_entitled_are_present_voters_deputies_and_free_proxies():
    alternates = (Alternate(seat="dental"), Alternate(seat="nursing", attends=True))
    proxies = (proxy("optometry", "lead", None), proxy("ahp", "gp"), proxy("medicines", "dental", None))
    facts = meeting(["lead", "gp", "pharmacy"], alternates=alternates, proxies=proxies, recused=frozenset({"pharmacy"}))
    assert set(list_entitled(cluster(), facts)) == {"lead", "gp", "dental", "optometry"}


def test_a_deputy_who_cannot_act_is_not_entitled_even_if_their_members_proxy_counts():
    """These terms allow no deputies, and give each flat one vote."""
    alternates, proxies = (Alternate(seat="flat-1b"),), (proxy("flat-1b", "flat-1a", AGAINST),)
    facts = meeting(["flat-1a", "flat-2a"], alternates=alternates, proxies=proxies)
    assert list_entitled(small_body.body("housing-coop"), facts) == ("flat-1a", "flat-2a")


def test_an_instructed_proxy_and_a_named_vote_are_added_to_the_count():
    facts = meeting(CLUSTER[:-1], proxies=(proxy(CLUSTER[-1]),), ballots=votes(gp=AGAINST), unnamed=count(8, 2))
    outcome = decide(cluster(), facts)
    assert (outcome.result, outcome.votes_for, outcome.votes_against) == ("carried", 9, 3)
    assert finding(outcome, "proxies-counted").facts["seats"] == (CLUSTER[-1],)


def test_a_free_proxy_is_named_only_if_it_must_have_voted():
    facts = meeting(CLUSTER[:-1], proxies=(proxy(CLUSTER[-1], "lead", None),))
    for hands, is_named in ((count(11), False), (count(11, 1), True)):
        codes = [entry.code for entry in decide(cluster(), replace(facts, unnamed=hands)).findings]
        assert ("proxies-counted" in codes) is is_named


def test_one_vote_against_needs_a_name_if_the_chair_has_a_veto():
    terms = small(CHAIRS_VETO)
    assert [why(terms, meeting(), hands) for hands in (count(3, 1), count(3, 0, 1), count(1, 3))] == [
        "groups",
        None,
        None,
    ]


def test_a_divided_vote_by_organisation_needs_names():
    """An organisation whose two members disagree casts no vote."""
    terms = small("{count: for, at_least: all, of: votes_cast}", ballots="unit: organisation")
    assert [why(terms, meeting(), hands) for hands in (count(4), count(2, 2))] == [None, None]
    assert why(terms, meeting(), count(2, 1)) == "organisations"


def test_weights_need_names_only_if_they_could_turn_the_result():
    terms, facts = large(5, weights=[3, 1, 1, 1, 1])
    assert why(terms, facts, count(3, 2)) == "weights"
    outcome = decide(terms, replace(facts, unnamed=count(4, 1)))
    assert (outcome.result, outcome.votes_for, outcome.votes_against, outcome.needed) == ("carried", 4, 1, None)


def test_no_one_is_named_as_blocking_a_unanimous_vote():
    outcome = decide(small("{count: for, at_least: all, of: eligible}"), meeting(unnamed=count(3, 1)))
    assert outcome.result == "lost"
    assert "blocked_by" not in finding(outcome, "unanimity").facts


def test_a_tie_waits_for_the_casting_vote():
    terms, facts = small(OF_VOTES, casting="true"), meeting(unnamed=count(2, 2))
    assert (decide(terms, facts).result, decide(terms, facts).waiting_for) == ("tied", {"casting-vote"})
    assert decide(terms, replace(facts, casting=Choice.FOR)).result == "carried"


def test_an_awaited_ruling_needs_names_only_if_it_matters():
    terms, facts = small(OF_VOTES, NONE), meeting(unruled=frozenset({"union"}))
    assert why(terms, facts, count(2, 1, 1)) == "ruling"
    assert why(terms, facts, count(3, 1)) is None


def test_a_count_is_refused_if_the_ruling_that_it_waits_for_could_leave_it_needing_names():
    """Barring both leaves no quorum. Barring one leaves a result that depends on how that member voted."""
    quorum = '{to_decide: {clause: "2", words: x, rule: {count: present, at_least: 3}}}'
    terms, facts = small(OF_VOTES, quorum), meeting(unruled=frozenset({"union", "owner"}))
    assert decide(terms, replace(facts, unnamed=count(2, 1, 1))).waiting_for == {"ruling"}
    assert why(terms, facts, count(2, 1, 1)) == "ruling"
    assert why(terms, facts, count(4)) is None


@pytest.mark.parametrize(("hands", "result"), [(count(3, 1), "carried"), (count(2, 1, 1), "undetermined")])
def test_someone_who_is_ruled_out_afterwards_may_have_cast_any_of_the_votes(hands, result):
    counted = meeting(unnamed=hands)
    outcome = decide(small(OF_VOTES), set_aside_lost_votes(counted, replace(counted, recused=frozenset({"union"}))))
    assert outcome.result == result
    assert (outcome.count_problem and outcome.count_problem.facts["why"]) == ("set-aside" if outcome.is_void else None)


def test_thirty_equal_members_are_decided_once():
    terms, facts = large(30)
    tried = []
    outcome = scenarios.decide_count(
        terms, facts, count(13, 9, 5), lambda named: tried.append(named) or decide(terms, named)
    )
    assert (outcome.result, len(tried)) == ("carried", 1)


@pytest.mark.parametrize(("limit", "problem"), [(14, "weights"), (15, None), (16, None)])
def test_names_are_needed_if_there_are_too_many_ways_to_try(monkeypatch, limit, problem):
    """There are 15 ways to choose the two of six who were against, and each is carried."""
    monkeypatch.setattr(scenarios, "MAX_ASSIGNMENTS", limit)
    assert why(*large(6, weights=range(20, 26)), count(4, 2)) == problem


def test_a_meeting_without_due_notice_keeps_its_figures_and_decides_nothing():
    outcome = decide(cluster(), meeting(CLUSTER[:10], "financial", unnamed=count(10), entry=Entry.WITHOUT_NOTICE))
    assert (outcome.result, outcome.waiting_for, outcome.votes_for) == ("undetermined", frozenset(), 10)
    assert (outcome.lacks_notice, outcome.is_void) == (True, True)
