"""On the partnership's forms, "the Chair" is either of the two who take turns (clause 1.1)."""

import pytest

from bot.rules.conduct.actors import is_one_of
from bot.rules.editing.questions import SAME
from bot.rules.editing.quorum import GROUPS
from bot.rules.facts.record import Channel
from tests.support.rules.editing.editing import change, get_answers, load, read

CHAIRS = ["chief-operating-officer", "council-chief-executive"]


@pytest.mark.parametrize(("topic", "answers"), [("remote", {"carries": SAME}), ("urgent", {"taker": "chair"})])
def test_a_power_that_is_given_to_the_chair_belongs_to_both_chairs(topic, answers):
    written = change(load("pmg"), topic, **answers)
    terms = read(written)
    actors = terms.channels[Channel(topic)].opened_by
    assert [seat.id for seat in terms.seats if is_one_of(terms, seat.id, actors)] == CHAIRS
    assert answers.items() <= get_answers(written, topic).items()


def test_the_chairs_can_be_given_a_power_again():
    written = change(load("pmg"), "remote", carries=SAME, starters="secretariat")
    written = change(written, "remote", starters="alternate-chair")
    assert read(written).channels[Channel.REMOTE].opened_by == ("alternate-chair",)


def test_a_quorum_that_needs_the_chair_names_their_office():
    question = GROUPS[0][0]
    written = change(load("pmg"), "quorum", share="half", **{question: "chair"})
    assert "'office': 'alternate-chair'" in str(written.data["quorum"])
    assert get_answers(written, "quorum")[question] == "chair"
