"""Behind an HTTP proxy, everything reaches Slack through it, except loopback and the hosts in NO_PROXY."""

import asyncio
import re
import socket
from contextlib import suppress

import pytest

from bot.demo.simulator import SlackSimulator
from bot.handlers.core.context import HandlerContext
from bot.handlers.core.uploaded_files import read_file
from tests.faults.hosts.helpers.readiness import _running
from tests.faults.outgoing.helpers.files import READER, _asked, _called, _query
from tests.support.cluster import open_cluster
from tests.support.databases import sqlite_url
from tests.support.simulated import list_dms
from tests.support.waiting import until

HOST = "slack.test"


class Proxy:
    """Passes every connection to the simulator, and records the first segment of each request's path."""

    def __init__(self, slack):
        self.slack, self.paths, self.hosts, self.tasks = slack, set(), set(), set()

    async def serve(self, reader, writer):
        self.tasks.add(asyncio.current_task())
        upstream_reader, upstream_writer = await asyncio.open_connection("127.0.0.1", self.slack.port)
        await asyncio.gather(self._copy(reader, upstream_writer), self._copy(upstream_reader, writer))

    async def _copy(self, reader, writer):
        with suppress(ConnectionError):
            while data := await reader.read(65_536):
                self.paths.update(path.decode() for path in re.findall(rb"(?:GET|POST) \w+://[^/]+/(\w+)", data))
                writer.write(data)
        writer.close()


@pytest.fixture
async def proxy(monkeypatch):
    """No name resolves unless it is in `hosts`, as on a network whose only way out is the proxy."""
    resolve = socket.getaddrinfo

    def resolve_locally(host, *arguments, **options):
        if host != "127.0.0.1" and host not in made.hosts:
            raise socket.gaierror(socket.EAI_NONAME, "Name or service not known")
        return resolve("127.0.0.1", *arguments, **options)

    async with SlackSimulator(deadline_seconds=30) as slack:
        made = Proxy(slack)
        server = await asyncio.start_server(made.serve, "127.0.0.1", 0)
        monkeypatch.setattr(socket, "getaddrinfo", resolve_locally)
        monkeypatch.setenv("HTTPS_PROXY", f"http://127.0.0.1:{server.sockets[0].getsockname()[1]}")
        for name in ("NO_PROXY", "no_proxy"):
            monkeypatch.delenv(name, raising=False)
        yield made
        server.close()
    await asyncio.gather(*made.tasks)


async def exchange_a_file(slack, folder):
    """Connect by Socket Mode, deliver a file and download it again."""
    tokens = {"slack_bot_token": slack.world.app.bot_token, "slack_app_token": slack.world.app.app_token}
    async with _running(slack.api_url, sqlite_url(folder), **tokens) as bot:
        await open_cluster(bot.store, slack.world.team_id)
        await bot.store.run(_called, _query(slack))
        await bot.store.run(_asked, _query(slack))
        (file,) = await until(
            lambda: [file for message in list_dms(slack, READER) for file in message["files"]], "the file"
        )
        downloaded = await read_file(HandlerContext(bot.store, bot.client, bot.metrics.answered), file, 10**7)
        assert downloaded == slack.stage.files[file["id"]].data


async def test_calls_the_socket_uploads_and_downloads_all_use_the_proxy(proxy, tmp_path):
    proxy.slack.stage.url = f"http://{HOST}:{proxy.slack.port}"
    await exchange_a_file(proxy.slack, tmp_path)
    assert proxy.paths == {"api", "link", "upload", "files"}


@pytest.mark.parametrize("host", ["127.0.0.1", HOST])
async def test_loopback_and_hosts_in_no_proxy_are_reached_directly(proxy, tmp_path, monkeypatch, host):
    monkeypatch.setenv("NO_PROXY", f"other.test,{HOST}")
    proxy.hosts = {HOST}
    proxy.slack.stage.url = f"http://{host}:{proxy.slack.port}"
    await exchange_a_file(proxy.slack, tmp_path)
    assert proxy.paths == set()
