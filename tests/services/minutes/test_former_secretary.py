"""An office ends: what somebody was sent for its sake has no buttons any more, and opens nothing for them."""

import pytest

from bot.services.briefs.meeting import meeting_brief
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.participants.meeting_facts import MeetingQuery
from bot.services.shared_writes.refusals import MayQuery, why_not
from bot.text import words
from bot.views.messages import AT_MEETINGS
from tests.services.bodies.helpers.appointing import end, give
from tests.support.services.meeting_world import LEAD, gathered
from tests.support.services.meetings.following import carried
from tests.support.services.world import OTHER, SECRETARY, SIGNATORY
from tests.support.views.reading import buttons


async def delivered(world):
    """Everything that is owed is sent; the kinds and readers of what was drawn anew."""
    anew = set()
    while messages := await world.store.claim(100, world.now, 30):
        for one in messages:
            if one.sent_ts:
                anew.add((one.kind, one.to))
            await world.store.mark_sent(one, f"D{one.to}", one.sent_ts or "1.1")
        world.now = world.now.replace(minute=(world.now.minute + 1) % 60)
    return anew


async def offered(world, meeting, person):
    about = await world.ask(meeting_brief, MeetingQuery, person, meeting=meeting, reader=person, owed=True)
    drawn = AT_MEETINGS["minutes-ready"](about, {"meeting": meeting}, words())
    return [one["action_id"] for one in buttons(drawn.blocks)]


async def test_the_minutes_are_no_more_for_who_was_secretary(world):
    meeting = await gathered(world)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    await delivered(world)
    assert "correct.open" in await offered(world, meeting, SECRETARY)
    assert hasattr(await give(world, OTHER, "office:secretariat", LEAD), "appointment")
    assert hasattr(await end(world, "office:secretariat", LEAD, person=SECRETARY), "appointment")
    assert ("minutes-ready", SECRETARY) in await delivered(world)
    assert await offered(world, meeting, SECRETARY) == []


@pytest.mark.parametrize("act", ["minutes-noting", "minutes-copying", "attendance", "item", "tabling", "action"])
async def test_a_form_opens_for_those_who_may_send_it_off(world, act):
    meeting = await gathered(world)
    asked = {who: await world.ask(why_not, MayQuery, who, meeting=meeting, to=act) for who in (SECRETARY, OTHER)}
    assert (asked[SECRETARY], asked[OTHER].code) == (None, "not-running-it")


async def test_neither_is_a_signature_asked_of_who_was_signatory(world):
    await carried(world)
    await delivered(world)
    assert hasattr(await end(world, "office:signatory", LEAD, person=SIGNATORY), "appointment")
    assert ("signature-request", SIGNATORY) in await delivered(world)
