"""Which parts of the minutes, and which names, each kind of reader gets."""

from dataclasses import replace

import pytest

from bot.documents.model.kept import said_in
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.briefs.editions import told_outside
from bot.services.briefs.meeting_lists import named_meeting
from bot.services.checks.visibility import Readers
from bot.services.documents.downloads import AskFile, OfferQuery, ask_file, offered, owed_file
from bot.services.meetings.apologies import ShareView, share_view
from bot.services.meetings.attendance import NoteActing, NoteOthers, note_acting, note_others
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.minutes.actions import AddAction, add_action
from bot.services.participants.meeting_facts import MeetingQuery
from bot.services.registers.scope import Asked
from bot.text import words
from bot.views.minutes.minutes import plain_minutes
from bot.views.papers.downloads import asking, drawn
from bot.views.papers.minutes import minutes
from bot.views.papers.stored_minutes import mark_approved
from storage.facts import PresenceState
from tests.services.minutes.random_meeting import succeed
from tests.support.services.meeting_world import HELD, LEAD, attended, begun, here, look, matters, put
from tests.support.services.world import ATTENDING, COLLEAGUE, PEOPLE, SECRETARY
from tests.support.views.papers.reading import lines
from tests.support.views.reading import read

EN = words("en")


@pytest.fixture
async def meeting(world):
    """A closed meeting with a deputy, an attendee, an absent member's views and a confidential second item."""
    meeting = await begun(world)
    public, private = [item for item in await matters(world, meeting) if item.title]
    await world.do(keep_confidential, KeepConfidential, LEAD, item=private.id, reason="staff matter")
    await attended(world, meeting)
    await here(world, meeting, "medicines", PresenceState.APOLOGIES)
    succeed(
        await world.do(share_view, ShareView, PEOPLE["medicines"], meeting=meeting, item=public.id, words="Too dear")
    )
    await world.do(note_others, NoteOthers, SECRETARY, meeting=meeting, seats={"finance": "present"})
    await world.do(note_acting, NoteActing, LEAD, meeting=meeting, seat="third-sector", person=COLLEAGUE)
    for item, task in ((private, "Ask Okapi"), (public, "Book the hall")):
        await world.do(add_action, AddAction, LEAD, meeting=meeting, item=item.id, words=task, owner=COLLEAGUE)
    succeed(await put(world, meeting, item=private.id, text="To pay Okapi.", consensus="agreed"))
    succeed(await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True, log="Okapi is paid"))
    return meeting


async def test_the_public_copy_reads_naturally_without_the_names_of_non_members(world, meeting):
    brief = await look(world, meeting, SECRETARY)
    asked = Asked(body=brief.body, terms=brief.terms, now=brief.now, readers=Readers.PUBLIC)
    paper = minutes(await world.look(lambda tx: told_outside(tx, asked, brief)), EN)
    text, deputy = list(lines(paper)), f"unnamed deputy for Person {PEOPLE['third-sector']}"
    assert next(line for line in text if line.startswith("Present: ")).endswith(f"\nan {deputy}")
    assert {"In attendance: Finance, the secretary", f"ACTION 26/1: Book the hall (an {deputy})."} <= set(text)
    assert [word for word in (COLLEAGUE, SECRETARY, ATTENDING["finance"], "Too dear") if word in said_in(paper)] == []


async def test_an_absent_members_views_are_at_their_item(world, meeting):
    text = list(lines(minutes(await look(world, meeting, SECRETARY), EN)))
    views = text.index("Too dear")
    assert text[views - 1] == f"Person {PEOPLE['medicines']} sent these views on this item:"
    assert next(line for line in reversed(text[:views]) if line.startswith("## ")).endswith("Winter pressures")


async def test_only_someone_who_may_read_part_two_is_offered_it_and_part_one_is_preselected(world, meeting):
    for person, is_offered in ((SECRETARY, True), (ATTENDING["finance"], False)):
        form = asking(await world.ask(offered, OfferQuery, person, about=meeting), EN)
        fields = [block["element"] for block in form["blocks"] if block.get("block_id") == "parts"]
        assert [field["initial_option"]["text"]["text"] for field in fields] == ["Part I only"] * is_offered
        assert ("Parts I and II" in " ".join(read(form["blocks"])) + str(fields)) is is_offered


async def test_part_two_is_sent_only_when_it_was_asked_for(world, meeting):
    query = DocumentQuery(act=world.act(LEAD), document=Document.MINUTES, about=meeting, part_two=True)
    succeed(await world.do(ask_file, AskFile, LEAD, query=query, forms=("pdf",)))
    part_one = replace(query, act=world.act(SECRETARY), part_two=False)
    succeed(await world.do(ask_file, AskFile, SECRETARY, query=part_one, forms=("pdf",)))
    received = {}
    for message in await world.parcels("file"):
        brief = await world.store.read(document, owed_file(world.body, message["data"], world.act(message["to"])))
        received[message["to"]] = "Okapi" in said_in(drawn(brief, EN))
    assert received == {SECRETARY: False, LEAD: True}


async def test_approval_keeps_both_parts_and_their_status(world, meeting):
    brief = await look(world, meeting, SECRETARY)
    approved = mark_approved(minutes(brief, EN), replace(brief, now=HELD), None)
    text = list(lines(approved))
    assert approved.status == "Approved on Thursday 3 December 2026 · Parts I and II (confidential)"
    assert text.count("These minutes were approved on Thursday 3 December 2026.") == 2
    assert text.index("# Part II (confidential)") < text.index("Okapi is paid")


async def test_a_members_note_has_the_actions_before_the_draft_is_sent(world, meeting):
    brief = await world.ask(document, DocumentQuery, PEOPLE["gp"], document=Document.NOTE, about=meeting)
    assert f"26/1 | Book the hall | Person {COLLEAGUE} | Open" in lines(drawn(brief, EN))


async def test_the_text_to_send_outside_is_the_note_until_the_minutes_are_approved(world, meeting):
    text = plain_minutes(await world.ask(named_meeting, MeetingQuery, SECRETARY, meeting=meeting, reader=SECRETARY), EN)
    assert "This note records the decisions only." in text
    assert [word for word in ("Too dear", "Okapi") if word in text] == []
