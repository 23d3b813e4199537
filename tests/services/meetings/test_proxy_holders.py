"""At a meeting, a free proxy is offered, awaited and cast only while its holder is present."""

import json
from datetime import timedelta

import pytest

from bot.rules.facts.record import Choice
from bot.services.decisions.reminders import list_asked_proxies
from bot.services.meetings.quorum import out_of_reach_now
from bot.services.results.rules_input import load_facts
from bot.services.votes.proxies import CastForProxy, cast_for_proxy
from bot.services.votes.show_of_hands import HandsQuery, find_show_of_hands
from bot.text import words
from bot.views.messages import render
from storage.facts import PresenceState
from tests.support.services.alternates.naming import answer, lodge
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import LEAD, close, here
from tests.support.services.meetings.proxy_holders import HOLDER, put_one_vote_short
from tests.support.services.world import PEOPLE, refused


async def cast(world, decision, choice=Choice.FOR):
    (proxy,) = await world.look(lambda tx: tx.proxies(decision))
    return await world.do(cast_for_proxy, CastForProxy, PEOPLE[HOLDER], proxy=proxy.id, choice=choice)


async def is_offered(world, decision):
    """Return whether the holder's message has the buttons, which must agree with their receipt and tasks."""
    (request,) = await world.parcels("proxy-ballot")
    brief = await world.brief(decision, PEOPLE[HOLDER])
    message = render("proxy-ballot", brief, request["data"], (words(),))
    has_buttons = "proxyvote.for" in json.dumps(message.blocks)
    facts = await world.look(lambda tx: load_facts(tx, tx.decision(decision)))
    assert bool(list_asked_proxies(brief.terms, facts, world.now)) is has_buttons
    assert bool(brief.reader.proxies_to_cast) is has_buttons
    assert not (await world.brief(decision, LEAD)).reader.proxies_to_cast
    return has_buttons


@pytest.mark.parametrize("states", [(), ("apologies",), ("present", "left")], ids=["absent", "apologies", "left"])
async def test_a_holder_who_is_not_there_is_not_asked_or_awaited_and_cannot_vote(world, states):
    meeting, decision = await put_one_vote_short(world)
    for state in states:
        await here(world, meeting, HOLDER, PresenceState(state))
    assert not await is_offered(world, decision)
    refused(await cast(world, decision), "not-at-the-meeting")
    shortfall = await world.look(lambda tx: out_of_reach_now(tx, tx.decision(decision)))
    assert (shortfall.votes, shortfall.needed) == (8, 9)
    assert (await close(world, decision, asked=False)).result == "lost"


async def test_a_holder_who_arrives_can_vote_and_it_stands_after_they_leave(world):
    meeting, decision = await put_one_vote_short(world)
    await here(world, meeting, HOLDER)
    assert await is_offered(world, decision)
    assert (await cast(world, decision)).stands
    await here(world, meeting, HOLDER, PresenceState.LEFT)
    refused(await cast(world, decision, Choice.AGAINST), "not-at-the-meeting")
    assert (await close(world, decision, asked=False)).result == "carried"


async def test_an_instructed_proxy_counts_without_its_holder(world):
    _, decision = await put_one_vote_short(world, Choice.FOR)
    assert await world.look(lambda tx: out_of_reach_now(tx, tx.decision(decision))) is None
    assert (await close(world, decision, asked=False)).result == "carried"


async def test_the_next_day_a_free_proxy_can_only_be_recorded_from_the_show_of_hands(world):
    meeting, decision = await put_one_vote_short(world)
    await here(world, meeting, HOLDER)
    world.now += timedelta(days=1)
    assert not await is_offered(world, decision)
    refused(await cast(world, decision), (await world.vote(decision, HOLDER)).finding.code)
    listed = await world.ask(find_show_of_hands, HandsQuery, LEAD, decision=decision)
    assert [hand.key for hand in listed.hands if hand.is_proxy] == ["medicines"]


async def test_the_holders_message_is_updated_when_they_arrive(world):
    meeting, _ = await put_one_vote_short(world)
    while claimed := await world.store.claim(100, world.now, 30):
        for message in claimed:
            await world.store.mark_sent(message, f"D{message.to}", "1.1")
    (before,) = await world.parcels("proxy-ballot")
    await here(world, meeting, HOLDER, PresenceState.PRESENT)
    (after,) = await world.parcels("proxy-ballot")
    assert after["version"] > before["version"]


@pytest.mark.parametrize("was_asked", [False, True])
async def test_after_the_close_a_request_is_retired_but_never_sent_for_the_first_time(world, was_asked):
    meeting, decision = await put_one_vote_short(world)
    await here(world, meeting, HOLDER)
    inbox = Inbox(world, "proxy-ballot")
    if was_asked:
        assert "proxyvote.for" in await inbox.actions(PEOPLE[HOLDER])
    await close(world, decision)
    assert ["Voting has closed." in text for text in await inbox.texts(PEOPLE[HOLDER])] == [True] * was_asked


@pytest.mark.parametrize("reason", ["", "Commercial"])
async def test_a_holder_is_told_if_the_business_is_confidential(world, reason):
    await answer(world, await lodge(world, HOLDER, "medicines", None), HOLDER)
    await world.opened(confidential=reason)
    (request,) = await Inbox(world, "proxy-ballot").texts(PEOPLE[HOLDER])
    assert ("Confidential: Commercial" in request) is bool(reason)
