"""A declared interest on which nobody ruled: the result stands only where it is the same whichever way that goes."""

from dataclasses import replace
from pathlib import Path

import pytest

from bot.cli.explained import facts_of
from bot.rules.engine.decide import MAX_MISSING_ANSWERS, decide
from bot.rules.facts.findings import Result, Waiting
from bot.rules.facts.record import Alternate, Channel, Record
from bot.rules.forecast.progress import outlook
from bot.terms.cases.answers import record_of
from bot.terms.cases.run import check, read_case_file
from bot.text import words
from tests.rules.small_body import NOW, small, stands
from tests.support.rules.bodies import (
    AGAINST,
    FOR,
    REMOTE,
    cluster,
    finding,
    first,
    pcpg,
    proxy,
    record,
    through_alternate,
    votes,
)

DENTAL = frozenset({"dental"})
CASES = Path(__file__).parents[1] / "cases" / "unruled" / "cluster.yaml"


def remote(decision_class="financial", **facts):
    return record(decision_class, channel=REMOTE, **{"unruled": DENTAL, **facts})


def without(count, *, dental=None):
    """So many votes for by others than Dental, and Dental's own where there is one."""
    own = () if dental is None else votes(dental=dental)
    return (*first(cluster(), count, skip=("dental",)), *own)


@pytest.mark.parametrize(
    ("others", "dental", "result"),
    [
        (7, FOR, Result.LOST),  # 8 of 12, or 7 of 11
        (8, FOR, Result.UNDETERMINED),  # 9 of 12, or 8 of 11 where 9 are needed
        (9, FOR, Result.CARRIED),  # 10 of 12, or 9 of 11
        (8, AGAINST, Result.LOST),
        (9, AGAINST, Result.CARRIED),
    ],
)
def test_money_is_carried_only_where_no_ruling_could_undo_it(others, dental, result):
    outcome = decide(cluster(), remote(ballots=without(others, dental=dental)))
    assert outcome.result is result
    if result is Result.UNDETERMINED:
        assert outcome.waiting_for == {Waiting.RULING}
        assert (outcome.votes_for, outcome.needed, outcome.base) == (9, None, None)
        needed = outcome.findings[0]
        assert (needed.code, needed.clause, needed.facts["seats"]) == ("ruling-needed", "3.2.7", ("dental",))
        assert not {"share", "signature", "ratification"} & {one.code for one in outcome.findings}
    else:
        assert finding(outcome, "ruling-missing").facts["seats"] == ("dental",)
        assert Waiting.RULING not in outcome.waiting_for


@pytest.mark.parametrize(("others", "result"), [(5, Result.LOST), (6, Result.UNDETERMINED), (7, Result.CARRIED)])
def test_a_member_who_is_ruled_out_lowers_the_line_as_well(others, result):
    """Dental votes against: 6 for are too few of 12, and enough of 11."""
    ballots = (*without(others, dental=AGAINST), *votes(senior_manager=AGAINST, development_manager=AGAINST))
    assert decide(cluster(), remote("ordinary", ballots=ballots)).result is result


def test_a_quorum_that_stands_or_falls_with_the_ruling_is_none_yet():
    ballots = without(5, dental=FOR)
    outcome = decide(cluster(), remote("ordinary", ballots=ballots))
    assert (outcome.result, outcome.quorate) == (Result.UNDETERMINED, None)
    assert decide(cluster(), remote("ordinary", ballots=ballots, unruled=frozenset())).result is Result.LOST


def test_of_several_every_combination_is_tried():
    """9 of 12 for; without all three 8 of 9: enough both times. With only the one gone who was for, 8 of 11 are not."""
    three = frozenset({"dental", "gp", "ahp"})
    ballots = (*first(cluster(), 8, skip=tuple(three)), *votes(dental=FOR, gp=AGAINST, ahp=AGAINST))
    for out, result in ((frozenset(), Result.CARRIED), (three, Result.CARRIED), (DENTAL, Result.LOST)):
        assert decide(cluster(), remote(ballots=ballots, unruled=frozenset(), recused=out)).result is result
    assert decide(cluster(), remote(ballots=ballots, unruled=three)).result is Result.UNDETERMINED


@pytest.mark.parametrize("missing", [MAX_MISSING_ANSWERS, MAX_MISSING_ANSWERS + 1, MAX_MISSING_ANSWERS + 5])
def test_many_missing_rulings_leave_a_result_that_none_of_them_changes(missing):
    """Nobody has answered; or all have, and against it: with eleven of them barred there is no quorum."""
    seats = frozenset(seat.id for seat in cluster().seats[1 : missing + 1])
    assert decide(cluster(), remote(unruled=seats)).result is Result.INQUORATE
    against = first(cluster(), 12, AGAINST)
    found = decide(cluster(), remote(unruled=seats, ballots=against)).result
    assert found is (Result.LOST if missing == MAX_MISSING_ANSWERS else Result.UNDETERMINED)


def test_of_more_ways_than_can_be_tried_nothing_is_claimed():
    """Eight members carry a proxy each, so that no two are alike: all would end the same, and nobody has tried."""
    seats = [seat.id for seat in cluster().seats]
    given = tuple(proxy(seat, holder, AGAINST) for seat, holder in zip(seats[8:], seats[4:8], strict=True))
    facts = remote(unruled=frozenset(seats[4:]), proxies=given)
    assert decide(cluster(), facts).result is Result.UNDETERMINED


def test_who_is_recused_already_is_waited_for_no_more():
    outcome = decide(cluster(), remote(ballots=without(9), recused=DENTAL))
    assert outcome == decide(cluster(), remote(ballots=without(9), recused=DENTAL, unruled=frozenset()))


@pytest.mark.parametrize(("others", "result"), [(5, Result.LOST), (6, Result.UNDETERMINED), (7, Result.CARRIED)])
def test_an_alternates_own_interest_leaves_the_seat_in_the_base(others, result):
    """7 of 12 with the alternate's vote; without it 6 of 12, and not of 11."""
    ballots = (*without(others), through_alternate("dental"), *votes(senior_manager=AGAINST))
    acting = (Alternate(seat="dental", unruled=True),)
    assert (
        decide(cluster(), remote("ordinary", ballots=ballots, unruled=frozenset(), alternates=acting)).result is result
    )


def test_a_lodged_vote_falls_with_its_member():
    facts = {"ballots": without(8), "proxies": (proxy("dental"),)}
    assert decide(cluster(), remote(**facts)).result is Result.UNDETERMINED
    assert decide(cluster(), remote(**facts, unruled=frozenset())).result is Result.CARRIED


@pytest.mark.parametrize(("others", "result"), [(7, Result.LOST), (8, Result.UNDETERMINED), (9, Result.CARRIED)])
def test_a_lodged_vote_falls_with_whoever_chose_it_and_leaves_the_seat_in_the_base(others, result):
    """9 of 12 with the lodged vote; without it 8 of 12, and not of 11."""
    chosen = replace(proxy("dental"), unruled=True)
    facts = {"ballots": without(others), "unruled": frozenset()}
    assert decide(cluster(), remote(**facts, proxies=(chosen,))).result is result
    barred = decide(cluster(), remote(**facts, proxies=(replace(proxy("dental"), recused=True),)))
    assert (barred.votes_for, barred.base) == (others, 12)


@pytest.mark.parametrize(("conflicted", "quorate"), [(False, True), (True, False)])
def test_an_alternate_who_is_ruled_out_makes_no_quorum_at_a_meeting(conflicted, quorate):
    there = frozenset({"lead", "gp", "pharmacy", "optometry", "nursing"})
    acting = (Alternate(seat="dental", recused=conflicted),)
    facts = record("financial", present=there, alternates=acting, objections=frozenset())
    assert decide(cluster(), facts).quorate is quorate


def test_whoever_decides_alone_must_be_free_of_it():
    facts = {"channel": Channel.URGENT, "decided_by": "lead"}
    outcome = decide(cluster(), record("financial", unruled=frozenset({"lead"}), **facts))
    assert (outcome.result, outcome.waiting_for) == (Result.UNDETERMINED, {Waiting.RULING})
    assert decide(cluster(), record("financial", unruled=DENTAL, **facts)).result is Result.CARRIED


def test_interests_of_others_hold_up_nothing_that_one_person_decides_alone_however_many_they_are():
    seats = [seat.id for seat in cluster().seats if seat.id != "lead"]
    urgent = Record(decision_class="financial", channel=Channel.URGENT, decided_by="lead")
    others = decide(cluster(), replace(urgent, unruled=frozenset(seats[: MAX_MISSING_ANSWERS + 1])))
    assert (others.result, others.waiting_for) == (Result.CARRIED, {Waiting.SIGNATURE})
    own = decide(cluster(), replace(urgent, unruled=frozenset(["lead", *seats[:MAX_MISSING_ANSWERS]])))
    assert own.waiting_for == {Waiting.RULING}


def test_a_casting_vote_counts_only_if_whoever_gave_it_is_free():
    chair = "director-of-public-health"
    ballots = votes(director_of_public_health=FOR, county_director=AGAINST)
    facts = {"present": frozenset(seat.id for seat in pcpg().seats), "ballots": ballots, "casting": FOR}
    free, barred = (decide(pcpg(), record(**facts, recused=out)).result for out in (frozenset(), frozenset({chair})))
    assert free is not barred
    assert decide(pcpg(), record(**facts, unruled=frozenset({chair}))).result is Result.UNDETERMINED


def test_a_name_that_is_no_seat_determines_nothing():
    outcome = decide(cluster(), remote(ballots=without(9), unruled=frozenset({"dentist"})))
    assert (outcome.result, outcome.findings[0].facts["what"]) == (Result.UNDETERMINED, "unruled")


@pytest.mark.parametrize(("last", "enough"), [(None, False), (FOR, True)])
def test_nothing_more_is_needed_only_if_no_ruling_could_undo_it(last, enough):
    terms = small("{count: for, at_least: 3}", ballots="shown: as-cast")
    facts = stands((FOR, FOR, FOR, last))
    assert outlook(terms, facts, NOW).nothing_more_needed
    assert outlook(terms, replace(facts, unruled=frozenset({"vice"})), NOW).nothing_more_needed is enough


def test_a_case_can_say_that_nobody_ruled():
    assert [one.differences for one in check(CASES)] == [()] * 4
    file = read_case_file(CASES)
    for case in file.cases:
        assert any("ruling awaited: Dental" in line for line in facts_of(file.terms, record_of(case), words()))
