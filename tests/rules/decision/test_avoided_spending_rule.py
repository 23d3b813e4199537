"""A rule is avoided if the spending needs more than the class that was used."""

import pytest

from bot.rules.decision.money import is_rule_avoided
from bot.rules.terms.reading import read_terms
from tests.rules.small_body import small
from tests.support.rules.bodies import MEETING, cluster
from tests.support.services.cost_world import banded_terms
from tests.support.services.world import FILL


@pytest.mark.parametrize(
    ("used", "first_pence_of_next_band"), [("ordinary", 500_001), ("small", 500_001), ("financial", 2_000_000)]
)
@pytest.mark.parametrize(("offset", "avoided"), [(-1, False), (0, True), (1, True)])
def test_a_cost_in_a_stricter_band_avoids_its_rule(used, first_pence_of_next_band, offset, avoided):
    terms = read_terms(banded_terms(), FILL)
    assert is_rule_avoided(terms, used, MEETING, first_pence_of_next_band + offset) is avoided


def test_an_unknown_cost_needs_the_financial_class():
    assert is_rule_avoided(cluster(), "ordinary", MEETING, None)
    assert not is_rule_avoided(cluster(), "financial", MEETING, None)


def test_terms_without_a_spending_rule_have_none_to_avoid():
    assert not is_rule_avoided(small(), "ordinary", MEETING, 1_000_000)
