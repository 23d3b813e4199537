"""A meeting that is entered with slips, and then corrected, has the record that it would have had without them."""

import pytest

from tests.support.tiers import in_long_tier
from tests.write_ups.corrected import compare_corrected_with_right


@pytest.mark.parametrize(
    "seed",
    [
        0,
        pytest.param(1, marks=pytest.mark.e2e),
        pytest.param(8, marks=pytest.mark.e2e),
        *in_long_tier((3, 4, 7, 9, 10, 90, 135, 330, 346, 469, 993)),
    ],
)
def test_corrected_equals_right_first_time(seed, tmp_path):
    slips, differences = compare_corrected_with_right(seed, tmp_path)
    assert slips, "This seed's slips stop a motion from being entered, so nothing was compared."
    assert differences == {}
