"""A service only logs its facts. Results, requests, agendas and cover follow, except where nothing may."""

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.services.alternates.cover import has_unsettled_cover
from storage.facts import PresenceState, Said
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


@pytest.fixture
async def unposted(world, decision):
    """Return a carried vote that has no result in the channel, so that announcing it shows as a new message."""
    execute(str(world.store._engine.database.url), "DELETE FROM outbox WHERE kind = 'result'")
    return decision


@pytest.mark.parametrize(
    ("event", "data", "is_posted"),
    [
        ("slack:casting:given", {}, True),
        ("slack:signature:given", {}, True),
        ("slack:decision:disclosed", {}, True),
        ("slack:ratification:recorded", {}, True),
        ("slack:ratification:recorded", {"correction": "its own notice"}, False),
        ("slack:entry:confirmed", {"result": "carried"}, True),
        ("slack:entry:confirmed", {}, False),
        ("slack:statement:made", {"kind": Said.LACKS_AUTHORITY.value}, True),
        ("slack:ballot:objected", {}, False),
        ("slack:signature:refused", {}, False),
        ("slack:comment:made", {}, False),
    ],
)
async def test_a_result_is_announced_after_an_event_that_changes_it(world, unposted, event, data, is_posted):
    await world.do(lambda tx, _: tx.log(world.body, event, data, decision=unposted), Query, "U00")
    assert len(await world.parcels("result")) == int(is_posted)


async def test_an_upgrade_announces_no_result(world, unposted):
    await log(world, unposted, "slack:result:confirmed", via="upgrade")
    assert await world.parcels("result") == []


async def test_what_happened_before_the_close_in_one_act_is_left_to_the_close(world, unposted):
    def state_and_close(tx, _):
        tx.log(world.body, "slack:statement:made", {"kind": Said.LACKS_AUTHORITY.value}, decision=unposted)
        tx.log(world.body, "clock:decision:closed", {}, decision=unposted)

    await world.do(state_and_close, Query, "U00")
    assert await world.parcels("result") == []


@pytest.mark.parametrize(("when", "posted"), [("before", 1), ("inside", 0), ("after", 1)])
async def test_only_the_events_inside_a_silent_block_are_not_announced(world, unposted, when, posted):
    def confirm(tx, _):
        def log_if(place):
            if place == when:
                tx.log(world.body, "slack:result:confirmed", {}, decision=unposted)

        log_if("before")
        with tx.without_messages():
            log_if("inside")
        log_if("after")

    await world.do(confirm, Query, "U00")
    assert len(await world.parcels("result")) == posted


async def test_accepting_to_be_a_named_deputy_leaves_no_cover_unsettled(world):
    meeting = await called(world)
    await here(world, meeting, "dental", PresenceState.APOLOGIES)
    await register(world)
    cover = await world.look(lambda tx: tx.mandates(world.body))
    assert [mandate.person for mandate in cover if mandate.meeting == meeting] == [COLLEAGUE]
    assert not await world.look(lambda tx: has_unsettled_cover(tx, world.body))
