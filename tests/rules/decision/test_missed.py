"""Members who have missed too much: they leave the base until they answer, or have no vote until they come."""

from dataclasses import replace

import pytest

from bot.rules.decision.participation import Lapses, Missed, exclude_lapsed, find_lapses, find_triggered_rules
from bot.rules.engine.decide import decide
from bot.rules.facts.findings import Result
from bot.rules.facts.record import Channel, Choice, Proxy
from bot.terms.strict_yaml import ReadingError
from tests.rules.small_body import changed, stands
from tests.support.rules.bodies import finding

FOR, AGAINST = Choice.FOR, Choice.AGAINST


def terms(*rules):
    said = ", ".join(f"{{clause: '6', words: x, {rule}}}" for rule in rules)
    return changed("tie:", f"meetings: {{missed: [{said}]}}\ntie:")


def left_out(then, **missed):
    found = find_lapses(terms(f"meetings: 3, then: {then}"), {"vice": Missed(**missed)})
    return found.uncounted.keys(), found.voteless.keys()


@pytest.mark.parametrize(("meetings", "out"), [(2, frozenset()), (3, {"vice"}), (4, {"vice"})])
def test_from_the_number_that_the_clause_names_on(meetings, out):
    assert left_out("not-counted", meetings=meetings) == (out, frozenset())
    assert left_out("no-vote", meetings=meetings) == (frozenset(), out)
    assert left_out("taken-up", meetings=meetings) == (frozenset(), frozenset())


def test_each_rule_counts_its_own():
    rules = terms("without_word: 2, then: taken-up", "votes: 4, then: no-vote", "meetings: 3, then: not-counted")
    said = [one.then for one in find_triggered_rules(rules, Missed(meetings=3, without_word=1, votes=4))]
    assert said == ["no-vote", "not-counted"]
    assert [one.then for one in find_triggered_rules(rules, Missed(without_word=2, votes=3))] == ["taken-up"]


@pytest.mark.parametrize("how", ["then: no-vote", "meetings: 2, votes: 3, then: no-vote", "meetings: 0, then: no-vote"])
def test_a_rule_says_one_thing(how):
    with pytest.raises(ReadingError):
        terms(how)


def outcome(chosen, lapsed, **facts):
    record = exclude_lapsed(stands(chosen, **facts), lapsed)
    return decide(terms("meetings: 3, then: not-counted"), record)


def test_whoever_left_the_base_is_counted_again_by_answering():
    """Two of four are no majority of the members; of the three who are left they are."""
    lapsed = Lapses(uncounted={"owner": "6"})
    assert outcome((FOR, FOR, None, None), Lapses()).result is Result.LOST
    carried = outcome((FOR, FOR, None, None), lapsed)
    assert (carried.result, carried.base, finding(carried, "lapsed").facts["seats"]) == (Result.CARRIED, 3, ("owner",))
    assert finding(carried, "lapsed").clause == "6"
    assert "vacancies" not in {one.code for one in carried.findings}
    back = outcome((FOR, FOR, None, AGAINST), lapsed)
    assert (back.result, back.base, back.votes_against) == (Result.LOST, 4, 1)


def test_without_a_vote_an_answer_between_meetings_changes_nothing():
    lapsed = Lapses(voteless={"owner": "6"})
    found = outcome((FOR, FOR, None, AGAINST), lapsed)
    assert (found.result, found.base, found.refused) == (Result.CARRIED, 3, {"owner": "lapsed"})


def test_whoever_comes_to_the_meeting_votes_there():
    lapsed = Lapses(voteless={"owner": "6", "vice": "6"})
    record = stands((FOR, None, None, AGAINST))
    there = exclude_lapsed(replace(record, channel=Channel.MEETING), lapsed)
    assert there.lapsed == {"vice": "6"}


def test_a_proxy_is_an_answer_and_gives_back_no_vote():
    record = stands((FOR, FOR, None, None), proxies=(Proxy(grantor="owner", holder="vice", instruction=AGAINST),))
    assert exclude_lapsed(record, Lapses(uncounted={"owner": "6"})).lapsed == {}
    for channel in (Channel.MEETING, Channel.REMOTE):
        lapsed = exclude_lapsed(replace(record, channel=channel), Lapses(voteless={"owner": "6"}))
        assert lapsed.lapsed == {"owner": "6"}
    assert decide(terms("meetings: 3, then: no-vote"), lapsed).refused == {"owner": "lapsed"}


def test_a_vacant_seat_is_vacant_and_no_more():
    lapsed = Lapses(uncounted={"owner": "6"})
    record = exclude_lapsed(stands((FOR, FOR, None, None), vacant=frozenset({"owner"})), lapsed)
    assert (record.lapsed, record.vacant) == ({}, {"owner"})
