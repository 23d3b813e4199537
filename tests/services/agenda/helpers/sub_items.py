from datetime import timedelta

from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.meetings.agenda_editing import EditItem, edit_item
from storage.facts import ItemState
from tests.support.services.meeting_world import HELD
from tests.support.services.world import SECRETARY

NUMBERED = "3. Staff\n3.1 Pay\n3.2 Grievance\n4. Hall\n4.1 Roof"
LETTERED = "3. Staff\na) Pay\nb) Grievance\n4. Hall\na) Roof"
BULLETED = "Staff\n- Pay\n- Grievance\nHall\n- Roof"
STYLES = [NUMBERED, LETTERED, BULLETED, "3.0 Staff\n3.1 Pay\n3.2 Grievance\n4.0 Hall\n4.1 Roof"]


async def read_items(world, meeting):
    items = await world.look(lambda tx: tx.items(meeting))
    return {item.title: item for item in items if item.title and item.state is not ItemState.NOT_TAKEN}


async def find(world, meeting, title):
    return (await read_items(world, meeting))[title].id


async def read_headings(world, meeting):
    parts = [item for item in (await read_items(world, meeting)).values() if item.heading]
    return await world.look(lambda tx: {part.title: tx.item(part.heading).title for part in parts})


async def list_confidential(world, meeting):
    return [title for title, item in (await read_items(world, meeting)).items() if item.confidential]


async def list_deferred(world, meeting):
    return [title for title, item in (await read_items(world, meeting)).items() if item.state is ItemState.DEFERRED]


async def act_on(world, meeting, title, service, command, *, by=SECRETARY, **facts):
    world.now += timedelta(minutes=1)
    return await world.do(service, command, by, item=await find(world, meeting, title), **facts)


async def mark(world, meeting, title, reason="Personal", by=SECRETARY):
    return await act_on(world, meeting, title, keep_confidential, KeepConfidential, by=by, reason=reason)


async def renumber(world, meeting, title, label):
    return await act_on(world, meeting, title, edit_item, EditItem, label=label)


async def find_next(world):
    return await world.look(lambda tx: tx.meetings(world.body, after=HELD)[0].id)


async def list_rulings(world, meeting, title):
    item = await find(world, meeting, title)
    return [entry.ruling for entry in await world.look(lambda tx: tx.item_conflicts(meeting, item))]
