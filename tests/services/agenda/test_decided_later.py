"""A vote takes deferred business off an agenda only if that meeting is still to come."""

from datetime import timedelta

import pytest

from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, SettleItem, close_meeting, settle_item
from storage.facts import ItemState
from tests.services.agenda.helpers.unfinished import list_titles
from tests.support.services.meeting_world import LEAD, called, matters
from tests.support.services.meetings.proxy_world import start
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SEATS, SECRETARY


@pytest.mark.parametrize(("days_after", "titles"), [(-6, []), (1, ["Website"])])
async def test_a_vote_after_a_meeting_leaves_its_agenda_as_it_was(world, days_after, titles):
    first = await called(world, kind="ordinary", matters="Website")
    (item,) = await matters(world, first)
    await start(world, first, 9)
    accepted(await world.do(settle_item, SettleItem, LEAD, item=item.id, outcome=ItemState.DEFERRED))
    accepted(await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=first, confirmed=True))
    meetings = await world.look(lambda tx: tx.meetings(world.body))
    second = min((row for row in meetings if row.held_at > world.now), key=lambda row: row.held_at)
    assert await list_titles(world, second.id) == ["Website"]
    world.now = second.held_at + timedelta(days=days_after)
    vote = await world.opened(matter=item.matter, date=(world.now + timedelta(days=4)).date().isoformat())
    await world.votes(vote, SEATS[:10])
    await world.close(vote, world.now + timedelta(days=5))
    world.now = second.held_at + timedelta(days=10)
    accepted(await world.do(begin, Begin, SECRETARY, meeting=second.id))
    assert await list_titles(world, second.id) == titles
