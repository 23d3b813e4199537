"""Slack's documented pace: a message a second in one conversation, some fifty drawn anew in a minute."""

import secrets
from itertools import pairwise
from types import SimpleNamespace
from unittest.mock import AsyncMock, patch

import pytest

from bot.delivery import outbox, rate_limits
from storage.facts import Act
from storage.facts.limits import RecentEdits
from tests.faults.outbox_harness import CHANNEL, PEOPLE, post_office
from tests.support.services.world import Query


@pytest.mark.parametrize("to", [CHANNEL, PEOPLE[0]])
async def test_a_conversation_gets_a_message_a_second_a_direct_one_too(database_url, to):
    async with post_office(database_url) as office:
        office.slack.weather.channel_limit = True
        since = office.slack.world.clock()
        await office.post(*[(f"k{n}", to) for n in range(4)])
        await office.idle()
        assert len(office.came(since)) == 4
        times = office.times(to if to == CHANNEL else office.slack.dm_channel(to), since)
        assert all(later - earlier >= 0.95 for earlier, later in pairwise(times))
        assert office.errors["ratelimited"] == 0


async def test_a_busy_card_is_drawn_less_than_fifty_times_a_minute(database_url, monkeypatch):
    monkeypatch.setattr(outbox, "hash_message", lambda _message: secrets.token_hex())  # Each rendering differs.
    async with post_office(database_url) as office:
        since = office.slack.world.clock()
        for times in range(1, 5):
            await office.post((f"card:{office.decision}", CHANNEL), kind="card", decision=office.decision, share=True)
            await office.until(lambda times=times: len(office.times(CHANNEL, since)) >= times, "the card")
        assert all(later - earlier >= 60 / 50 for earlier, later in pairwise(office.times(CHANNEL, since)))


async def test_many_messages_drawn_anew_wait_for_their_turn_once_and_receipts_for_none():
    clock = SimpleNamespace(now=1000.0, recent=RecentEdits())

    async def change_edits(_team, change):
        clock.recent, result = change(clock.recent, clock.now)
        return result

    limit = rate_limits.EditLimit(SimpleNamespace(change_edits=change_edits))
    waits = {f"m{n}": await limit.reserve("T", f"m{n}", rate_limits.Priority.OTHER) for n in range(200)}
    assert await limit.reserve("T", "receipt", rate_limits.Priority.URGENT) == 0
    drawn = sorted(clock.now + wait for wait in waits.values())
    assert all(drawn[at + 50] - drawn[at] >= 60 for at in range(len(drawn) - 50))
    assert drawn[-1] == clock.now + 8 * 60  # 200 edits at 24 a minute.
    started = clock.now
    for name, wait in waits.items():
        clock.now = started + wait
        assert not wait or await limit.reserve("T", name, rate_limits.Priority.OTHER) == 0


@pytest.mark.parametrize(
    ("held_for", "paused", "listened"), [(None, 0, 1), (0.04, 0.04, 0), (0.05, 0.05, 0), (0.5, 0.05, 0.45)]
)
async def test_delivery_pauses_after_an_empty_claim_only_while_a_channel_is_held_back(held_for, paused, listened):
    store, sleep = SimpleNamespace(wait_for_messages=AsyncMock()), AsyncMock()
    stopped = SimpleNamespace(get_running_loop=lambda: SimpleNamespace(time=lambda: 0.0), sleep=sleep)
    limiter = rate_limits.RateLimiter(store, lambda: False)
    with patch.object(rate_limits, "asyncio", stopped):
        if held_for:
            limiter.wake_after(held_for)
        await limiter.wait_for_messages()
    sleep.assert_awaited_once_with(paused)
    store.wait_for_messages.assert_awaited_once_with(pytest.approx(listened))


async def test_who_has_just_tapped_sees_their_message_change_at_once(database_url, monkeypatch):
    async with post_office(database_url) as office:
        monkeypatch.setattr(outbox, "hash_message", lambda _message: secrets.token_hex())  # Each rendering differs.
        monkeypatch.setattr(rate_limits, "MAX_UPDATES", 1)
        keys = {f"k{n}": person for n, person in enumerate(PEOPLE[:4])}
        await office.post(*keys.items())
        await office.idle()

        def anew(tx, _):
            for key in keys:
                tx.redraw(key=key)

        await office.store.run(anew, Query(act=Act(team=office.slack.world.team_id, person=PEOPLE[3], request="")))

        async def waiting():
            return {row["to"] for row in await office.owed("to", "why") if row["why"] == "makes way"}

        async def is_settled():
            return all(row["state"] == "sent" or row["why"] == "makes way" for row in await office.owed("state", "why"))

        await office.until(is_settled, "each update to be sent or postponed")
        found = await waiting()
        assert PEOPLE[3] not in found
        assert len(found) >= 2
