"""Slack counts the calls of every replica together, so the replicas share one count."""

import asyncio
from contextlib import AsyncExitStack, asynccontextmanager
from datetime import timedelta
from unittest.mock import patch

import pytest
from slack_sdk.errors import SlackApiError
from slack_sdk.web.slack_response import SlackResponse

from bot.delivery import outbox, rate_limits
from bot.rules.facts.record import Channel, Choice
from bot.runtime.clock import Clock
from bot.services.consequences import open_store
from bot.services.decisions.form_data import OpenDecision
from bot.services.decisions.opening import open_decision
from bot.services.meetings.agenda_editing import MoveItem, move_item
from bot.services.votes.ballots import CastBallot, cast_ballot
from storage.facts import Act, ItemKind
from tests.bench import TEAM
from tests.bench.large_meeting import CALLED, SECRETARY, UNLIMITED, Story
from tests.support.services.world import Query
from tests.support.waiting import until

ANYONE = Query(act=Act(team=TEAM, person=""))


class LimitedSlack:
    """Accepts `edits_left` more edits. No test lasts a minute by its own clock, so the allowance never returns."""

    def __init__(self):
        self.posts, self.edits, self.refused, self.edits_left = [], [], 0, UNLIMITED

    async def auth_test(self):
        return {"url": "https://slack.example/"}

    async def chat_postMessage(self, *, channel, **_):  # noqa: N802  as the SDK calls it
        self.posts.append(channel)
        return {"channel": channel, "ts": f"{len(self.posts)}.0"}

    async def chat_update(self, *, channel, blocks, **_):
        await asyncio.sleep(0.02)  # Neither replica can do all the work before the other wakes.
        if self.edits_left == 0:
            self.refused += 1
            request = {"client": None, "http_verb": "POST", "api_url": "/chat.update", "req_args": {}}
            answer = {"data": {"error": "ratelimited"}, "headers": {"Retry-After": "60"}, "status_code": 429}
            raise SlackApiError("ratelimited", SlackResponse(**request, **answer))
        self.edits_left -= 1
        self.edits.append((channel, str(blocks)))


class Replicas:
    """Two stores on one database, whose clock moves only in `deliver`."""

    def __init__(self, url):
        self.clock, self.slack = Clock(by=lambda: CALLED), LimitedSlack()
        self.stores = [open_store(url, lambda: self.clock.offset) for _ in range(2)]
        for store in self.stores:
            store._engine.clock = store._engine.pace = lambda _link: CALLED

    @asynccontextmanager
    async def found_committee(self, members):
        """Yield a committee. Nothing that the block sends counts towards Slack's limits."""
        story = Story(self.stores[0], self.clock, self._create_delivery(self.stores[0]), members)
        with (
            patch.object(outbox, "CHANNEL_PACE_SECONDS", 0.0),
            patch.multiple(rate_limits, MESSAGES_PER_SECOND=UNLIMITED, MAX_BURST=UNLIMITED),
        ):
            await story.adopt()
            yield story
            await story.deliver()
        self.clock.advance(timedelta(minutes=2))
        self.slack.posts.clear()
        self.slack.edits.clear()

    async def deliver(self, *, after=0, by=(0, 1)):
        """Move the clock by some seconds, and run new delivery loops until they can send no more."""
        self.clock.advance(timedelta(seconds=after))
        loops = [self._create_delivery(self.stores[number]) for number in by]
        tasks = [asyncio.create_task(loop.run()) for loop in loops]
        try:
            while True:
                # A loop with every place taken claims nothing, so only rounds that start idle show that nothing is left.
                before, was_idle = sum(loop.carried for loop in loops), not any(loop._tasks for loop in loops)
                for loop in (*loops, *loops):
                    await _wait_for_round(loop)
                if was_idle and before == sum(loop.carried for loop in loops):
                    return
        finally:
            await asyncio.gather(*(loop.stop(task, 5.0) for loop, task in zip(loops, tasks, strict=True)))

    def _create_delivery(self, store):
        return outbox.Delivery(store, self.slack, self.clock, history=False)


async def _wait_for_round(loop):
    last = loop.round_at
    await until(lambda: loop.store.wake() or loop.round_at > last, "a round of delivery")


@pytest.fixture
async def replicas(database_url, monkeypatch):
    monkeypatch.setattr(rate_limits, "BUSY_COMMANDS_PER_SECOND", UNLIMITED)
    replicas = Replicas(database_url)
    async with AsyncExitStack() as stack:
        for store in replicas.stores:
            await store.start()
            stack.push_async_callback(store.stop)
        yield replicas


async def open_vote(story):
    proposal = {"title": "A clinic", "text": "Why", "decision_class": "ordinary", "channel": Channel.REMOTE}
    proposal |= {"body": story.body, "date": "2027-02-20", "time": "17:00"}
    return (await story.run(open_decision, OpenDecision, story.seats["lead"], **proposal)).decision


async def post_to_channels(story, count):
    def post(tx, _):
        for number in range(count):
            data = {"body_name": "Large", "by": SECRETARY}
            tx.post("body-moved", body=story.body, to=f"C{number}", key=f"moved:{number}", data=data)

    await story.store.run(post, ANYONE)


async def test_twelve_votes_during_a_change_of_agenda_get_twelve_receipts(replicas):
    async with replicas.found_committee(60) as story:
        await story.call()
        decision = await open_vote(story)
    slack, voters = replicas.slack, list(story.seats.values())[-12:]
    slack.edits_left = 50
    items = await story.store.read(lambda tx, _: tx.items(story.meeting), ANYONE)
    first = next(item for item in items if item.kind is ItemKind.MATTER and not item.standing)
    await story.run(move_item, MoveItem, story.seats["lead"], item=first.id, by=1)
    await replicas.deliver()
    for_agenda = len(slack.edits)
    for voter in voters:
        await story.run(cast_ballot, CastBallot, voter, decision=decision, choice=Choice.FOR)
    for seconds in (2, 4):
        await replicas.deliver(after=seconds)
    assert sorted(to for to, shown in slack.edits if "You voted" in shown) == sorted(voters)
    assert any(to == "C0CLUSTER" and "12 of 60" in shown for to, shown in slack.edits)
    assert slack.refused == 0
    assert 24 <= for_agenda <= 25, "the channel's copy may use an edit that is kept for channels"


async def test_a_refused_edit_pauses_the_edits_of_every_replica(replicas):
    async with replicas.found_committee(12) as story:
        decision = await open_vote(story)
    replicas.slack.edits_left, refused = 0, []
    for replica, voter in enumerate(list(story.seats.values())[:2]):
        await story.run(cast_ballot, CastBallot, voter, decision=decision, choice=Choice.FOR)
        await replicas.deliver(after=3, by=[replica])
        refused.append(replicas.slack.refused)
    assert refused[1] == refused[0] > 0


async def test_replicas_share_the_burst_and_the_rate_of_new_messages(replicas):
    async with replicas.found_committee(12) as story:
        pass
    await post_to_channels(story, 100)
    sent = []
    for replica, seconds in ((0, 0), (1, 0), (1, 2), (0, 0)):
        await replicas.deliver(after=seconds, by=[replica])
        sent.append(len(replicas.slack.posts))
    assert sent == [60, 60, 76, 76]


async def test_new_messages_continue_if_the_clock_goes_back(replicas):
    async with replicas.found_committee(12) as story:
        pass
    await open_vote(story)
    await replicas.deliver()
    replicas.clock.offset -= timedelta(hours=1)
    replicas.slack.posts.clear()
    await post_to_channels(story, 3)
    await replicas.deliver()
    assert sorted(replicas.slack.posts) == ["C0", "C1", "C2"]


async def test_edits_that_ask_at_once_are_each_counted_in_their_own_workspace(replicas):
    limits = [rate_limits.EditLimit(store) for store in replicas.stores]
    for team in ("T1", "T2"):
        asking = (limits[number % 2].reserve(team, str(number), rate_limits.Priority.OTHER) for number in range(40))
        assert (await asyncio.gather(*asking)).count(0) == 24
