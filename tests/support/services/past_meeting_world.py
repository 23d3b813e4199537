"""The secretary enters a meeting that was called outside Quorate, two days after it was held."""

from bot.documents.model.kept import said_in
from bot.handlers.core.meeting_answers import confirm_and_store
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.console.starting import StartMeeting, start_meeting
from bot.services.decisions.confirming import AnswerEntries
from bot.text import words
from bot.views.papers.downloads import drawn
from storage.facts.meeting_entries import MeetingEntry
from tests.support.services.deciding import adopt, casting_terms
from tests.support.services.meeting_world import HELD, call, look
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SEATS, SECRETARY
from tests.support.services.write_up_world import LATER

AWAITED = "awaits confirmation by a second person"


async def set_up(world):
    """Adopt terms with no signatory, in which an additional meeting needs 7 clear days' notice, given by 5pm."""
    terms, fill = casting_terms()
    del terms["confirmation"]
    for kind in terms["classes"]:
        kind["needs_signature"] = False
    await adopt(world, terms, seats=PEOPLE, fill=fill, meetings=())


async def enter(world, by=SECRETARY, **changes):
    """Enter the meeting of 3 December. By default its notice is exactly long enough."""
    world.now = max(world.now, HELD + LATER)
    return await call(world, by, **{"notice_date": "2026-11-25", "notice_time": "17:00", **changes})


async def start(world, meeting, seats=SEATS):
    accepted(await world.do(start_meeting, StartMeeting, SECRETARY, meeting=meeting, present=tuple(seats)))
    return meeting


async def write_up(world, seats=SEATS, **changes):
    """Enter the meeting and start it, with the Lead in the chair. By default everyone is present."""
    return await start(world, accepted(await enter(world, **changes)).meeting, seats)


async def answer(world, by, *entries, is_correct=True):
    return await world.do(
        confirm_and_store, AnswerEntries, PEOPLE.get(by, by), decisions=entries, is_correct=is_correct
    )


async def list_entry_ids(world, meeting):
    return [entry.id for entry in await world.look(lambda tx: tx.all(MeetingEntry, meeting=meeting))]


async def list_agenda(world, meeting, kind):
    """Return the items of this kind that a meeting has yet to take."""
    items = (entry.item for entry in (await look(world, meeting)).items)
    return [item for item in items if item.kind == kind and item.state == "accepted"]


async def read_minutes(world, meeting):
    brief = await world.ask(document, DocumentQuery, SECRETARY, document=Document.MINUTES, about=meeting)
    return said_in(drawn(brief, words())).replace("\N{NO-BREAK SPACE}", " ")
