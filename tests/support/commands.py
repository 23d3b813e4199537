"""Run the `quorate` command in a process of its own, as a user would."""

import asyncio
import os
import subprocess
import sys
import time
from pathlib import Path

import aiohttp
import pytest

from bot.cli.command import main
from tests.bench.servers import stand_in
from tests.support.faults.bot_process import CONTEXT, free_port
from tests.support.log_guard import check_output, watch_logs
from tests.support.waiting import TIMEOUT_SECONDS

ROOT = Path(__file__).parents[2]
START_SECONDS = 3 * TIMEOUT_SECONDS
"""A command may first run every migration, which can take over a minute on a busy machine."""
SECRET = "c4nary-signing-secret"
PASSWORD = "c4nary-password"
GOOD = {
    "SLACK_BOT_TOKEN": "xoxb-c4nary-bot",
    "SLACK_APP_TOKEN": "",
    "SLACK_SIGNING_SECRET": SECRET,
    "SLACK_API_URL": "http://127.0.0.1:1/api/",
}


def environment_of(tmp_path, **settings):
    clean = {k: v for k, v in os.environ.items() if not k.startswith(("SLACK_", "QUORATE_", "DATABASE_"))}
    return clean | GOOD | {"DATABASE_URL": f"sqlite:///{tmp_path}/q.db", "QUORATE_PORT": str(free_port())} | settings


class WatchedProcess(subprocess.Popen):
    """A process whose log is checked for faults when the test collects its output."""

    def communicate(self, *args, **kwargs):
        out, err = super().communicate(*args, **kwargs)
        check_output(err)
        return out, err


def start(tmp_path, *words, **settings):
    return WatchedProcess(
        [sys.executable, "-m", "bot", *words], cwd=ROOT, env=environment_of(tmp_path, **settings),
        stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True,
    )  # fmt: skip


def run(tmp_path, *words, **settings):
    """Run a command in a process from the fork server. Return its exit status, output and error output."""
    outputs = [tmp_path / "out", tmp_path / "err"]
    process = CONTEXT.Process(target=_command, args=(words, environment_of(tmp_path, **settings), outputs))
    process.start()
    process.join(START_SECONDS)
    process.kill()
    out, err = (file.read_text() for file in outputs)
    assert "c4nary" not in out + err, "a secret was printed"
    return process.exitcode, out, err


def _command(words, environment, outputs):
    watch_logs()
    for stream, file in zip((sys.stdout, sys.stderr), outputs, strict=True):
        os.dup2(os.open(file, os.O_WRONLY | os.O_CREAT | os.O_TRUNC), stream.fileno())
    os.chdir(ROOT)
    os.environ.clear()
    os.environ.update(environment)
    raise SystemExit(main(words))


@pytest.fixture
async def slack():
    return await stand_in(0)


async def until_status(url, status, seconds=TIMEOUT_SECONDS):
    """Poll the URL until it responds with this HTTP status, or fail after a timeout."""
    async with aiohttp.ClientSession() as session:
        end = time.monotonic() + seconds
        actual = None
        while time.monotonic() < end:
            try:
                async with session.get(url) as answer:
                    actual = answer.status
            except aiohttp.ClientError as error:
                actual = type(error).__name__
            if actual == status:
                return
            await asyncio.sleep(0.05)
        raise AssertionError(f"{url} says {actual}, not {status}")
