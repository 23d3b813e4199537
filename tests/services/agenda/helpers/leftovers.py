from bot.services.meetings.calling import CallMeeting, call_meeting
from storage.facts import ItemKind, ItemState
from tests.services.meetings.helpers.meeting_others import CHIEF, COUNCIL, not_agreed, partners
from tests.support.services.meeting_world import HELD, add, look

EXTRA = "2026-12-07"


OF_TERMS = "terms of reference"
"""What a body below asks for by itself."""


async def matters_of(world, meeting):
    """The titles of what is to be taken, with the decision that was tried before."""
    items = [one.item for one in (await look(world, meeting)).items]
    taken = [one for one in items if one.kind is ItemKind.MATTER and one.state is ItemState.ACCEPTED]
    return {one.title: one for one in taken if not one.title.endswith(OF_TERMS)}


async def refused_once(world):
    """A first meeting at which one partner votes against; the second is called."""
    first, second = await partners(world)
    item = (await add(world, first, CHIEF, title="Falls pilot")).item
    await not_agreed(world, first, item, HELD)
    return first, second, item


async def extraordinary(world, matters, date=EXTRA):
    facts = {"body": world.body, "kind": "extraordinary", "date": date, "time": "14:00", "matters": matters}
    answer = await world.do(call_meeting, CallMeeting, COUNCIL, **facts)
    assert hasattr(answer, "meeting"), answer
    return answer.meeting
