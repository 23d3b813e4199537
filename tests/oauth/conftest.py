import pytest

from bot.app import Quorate
from tests.oauth.installing import settings
from tests.support.databases import new_database
from tests.support.oauth.slacks import Slacks


@pytest.fixture
async def slacks():
    gateway = Slacks()
    await gateway.start("T1", "T2")
    yield gateway
    await gateway.stop()


@pytest.fixture(params=["sqlite", "postgresql"])
async def bot(request, slacks, tmp_path):
    quorate = Quorate(settings(slacks, new_database(request.param, tmp_path)))
    await quorate.start()
    for slack in slacks.workspaces.values():
        slack.events_url = f"{quorate.url}/slack/events"
    yield quorate
    await quorate.stop()
