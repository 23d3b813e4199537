"""Preloaded by the fork server. It runs a bot once, so that forked bots start with everything loaded."""

import asyncio
import tempfile

from bot.app import Quorate
from bot.runtime.settings import Settings
from bot.services.consequences import open_store
from tests.bench import PEOPLE, SECRET, TEAM
from tests.bench.load import click, lines
from tests.bench.servers import stand_in
from tests.support.cluster import open_cluster


async def _run_bot_once() -> None:
    with tempfile.TemporaryDirectory(prefix="quorate-warm-") as folder:
        database = f"sqlite:///{folder}/warm.db"
        store = open_store(database)
        store.migrate()
        store.dispose()
        settings = Settings(
            slack_bot_token="xoxb-faults", slack_signing_secret=SECRET, slack_api_url=await stand_in(0), quorate_port=0,
            database_url=database, quorate_sweep_seconds=60,
        )  # fmt: skip
        bot = Quorate(settings)
        await bot.start()
        decision = await open_cluster(bot.store, TEAM)
        (connection,) = await lines(int(bot.url.rpartition(":")[2]), 1)
        assert await connection.ask(click(0, people=PEOPLE, decision=decision, secret=SECRET)) == 200
        connection.transport.close()
        await bot.stop()


asyncio.run(_run_bot_once())
