"""Nothing confidential can be worked out: with other secrets, everything that an outsider gets is the same."""

import pytest

from bot.services.ledger import spending
from tests.support.services.secrecy.months import WHY, play_cluster, play_planning_group
from tests.support.services.secrecy.played_twice import check_alike, play_twice


async def test_outsiders_get_the_same_of_a_cluster_whatever_is_confidential(tmp_path, monkeypatch):
    seen = check_alike(*await play_twice(play_cluster, tmp_path, monkeypatch))
    # £60,000, less the public £30,000 and £2,400.
    assert "£27,600 left. This leaves out any confidential spending." in seen
    for reached in ("Book the hall", "digest to", "report-came to", "not-ratified to", "BEGIN:VEVENT", WHY):
        assert reached in seen
    for kind in ("welcome", "receipt", "result-notice", "signature-request", "agenda"):
        assert f"{kind} emailed to" in seen


async def test_outsiders_cannot_tell_whether_a_confidential_decision_had_a_cost(tmp_path, monkeypatch):
    seen = check_alike(*await play_twice(play_planning_group, tmp_path, monkeypatch))
    for reached in ("£98,000 left", "These totals exclude 1 confidential decision.", "minutes-copy to"):
        assert reached in seen


async def test_the_comparison_finds_a_balance_that_counts_confidential_spending(tmp_path, monkeypatch):
    monkeypatch.setattr(spending, "list_hidden", lambda *_: ())
    plays = await play_twice(play_planning_group, tmp_path, monkeypatch)
    with pytest.raises(pytest.fail.Exception, match="£80,649"):
        check_alike(*plays)
