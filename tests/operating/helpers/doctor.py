import asyncio
import io

import pytest

from bot.cli.doctor.run import doctor
from bot.demo.simulator import SlackSimulator
from bot.runtime import manifests
from bot.runtime.settings import Settings
from tests.bench import SECRET


@pytest.fixture
async def slack(monkeypatch):
    """A workspace whose tokens and address are the settings; other settings are as if unset."""
    for name in Settings.model_fields:
        monkeypatch.delenv(name.upper(), raising=False)
    one = SlackSimulator(signing_secret=SECRET, manifest=manifests.SOURCE)
    await one.start()
    monkeypatch.setenv("SLACK_API_URL", one.api_url)
    monkeypatch.setenv("SLACK_BOT_TOKEN", one.world.app.bot_token)
    monkeypatch.setenv("SLACK_SIGNING_SECRET", SECRET)
    yield one
    await one.stop()


async def said():
    """The status, and the lines by their grade."""
    out = io.StringIO()
    status = await asyncio.to_thread(doctor, out=out)
    lines = [line for line in out.getvalue().splitlines() if line[0] != " "]
    return status, {
        grade: " ".join(line for line in lines if line.startswith(grade)) for grade in ("mend", "note", "ok")
    }
