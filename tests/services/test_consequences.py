"""A service only logs its facts. Requests, agendas and cover follow, except where nothing may."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.services.alternates.cover import has_unsettled_cover
from storage.facts import PresenceState
from tests.services.agenda.helpers.next_agenda import list_items
from tests.support.services.meeting_world import called, here
from tests.support.services.meetings.following import carried
from tests.support.services.participation.deputies import register
from tests.support.services.world import COLLEAGUE, MEETING, SIGNATORY, Query
from tests.support.storage.raw import execute

NOTHING, AGENDA, BOTH = ([], False), ([], True), ([SIGNATORY], True)


@pytest.fixture
async def decision(world):
    """Return a carried vote whose signatory has not been asked, and which is missing from the next agenda."""
    decision = await carried(world)
    execute(str(world.store._engine.database.url), "DELETE FROM outbox WHERE kind = 'signature-request'")
    await world.meets(MEETING - timedelta(days=7))
    return decision


async def log(world, decision=None, event="test:something:done", request=None, **origin):
    act = replace(world.act("U00", request), **origin)
    await world.store.run(lambda tx, _: tx.log(world.body, event, {}, decision=decision), Query(act=act))


async def read_consequences(world):
    """Return who has been asked to sign, and whether the next meeting is to ratify."""
    meetings = await world.look(lambda tx: tx.meetings(world.body))
    items = await list_items(world, min(meetings, key=lambda meeting: meeting.held_at).id)
    return [message["to"] for message in await world.parcels("signature-request")], bool(items)


async def test_an_event_about_a_decision_brings_what_is_owed_once(world, decision):
    await log(world, decision)
    assert await read_consequences(world) == BOTH
    messages, events = await world.parcels(), await world.events()
    await log(world, decision)
    assert [row["key"] for row in await world.parcels()] == [row["key"] for row in messages]
    assert await world.events() == [*events, "test:something:done"]


async def test_other_business_asks_nothing_about_an_earlier_decision(world, decision):
    await world.opened(title="A second clinic", text="That we hire a hall.", date="2026-12-10", if_asked="different")
    assert await read_consequences(world) == AGENDA


@pytest.mark.parametrize(
    "origin", [{"event": "test:something:refused"}, {"via": "upgrade"}, {"is_restoring": True}], ids=str
)
async def test_nothing_follows_from_a_refusal_an_upgrade_or_a_restore(world, decision, origin):
    await log(world, decision, **origin)
    assert await read_consequences(world) == NOTHING


async def test_nothing_follows_from_a_repeated_request(world, decision):
    await log(world, decision, request="once", via="upgrade")
    await log(world, decision, request="once")
    assert await read_consequences(world) == NOTHING


async def test_a_committee_on_hold_catches_up_when_the_hold_ends(world, decision):
    await world.do(lambda tx, _: tx.freeze(world.body) and None, Query, "")
    await log(world, decision, "test:message:undelivered")
    assert await read_consequences(world) == NOTHING
    await world.do(lambda tx, _: tx.thaw(world.body) and tx.log(world.body, "test:hold:ended", {}), Query, "")
    assert await read_consequences(world) == AGENDA


async def test_accepting_to_be_a_named_deputy_leaves_no_cover_unsettled(world):
    meeting = await called(world)
    await here(world, meeting, "dental", PresenceState.APOLOGIES)
    await register(world)
    cover = await world.look(lambda tx: tx.mandates(world.body))
    assert [mandate.person for mandate in cover if mandate.meeting == meeting] == [COLLEAGUE]
    assert not await world.look(lambda tx: has_unsettled_cover(tx, world.body))
