"""I12, I13: a post whose answer is lost, even to a crash, is one message; a reminder goes only to those yet to vote."""

import asyncio
from collections import Counter
from datetime import UTC, datetime, timedelta

import pytest

from bot import app
from bot.delivery import retries
from storage import tables as t
from tests.faults.crashing import Crashing, posts
from tests.support.faults.slack_requests import rows
from tests.support.simulated import list_dms
from tests.support.storage.looking import list_open_decisions
from tests.support.stories.workspace import CHANNEL, delete_messages, open_workspace
from tests.support.waiting import until

SPOILT = [
    {"kind": "answer_lost"},
    {"kind": "cut_off"},
    {"kind": "html", "accepted": True},
    {"kind": "server_error", "status": 502, "accepted": True},
]


@pytest.mark.parametrize("weather", SPOILT, ids=lambda w: w["kind"])
async def test_the_result_and_the_signature_request_come_once_though_every_answer_is_lost(database_url, weather):
    async with open_workspace(database_url) as workspace:
        await workspace.card_says("5 of 12 have voted")
        for voter in ("U0PHARMACY", "U0DENTAL", "U0OPTOMETRY", "U0AHP", "U0THIRDSECTOR"):
            await workspace.tap(voter, "vote.for")
        await workspace.card_says("10 of 12 have voted")
        since = workspace.slack.world.clock()
        rule = workspace.slack.weather.add(method="chat.postMessage", count=3, **weather)
        close = next(one for one in await workspace.moments() if one.endswith(":close"))
        await workspace.move(moment=close)
        await workspace.said("Carried, not yet final")
        signatory = next(iter(await rows(workspace.demo.bot.store, t.Outbox, "to", kind="signature-request")))["to"]
        await workspace.until(lambda: list_dms(workspace.slack, signatory), "a signature request")
        await _idle(workspace.demo.bot.store)
        accepted = posts(workspace.slack, since)
        assert rule.happened >= 2, "nothing was lost: nothing is proved"
        assert set(accepted.values()) == {1}
        owed = {
            row["id"]: row["kind"] for row in await rows(workspace.demo.bot.store, t.Outbox, "id", "kind", state="sent")
        }
        assert Counter(owed[one] for one in accepted)["result"] == 1
        assert Counter(owed[one] for one in accepted)["signature-request"] == 1


async def test_what_slack_takes_long_after_we_gave_up_waiting_is_one_message(database_url, monkeypatch):
    monkeypatch.setattr(app, "CALL_SECONDS", 1.5)
    monkeypatch.setattr(retries, "LINGER_SECONDS", 5.0)
    async with open_workspace(database_url) as workspace:
        await _idle(workspace.demo.bot.store)
        since = workspace.slack.world.clock()
        delete_messages(workspace.slack, "U0DENTAL")
        workspace.slack.weather.add(method="chat.postMessage", kind="latency", seconds=5.0, count=1)
        await workspace.tap("U0DENTAL", "vote.for")
        await workspace.told("U0DENTAL", "Vote recorded")
        await asyncio.sleep(2)  # had it been sent anew too early, the first would only now be taken
        assert set(posts(workspace.slack, since).values()) == {1}


async def test_where_the_history_may_not_be_read_a_message_still_comes(database_url):
    async with open_workspace(database_url) as workspace:
        await workspace.card_says("5 of 12 have voted")
        await workspace.said("Quorate runs its votes")
        await _idle(workspace.demo.bot.store)
        delete_messages(workspace.slack, "U0DENTAL")
        workspace.slack.weather.add(method="conversations.history", kind="error", code="missing_scope")
        workspace.slack.weather.add(method="chat.postMessage", kind="dropped", count=1)
        await workspace.tap("U0DENTAL", "vote.for")
        await workspace.told("U0DENTAL", "Vote recorded")


async def _idle(store):
    """Until nothing is owed any more, not even later, but the digests, which wait for a better hour."""

    async def idle():
        owed = await rows(store, t.Outbox, "kind", state="pending")
        return all(row["kind"] == "digest" for row in owed)

    await until(idle, "the end of all messages")


async def test_a_bot_killed_after_slack_took_the_message_and_before_it_settled_posts_it_once(database_url):
    async with Crashing(database_url) as stage:
        bot = await stage.bot()
        await stage.settled()
        delete_messages(stage.slack, "U0GP", "U0DENTAL")
        stage.through.clear()
        for voter in ("U0GP", "U0DENTAL"):
            await stage.vote(voter)
        # The bot's first sweep may post reminders meanwhile, so wait for these two and do not count posts.
        first, second = (row["id"] for row in await rows(stage.store, t.Outbox, "id", kind="receipt"))
        await until(lambda: {first, second} <= posts(stage.slack).keys(), "two receipts that Slack has taken")
        await asyncio.to_thread(bot.kill)
        left = {row["state"] for row in await rows(stage.store, t.Outbox, "state", kind="receipt")}
        assert left == {"pending"}, "it was settled before the kill: nothing is proved"
        stage.through.set()
        bot = await stage.bot()
        await stage.settled()
        await asyncio.to_thread(bot.stop)
        assert set(posts(stage.slack).values()) == {1}
        assert {row["state"] for row in await rows(stage.store, t.Outbox, "state", kind="receipt")} == {"sent"}


async def test_a_reminder_comes_once_across_crashes_and_never_to_somebody_who_voted(database_url):
    async with Crashing(database_url) as stage:
        voted = ("U0GP", "U0DENTAL")
        for voter in voted:
            await stage.vote(voter)
        decision = next(one for one in await list_open_decisions(stage.store) if one.id == stage.decision)
        offset = decision.closes_at - timedelta(days=1) + timedelta(minutes=1) - datetime.now(UTC)
        stage.through.clear()
        for _ in range(2):
            before = len((await stage.reminders())[1])

            async def reminded(before=before):
                return len((await stage.reminders())[1]) > before

            bot = await stage.bot(offset)
            await until(reminded, "a reminder that Slack has taken")
            await asyncio.to_thread(bot.kill)
        stage.through.set()
        bot = await stage.bot(offset)
        await stage.settled()
        await asyncio.to_thread(bot.stop)
        reminders, came = await stage.reminders()
        assert came == dict.fromkeys(reminders, 1)
        assert not {reminders[one] for one in came} & set(voted)
        assert len(reminders) == len(set(reminders.values())) == 10, "each debtor is owed one reminder and no more"


async def test_a_reminder_whose_answer_is_lost_is_sent_again_if_history_cannot_be_read(database_url):
    """No one can tell whether it came, and a duplicate is better than a member who was never asked."""
    async with open_workspace(database_url) as workspace:
        store = workspace.demo.bot.store
        await _idle(store)
        workspace.demo.bot.delivery._sender.history = False
        since = workspace.slack.world.clock()
        lost = workspace.slack.weather.add(method="chat.postMessage", kind="answer_lost", count=20)
        await workspace.move(moment=next(one for one in await workspace.moments() if one.endswith("1d")))
        await workspace.until(lambda: lost.happened >= 7, "seven reminders")
        workspace.slack.weather.clear()
        await _idle_reminders(workspace)
        reminders = {row["id"] for row in await rows(store, t.Outbox, "id", kind="reminder")}
        came = {one: times for one, times in posts(workspace.slack, since).items() if one in reminders}
        assert len(came) == 7
        assert max(came.values()) > 1


async def test_a_reminder_on_its_way_is_dropped_when_its_reader_votes_first(database_url):
    async with open_workspace(database_url) as workspace:
        await workspace.card_says("5 of 12 have voted")
        before = next(one for one in await workspace.moments() if one.endswith("1d"))
        await _idle(workspace.demo.bot.store)
        earlier = {m["ts"] for user in ("U0PHARMACY", "U0DENTAL") for m in list_dms(workspace.slack, user)}

        def list_reminders(user):
            return [
                m
                for m in list_dms(workspace.slack, user)
                if m["ts"] not in earlier and "Vote recorded" not in m["text"]
            ]

        workspace.slack.weather.add(method="chat.postMessage", kind="rate_limited", seconds=2, count=12)
        await workspace.move(moment=before)
        await workspace.tap("U0DENTAL", "vote.for")
        (reminder,) = await workspace.until(lambda: list_reminders("U0PHARMACY"), "the reminder")
        assert reminder["text"].startswith("Vote by ")
        await workspace.told("U0DENTAL", "Vote recorded")
        await _idle_reminders(workspace)
        assert list_reminders("U0DENTAL") == []
        assert workspace.slack.messages(CHANNEL, "U0LEAD")


async def _idle_reminders(workspace):
    async def idle():
        states = Counter(r["state"] for r in await rows(workspace.demo.bot.store, t.Outbox, "state", kind="reminder"))
        return not states["pending"]

    await until(idle, "the end of all reminders")
