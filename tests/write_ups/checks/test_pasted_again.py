"""Pasting an agenda again changes no result, balance, reader or later agenda."""

import pytest

from tests.write_ups.checks.pasted_again import compare
from tests.write_ups.stories import make_story


@pytest.mark.parametrize("seed", range(4))
def test_pasting_the_agenda_again_changes_nothing(seed):
    assert compare(make_story(seed)) == {}
