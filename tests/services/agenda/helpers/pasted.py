from datetime import timedelta

from bot.services.agenda.adding_items import AddMissingItem, add_missing_item
from bot.services.meetings.agenda_editing import AddItems, add_items
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, SettleItem, close_meeting, settle_item
from bot.text import plainly, words
from bot.views.meetings.items import numbered_title
from storage.facts import ItemState
from tests.support.services.meeting_world import HELD, LEAD, called, look
from tests.support.services.world import SECRETARY

EN = words("en")
WELCOME, DECLARATIONS, OTHER = "Welcome and apologies", "Declarations of interest", "Any other business"


async def titles(world, meeting):
    brief = await look(world, meeting, SECRETARY)
    return [plainly(numbered_title(entry, brief, EN)) for _, entry in brief.agenda]


async def ids(world, meeting):
    return {label.cited: item for item, label in (await look(world, meeting, SECRETARY)).labels.items()}


async def paste(world, meeting, text):
    return await world.do(add_items, AddItems, SECRETARY, meeting=meeting, titles=text)


async def finish(world, meeting, *numbers):
    items = await ids(world, meeting)
    for number in numbers:
        world.now += timedelta(minutes=1)
        await world.do(settle_item, SettleItem, LEAD, item=items[number], outcome=ItemState.DONE)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    assert (await look(world, meeting)).sitting.state == "closed"


async def add_in_write_up(world, meeting, after, title, **fields):
    world.now += timedelta(minutes=1)
    item = (await ids(world, meeting))[after]
    await world.do(add_missing_item, AddMissingItem, SECRETARY, after=item, title=title, **fields)


async def write_up(world, text):
    meeting = await called(world, matters=text)
    world.now = HELD + timedelta(days=1)
    await world.do(begin, Begin, LEAD, meeting=meeting)
    return meeting
