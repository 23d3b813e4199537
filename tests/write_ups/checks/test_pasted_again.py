"""Pasting an agenda again changes no result, balance, reader or later agenda."""

import pytest

from tests.support.tiers import in_long_tier
from tests.write_ups.checks.pasted_again import compare
from tests.write_ups.stories import make_story


@pytest.mark.parametrize("seed", [0, 1, *in_long_tier([2, 3])])
def test_pasting_the_agenda_again_changes_nothing(seed):
    assert compare(make_story(seed)) == {}
