"""A proxy that adds network latency to PostgreSQL's Unix socket. It runs as a separate process.

Usage: python -m tests.bench.slow_line FROM TO MILLISECONDS
"""

import asyncio
import subprocess
import sys
import tempfile
import time
from contextlib import contextmanager, suppress
from pathlib import Path

SOCKET = ".s.PGSQL.5432"


@contextmanager
def slow_line(server: Path, milliseconds: float):
    """Start the proxy and yield the socket folder to connect to instead of `server`."""
    with tempfile.TemporaryDirectory(prefix="q-line-") as folder:
        arguments = [folder, str(server), str(milliseconds)]
        process = subprocess.Popen([sys.executable, "-m", "tests.bench.slow_line", *arguments])
        try:
            for _ in range(200):
                if (Path(folder) / SOCKET).exists():
                    break
                time.sleep(0.05)
            yield folder
        finally:
            process.terminate()
            process.wait()


async def _forward(source: asyncio.StreamReader, target: asyncio.StreamWriter, seconds: float) -> None:
    """Copy data from `source` to `target` after a delay. Data that arrives during a delay is delayed only once."""
    with suppress(ConnectionError):
        while data := await source.read(1 << 20):
            time.sleep(seconds)  # noqa: ASYNC251  the loop would round it up to a whole millisecond
            target.write(data)
            await target.drain()
    target.close()


async def _serve(proxy_folder: str, server_folder: str, milliseconds: float) -> None:
    async def connected(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        responses, requests = await asyncio.open_unix_connection(f"{server_folder}/{SOCKET}")
        half = milliseconds / 2000
        await asyncio.gather(_forward(reader, requests, half), _forward(responses, writer, half))

    async with await asyncio.start_unix_server(connected, f"{proxy_folder}/{SOCKET}") as server:
        await server.serve_forever()


if __name__ == "__main__":
    asyncio.run(_serve(sys.argv[1], sys.argv[2], float(sys.argv[3])))
