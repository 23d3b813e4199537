"""Quorate knows only the date of a meeting from before the committee used it, so it writes nothing in its name."""

import pytest

from bot.documents.model.kept import said_in
from bot.services.agenda.papers import AddPaper, add_paper
from bot.services.briefs.documents import OF_A_MEETING, Document, DocumentQuery, document
from bot.services.checks.visibility import Readers
from bot.services.meetings.agenda_editing import AddItems, add_items
from bot.text import words
from bot.views.meetings.papers import adding
from bot.views.papers.downloads import drawn
from tests.support.services.agenda.uploads import upload
from tests.support.services.meeting_world import HELD, LEAD, called, look
from tests.support.services.meetings.past_meetings import approve
from tests.support.services.past_meeting_world import list_agenda, set_up, start
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SECRETARY, refused
from tests.support.services.write_up_world import finish_meeting

MEMBER = PEOPLE["gp"]


async def call_first_meeting(world):
    """Return a meeting, and its item that approves the minutes of 1 October."""
    await set_up(world)
    meeting = await called(world, kind="ordinary", date="2026-12-03")
    accepted(await world.do(add_items, AddItems, SECRETARY, meeting=meeting, titles="", minutes_date="2026-10-01"))
    (item,) = await list_agenda(world, meeting, "minutes")
    return meeting, item


async def test_a_first_pack_has_the_uploaded_minutes_and_no_invented_ones(world):
    meeting, item = await call_first_meeting(world)
    assert item.id in str(adding(await look(world, meeting, SECRETARY), words()))
    await upload(world, item.id, "October minutes")
    pack = await world.ask(document, DocumentQuery, MEMBER, document=Document.PACK, about=meeting)
    text = said_in(drawn(pack, words()))
    assert "October minutes" in text
    assert not [invented for invented in ("Draft 1", "not quorate", "acant") if invented in text]
    assert pack.enclosures == ()
    assert [(paper.item, paper.is_in_pack) for paper in pack.uploads] == [(item.id, True)]


@pytest.mark.parametrize("is_approved", [False, True])
async def test_the_earlier_meeting_has_no_document_for_any_reader(world, is_approved):
    meeting, item = await call_first_meeting(world)
    if is_approved:
        world.now = HELD
        await start(world, meeting)
        accepted(await approve(world, item.decision))
    for kind in OF_A_MEETING:
        for readers in Readers:
            for asker, owed in ((SECRETARY, False), ("", True)):
                asked = {"document": kind, "about": item.decision, "readers": readers, "owed": owed}
                refused(await world.ask(document, DocumentQuery, asker, **asked), "no-such-meeting-here")


async def test_the_chair_can_add_those_minutes_and_a_member_cannot(world):
    _, item = await call_first_meeting(world)
    paper = {"item": item.id, "title": "October minutes", "link": "https://example.org/minutes"}
    refused(await world.do(add_paper, AddPaper, MEMBER, **paper), "not-your-papers")
    accepted(await world.do(add_paper, AddPaper, LEAD, **paper))


async def test_every_set_of_minutes_takes_a_paper_which_follows_it(world):
    meeting, first = await call_first_meeting(world)
    await upload(world, first.id, "October minutes")
    world.now = HELD
    await finish_meeting(world, await start(world, meeting))
    following = await called(world, kind="ordinary", date="2027-02-11")
    items = {item.decision: item for item in await list_agenda(world, following, "minutes")}
    offered = (await look(world, following, SECRETARY)).around.papers.mine
    assert (items[first.decision].id in offered, items[meeting].id in offered) == (True, True)
    pack = await world.ask(document, DocumentQuery, MEMBER, document=Document.PACK, about=following)
    assert [paper.upload.title for paper in pack.uploads] == ["October minutes"]
