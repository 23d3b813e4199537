"""The order of unrelated motions under one item changes no result, and nothing on the next agenda."""

import pytest

from tests.write_ups.checks.motion_order import compare
from tests.write_ups.stories import make_story


@pytest.mark.parametrize("seed", [5, 8, 10, 12, 43])
def test_the_opposite_order_changes_nothing(seed):
    assert compare(make_story(seed)) == {}
