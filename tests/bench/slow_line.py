"""A line to PostgreSQL that takes a while each way, as between two machines: a program of its own, on sockets in folders.

python -m tests.bench.slow_line FROM TO MILLISECONDS
"""

from __future__ import annotations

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
    """The folder to connect to in the place of the server's."""
    with tempfile.TemporaryDirectory(prefix="q-line-") as folder:
        given = [folder, str(server), str(milliseconds)]
        line = subprocess.Popen([sys.executable, "-m", "tests.bench.slow_line", *given])
        try:
            for _ in range(200):
                if (Path(folder) / SOCKET).exists():
                    break
                time.sleep(0.05)
            yield folder
        finally:
            line.terminate()
            line.wait()


async def _carry(come: asyncio.StreamReader, go: asyncio.StreamWriter, seconds: float) -> None:
    """What came waits before it goes on; what comes meanwhile does not wait twice."""
    with suppress(ConnectionError):
        while data := await come.read(1 << 20):
            time.sleep(seconds)  # noqa: ASYNC251  the loop would round it up to a whole millisecond
            go.write(data)
            await go.drain()
    go.close()


async def _serve(here: str, there: str, milliseconds: float) -> None:
    async def connected(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        answers, asks = await asyncio.open_unix_connection(f"{there}/{SOCKET}")
        half = milliseconds / 2000
        await asyncio.gather(_carry(reader, asks, half), _carry(answers, writer, half))

    async with await asyncio.start_unix_server(connected, f"{here}/{SOCKET}") as server:
        await server.serve_forever()


if __name__ == "__main__":
    asyncio.run(_serve(sys.argv[1], sys.argv[2], float(sys.argv[3])))
