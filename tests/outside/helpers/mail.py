import pytest

from bot.delivery import mail_server, outbox
from tests.support.outside.post_room import open_post_room
from tests.support.services.world import SECRETARY, Query


@pytest.fixture(autouse=True)
def no_waiting(monkeypatch):
    monkeypatch.setattr(outbox, "CHANNEL_PACE_SECONDS", 0)
    monkeypatch.setattr(mail_server, "WINDOW_SECONDS", 0)


@pytest.fixture
async def bare(tmp_path):
    async with open_post_room(tmp_path) as room:
        yield room


async def do(room, work):
    await room.world.do(lambda tx, _: work(tx) and None, Query, SECRETARY)
