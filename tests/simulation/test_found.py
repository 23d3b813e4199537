"""What lives of the whole bot have shown, each reduced to the few steps that bring it about."""

import asyncio
from datetime import timedelta

import pytest

from bot.demo.simulator.blocks.elements import options_of
from bot.rules.facts.record import Channel
from bot.services.interests.declarations import DeclareInterest, declare_interest
from tests.simulation.invariants import broken
from tests.support.databases import sqlite_url
from tests.support.services.running.own_terms import stored, verified, where
from tests.support.services.world import PEOPLE
from tests.support.simulated import list_dms
from tests.support.stories.interviews import add_old_change, upgrade_draft
from tests.support.stories.workspace import CHANNEL, open_workspace

world = pytest.fixture(verified, params=["sqlite", "postgres"], name="world")
LEAD = "U0LEAD"


@pytest.fixture
async def demo(tmp_path):
    async with open_workspace(sqlite_url(tmp_path)) as workspace:
        yield workspace


async def test_a_register_comes_as_a_workbook_though_the_form_still_offered_word(demo):
    await demo.slack.command(LEAD, CHANNEL, "/quorate file agenda")
    (what,) = (one for one in demo.slack.view(LEAD)["blocks"] if one["block_id"] == "what")
    register = next(one["value"] for one in options_of(what["element"]) if one["value"].startswith("decisions"))
    await demo.slack.submit(LEAD, {"what": {"file.what": register}})
    await demo.until(lambda: ".xlsx" in str(list_dms(demo.slack, LEAD)), "the workbook")


async def test_the_notice_of_no_decision_is_refused_in_whole_sentences(demo, caplog):
    await demo.slack.command(LEAD, CHANNEL, "/quorate file cluster-2026-99")
    assert "No decision here has the reference" in str(demo.slack.view(LEAD))
    assert "lacks a fact" not in caplog.text


async def test_a_message_that_is_on_its_way_while_the_clock_leaps_comes_once(demo, tmp_path):
    await demo.move(seconds=1, settle=True)
    demo.slack.weather.add(kind="latency", method="chat.postMessage", seconds=2)
    carried = demo.demo.bot.delivery.carried
    await demo.tap(LEAD, "vote.for")
    await demo.until(lambda: demo.demo.bot.delivery.carried > carried, "the receipt on its way")
    for _ in range(3):
        await asyncio.sleep(0.5)
        await demo.advance(timedelta(minutes=5))
    await demo.move(seconds=1, settle=True)
    assert await broken(demo, tmp_path) == []


async def test_nobody_waits_for_an_event_that_has_just_arrived(demo):
    """From Python 3.12 on, to wait for what is done lets nothing else run: not even what would strike it off."""
    arrived = asyncio.create_task(asyncio.sleep(0))
    await asyncio.gather(arrived, demo.slack.settled())
    demo.slack.deliveries._tasks.add(arrived)
    await asyncio.wait_for(demo.slack.settled(), 10)


@pytest.mark.parametrize("then", ["not-counted", "no-vote"])
async def test_a_chair_who_missed_a_vote_still_decides_what_is_urgent(world, then):
    await where(world, meetings={"missed": [{"clause": "9", "votes": 1, "then": then}]})
    await world.close(await world.opened())
    world.now += timedelta(days=1)
    alone = await world.opened(channel=Channel.URGENT, reason="The boiler is broken.", if_asked="different")
    assert (await stored(world, alone)).outcome.result == "carried"


async def test_a_form_that_comes_three_times_at_once_has_one_answer(world):
    """On PostgreSQL each would end the earlier declaration, which only one can."""
    await where(world)
    for who in PEOPLE.values():
        await world.do(declare_interest, DeclareInterest, who, body=world.body, kind="nothing")
        said = {"body": world.body, "kind": "personal", "nature": "My sister works there."}
        answers = await asyncio.gather(
            *(world.do(declare_interest, DeclareInterest, who, who, **said) for _ in range(3))
        )
        assert len({one.interest for one in answers}) == 1


async def test_a_body_that_was_answering_questions_for_new_terms_is_shown_its_rules(demo):
    await upgrade_draft(demo, await add_old_change(demo, CHANNEL, user=LEAD))
    await demo.slack.command(LEAD, CHANNEL, "/quorate terms")
    assert demo.slack.view(LEAD)["callback_id"] == "setup.rules"
