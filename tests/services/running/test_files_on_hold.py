"""No file leaves a committee that is on hold after a restore, even one that was issued before."""

from __future__ import annotations

from datetime import timedelta

import pytest
from aiohttp import web
from aiohttp.test_utils import TestClient, TestServer

from bot.delivery.uploading import PATH
from bot.handlers.personal.feed_addresses import digest_of
from bot.services.common.files import FILE
from bot.services.record.restored import AcceptLoss, Freeze, freeze
from bot.services.restore.acceptance import accept_loss
from bot.web.file_downloads import FileRoutes
from storage.database.failures import FrozenError
from tests.services.minutes.helpers.letters import carried, sent
from tests.support.services.minutes.smtp_server import open_post_box
from tests.support.services.world import SECRETARY, TEAM, Query

SECRET = "s" * 30


async def test_a_download_link_that_was_used_before_waits_for_the_hold_to_end(world):
    link = {"digest": digest_of(SECRET), "since": world.now.isoformat()}
    data = {"document": "interests", "about": "", "forms": "csv", "opens": link}
    key = f"{FILE}:A1:{SECRETARY}"
    await world.do(lambda tx, _: tx.post(FILE, body=world.body, to=SECRETARY, key=key, data=data), Query, SECRETARY)
    path = PATH.format(team=TEAM, person=SECRETARY, about="A1", secret=SECRET, which="en-csv")
    app = web.Application()
    app.add_routes(FileRoutes(world.store).routes())
    async with TestClient(TestServer(app)) as client:
        assert (await client.get(path)).status == 200
        await world.do(freeze, Freeze, "", "", body=world.body, missing=None)
        response = await client.get(path)
        assert response.status == 503
        assert "on hold after a restore" in await response.text()
        await world.do(accept_loss, AcceptLoss, SECRETARY, body=world.body)
        assert (await client.get(path)).status == 200


async def test_an_email_of_minutes_waits_for_the_hold_to_end(world):
    await sent(world)
    await world.do(freeze, Freeze, "", "", body=world.body, missing=None)
    async with open_post_box() as box:
        with pytest.raises(FrozenError):
            await carried(world, box.url)
        assert box.sent_to == []
        await world.do(accept_loss, AcceptLoss, SECRETARY, body=world.body)
        world.now += timedelta(minutes=1)
        await carried(world, box.url)
        assert len(box.sent_to) == 1
