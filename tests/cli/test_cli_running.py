"""What was started says when it is ready, and ends when it is told."""

import asyncio
import json
import signal
import socket
import urllib.request
from datetime import datetime, timedelta

import aiohttp
import psycopg
import pytest

from bot.app import Quorate
from bot.demo.controls import CLOCK_PATH as CLOCK
from bot.runtime.settings import Settings
from tests.support.commands import SECRET, START_SECONDS, run, slack, start, until_status
from tests.support.databases import postgres_url
from tests.support.faults.bot_process import free_port
from tests.support.waiting import TIMEOUT_SECONDS, until

pytestmark = pytest.mark.e2e

__all__ = ["slack"]


async def test_serve_is_alive_and_ready_and_ends_with_0_when_told(tmp_path, slack):
    port = free_port()
    process = start(tmp_path, "serve", SLACK_API_URL=slack, QUORATE_PORT=str(port))
    try:
        await until_status(f"http://127.0.0.1:{port}/readyz", 200, START_SECONDS)
        await until_status(f"http://127.0.0.1:{port}/healthz", 200)
        async with aiohttp.ClientSession() as session:
            for method in ("GET", "POST"):
                async with session.request(method, f"http://127.0.0.1:{port}{CLOCK}", json={}) as answer:
                    assert answer.status == 404, "the clock of `serve` has a door"
        second = await asyncio.to_thread(run, tmp_path, "serve", SLACK_API_URL=slack, QUORATE_PORT=str(port))
        assert second[0] == 2
        assert "port" in second[2]
        assert "Traceback" not in second[2]
        process.send_signal(signal.SIGTERM)
        out, err = await asyncio.to_thread(process.communicate, timeout=TIMEOUT_SECONDS)
    finally:
        process.kill()
    assert process.returncode == 0
    assert "Traceback" not in err
    assert "c4nary" not in out + err


@pytest.mark.postgres
async def test_while_the_database_is_away_it_is_alive_and_not_ready_and_comes_back_with_it(slack):
    url = postgres_url()
    name = url.partition("?")[0].rpartition("/")[2]
    settings = Settings(
        slack_bot_token="xoxb-faults",
        slack_signing_secret=SECRET,
        slack_api_url=slack,
        quorate_port=0,
        database_url=url,
    )
    bot = Quorate(settings)
    await bot.start()
    with psycopg.connect(postgres_url(migrated=False), autocommit=True) as master:
        try:
            await until_status(bot.url + "/readyz", 200)
            master.execute(f'ALTER DATABASE "{name}" ALLOW_CONNECTIONS false')
            master.execute("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = %s", [name])
            await until_status(bot.url + "/readyz", 503)
            await until_status(bot.url + "/healthz", 200)
            await asyncio.sleep(2.5)
            master.execute(f'ALTER DATABASE "{name}" ALLOW_CONNECTIONS true')
            await until_status(bot.url + "/readyz", 200)
            from tests.bench import TEAM
            from tests.support.cluster import open_cluster

            await open_cluster(bot.store, TEAM)

            async def delivered():
                return not (await bot.store.backlog(bot.clock.now()))[0]

            await until(delivered, "delivery, which did not outlive the database's absence")
        finally:
            master.execute(f'ALTER DATABASE "{name}" ALLOW_CONNECTIONS true')
            await bot.stop()


@pytest.mark.parametrize("more", [(), ("--socket",)], ids=["http", "socket"])
def test_the_demo_prints_its_address_and_how_to_read_its_record_and_ends_cleanly_on_ctrl_c(tmp_path, more):
    process = start(tmp_path, "demo", "--port", "0", "--bot-port", "0", *more)
    try:
        for said in ("http://", "quorate explain"):
            line = ""
            while said not in line:
                line = process.stdout.readline()
                assert line, process.stderr.read()
        status, out, err = run(tmp_path, *line.split()[1:])
        assert (status, err) == (0, "")
        assert "Wound-care clinic" in out
        process.send_signal(signal.SIGINT)
        out, err = process.communicate(timeout=TIMEOUT_SECONDS)
    finally:
        process.kill()
    assert process.returncode == 0
    assert "The demo has stopped." in out
    assert "Traceback" not in err


def test_the_demo_begins_anew_where_it_was_with_nothing_of_before(tmp_path):
    process = start(tmp_path, "demo", "--port", "0", "--bot-port", "0")

    def address():
        return next(line.split()[-1] for line in process.stdout if "workspace is open" in line)

    def ask(path, order=None):
        data = json.dumps(order).encode() if order else None
        request = urllib.request.Request(first + path, data, {"Content-Type": "application/json"})  # noqa: S310  ours
        with urllib.request.urlopen(request, timeout=TIMEOUT_SECONDS) as answer:  # noqa: S310
            return json.load(answer)

    try:
        first = address()
        ask("/desk/say", {"as": "U0GP", "channel": "C0CLUSTER", "text": "Good morning"})
        assert "Good morning" in str(ask("/desk/messages?as=U0GP&channel=C0CLUSTER"))
        assert ask("/desk/guide")["guide"]["again"]
        ask("/desk/guide", {"do": "again"})
        assert address() == first
        assert "Good morning" not in str(ask("/desk/messages?as=U0GP&channel=C0CLUSTER"))
        process.send_signal(signal.SIGINT)
        assert "The demo has stopped." in process.communicate(timeout=TIMEOUT_SECONDS)[0]
    finally:
        process.kill()


@pytest.mark.provokes("undeliverable", only="channel_not_found")  # The simulator's messages die with the process.
def test_the_demo_keeps_its_clock_when_it_is_killed_and_restarted_on_its_database(tmp_path):
    def ask_clock(order):
        process = start(tmp_path, "demo", "--port", "0", "--bot-port", "0", "--database", f"sqlite:///{tmp_path}/a.db")
        try:
            url = next(line.split()[-1] for line in process.stdout if "workspace is open" in line) + "/desk/clock"
            request = urllib.request.Request(url, order, {"Content-Type": "application/json"})  # noqa: S310  ours
            with urllib.request.urlopen(request, timeout=TIMEOUT_SECONDS) as answer:  # noqa: S310
                return datetime.fromisoformat(json.load(answer)["clock"]["now"])
        finally:
            process.kill()
            process.communicate()

    moved = ask_clock(json.dumps({"seconds": 2 * 86_400}).encode())
    assert moved <= ask_clock(None) < moved + timedelta(days=1), "only a night may be skipped"


def test_what_keeps_the_demo_from_starting_is_one_plain_line(tmp_path):
    with socket.create_server(("127.0.0.1", 0)) as taken:
        port = str(taken.getsockname()[1])
        status, out, err = run(tmp_path, "demo", "--port", port, "--bot-port", "0")
    assert (status, out, len(err.splitlines())) == (2, "", 1)
    assert port in err
    status, _, err = run(tmp_path, "demo", "--port", "0", "--bot-port", "0", QUORATE_LOG="c4nary")
    assert (status, err) == (2, "QUORATE_LOG: Input should be 'text' or 'json'\n")
    status, _, err = run(tmp_path, "demo", "--port", "99999")
    assert status == 2
    assert "99999 is not a port" in err
