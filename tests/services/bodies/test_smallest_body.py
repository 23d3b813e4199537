"""A body whose terms say no more than terms must: it calls a meeting, decides there, and closes it."""

from bot.rules.facts.findings import Result
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.terms.strict_yaml import read_yaml
from storage.facts import SittingState
from tests.support.databases import sqlite_url
from tests.support.docs.pages import ROOT
from tests.support.services.meeting_world import HELD, call, close, look, put
from tests.support.services.world import World

TERMS = ROOT / "tests/rules/example/smallest.yaml"
HOST, READER = "U1", "U2"


async def test_it_meets_decides_and_closes(tmp_path):
    world = await World.start(sqlite_url(tmp_path))
    terms = read_yaml(TERMS.read_text("utf-8"), "smallest").data
    people = {"host": HOST, "reader-1": READER, "reader-2": "U3"}
    own = {"name": "Book club", "channel": "C1", "terms": terms, "fill": {}, "seats": people, "attendees": {}}
    await world.adopt(key="books", officers={}, meetings=(), **own)
    meeting = (await call(world, HOST, kind="ordinary", matters="The next book")).meeting
    world.now = HELD
    await world.do(begin, Begin, HOST, meeting=meeting)
    await world.do(note_others, NoteOthers, HOST, meeting=meeting, seats={"reader-1": "present"})
    decision = (await put(world, meeting, HOST, consensus="")).decision
    for person in (HOST, READER):
        await world.vote(decision, person)
    assert (await close(world, decision, HOST)).result is Result.CARRIED
    await world.do(close_meeting, CloseMeeting, READER, meeting=meeting, confirmed=True)
    assert (await look(world, meeting)).sitting.state is SittingState.CLOSED
    await world.store.stop()
