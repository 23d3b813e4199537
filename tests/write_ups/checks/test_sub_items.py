"""A few stories for CI. `python -m tests.write_ups sub_items` plays more."""

import pytest

from tests.support.tiers import in_long_tier
from tests.write_ups.checks.sub_items import compare
from tests.write_ups.stories import make_story


@pytest.mark.parametrize("seed", [15, *in_long_tier([1, 6, 8, 10, 11])])
def test_sub_items_change_nothing(seed):
    assert compare(make_story(seed)) == {}
