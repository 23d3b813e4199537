from datetime import timedelta

from bot.services.bodies.appointments import Appoint, appoint
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.console.commands import FinishItem, finish_item
from bot.services.console.screen import read_console
from bot.services.console.starting import StartMeeting, start_meeting
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.participants.meeting_facts import MeetingQuery
from bot.text import words
from bot.views.papers.downloads import drawn
from tests.services.meetings.helpers.meeting_others import CHIEF, COUNCIL, partners
from tests.services.registers.written import lines
from tests.support.services.alternates import naming
from tests.support.services.meeting_world import HELD
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, SECRETARY
from tests.support.services.write_up_world import answer, record_hands

EXECUTIVE, S151 = "council-chief-executive", "council-s151-officer"
OTHERS = ("chief-operating-officer", "ccg-chief-finance-officer")


async def open_form(world, meeting, by=SECRETARY):
    return await world.ask(read_console, MeetingQuery, by, meeting=meeting)


async def read_minutes(world, meeting):
    brief = await world.ask(
        document, DocumentQuery, SECRETARY, document=Document.MINUTES, about=meeting, body=world.body
    )
    return "\n".join(lines(drawn(brief, words())))


async def close(world, meeting):
    accepted(await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=meeting, confirmed=True))
    return await read_minutes(world, meeting)


async def start(world, meeting, *present, **answers):
    world.now = max(world.now, HELD)
    answers = {
        "can_ask": True,
        "lists_secretaries": True,
        "chair": OTHERS[0] if OTHERS[0] in present else "",
        **answers,
    }
    accepted(await world.do(start_meeting, StartMeeting, SECRETARY, meeting=meeting, present=present, **answers))


async def find_occupant(world, meeting, seat):
    return (await world.look(lambda tx: tx.present_seats(meeting))).get(seat)


async def finish(world, item):
    world.now += timedelta(minutes=5)
    accepted(await world.do(finish_item, FinishItem, SECRETARY, item=item))
    world.now += timedelta(minutes=5)


async def carry_by_hands(world, decision):
    """Record every hand as For. The partners' unanimity needs a second person."""
    await record_hands(world, decision)
    accepted(await answer(world, CHIEF, decision))


async def name_s151(world, *, is_arranged):
    meeting, _ = await partners(world)
    accepted(
        await world.do(appoint, Appoint, CHIEF, body=world.body, place=f"seat:{S151}", person=COLLEAGUE, agreed="Yes")
    )
    scope = {"scope": "meeting", "meeting": meeting} if is_arranged else {}
    await naming.answer(world, await naming.name(world, by=COUNCIL, authority=True, **scope))
    return meeting
