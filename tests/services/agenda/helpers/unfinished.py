from bot.rules.facts.record import Choice
from bot.services.meetings.calling import CallMeeting, call_meeting
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, close_meeting
from storage.facts import ItemKind
from tests.services.agenda.helpers.next_agenda import list_items
from tests.services.meetings.helpers.meeting_others import CHIEF, COUNCIL, FINANCE
from tests.support.services.meeting_world import close, here, put

FOR, AGAINST = Choice.FOR, Choice.AGAINST


async def list_business(world, meeting):
    return await list_items(world, meeting, ItemKind.MATTER)


async def list_titles(world, meeting):
    return [item.title for item in await list_business(world, meeting)]


async def vote_on(world, meeting, item, council, ccg, *, voter=FINANCE):
    decision = (await put(world, meeting, by=CHIEF, item=item, if_asked="replaces")).decision
    await world.vote(decision, COUNCIL, council)
    await world.vote(decision, voter, ccg)
    return (await close(world, decision, CHIEF)).result


async def start(world, meeting, at, people=(COUNCIL, FINANCE)):
    world.now = at
    await world.do(begin, Begin, CHIEF, meeting=meeting)
    for person in people:
        await here(world, meeting, person)


async def finish(world, meeting):
    await world.do(close_meeting, CloseMeeting, CHIEF, meeting=meeting)


async def call_ordinary(world, date):
    facts = {"body": world.body, "kind": "ordinary", "date": date, "time": "14:00"}
    return (await world.do(call_meeting, CallMeeting, CHIEF, **facts)).meeting
