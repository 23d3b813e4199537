"""A transfer may take as long as it needs if it keeps moving, and other messages do not wait for it."""

import asyncio
import socket
from contextlib import asynccontextmanager
from dataclasses import replace

import aiohttp
import pytest
from aiohttp import web
from slack_sdk.web.async_client import AsyncWebClient

from bot.delivery import outbox, uploading
from bot.delivery.rate_limits import MAX_IN_FLIGHT
from bot.handlers.core import uploaded_files
from tests.faults.outbox_harness import PEOPLE
from tests.faults.outgoing.helpers.files import (
    ASKED,
    READER,
    _query,
    ask,
    bytes_of,
    files_of,
    office_with_a_meeting,
    soon,
)
from tests.support.simulated import list_dms
from tests.support.waiting import until

__all__ = ["soon"]
pytestmark = pytest.mark.e2e
PIECE, PAUSE, SILENCE = 65_536, 0.1, 3.0
"""A piece every tenth of a second is about 5 Mbit/s."""
DATA = bytes(range(256)) * 12_288
"""3 MB, which takes 4.8 seconds: longer than the time allowed for a call, or for silence."""


def make_socket(address):
    """Keep the system's buffer small, so that it can't swallow a small file and hide the slow link."""
    made = socket.socket(*address[:3])
    made.setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, PIECE)
    return made


@asynccontextmanager
async def open_slow_host(stall_at=None):
    """Yield a client of a throttled file host, and what the host received. It falls silent after `stall_at` bytes."""
    received, ended = bytearray(), asyncio.Event()

    async def pace(done):
        await (asyncio.sleep(PAUSE) if done != stall_at else ended.wait())

    async def take(request):
        while len(received) < request.content_length:
            received.extend(await request.content.readexactly(PIECE))
            await pace(len(received))
        return web.Response()

    async def give(request):
        await (response := web.StreamResponse()).prepare(request)
        for end in range(PIECE, len(DATA) + 1, PIECE):
            await response.write(DATA[end - PIECE : end])
            await pace(end)
        return response

    app = web.Application()
    app.add_routes([web.post("/", take), web.get("/", give)])
    await (
        runner := web.AppRunner(app, handler_cancellation=True, shutdown_timeout=0.1, read_bufsize=PIECE // 2)
    ).setup()
    listener = socket.create_server(("127.0.0.1", 0))
    listener.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, PIECE)
    await web.SockSite(runner, listener).start()
    connector = aiohttp.TCPConnector(socket_factory=make_socket)
    try:
        async with aiohttp.ClientSession(connector=connector, timeout=aiohttp.ClientTimeout(total=1)) as session:
            yield AsyncWebClient(base_url=f"http://127.0.0.1:{listener.getsockname()[1]}/", session=session), received
    finally:
        await runner.cleanup()


@pytest.fixture
def impatient(monkeypatch):
    monkeypatch.setattr(uploading, "SILENCE_SECONDS", SILENCE)
    monkeypatch.setattr(uploaded_files, "DOWNLOAD_SECONDS", SILENCE)


async def upload(stall_at=None):
    async with open_slow_host(stall_at) as (client, received):
        await uploading.send_file_data(client, client.base_url, DATA)
        return received


async def download(stall_at=None):
    async with open_slow_host(stall_at) as (client, _):
        return await uploaded_files.download_file(client, "xoxb", {"url_private_download": client.base_url}, len(DATA))


async def test_a_transfer_that_keeps_moving_has_no_time_limit(impatient):
    assert await asyncio.gather(upload(), download()) == [DATA, DATA]


async def test_a_transfer_ends_when_the_host_falls_silent_halfway_or_at_the_end(impatient):
    transfers = [transfer(stall_at) for transfer in (upload, download) for stall_at in (4 * PIECE, len(DATA))]
    async with asyncio.timeout(30):
        errors = await asyncio.gather(*transfers, return_exceptions=True)
    assert [isinstance(error, TimeoutError) for error in errors] == [True] * 4


async def test_slow_files_outlast_their_leases_come_once_and_hold_up_no_message(database_url, soon, monkeypatch):
    started, finish, send = [], asyncio.Event(), uploading.send_file_data

    async def send_slowly(client, url, data):
        started.append(url)
        await finish.wait()
        await send(client, url, data)

    def ask_all(tx, _):
        for person in PEOPLE:
            tx.post("file", body=tx.bodies()[0].id, to=person, key=f"file:1:{person}", data=ASKED)

    assert len(PEOPLE) >= MAX_IN_FLIGHT
    monkeypatch.setattr(uploading, "send_file_data", send_slowly)
    monkeypatch.setattr(outbox, "LEASE_SECONDS", 6)
    async with office_with_a_meeting(database_url) as office:
        await office.store.run(ask_all, _query(office.slack))
        await until(lambda: len(started) == uploading.MAX_OTHER_FILES_AT_ONCE, "the uploads")
        before = len(list_dms(office.slack, READER))
        await office.post(("news", READER))
        await until(
            lambda: len(list_dms(office.slack, READER)) > before, "a message to someone who is waiting for a file"
        )
        await asyncio.sleep(outbox.LEASE_SECONDS)
        assert {row["taken"] for row in await office.owed("taken", kind="file")} == {1}
        assert len(started) == uploading.MAX_OTHER_FILES_AT_ONCE
        finish.set()
        await office.idle()
        assert [len(files_of(office, person)) for person in PEOPLE] == [1] * len(PEOPLE)


async def test_the_simulator_takes_a_file_of_several_megabytes(database_url, soon, monkeypatch):
    async def make_large_file(*arguments, make=uploading.make_file, **options):
        return replace(await make(*arguments, **options), data=DATA)

    monkeypatch.setattr(uploading, "make_file", make_large_file)
    async with office_with_a_meeting(database_url) as office:
        await ask(office)
        await office.idle()
        assert [bytes_of(office, ident) for (ident,) in files_of(office)] == [DATA]
