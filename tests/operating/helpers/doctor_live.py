import asyncio
import io
from dataclasses import dataclass, replace
from unittest.mock import AsyncMock

import pytest

from bot.cli.doctor.live import checks
from bot.cli.doctor.live.run import run_self_test
from bot.demo.simulator.api.methods import METHODS
from bot.demo.simulator.workspace.world import Channel

ADMIN, CHANNEL = "U0SECRETARY", "C0SELFTEST"


@dataclass
class Report:
    status: int
    out: str
    err: str

    def results(self, grade):
        lines = [line[6:].split(": ", 1) for line in self.out.splitlines() if line.startswith(f"{grade:<5} ")]
        return dict(lines)


SAMPLES = [
    checks.Screen("Home", "view", {"type": "home", "blocks": [{"type": "divider"}]}),
    checks.Screen("Message (card)", "message", {"blocks": [{"type": "divider"}]}),
]


@pytest.fixture(autouse=True)
def short_waits(monkeypatch):
    """Also replace the private demo, which `test_doctor_screens` runs, with two samples."""
    monkeypatch.setattr(checks, "collect_screens", AsyncMock(return_value=SAMPLES))
    monkeypatch.setattr(checks, "VALIDATE_SECONDS", 0)
    monkeypatch.setattr(checks, "POST_SECONDS", 0)
    monkeypatch.setattr(checks, "POLL_SECONDS", 0.01)
    monkeypatch.setattr(checks, "RETRY_SECONDS", 0)


def add_test_channel(slack):
    members = dict.fromkeys((ADMIN, slack.world.app.bot_user))
    slack.world.channels[CHANNEL] = Channel(id=CHANNEL, name="try-quorate", private=True, members=members)


def list_contents(slack):
    messages = {(channel.id, ts) for channel in slack.world.channels.values() for ts in channel.messages}
    return messages | set(slack.stage.files)


async def run(channel=CHANNEL, **options):
    out, err = io.StringIO(), io.StringIO()
    status = await asyncio.to_thread(run_self_test, channel, out=out, err=err, **options)
    return Report(status, out.getvalue(), err.getvalue())


def change_method(monkeypatch, name, behaviour):
    """Make Slack behave differently: `behaviour` gets the call and the usual implementation."""
    usual = METHODS[name]
    monkeypatch.setitem(METHODS, name, replace(usual, run=lambda call: behaviour(call, usual.run)))
