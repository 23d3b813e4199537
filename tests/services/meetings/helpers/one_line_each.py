from __future__ import annotations

from bot.services.console.reading import read_console
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.people.meeting_facts import MeetingQuery
from bot.services.read_models.documents import Document, DocumentQuery, document
from bot.text import words
from bot.views.papers.documents import drawn
from tests.services.registers.written import lines
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SECRETARY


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
