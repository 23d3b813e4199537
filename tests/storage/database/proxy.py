"""A line to the run's PostgreSQL server over which a test has power: it falls silent, or forgets what was asked of it."""

from __future__ import annotations

import asyncio
import struct
from contextlib import suppress
from urllib.parse import parse_qs, urlsplit


class DatabaseProxy:
    """Listens on this machine and passes on to the server's socket. `url`: the same database, through here.

    `silence()`: connections that stand are never answered again, and nobody closes them; new ones are passed on, as
    where a healthy server has taken the address over. `forgets_options`: start parameters are lost on the way.
    """

    def __init__(self, url: str, *, forgets_options: bool = False) -> None:
        parts = urlsplit(url)
        folder = parse_qs(parts.query)["host"][0]
        self._socket = f"{folder}/.s.PGSQL.{parts.port or 5432}"
        self._database = parts.path
        self._forgets = forgets_options
        self._silent: asyncio.Event = asyncio.Event()
        self._tasks: set[asyncio.Task[None]] = set()

    async def __aenter__(self):
        self._server = await asyncio.start_server(self._serve, "127.0.0.1", 0)
        port = self._server.sockets[0].getsockname()[1]
        self.url = f"postgresql://postgres@127.0.0.1:{port}{self._database}?sslmode=disable&gssencmode=disable"
        return self

    async def __aexit__(self, *_):
        self._server.close()
        for task in self._tasks:
            task.cancel()
        await asyncio.gather(*self._tasks, return_exceptions=True)

    def silence(self) -> None:
        self._silent.set()
        self._silent = asyncio.Event()

    async def _serve(self, reader, writer):
        silent = self._silent
        there, here = await asyncio.open_unix_connection(self._socket)
        here.write(await self._greeting(reader))
        for source, sink in ((reader, here), (there, writer)):
            task = asyncio.create_task(self._pass_on(source, sink, silent))
            self._tasks.add(task)

    async def _greeting(self, reader) -> bytes:
        """The start message: its length, the protocol, then names and values, each ended by a nought."""
        (length,) = struct.unpack("!i", await reader.readexactly(4))
        said = await reader.readexactly(length - 4)
        if self._forgets:
            words = said[4:].rstrip(b"\0").split(b"\0")
            kept = [
                part
                for name, value in zip(words[::2], words[1::2], strict=True)
                if name != b"options"
                for part in (name, value)
            ]
            said = said[:4] + b"\0".join(kept) + b"\0\0"
        return struct.pack("!i", len(said) + 4) + said

    async def _pass_on(self, source, sink, silent):
        with suppress(ConnectionError, asyncio.CancelledError):
            while data := await source.read(65536):
                if silent.is_set():
                    await asyncio.Event().wait()
                sink.write(data)
                await sink.drain()
        sink.close()
