"""The order in which a write-up enters the items changes no result, and no one's attendance."""

import pytest

from tests.support.tiers import in_long_tier
from tests.write_ups.checks.item_order import compare
from tests.write_ups.stories import make_story


@pytest.mark.parametrize("seed", [2, 9, 16, 18, 27, 28, 29, 129, *in_long_tier(range(30, 90))])
def test_any_order_gives_the_record_of_the_true_order(seed):
    assert compare(make_story(seed)) == {}
