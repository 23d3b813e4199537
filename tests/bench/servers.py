"""The servers that the benchmarks compare: bare aiohttp, a Bolt listener that only acks, and Quorate."""

import asyncio
import gc
import json
import re
import sqlite3
import sys
import tempfile
import time
from pathlib import Path
from threading import Thread

from aiohttp import ClientSession, web
from slack_bolt.adapter.aiohttp import to_aiohttp_response, to_bolt_request
from slack_bolt.async_app import AsyncAck, AsyncApp
from slack_sdk.web.async_client import AsyncWebClient

from bot.app import Quorate
from bot.runtime.logs import set_up_logs
from bot.runtime.settings import Settings
from tests.bench import SECRET, TEAM, crowd, files
from tests.support.cluster import open_cluster


async def stand_in(delay: float) -> str:
    """Start a mock Slack API that accepts every call after `delay` seconds, and return its URL.

    The server's `/calls` route lists the time, method and channel of each message call.
    """
    count = 0
    calls: list[dict] = []

    async def accept(request: web.Request) -> web.Response:
        nonlocal count
        count += 1
        channel = "C0CLUSTER"
        if "chat." in request.path:
            channel = (await request.json()).get("channel") or channel
            if not request.path.endswith("postEphemeral"):  # A private receipt is not an update of the card.
                calls.append({"at": time.time(), "method": request.match_info["method"], "channel": channel})
        await asyncio.sleep(delay)
        answer = {
            "ok": True,
            "team_id": TEAM,
            "user_id": "U0QUORATE",
            "bot_id": "B0QUORATE",
            "url": "http://x/",
            "team": "x",
            "user": "quorate",
        }
        return web.json_response(
            answer | {"channel": {"id": "D0X"}}
            if "open" in request.path
            else answer
            | {
                "channel": f"D{channel[1:]}" if channel.startswith("U") else channel,
                "ts": f"1795.{count:06d}",
                "messages": [],
            }
        )

    async def list_calls(_request: web.Request) -> web.Response:
        return web.json_response(calls)

    site = web.Application()
    site.router.add_route("*", "/api/{method}", accept)
    site.router.add_get("/calls", list_calls)
    return f"http://127.0.0.1:{await _listen(site)}/api/"


async def _listen(site: web.Application) -> int:
    runner = web.AppRunner(site, access_log=None)
    await runner.setup()
    await web.TCPSite(runner, "127.0.0.1", 0).start()
    return int(runner.addresses[0][1])


async def bare_aiohttp(_slack: str) -> dict:
    async def answer(request: web.Request) -> web.Response:
        await request.read()
        return web.Response()

    site = web.Application()
    site.router.add_post("/slack/events", answer)
    return {"port": await _listen(site), "decision": "none"}


async def bare_row(_slack: str) -> dict:
    """Start a server that only writes one row per request, to show the limit that the disk sets.

    Rows are committed with synchronous=FULL, and waiting requests share a commit.
    """
    file = sqlite3.connect(f"{tempfile.mkdtemp(prefix='quorate-bench-')}/row.db", check_same_thread=False)
    file.executescript("PRAGMA journal_mode=WAL; PRAGMA synchronous=FULL; CREATE TABLE row (body BLOB)")
    waiting: asyncio.Queue[tuple[bytes, asyncio.Future[None]]] = asyncio.Queue()

    def insert(bodies: list[tuple[bytes]]) -> None:
        file.executemany("INSERT INTO row VALUES (?)", bodies)
        file.commit()

    async def write() -> None:
        while True:
            batch = [await waiting.get()]
            while not waiting.empty():
                batch.append(waiting.get_nowait())
            await asyncio.to_thread(insert, [(body,) for body, _ in batch])
            for _, committed in batch:
                committed.set_result(None)

    async def answer(request: web.Request) -> web.Response:
        committed: asyncio.Future[None] = asyncio.get_running_loop().create_future()
        waiting.put_nowait((await request.read(), committed))
        await committed
        return web.Response()

    writer = asyncio.create_task(write())
    site = web.Application()
    site["writer"] = writer
    site.router.add_post("/slack/events", answer)
    return {"port": await _listen(site), "decision": "none"}


async def bare_bolt(slack: str) -> dict:
    """Start Bolt in its fastest set-up: `process_before_response` and one listener that only acks."""
    client = AsyncWebClient(token="xoxb-bench", base_url=slack, session=ClientSession(), retry_handlers=[])
    app = AsyncApp(client=client, signing_secret=SECRET, process_before_response=True)

    @app.action(re.compile("vote"))
    async def taken(ack: AsyncAck) -> None:
        await ack()

    async def answer(request: web.Request) -> web.Response:
        return await to_aiohttp_response(await app.async_dispatch(await to_bolt_request(request)))

    site = web.Application()
    site.router.add_post("/slack/events", answer)
    return {"port": await _listen(site), "decision": "none"}


async def quorate(slack: str, database: str = "", members: int = 0) -> dict:
    """Start Quorate with an open vote, and return its port and the decision's ID.

    The default database is SQLite with synchronous=FULL. If `members` is given, the vote is in a body of that size
    instead of the standard cluster.
    """
    folder = tempfile.mkdtemp(prefix="quorate-bench-")
    settings = Settings(
        slack_bot_token="xoxb-bench", slack_signing_secret=SECRET, slack_api_url=slack, quorate_port=0,
        database_url=database or f"sqlite:///{folder}/bench.db",
    )  # fmt: skip
    bot = Quorate(settings)
    await bot.start()
    decision = await (crowd.seat(bot.store, members) if members else open_cluster(bot.store, TEAM))
    await _warm_up(bot)
    gc.collect()
    gc.freeze()
    return {"port": int(bot.url.rpartition(":")[2]), "decision": decision}


async def _warm_up(bot: Quorate) -> None:
    """Pay the costs that a process pays once: lazy imports and compiling SQL, in its first sweep and first messages."""
    await bot.sweep()
    for _ in range(50):
        if bot.delivery.carried and not bot.delivery.under_way:
            return
        await asyncio.sleep(0.1)


async def _main(kind: str, delay: str, slack: str = "", database: str = "") -> None:
    set_up_logs()
    if kind == "slack":
        print(json.dumps({"url": await stand_in(float(delay))}), flush=True)
    else:
        baseline = {"aiohttp": bare_aiohttp, "row": bare_row, "bolt": bare_bolt}.get(kind)
        members = crowd.MEMBERS if kind == "crowd" else 0
        print(json.dumps(await (baseline(slack) if baseline else quorate(slack, database, members))), flush=True)
    if kind == "drawing":
        Thread(target=files.draw_on, args=(Path(delay),), daemon=True).start()
    await asyncio.get_running_loop().run_in_executor(None, sys.stdin.read)


if __name__ == "__main__":
    asyncio.run(_main(*sys.argv[1:]))
