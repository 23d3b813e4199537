"""Delivery for an app outside the Marketplace, to which Slack gives 15 messages of history once a minute."""

from dataclasses import replace

import pytest

from bot.delivery import outbox, sending
from tests.faults.outbox_harness import PEOPLE
from tests.faults.outgoing.helpers.files import ask, files_of, office_with_a_meeting, soon
from tests.support.databases import sqlite_url
from tests.support.simulated import list_posted

__all__ = ["soon"]
NEVER_AGAIN = 3600.0


@pytest.fixture
async def office(tmp_path, soon, monkeypatch):
    monkeypatch.setattr(outbox, "CHANNEL_PACE_SECONDS", 0.0)
    monkeypatch.setattr(outbox, "SEEN_SECONDS", 0.1)
    async with office_with_a_meeting(sqlite_url(tmp_path)) as opened:
        yield opened


def chat(office, count, *, seconds_ago=0):
    world = office.slack.world
    world.offset -= seconds_ago
    world._last = 0
    for number in range(count):
        world.post(world.direct_message(PEOPLE[0]), PEOPLE[0], f"Message {number}")
    world.offset += seconds_ago


def use_up_history(office):
    office.slack.stage.history_interval = NEVER_AGAIN
    office.slack.stage.history_read_at = office.slack.world.clock()


@pytest.mark.parametrize("accepted", [False, True])
async def test_one_page_is_enough_in_a_long_conversation(office, accepted):
    chat(office, 100, seconds_ago=86_400)
    since, office.slack.stage.history_interval = office.slack.world.clock(), NEVER_AGAIN
    office.slack.weather.add(method="chat.postMessage", kind="server_error", status=502, count=1, accepted=accepted)
    await office.post(("k", PEOPLE[0]))
    await office.idle()
    assert list(office.came(since).values()) == [1]
    assert office.errors["ratelimited"] == 0


@pytest.mark.parametrize("accepted", [False, True])
async def test_a_search_of_several_pages_continues_where_it_was_stopped(office, accepted):
    use_up_history(office)
    since, office.slack.stage.history_interval = office.slack.world.clock(), 1.0
    office.slack.weather.add(method="chat.postMessage", kind="server_error", status=502, count=1, accepted=accepted)
    await office.post(("k", PEOPLE[0]))
    await office.until(lambda: office.errors["http_502"], "the failed post")
    chat(office, 40)
    await office.idle()
    assert list(office.came(since).values()) == [1]
    assert len(office.slack.ledger.find("conversations.history", since=since)) == 3


async def test_a_search_starts_again_if_another_process_had_the_message_meanwhile(office):
    await office.close()
    chat(office, 20)
    await office.post(("k", PEOPLE[0]))
    (message,) = await office.store.claim(1, None, 30)
    message = replace(message, tried_at=await office.store.now())
    first, second = sending.Sender(office.clients[0]), sending.Sender(office.clients[0], history=False)
    lease = sending.Lease(float("inf"), 0.0, NotImplemented)
    content = sending.Message(text="Moved", blocks=())
    office.slack.stage.history_interval = NEVER_AGAIN
    with pytest.raises(sending.SlackApiError):
        await first.send(message, content, {}, lease)
    posted = await second.send(replace(message, attempts=2), content, {}, lease)
    office.slack.stage.history_interval = 0
    assert await first.send(replace(message, attempts=3), content, {}, lease) == posted


async def test_searches_that_wait_hold_back_no_other_message(office):
    use_up_history(office)
    since = office.slack.world.clock()
    office.slack.weather.add(method="chat.postMessage", kind="server_error", status=502, count=2)
    await office.post(("a", PEOPLE[0]), ("b", PEOPLE[1]))
    await office.until(lambda: office.errors["ratelimited"] == 2, "two refused searches")
    await office.post(("c", PEOPLE[0]), ("d", PEOPLE[2]))
    await office.until(lambda: len(office.came(since)) == 2, "the other messages")


async def test_a_message_whose_search_never_gets_a_turn_is_sent_in_the_end(office, monkeypatch):
    monkeypatch.setattr(sending, "MAX_PAGES", 2)
    since = office.slack.world.clock()
    office.slack.weather.add(method="conversations.history", kind="rate_limited", seconds=0)
    office.slack.weather.add(method="chat.postMessage", kind="server_error", status=502, count=1)
    await office.post(("k", PEOPLE[0]))
    await office.idle()
    assert list(office.came(since).values()) == [1]


async def test_files_are_confirmed_without_reading_history(office):
    use_up_history(office)
    for number in "12":
        await ask(office, number=number)
    await office.idle()
    assert len(files_of(office)) == 2
    assert office.errors["ratelimited"] == 0


async def test_without_the_scope_to_read_files_they_are_confirmed_from_history(office):
    office.slack.weather.add(method="files.info", kind="error", code="missing_scope")
    await ask(office)
    await office.idle()
    assert len(files_of(office)) == 1


async def test_the_fallback_after_a_failed_share_needs_one_search_and_comes_once(office):
    since, office.slack.stage.history_interval = office.slack.world.clock(), 1.0
    office.slack.weather.add(method="files.completeUploadExternal", kind="error", code="file_uploads_disabled")
    office.slack.weather.add(method="chat.postMessage", kind="answer_lost", count=2)
    await ask(office)
    await office.idle()
    assert len([post for post in list_posted(office.slack.ledger, since=since) if post.user == PEOPLE[0]]) == 1
