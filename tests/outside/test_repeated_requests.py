"""No one has two live requests, or two confirmations, for one act."""

from __future__ import annotations

from datetime import timedelta

import pytest

from bot.delivery import outbox
from bot.rules.facts.record import Choice
from bot.services.decisions.reminding import RemindNow, remind_now
from bot.services.decisions.vote_reminders import Remind, remind, reminder_times, repeat_requests
from bot.services.votes.proxies import AnswerProxy, GiveProxy, answer_proxy, give_proxy
from bot.services.votes.proxy_votes import CastForProxy, cast_for_proxy
from tests.outside.post_room import open_post_room
from tests.services.agenda.test_editing import send
from tests.services.agenda.test_papers import adds
from tests.services.agenda.test_uploads import upload
from tests.services.decisions.test_vote_papers import declare
from tests.services.meeting_world import DEVELOPMENT_MANAGER, LEAD, agree, called, matters
from tests.services.meetings.proxy_world import GP, write
from tests.services.meetings.test_following import carried, prompted
from tests.services.reminded import london
from tests.services.secrecy.months import accepted
from tests.services.world import MEETING, PEOPLE, SECRETARY

REPLACED = "This request has been replaced by a later message."


@pytest.fixture
async def room(tmp_path, monkeypatch):
    monkeypatch.setattr(outbox, "CHANNEL_PACE_SECONDS", 0)
    async with open_post_room(tmp_path) as room:
        yield room


def list_with(room, person, words):
    return [words in content for content in room.slack.list_contents(person)]


async def queue_reminder(room, decision):
    await room.deliver(hours=1)
    accepted(await room.world.do(remind_now, RemindNow, LEAD, decision=decision))


async def test_a_reminder_replaces_the_request_and_the_vote_is_confirmed_once(room):
    decision = await room.world.opened()
    await queue_reminder(room, decision)
    await room.deliver()
    assert list_with(room, GP, "vote.for") == [False, True]
    assert list_with(room, LEAD, "vote.for") == [True]
    await room.world.vote(decision, GP, Choice.FOR)
    await room.deliver()
    assert list_with(room, GP, REPLACED) == [True, False]


async def test_a_request_stays_live_if_its_reminder_is_not_posted(room):
    world = room.world
    decision = await world.opened()
    await queue_reminder(room, decision)
    suppressed, refused, *delayed = await world.store.claim(50, world.now, 30, 0)
    await world.store.mark_sent(suppressed, "", "")
    await world.store.dead_letter(refused, "refused")
    for message in delayed:
        await world.store.postpone(message, world.now + timedelta(hours=1), "busy", unsent=True)
    await room.deliver()
    assert all(list_with(room, person, "vote.for") == [True] for person in PEOPLE.values())


async def test_a_tap_on_the_replaced_request_counts(room):
    decision = await room.world.opened()
    await queue_reminder(room, decision)
    await room.deliver()
    first = (await room.world.look(lambda tx: tx.messages_to(GP, room.world.body, decision)))[-1]
    accepted(await room.world.vote(decision, GP, Choice.FOR, asked_at=(first.sent_channel, first.sent_ts)))
    await room.deliver()
    assert list_with(room, GP, "You voted") == [True, False]


async def test_a_replaced_request_that_is_posted_again_stays_live(room):
    world = room.world
    decision = await world.opened()
    await queue_reminder(room, decision)
    await room.deliver()
    await write(world, lambda tx: tx.relocate_message(tx.messages_to(GP, world.body, decision)[-1].key, "", ""))
    await write(world, lambda tx: repeat_requests(tx, world.body, GP, "moved"))
    await room.deliver()
    await write(world, lambda tx: tx.changed(decision=decision))
    await room.deliver()
    assert list_with(room, GP, "vote.for") == [False, False, True]


async def test_a_proxy_has_one_request_of_its_own_and_its_vote_can_still_be_changed(room):
    world = room.world
    decision = await world.opened()
    facts = {"decision": decision, "holder_person": GP, "instruction": None}
    proxy = accepted(await world.do(give_proxy, GiveProxy, PEOPLE["dental"], **facts)).proxy
    await world.do(answer_proxy, AnswerProxy, GP, proxy=proxy, accept=True)
    await queue_reminder(room, decision)
    await room.deliver()
    assert [sum(list_with(room, GP, words)) for words in ('"proxyvote"', '"vote.for"')] == [1, 1]
    accepted(await world.do(cast_for_proxy, CastForProxy, GP, proxy=proxy, choice=Choice.FOR))
    await room.deliver()
    assert sum(list_with(room, GP, '"proxyvote"')) == 1


async def test_each_interest_has_one_request_to_rule(room):
    world = room.world
    decision = await world.opened()
    await world.vote(decision, LEAD, Choice.FOR)
    for person in (GP, PEOPLE["dental"]):
        await declare(world, decision, person)
    await room.deliver()
    _, world.now = await world.look(lambda tx: reminder_times(tx.terms_on(vote := tx.decision(decision)), vote)[-1])
    await world.do(remind, Remind, "", decision=decision)
    await room.deliver()
    assert list_with(room, LEAD, REPLACED)[-4:] == [True, True, False, False]


async def test_the_prompt_after_a_meeting_replaces_the_one_before(room):
    await carried(room.world)
    for moment in (london(12, 7), MEETING, london(12, 11)):
        await prompted(room.world, moment)
        await room.deliver()
    assert [sum(list_with(room, LEAD, words)) for words in (REPLACED, "ratification.record")] == [1, 1]


@pytest.mark.parametrize("paper", ["", "link", "upload"])
async def test_an_agenda_replaces_the_request_to_agree_it_unless_it_has_changed(room, paper):
    world = room.world
    meeting = await called(world)
    item = (await matters(world, meeting))[0].id
    await send(world, meeting)
    await room.deliver(minutes=1)
    await agree(world, meeting, LEAD)
    await room.deliver(minutes=1)
    assert sum(list_with(room, DEVELOPMENT_MANAGER, "agenda.agree")) == 1
    if paper == "link":
        await adds(world, item, SECRETARY)
    if paper == "upload":
        await upload(world, item)
    before = len(room.slack.posted)
    await agree(world, meeting, DEVELOPMENT_MANAGER)
    await room.deliver()
    notified = [to for to, _ in room.slack.posted[before:]]
    for person, count in ((GP, 1), (DEVELOPMENT_MANAGER, 0), (LEAD, bool(paper))):
        assert notified.count(person) == count
        assert list_with(room, person, "meeting.nothing-to-declare")[-1]
