"""A proxy for the test PostgreSQL server that can stop responding or drop start-up options."""

import asyncio
import struct
from contextlib import suppress
from urllib.parse import parse_qs, urlsplit


class DatabaseProxy:
    """A local TCP proxy to the server's Unix socket. `url` reaches the same database through the proxy.

    After `silence()`, existing connections stay open but get no more responses, while new ones work. That is what
    happens when a healthy server takes over the address. With `forgets_options`, the `options` start-up parameter is
    dropped.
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
        server_reader, server_writer = await asyncio.open_unix_connection(self._socket)
        server_writer.write(await self._read_startup(reader))
        for source, sink in ((reader, server_writer), (server_reader, writer)):
            task = asyncio.create_task(self._forward(source, sink, silent))
            self._tasks.add(task)

    async def _read_startup(self, reader) -> bytes:
        """Read the start-up message and return it, without `options` if that is to be dropped.

        The message holds its length, the protocol version, and null-terminated names and values.
        """
        (length,) = struct.unpack("!i", await reader.readexactly(4))
        payload = await reader.readexactly(length - 4)
        if self._forgets:
            fields = payload[4:].rstrip(b"\0").split(b"\0")
            remaining = [
                part
                for name, value in zip(fields[::2], fields[1::2], strict=True)
                if name != b"options"
                for part in (name, value)
            ]
            payload = payload[:4] + b"\0".join(remaining) + b"\0\0"
        return struct.pack("!i", len(payload) + 4) + payload

    async def _forward(self, source, sink, silent):
        with suppress(ConnectionError, asyncio.CancelledError):
            while data := await source.read(65536):
                if silent.is_set():
                    await asyncio.Event().wait()
                sink.write(data)
                await sink.drain()
        sink.close()
