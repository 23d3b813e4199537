from bot.services.corrections.late_entries import answer_sending_and_release
from bot.services.meetings.alternate_confirmations import AnswerSending
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.meetings.chairing import Begin, Preside, RecordNomination, begin, preside, record_nomination
from bot.text import words
from bot.views.papers.stored_minutes import current_minutes
from tests.support.services.meeting_world import HELD, LEAD, called, look
from tests.support.services.world import SECRETARY

SEATS = ("gp", "pharmacy", "dental", "optometry", "nursing", "ahp", "medicines")


async def chaired_by_the_gp(world, meeting, seats=SEATS):
    await world.do(begin, Begin, SECRETARY, meeting=meeting)
    await world.do(note_others, NoteOthers, SECRETARY, meeting=meeting, seats=dict.fromkeys(seats, "present"))
    await world.do(preside, Preside, SECRETARY, meeting=meeting, seat="gp")
    return meeting


async def without_the_lead(world, seats=SEATS):
    meeting = await called(world)
    world.now = HELD
    return await chaired_by_the_gp(world, meeting, seats)


async def record(world, meeting, by=SECRETARY, seat="gp"):
    return await world.do(record_nomination, RecordNomination, by, meeting=meeting, seat=seat)


async def answer(world, meeting, *, sent, by=LEAD):
    asked = (await world.look(lambda tx: tx.sendings(meeting)))[0]
    return await world.do(answer_sending_and_release, AnswerSending, by, sending=asked.id, sent=sent)


async def read_minutes(world, meeting):
    return repr(current_minutes(await look(world, meeting), words()))
