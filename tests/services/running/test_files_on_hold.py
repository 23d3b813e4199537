"""No file, calendar or waiting message leaves a committee that is on hold after a restore."""

from datetime import timedelta

import pytest
from aiohttp import web
from aiohttp.test_utils import TestClient, TestServer

from bot.delivery import outbox
from bot.delivery.uploading import FILE_PATH
from bot.handlers.personal.calendars import address, digest_of
from bot.services.bodies.channels import Undelivered, undelivered
from bot.services.reminders.calendars import MakeFeed, make_feed
from bot.services.restore.acceptance import accept_loss
from bot.services.shared_writes.files import FILE
from bot.services.shared_writes.restored_bodies import AcceptLoss, Freeze, freeze
from bot.web.secret_links import FeedRoutes, FileRoutes
from storage.database.failures import FrozenError
from tests.services.minutes.helpers.letters import carried, sent
from tests.support.outside.post_room import open_post_room
from tests.support.services.minutes.smtp_server import open_post_box
from tests.support.services.world import CHANNEL, PEOPLE, SECRETARY, TEAM, Query

SECRET = "s" * 30


async def test_a_download_link_that_was_used_before_waits_for_the_hold_to_end(world):
    link = {"digest": digest_of(SECRET), "since": world.now.isoformat()}
    data = {"document": "interests", "about": "", "forms": "csv", "opens": link}
    key = f"{FILE}:A1:{SECRETARY}"
    await world.do(lambda tx, _: tx.post(FILE, body=world.body, to=SECRETARY, key=key, data=data), Query, SECRETARY)
    path = FILE_PATH.format(team=TEAM, person=SECRETARY, about="A1", secret=SECRET, which="en-csv")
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


async def test_a_calendar_link_waits_for_the_hold_to_end_unless_it_is_an_officers(world):
    feeds = [await world.do(make_feed, MakeFeed, who, digest=digest_of(SECRET)) for who in (PEOPLE["gp"], SECRETARY)]
    await world.do(freeze, Freeze, "", "", body=world.body, missing=None)
    app = web.Application()
    app.add_routes(FeedRoutes(world.store).routes())
    async with TestClient(TestServer(app)) as client:
        paths = [address("", made.feed, SECRET) for made in feeds]
        assert [(await client.get(path)).status for path in paths] == [503, 200]
        await world.do(accept_loss, AcceptLoss, SECRETARY, body=world.body)
        assert (await client.get(paths[0])).status == 200


async def test_messages_that_the_backup_had_not_sent_wait_for_the_hold_to_end(tmp_path, monkeypatch):
    monkeypatch.setattr(outbox, "CHANNEL_PACE_SECONDS", 0)
    async with open_post_room(tmp_path) as room:
        world = room.world
        await world.opened(title="Tender for Pant Glas")
        await world.do(freeze, Freeze, "", "", body=world.body, missing=None)
        assert "Pant Glas" not in str([letter.as_string() for letter in await room.deliver(minutes=1)])
        assert "Pant Glas" not in str(room.slack.list_contents(CHANNEL))
        assert "is paused" in str(room.slack.list_contents(SECRETARY))
        await world.do(accept_loss, AcceptLoss, SECRETARY, body=world.body)
        await room.deliver(minutes=1)
        assert "Pant Glas" in str(room.slack.list_contents(CHANNEL))


async def test_officers_are_told_of_a_message_that_slack_refuses_during_the_hold(world):
    await world.do(freeze, Freeze, "", "", body=world.body, missing=None)
    refusal = {"kind": "restore-notice", "to": CHANNEL, "body": world.body, "decision": None, "why": "invalid_blocks"}
    await world.do(undelivered, Undelivered, "", "", **refusal)
    assert [alert["to"] for alert in await world.parcels("message-alert")] == [SECRETARY]
