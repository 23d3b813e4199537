"""Compare the members' web page with Home in Slack, on one server whose Slack answers at once."""

import asyncio
import tempfile
from pathlib import Path
from statistics import median
from time import perf_counter

import aiohttp

from bot.runtime.logs import set_up_logs
from tests.bench.servers import stand_in
from tests.support.databases import sqlite_url
from tests.support.outside.phone import Phone
from tests.support.stories.workspace import open_workspace

ROUNDS = 200


def show() -> None:
    set_up_logs("ERROR")
    with tempfile.TemporaryDirectory() as folder:
        asyncio.run(_compare(Path(folder)))


async def _compare(folder: Path) -> None:
    async with open_workspace(sqlite_url(folder), with_email=True) as demo:
        phone = Phone(demo)
        await phone.sign_in()
        await demo.move(seconds=1, settle=True)
        demo.demo.bot.client.base_url = await stand_in(0)
        cookies = {"Cookie": "; ".join(f"{name}={value}" for name, value in phone.cookies.items())}
        async with aiohttp.ClientSession(demo.demo.bot.url, headers=cookies) as session:

            async def get(path: str) -> None:
                async with session.get(phone.home + path) as response:
                    assert "Signed in as" in await response.text()

            requests = {
                "Home in Slack": lambda: demo.slack.home("U0PHARMACY"),
                "Home on the web": lambda: get(""),
                "a vote on the web": lambda: get(f"decision/{demo.demo.opened}"),
            }
            times = {name: [] for name in requests}
            for _ in range(ROUNDS):
                for name, request in requests.items():
                    began = perf_counter()
                    await request()
                    times[name].append(perf_counter() - began)
    for name, seconds in times.items():
        print(f"  {name:<20}median {median(seconds) * 1000:6.1f} ms")
