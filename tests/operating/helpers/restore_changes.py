from contextlib import asynccontextmanager

from bot.text import words
from bot.views.messages import render
from tests.support.services.world import World
from tests.support.views.reading import read


@asynccontextmanager
async def open_world(database):
    world = await World.start(database.url)
    await world.people()
    try:
        yield world
    finally:
        await world.store.stop()


def read_notices(database, kind):
    rows = database.rows("outbox", kind=kind)
    return {row["to"]: "\n".join(read(render(kind, None, row["data"], (words(),)).blocks)) for row in rows}
