"""Tests start from a fixed date, unless they ask for the real one."""

from datetime import UTC, datetime, timedelta

import pytest

from bot.app import Quorate
from bot.demo.simulator import SlackSimulator
from bot.runtime.settings import Settings
from bot.services.consequences import open_store
from tests.bench import SECRET
from tests.support.clock import PATHS, START, read_now
from tests.support.commands import ROOT


@pytest.mark.parametrize("is_real", [False, pytest.param(True, marks=pytest.mark.real_date)])
def test_every_clock_starts_at_the_same_time(is_real):
    expected = datetime.now(UTC) if is_real else START
    app = Quorate(Settings(slack_bot_token="xoxb-test", slack_signing_secret=SECRET))
    slack_time = datetime.now(UTC) + timedelta(seconds=SlackSimulator().world.offset)
    store = open_store("sqlite:///unopened.db")
    for now in (read_now(), app.clock.now(), slack_time, store.time() + store._offset()):
        assert abs(now - expected) < timedelta(minutes=5)


def test_the_listed_paths_exist():
    assert [path for path in PATHS if not (ROOT / path).exists()] == []
