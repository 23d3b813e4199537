"""Attending a meeting ends a member's exclusion for absence."""

from bot.rules.decision.participation import Lapses


def test_only_lapsed_members_who_stay_away_remain_excluded():
    lapses = Lapses(uncounted={"vice": "6"}, voteless={"union": "7"})
    assert lapses.absent({"chair"}) == {"vice": "6", "union": "7"}
    assert lapses.absent({"vice"}) == {"union": "7"}
    assert lapses.absent({"union"}) == {"vice": "6"}
