"""Adding a rule leaves the model's choices and clauses as they were."""

from dataclasses import replace

import pytest

from bot.rules.editing.history import choose_again, list_settled, load_history
from bot.terms.reading import MODELS
from bot.text import words
from bot.views.bodies.rule_changes import describe_topics
from tests.rules.editing.answers import show, start, submit
from tests.support.rules.editing.editing import load

LEASES = {"name": "Leases", "share": "two-thirds", "base": "members"}


def start_with(model, **fill):
    return load_history({}, replace(load(model), fill={**load(model).fill, **fill}))


def describe(history, topic):
    return describe_topics(history.current.terms, words(), gives_shares=True)[topic]


def name_settled(history):
    return {blank.name for blank in list_settled(history)}


@pytest.mark.parametrize("model", ["charity", "company", "pcpg", "pmg"])
def test_a_choice_gives_the_same_rules_before_or_after_special_business(model):
    assert not list_settled(start_with(model))
    history = submit(start_with(model), "business", LEASES)
    asked = {blank.name for blank in history.current.terms.blanks}
    assert asked | name_settled(history) == {blank.name for blank in load(model).terms.blanks}
    for blank in list_settled(history):
        *_, answer = blank.answers
        first = submit(start_with(model, **{blank.name: answer}), "business", LEASES)
        assert choose_again(history, blank.name, answer).current == first.current


def test_a_choice_is_not_asked_once_a_form_has_replaced_its_rule():
    history = submit(start_with("charity"), "majority", {"tie": "casting"})
    assert name_settled(history) == {"constitution", "majority_of", "written"}
    planning = start_with("pcpg")
    roles = show(planning, "members")["voters"]
    assert "joint_posts" not in name_settled(submit(planning, "members", {"voters": f"{roles}\nWarden / Hospice"}))


def test_an_answer_that_conflicts_with_a_form_is_refused():
    history = submit(start_with("charity"), "majority", {"share": "two-thirds"})
    assert choose_again(history, "majority_of", "votes") is None
    history = submit(start_with("charity"), "spending", {"larger": "over", "amount": "500", "base": "members"})
    assert choose_again(history, "majority_of", "members") is None


def test_special_business_needs_one_number_between_meetings():
    (line,) = describe(submit(start_with("charity", written="majority"), "business", LEASES), "business")
    assert line.count("6 of 8") == line.count("of 8") == 2
    assert "more than half of the members in post" in line


@pytest.mark.parametrize("model", MODELS)
def test_a_spending_limit_keeps_the_models_clauses_and_its_own_row_takes_it_back(model):
    history = start(model)
    limited = submit(history, "spending", {"limit": "5000"})
    assert limited.current.terms.clauses == history.current.terms.clauses
    if any(kind.financial for kind in history.current.terms.classes.values()):
        assert describe(limited, "spending")[:-1] == describe(history, "spending")
    assert submit(limited, "confirmed:own-limit", {"words": ""}).current == history.current
