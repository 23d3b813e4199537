"""A class of decision has its own title, secrecy and voting rule."""

import pytest

from bot.rules.facts.conditions import AllOf
from bot.rules.schema.basics import ABOVE_LIMIT, ABOVE_OWN_LIMIT
from bot.rules.terms.bands import at_cost, get_class_title
from bot.rules.terms.parts import has_secret_ballots
from bot.rules.terms.titles import elsewhere_of
from tests.rules.written.club import MAJORITY, club, decision_class, rule


@pytest.mark.parametrize(("limit", "title"), [(999, "Small"), (1001, "Large"), (5001, "Major")])
def test_a_band_that_only_holds_a_limit_has_the_title_of_the_type_it_divides(limit, title):
    costs = {"large": 1000, "major": 5000, ABOVE_LIMIT: 500, ABOVE_OWN_LIMIT: limit}
    bands = [decision_class(name, financial=True, cost={"over": cost}) for name, cost in costs.items()]
    terms = club(classes=[decision_class(), decision_class("small", financial=True), *bands])
    assert get_class_title(terms, ABOVE_OWN_LIMIT) == title
    assert get_class_title(terms, ABOVE_LIMIT) == "Small"
    assert get_class_title(terms, "large") == "Large"


def test_only_a_translated_title_has_translations():
    terms = club(classes=[decision_class(), decision_class("appeal")], titles={"cy": {"Ordinary": "Cyffredin"}})
    assert elsewhere_of(get_class_title(terms, "ordinary")) == {"cy": "Cyffredin"}
    assert elsewhere_of(get_class_title(terms, "appeal")) == {}


@pytest.mark.parametrize(
    ("usual", "own", "is_secret"),
    [("never", None, True), ("as-cast", "never", True), ("never", "as-cast", False), ("after-the-close", None, False)],
)
def test_one_class_whose_votes_are_never_shown_means_secret_ballots(usual, own, is_secret):
    classes = [decision_class(shown="as-cast"), decision_class("election", shown=own)]
    assert has_secret_ballots(club(ballots={"shown": usual}, classes=classes)) is is_secret


def test_special_business_with_a_cost_keeps_the_alternatives_in_the_spending_rule():
    special = decision_class("amendment", special=True, vote=rule(count="for", at_least="2/3", of="votes_cast"))
    spending = decision_class("spending", financial=True, vote=rule(any=[MAJORITY, {"count": "for", "at_least": 3}]))
    terms = club(classes=[special, spending])
    both = AllOf((terms.classes["amendment"].vote.condition, terms.classes["spending"].vote.condition))
    assert at_cost(terms, 100).classes["amendment"].vote.condition == both
