"""A report to a parent committee is hidden there once a decision that it cites is made confidential."""

from datetime import timedelta

import pytest

from bot.delivery import outbox
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.duties.parent_reports import SendingQuery, sending
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, SettleItem, close_meeting, settle_item
from bot.text import words
from bot.views.duties.parent_reports import known
from storage.facts import ItemState
from tests.services.between.helpers.sending_up import above, send
from tests.support.outside.post_room import open_post_room
from tests.support.services.meeting_world import LEAD, called, gathered, look, matters
from tests.support.services.planning import CHAIR
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE
from tests.support.services.write_up_world import MEMBERS, enter_motion, finish_meeting

WORD, REASON = "Pangolin", "Staffing"


@pytest.fixture
async def room(tmp_path, monkeypatch):
    monkeypatch.setattr(outbox, "CHANNEL_PACE_SECONDS", 0)
    async with open_post_room(tmp_path) as room:
        yield room


async def report_a_dismissal(world):
    """Send one report that cites nothing, and one that lists a public motion. Return its item and the parent."""
    meeting = await gathered(world, MEMBERS, matters=f"Nurse {WORD}")
    item = (await matters(world, meeting))[0].id
    await enter_motion(world, meeting, by=LEAD, text=f"That Nurse {WORD} be dismissed.")
    await finish_meeting(world, meeting)
    world.now += timedelta(days=1)
    parent = await above(world)
    generated = known(await world.ask(sending, SendingQuery, LEAD, body=world.body), words())
    accepted(await send(world, duty="", title="Flu"))
    accepted(await send(world, duty="", title="Update", known=generated))
    return item, parent


async def call_parent(world, parent):
    own, world.body = world.body, parent
    meeting = await called(world, by=CHAIR, kind="ordinary", date="2027-02-25", matters="")
    world.body = own
    return meeting


async def map_reports(world, meeting):
    items = await world.look(lambda tx: tx.items(meeting))
    return {item.title.rpartition(": ")[2]: item for item in items if "No fault." in item.words}


async def is_in_slack(room, place):
    await room.deliver(minutes=10)
    return any(WORD in content for content in room.slack.list_contents(place))


@pytest.mark.parametrize("is_on_agenda", [True, False])
async def test_the_parents_item_and_its_secretarys_message_are_hidden(room, is_on_agenda):
    world = room.world
    item, parent = await report_a_dismissal(world)
    meeting = await call_parent(world, parent) if is_on_agenda else ""
    assert await is_in_slack(room, COLLEAGUE)

    accepted(await world.do(keep_confidential, KeepConfidential, LEAD, item=item, reason=REASON))
    assert not await is_in_slack(room, COLLEAGUE)
    reports = await map_reports(world, meeting or await call_parent(world, parent))
    assert {title: report.confidential for title, report in reports.items()} == {"Flu": None, "Update": REASON}
    assert not await is_in_slack(room, "C0PCPG")


async def test_the_parents_answer_is_hidden_once_it_marks_its_item(room):
    world = room.world
    parent = await above(world)
    accepted(await send(world, duty=""))
    meeting = await call_parent(world, parent)
    item = (await map_reports(world, meeting))["Update"].id
    world.now = (await look(world, meeting, CHAIR)).meeting.held_at
    accepted(await world.do(begin, Begin, CHAIR, meeting=meeting))
    accepted(await world.do(settle_item, SettleItem, CHAIR, item=item, outcome=ItemState.DONE, note=f"Ask {WORD}."))
    accepted(await world.do(close_meeting, CloseMeeting, CHAIR, meeting=meeting, confirmed=False, log=""))
    assert await is_in_slack(room, LEAD)

    accepted(await world.do(keep_confidential, KeepConfidential, CHAIR, item=item, reason=REASON))
    assert not await is_in_slack(room, LEAD)
