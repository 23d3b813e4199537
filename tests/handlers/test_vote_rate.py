import pytest

from bot.handlers.core.open_screens import VoteRate


@pytest.mark.parametrize(
    ("earlier_votes", "seconds_later", "is_high"),
    [(49, 0, False), (50, 1.9, True), (50, 2, True), (50, 2.1, False), (500, 2.1, False)],
)
def test_the_rate_is_high_above_fifty_votes_in_two_seconds(earlier_votes, seconds_later, is_high):
    rate = VoteRate()
    for now in (*[0] * earlier_votes, seconds_later):
        rate.record(now)
    assert rate.is_high is is_high
