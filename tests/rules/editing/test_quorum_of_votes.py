"""The quorum form can count only those who vote Yes or No."""

from dataclasses import replace

import pytest

from bot.rules.editing.examples import Attendance, list_examples
from bot.rules.editing.questions import KEEP
from bot.rules.engine.decide import decide
from bot.rules.facts.record import Ballot, Choice, Record
from bot.text import words
from bot.views.bodies.rule_changes import describe_topics
from tests.support.rules.editing.editing import change, get_answers, load, read, refuse, start_own

FOUR = {"share": "no", "least": "4", "abstainers": "no"}
VOTES = {"count": "votes_cast", "at_least": 4}


def is_quorate(written, voting, abstaining):
    """The first members abstain, so the Chair does if anyone does."""
    terms = read(written)
    seats = [seat.id for seat in terms.seats if seat.votes][: voting + abstaining]
    ballots = (
        Ballot(seat=seat, choice=Choice.ABSTAIN if at < abstaining else Choice.FOR) for at, seat in enumerate(seats)
    )
    return decide(terms, Record(decision_class="ordinary", present=frozenset(seats), ballots=tuple(ballots))).quorate


@pytest.mark.parametrize(
    ("answers", "needed"),
    [
        (FOUR, 4),
        ({"share": "majority", "abstainers": "no"}, 5),
        ({"share": "quarter", "least": "3", "abstainers": "no"}, 3),
    ],
)
def test_abstentions_add_nothing(answers, needed):
    written = change(start_own(), "quorum", **answers)
    assert [is_quorate(written, voting, 2) for voting in (needed - 1, needed, needed + 1)] == [False, True, True]
    assert answers.items() <= get_answers(written, "quorum").items()
    assert is_quorate(change(written, "quorum", abstainers="yes"), needed - 2, 2)


def test_a_chair_who_must_be_there_can_abstain():
    written = change(start_own(), "quorum", **FOUR, needs="chair")
    assert (is_quorate(written, 4, 1), is_quorate(written, 3, 1)) == (True, False)
    assert get_answers(written, "quorum")["needs"] == "chair"


def test_more_can_be_needed_to_meet_than_must_vote():
    written = change(start_own(), "quorum", **FOUR, meet_least="5")
    assert [is_quorate(written, *numbers) for numbers in ((4, 0), (4, 1), (3, 2))] == [False, True, False]


def test_the_page_and_its_example_give_the_number():
    terms = read(change(start_own(), "quorum", **FOUR))
    assert describe_topics(terms, words(), cites=False)["quorum"] == ["4 of 8 voting for or against"]
    example = list_examples(terms)[0].situation
    assert (type(example), len(example.present)) == (Attendance, 4)


def test_new_members_without_a_vote_do_not_raise_a_share():
    written = change(change(start_own(), "quorum", abstainers="no"), "members", voteless="Clerk\nAdviser")
    assert (is_quorate(written, 4, 0), is_quorate(written, 3, 1)) == (True, False)
    assert {"share": "half", "abstainers": "no", "voteless": "no"}.items() <= get_answers(written, "quorum").items()
    assert refuse(written, "quorum", voteless="yes") == ("voteless", "votes-counted")
    assert is_quorate(change(written, "quorum", share="majority"), 5, 0)


def test_where_organisations_vote_it_counts_organisations():
    written = change(load("pcpg"), "quorum", share="half", least="", base="organisations", needs="")
    counted = change(written, "quorum", abstainers="no")
    assert {"share": "half", "base": "organisations", "abstainers": "no"}.items() <= get_answers(
        counted, "quorum"
    ).items()
    assert "organisations voting for or against" in describe_topics(read(counted), words())["quorum"][0]
    assert refuse(counted, "quorum", base="in-post") == ("base", "organisations-vote")


def test_it_needs_a_share_or_a_number_that_can_be_met():
    assert refuse(start_own(), "quorum", share="no", abstainers="no", needs="chair") == ("share", "no-quorum")
    assert refuse(start_own(), "quorum", **FOUR | {"least": "9"})[1] == "quorum-never-met"


@pytest.mark.parametrize(
    "rules",
    [
        {"to_meet": {"all": [VOTES, {"count": "present", "at_least": 5}]}},
        {"to_meet": VOTES, "to_decide": {"count": "present", "at_least": 5}},
    ],
)
def test_a_mixture_that_the_form_cannot_show_is_kept(rules):
    quorum = {name: {"clause": "3", "rule": rule} for name, rule in rules.items()}
    written = replace(start_own(), data=start_own().data | {"quorum": quorum})
    assert get_answers(written, "quorum")["share"] == KEEP
