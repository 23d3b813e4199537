"""The number of members that a typed share needs."""

import pytest

from bot.rules.parsing.numbers import parse_exact_share


@pytest.mark.parametrize(
    ("text", "needed"), [("two thirds", [6, 6, 7]), ("more than 2/3", [6, 7, 7]), ("a majority", [5, 5, 6])]
)
def test_a_share_needs_the_smallest_number_that_meets_it(text, needed):
    assert [parse_exact_share(text).needed(total) for total in (8, 9, 10)] == needed


@pytest.mark.parametrize("text", ["all", "Unanimous", "100%", "pawb"])
def test_unanimity_needs_everyone(text):
    assert parse_exact_share(text).needed(101) == 101
