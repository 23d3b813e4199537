"""The Python API is what its page says, and the page's examples run."""

import asyncio
import os
import subprocess
import sys

import aiohttp
import pytest

from bot import api
from bot.demo.simulator import SlackSimulator
from bot.runtime import manifests
from bot.runtime.settings import Settings
from tests.support.docs.pages import ROOT, blocks, cells

PAGE = ROOT / "docs/contributing/python-api.md"
DECIDE, RUN_CASES, START = (block.said for block in blocks(PAGE, "python"))
SECRET = "0" * 32


def run_python(code, folder):
    environment = {**os.environ, "PYTHONPATH": str(ROOT)}
    command = [sys.executable, "-c", code]
    done = subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    return done.stdout


@pytest.fixture(autouse=True)
def no_settings(monkeypatch):
    for name in Settings.model_fields:
        monkeypatch.delenv(name.upper(), raising=False)


@pytest.fixture
async def slack(monkeypatch, tmp_path):
    simulator = SlackSimulator(signing_secret=SECRET, manifest=manifests.SOURCE)
    await simulator.start()
    monkeypatch.setenv("SLACK_API_URL", simulator.api_url)
    monkeypatch.setenv("SLACK_BOT_TOKEN", simulator.world.app.bot_token)
    monkeypatch.setenv("SLACK_SIGNING_SECRET", SECRET)
    monkeypatch.setenv("DATABASE_URL", f"sqlite:///{tmp_path}/quorate.db")
    monkeypatch.setenv("QUORATE_PORT", "0")
    yield
    await simulator.stop()


def test_the_page_lists_exactly_what_the_api_exports():
    assert cells(PAGE, 0) == set(api.__all__)


def test_the_examples_need_no_settings_and_load_neither_slack_nor_a_database(tmp_path):
    check = "import sys; assert not {'slack_sdk', 'slack_bolt', 'sqlalchemy', 'aiohttp'} & sys.modules.keys()"
    assert "3.2" in run_python(f"{DECIDE}\n{RUN_CASES}\n{check}", tmp_path)


@pytest.mark.e2e
async def test_the_example_starts_the_app(slack, tmp_path):
    await asyncio.to_thread(run_python, START, tmp_path)


async def test_the_app_stops_when_the_block_raises(slack):
    with pytest.raises(KeyError):
        async with api.run_app() as url:
            raise KeyError
    async with aiohttp.ClientSession() as session:
        with pytest.raises(aiohttp.ClientConnectorError):
            await session.get(f"{url}/healthz")


async def test_missing_settings_are_named():
    with pytest.raises(api.SettingsError, match="SLACK_BOT_TOKEN"):
        async with api.run_app():
            pass


def test_a_missing_file_of_cases_raises_at_once(tmp_path):
    with pytest.raises(api.ReadingError) as caught:
        api.run_cases(tmp_path / "none.yaml")
    assert "none.yaml" in caught.value.lines()[0]


LOG_A_FAULT = """
import asyncio, logging, structlog
from bot.api import run_app
{set_up}
def render(title):
    raise ValueError("refused\\nDETAIL: " + title)
async def main():
    async with run_app():
        try:
            render("zebra".upper())
        except ValueError:
            structlog.get_logger().exception("example")
asyncio.run(main())
"""


@pytest.mark.e2e
@pytest.mark.parametrize("set_up", ["", "structlog.configure(); logging.basicConfig(level=logging.DEBUG)"])
async def test_no_log_has_free_text_whether_or_not_the_program_sets_logging_up(slack, tmp_path, set_up):
    code = f"import sys; sys.stderr = sys.stdout\n{LOG_A_FAULT.format(set_up=set_up)}"
    logged = await asyncio.to_thread(run_python, code, tmp_path)
    assert "ValueError" in logged
    assert "ZEBRA" not in logged
    assert "slack_sdk" not in logged
