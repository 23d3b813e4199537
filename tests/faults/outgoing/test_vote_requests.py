"""I13: whatever interrupts the requests for an urgent vote, all twelve members are asked, once each."""

import asyncio
import time
from datetime import timedelta

import pytest

from bot.rules.facts.record import Channel
from bot.services.decisions.form_data import OpenDecision
from bot.services.decisions.opening import open_decision
from storage import tables as t
from storage.facts import Act
from tests.faults.crashing import Crashing, posts
from tests.faults.outbox_harness import post_office
from tests.support.clock import read_now
from tests.support.faults.slack_requests import rows
from tests.support.tiers import in_long_tier
from tests.support.waiting import until


async def start_urgent_vote(store):
    (body,) = await store.bodies()
    closes = read_now() + timedelta(minutes=65)
    command = OpenDecision(
        act=Act(team=body.team, person="U0LEAD", request="", via="test"), body=body.id, title="A boiler", text="Heat",
        decision_class="financial", channel=Channel.REMOTE, amount="900",
        date=f"{closes:%Y-%m-%d}", time=f"{closes:%H:%M}", zone="UTC", can_ask=True,
    )  # fmt: skip
    return (await store.run(open_decision, command)).decision


async def list_requests(store, decision):
    return await rows(store, t.Outbox, "id", "to", "state", "taken", kind="reminder", decision=decision)


async def check_everyone_is_asked_once(store, slack, decision):
    async def are_finished():
        return all(request["state"] != "pending" for request in await list_requests(store, decision))

    await until(are_finished, "the last request")
    requests, arrived = await list_requests(store, decision), posts(slack)
    assert [arrived[request["id"]] for request in requests] == [1] * 12
    assert len({request["to"] for request in requests}) == 12
    assert any(request["taken"] > 1 for request in requests), "no request was interrupted"


@pytest.mark.parametrize("fault", ["server_error", *in_long_tier(["dropped", "answer_lost"])])
async def test_everyone_is_asked_within_a_minute_after_five_seconds_of_faults(database_url, fault):
    async with post_office(database_url) as office:
        office.slack.weather.add(kind=fault)
        decision = await start_urgent_vote(office.store)
        started = time.monotonic()
        await asyncio.sleep(5)
        office.slack.weather.clear()
        await check_everyone_is_asked_once(office.store, office.slack, decision)
        seconds = time.monotonic() - started
        print(f"{fault}: 12 of 12 asked once each, {seconds:.1f} s after the vote started")
        assert seconds < 60


@pytest.mark.long(of="test_everyone_is_asked_within_a_minute_after_five_seconds_of_faults")
@pytest.mark.parametrize("ending", ["kill", "stop"])
async def test_everyone_is_asked_after_a_restart_while_slack_is_slow(database_url, ending):
    async with Crashing(database_url) as stage:
        bot = await stage.bot()
        await stage.settled()
        stage.unasked = "chat.postMessage"
        stage.through.clear()
        decision = await start_urgent_vote(stage.store)

        async def is_sending():
            return any(request["taken"] for request in await list_requests(stage.store, decision))

        await until(is_sending, "a request on its way")
        await asyncio.to_thread(getattr(bot, ending))
        assert not bot.process.is_alive()
        stage.through.set()
        bot = await stage.bot()
        try:
            await check_everyone_is_asked_once(stage.store, stage.slack, decision)
        finally:
            await asyncio.to_thread(bot.stop)
