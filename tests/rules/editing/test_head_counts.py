"""Earlier forms wrote a majority of heads. It keeps its meaning, until it is corrected or a change makes it wrong."""

import json
from dataclasses import replace

import pytest

from bot.rules.editing.edit import Written
from bot.rules.editing.tidying import correct_head_counts
from bot.rules.facts.record import Alternate, Channel, Choice, Proxy
from tests.support.rules.editing.editing import change, get_answers, load, read, start_own, vote
from tests.support.rules.editing.head_counts import PRACTICES, as_released, of_all, of_present

PROXIES = tuple(Proxy(grantor=f"member-{n + 5}", holder=f"member-{n}", instruction=Choice.AGAINST) for n in (1, 2))


def correct(written):
    data = correct_head_counts(written.data, written.fill)
    return data and Written(data=data)


def count(written, *figures, **facts):
    outcome = vote(written, *figures, **facts)
    return outcome.needed, outcome.base


CHANGES = {
    "proxies": ("deputies", {"proxies": "one"}, {"proxies": PROXIES}, (4, 6)),
    "deputies": ("deputies", {"deputies": "counted"}, {"alternates": (Alternate(seat="member-7"),)}, (3, 4)),
    "a deputy who only attends": (
        "deputies",
        {"deputies": "votes"},
        {"alternates": (Alternate(seat="member-7", attends=True),)},
        (3, 4),
    ),
    "tie": ("majority", {"tie": "only-vote"}, {}, (2, 3)),
    "in the quorum": ("interests", {"counted": "yes"}, {"recused": frozenset({"member-1"})}, (2, 3)),
    "in the total": ("interests", {"in_base": "yes"}, {"recused": frozenset({"member-1"})}, (3, 4)),
}
"""A form's answers, a fact about a meeting of four members, and the votes then needed with their base."""


@pytest.mark.parametrize(("topic", "answers", "facts", "expected"), CHANGES.values(), ids=CHANGES)
def test_a_change_that_would_make_a_head_count_wrong_corrects_it(topic, answers, facts, expected):
    old = as_released(change(of_present(), "quorum", share="third"))
    assert correct(old) is None
    changed = change(old, topic, **answers)
    assert count(changed, 4, **facts) == count(changed, 4, pounds=100, **facts) == expected


@pytest.mark.parametrize(("topic", "answers", "facts", "expected"), CHANGES.values(), ids=CHANGES)
def test_a_head_count_that_can_be_wrong_has_a_correction(topic, answers, facts, expected):
    right = change(change(of_present(), "quorum", share="third"), topic, **answers)
    old = as_released(right)
    assert count(old, 4, **facts) != expected
    assert get_answers(old, "majority")["base"] == "present"
    assert correct(old).data == right.data
    assert correct(right) is None


def test_giving_the_votes_to_organisations_corrects_both_majorities():
    old = as_released(of_all(change(of_present(voters=PRACTICES), "spending", larger="always", share="two-thirds")))
    changed = change(old, "members", unit="organisation")
    assert count(changed, 6) == (2, 3)
    assert count(changed, 8, channel=Channel.REMOTE) == (3, 5)
    assert count(changed, 8, pounds=100, channel=Channel.REMOTE) == (4, 5)
    assert get_answers(changed, "remote")["carries"] == "half"


@pytest.mark.parametrize(
    ("topic", "answers", "heads", "votes"),
    [("members", {"voteless": "2 x Adviser"}, (6, 10), (5, 8)), ("majority", {"tie": "only-vote"}, (5, 8), (4, 7))],
)
def test_half_of_all_members_is_half_of_their_votes(topic, answers, heads, votes):
    right = change(of_all(start_own()), topic, **answers)
    old = as_released(right)
    assert count(old, 8, channel=Channel.REMOTE) == heads
    assert get_answers(old, "remote")["carries"] == "half"
    for written in (right, correct(old), change(as_released(of_all(start_own())), topic, **answers)):
        assert count(written, 8, channel=Channel.REMOTE) == votes


def test_another_change_leaves_a_head_count_as_it_is():
    old = as_released(of_all(change(of_present(), "majority", tie="only-vote")))
    changed = change(change(old, "spending", larger="over", amount="5000", share="all"), "quorum", share="third")
    assert count(changed, 4) == (3, 4)
    assert count(changed, 8, channel=Channel.REMOTE) == (5, 8)
    assert get_answers(changed, "remote")["carries"] == "half"


def test_a_reason_that_a_rule_already_allows_for_changes_nothing():
    old = as_released(of_present())
    assert change(old, "members", voteless="Adviser").data["classes"] == old.data["classes"]
    old = as_released(of_all(start_own()))
    assert change(old, "deputies", proxies="one").data["classes"] == old.data["classes"]


def test_a_head_count_from_a_file_keeps_its_filter_when_a_change_corrects_it():
    data = json.loads(json.dumps(change(start_own(), "majority", tie="only-vote").data))
    some = {"seats": ["member"]}
    ordinary = data["classes"][0]
    ordinary["vote"]["rule"] = {"count": "for", "who": some, "more_than": "1/2", "of": "present", "of_who": some}
    ordinary["vote_by_channel"] = {"remote": {"clause": "9", "rule": {"count": "for", "at_least": 6}}}
    assert correct(Written(data=data)) is None
    changed = change(Written(data=data), "deputies", proxies="one").data["classes"][0]
    assert changed["vote"]["rule"] == {**ordinary["vote"]["rule"], "of": "votes_present"}
    assert changed["vote_by_channel"] == ordinary["vote_by_channel"]


def test_terms_that_no_form_has_changed_have_no_correction():
    old = as_released(change(of_present(), "majority", tie="only-vote"))
    assert correct(replace(old, data={**old.data, "varied": ["notice"]})) is None


@pytest.mark.parametrize("voteless", ["", "Adviser"])
def test_a_charity_keeps_barred_trustees_in_a_majority_of_the_whole_board(voteless):
    chosen = replace(load("charity"), fill={**load("charity").fill, "written": "majority"})
    for written in (chosen, change(load("charity"), "remote", carries="half")):
        changed = change(change(written, "members", voteless=voteless), "spending", larger="always", share="all")
        barred = frozenset(seat.id for seat in read(changed).seats[1:3])
        assert count(changed, 6, absent=barred, recused=barred, channel=Channel.REMOTE) == (5, 8)
        assert get_answers(changed, "remote")["carries"] == "half"


@pytest.mark.parametrize(("in_base", "expected"), [("no", (4, 6)), ("yes", (5, 8))])
def test_elsewhere_the_rule_on_interests_says_whether_barred_members_count(in_base, expected):
    written, barred = change(of_all(start_own()), "interests", in_base=in_base), frozenset({"member-6", "member-7"})
    assert count(written, 6, recused=barred, channel=Channel.REMOTE) == expected


@pytest.mark.parametrize(("answers", "minutes"), [({}, 5), ({"early": "at-once"}, 0), ({"early": "no"}, None)])
def test_votes_between_meetings_start_by_closing_once_everyone_has_voted(answers, minutes):
    written = change(start_own(), "remote", carries="same", starters="chair", **answers)
    rule = read(change(written, "remote", days="3")).channels[Channel.REMOTE].early_close
    assert (rule and rule.wait_minutes) == minutes
