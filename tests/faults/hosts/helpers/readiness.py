from contextlib import asynccontextmanager

from bot.app import Quorate
from bot.runtime.settings import Settings
from tests.support.commands import SECRET


@asynccontextmanager
async def _running(slack, url, **tokens):
    settings = Settings(
        **{"slack_bot_token": "xoxb-faults", **tokens},
        slack_signing_secret=SECRET,
        slack_api_url=slack,
        quorate_port=0,
        database_url=url,
        quorate_sweep_seconds=1,
    )
    bot = Quorate(settings)
    await bot.start()
    try:
        yield bot
    finally:
        await bot.stop()
