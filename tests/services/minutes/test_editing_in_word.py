"""Nothing in the Word copy can go out of date, and her own file then goes to members by itself."""

from datetime import timedelta

from bot.documents.model.kept import said_in
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.documents.downloads import OwnMinutes
from bot.text import words
from bot.views.minutes.own_minutes import render_upload_form
from bot.views.papers.downloads import drawn
from tests.services.minutes.helpers.own_minutes import PDF, WORD, ask, read_contents, upload
from tests.services.minutes.stored_world import (
    DISPUTE_NOTE,
    NURSE,
    OPEN_NOTE,
    Held,
    approve,
    hold_meeting,
    read,
    send,
    text,
)
from tests.support.services import past_meeting_world as past
from tests.support.services.agenda.uploads import list_titles
from tests.support.services.inbox import Inbox
from tests.support.services.minutes.action_log import change as change_action
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import ATTENDING, GUEST, SECRETARY, refused
from tests.support.services.write_up_world import SPENDING, enter_motion, finish_meeting


async def test_the_word_copy_is_part_one_with_no_status_and_is_the_same_once_a_draft_is_out(world):
    held = await hold_meeting(world)
    first = await text(world, held, SECRETARY, is_for_editing=True, part_two=True)
    assert (OPEN_NOTE in first, "RESOLVED" in first, DISPUTE_NOTE in first) == (True, True, False)
    assert [word for word in ("draft", "correction", "verification", "not yet") if word in first.lower()] == []
    await send(world, held)
    assert await text(world, held, SECRETARY, is_for_editing=True) == first
    await approve(world, held)
    refused(await read(world, held, SECRETARY, is_for_editing=True), "minutes-not-due")


async def write_up_spending(world):
    meeting = await past.write_up(world)
    await enter_motion(world, meeting, **SPENDING)
    await finish_meeting(world, meeting)
    return Held(meeting, "", "", "", "")


async def test_a_bar_on_spending_is_beside_its_result_and_there_is_no_empty_section(world):
    copy = await text(world, await write_up_spending(world), SECRETARY, is_for_editing=True)
    assert "subject to confirmation" in copy.partition("RESOLVED")[2].partition("Financial log")[0]
    assert "Carried, subject to signature. Subject to confirmation" in copy.partition("Financial log")[2]
    assert ("await" in copy, "\nActions\n" in copy) == (False, False)


async def list_forms(world, held, **query):
    accepted(await ask(world, held, minutes=OwnMinutes.FILE, **query))
    return (await world.parcels("file"))[-1]["data"]["forms"].split()


async def test_the_note_comes_with_her_file_only_for_part_two_or_once_the_record_has_changed(world):
    held = await hold_meeting(world)
    accepted(await upload(world, held))
    assert await list_forms(world, held) == ["original"]
    assert await list_forms(world, held, part_two=True) == ["original", "pdf"]
    world.now += timedelta(minutes=1)
    await change_action(world, held.action, "Book the large hall")
    assert await list_forms(world, held) == ["original", "pdf"]


async def test_the_note_comes_with_her_file_while_a_result_is_unconfirmed(world):
    held = await write_up_spending(world)
    accepted(await upload(world, held))
    assert await list_forms(world, held) == ["original", "pdf"]


async def test_her_file_is_among_the_papers_of_the_meeting_that_approves_it(world):
    held = await hold_meeting(world)
    accepted(await upload(world, held))
    following = (await world.look(lambda tx: tx.meetings(world.body)))[-1].id
    assert await list_titles(world, NURSE, following) == [WORD.title]
    assert await list_titles(world, GUEST, following) == []


async def test_a_standing_attendee_who_was_sent_a_draft_hears_that_it_is_replaced(world):
    held, inbox = await hold_meeting(world), Inbox(world, "minutes-draft", "minutes-redrafted")
    accepted(await upload(world, held))
    await inbox.deliver()
    accepted(await upload(world, held, PDF))
    _, news = await inbox.texts(ATTENDING["finance"])
    assert ("Draft 2 replaces" in news, "Tidied" in news) == (True, False)  # It may be about Part II.


async def test_the_upload_form_counts_the_actions_of_part_two_without_giving_them(world):
    form = str(render_upload_form(*await read_contents(world, await hold_meeting(world)), words()))
    assert ("Book the hall" in form, "1 in Part II" in form, "solicitor" in form) == (True, True, False)


async def test_the_note_gives_the_heading_of_a_part_that_has_a_decision(world):
    meeting = await past.write_up(world, matters="3. Roof\n4. Grants\n4.1 Choir\n5. Hall")
    await enter_motion(world, meeting, 2)
    await finish_meeting(world, meeting)
    held = Held(meeting, "", "", "", "")
    accepted(await upload(world, held))
    decisions = await world.ask(document, DocumentQuery, NURSE, document=Document.NOTE, about=meeting)
    for note in (await text(world, held, NURSE), said_in(drawn(decisions, words()))):
        assert (note.index("4. Grants") < note.index("4.1 Choir"), "5. Hall" in note) == (True, False)
