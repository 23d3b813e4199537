"""A secretary's own file of minutes: who gets it, what goes with it, and how it stays in the record."""

import hashlib
import io
import sqlite3
from contextlib import closing
from dataclasses import replace
from zipfile import ZipFile

import pytest
from pypdf import PdfReader

from bot.cli.publish import SiteFolder, _write_site
from bot.delivery.files import AlteredFileError, issue, make_file
from bot.evidence.bundle import Export, export
from bot.evidence.verifier.main import verify
from bot.handlers.core.meeting_answers import amend_and_store, approve_and_store, save_corrections_and_store
from bot.message_loading import load_message_data
from bot.rules.facts.findings import Refusal
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.bodies.erasure import Erase, ErasePaper, erase_paper, list_erasable, preview_erasure
from bot.services.briefs import stored_minutes
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.checks.visibility import Readers
from bot.services.corrections.drafts import DraftWording, SaveCorrections, draft_wording
from bot.services.corrections.reopening import ReopenMeeting, reopen_meeting
from bot.services.documents import minutes
from bot.services.documents.downloads import OwnMinutes
from bot.services.documents.own_minutes import KeepOwnMinutes, RemovePublicCopy, keep_own_minutes, remove_public_copy
from bot.services.interests.publication import WithholdInterest, find_publication, withhold_interest
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, TakeItem, close_meeting, take_item
from bot.services.minutes.copies import SEND, ReleaseMinutes, release_minutes
from bot.services.minutes.corrections import AmendNotes, Correct, correct
from bot.services.minutes.minutes import ApproveMinutes
from bot.services.registers.public_site import SiteQuery, site
from bot.text import words
from bot.views.messages import render
from bot.views.minutes import minutes as minutes_views
from bot.views.minutes import own_minutes
from storage.facts import PresenceState
from storage.facts.record_corrections import AttendanceChange
from tests.services.minutes.helpers.letters import carried
from tests.services.minutes.helpers.own_minutes import (
    PDF,
    PUBLIC,
    WORD,
    add_copy,
    ask,
    download,
    read_contents,
    tick,
    upload,
)
from tests.services.minutes.stored_world import (
    DENTIST,
    DISPUTE_NOTE,
    GP,
    NATURE,
    NURSE,
    OPEN_NOTE,
    Held,
    approve,
    begin_next_meeting,
    hold_meeting,
    read_every_edition,
    send,
    text,
)
from tests.support.services.corrections import correcting
from tests.support.services.meeting_world import LEAD, attended, called, look, matters
from tests.support.services.minutes.action_log import change as change_action
from tests.support.services.minutes.copying import closed, copies, copying
from tests.support.services.minutes.smtp_server import open_post_box
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import GUEST, SECRETARY, refused
from tests.support.services.write_up_world import enter_motion
from tests.support.views.papers.reading import lines
from tests.support.views.reading import read

QUESTION = "minutes-file-question"


async def hold_and_upload(world, file=WORD, *, confidential=False):
    held = await hold_meeting(world, confidential=confidential)
    accepted(await upload(world, held, file))
    return held


async def add_guest(world, held, name):
    change = AttendanceChange(seat="", person=name, state=PresenceState.ATTENDING)
    accepted(await correcting.draft(world, held.meeting, change))
    shown = (await correcting.read(world, held.meeting)).drafts.fingerprint
    facts = {"meeting": held.meeting, "reason": "A slip.", "shown": shown}
    assert not accepted(await world.do(save_corrections_and_store, SaveCorrections, SECRETARY, **facts)).is_waiting


async def describe_question(world, held):
    return render(QUESTION, await look(world, held.meeting, SECRETARY), {}, (words(),)).text


async def test_the_file_is_sent_with_a_note_that_has_the_decisions_but_no_discussion(either):
    held = await hold_and_upload(either, confidential=True)
    assert NURSE in {message["to"] for message in await either.parcels("minutes-draft")}
    assert await download(either, held) == WORD.data
    accepted(await ask(either, held))
    assert (await either.parcels("file"))[-1]["data"]["forms"] == "original pdf"
    note = await text(either, held, NURSE)
    for expected in ("Draft 1", "RESOLVED", "Present", hashlib.sha256(WORD.data).hexdigest()):
        assert expected in note
    assert OPEN_NOTE not in note
    assert DISPUTE_NOTE not in note
    assert DISPUTE_NOTE in await text(either, held, NURSE, part_two=True), "Part II stays in Quorate"
    assert DISPUTE_NOTE not in await text(either, held, GP, part_two=True), "the GP is ruled out of it"


async def test_the_note_gives_each_reader_the_interests_that_quorates_minutes_would(world):
    async def list_interests():
        editions = await read_every_edition(world, held)
        return {
            name: [line for line in lines(paper) if "interest" in line.casefold() and "attendance, " not in line]
            for (name, language), paper in editions.items()
            if language == "en" and not isinstance(paper, Refusal)
        }

    held = await hold_meeting(world)
    await send(world, held)
    minuted = await list_interests()
    accepted(await upload(world, held))
    assert await list_interests() == minuted
    await approve(world, held)
    note = await text(world, held, NURSE)
    assert (NATURE in note, "could speak but not vote" in note, "Summary" in note) == (True, True, False)
    assert "director of the supplier" not in note
    for readers in (Readers.OUTSIDE, Readers.PUBLIC):
        note = await text(world, held, readers=readers)
        assert ("details withheld" in note, NATURE in note) == (True, False)


async def describe_redraft(world, meeting, person):
    """Return the latest message about a new draft, as its reader gets it."""
    *_, sent = (message for message in await world.parcels("minutes-redrafted") if message["to"] == person)
    queued = await world.look(lambda tx: tx.message(sent["key"]))
    about, _ = await load_message_data(world.store, queued)
    return "\n".join(read(render(queued.kind, about, queued.data, (words(),)).blocks))


@pytest.mark.parametrize("is_confidential", [False, True])
async def test_members_are_told_what_changed_in_the_note_and_that_the_file_did_not(world, is_confidential):
    meeting, motion = await correcting.hold_meeting(world, is_signed=False)
    held = Held(meeting, "", "", "", "")
    if is_confidential:
        item = (await world.look(lambda tx: tx.tabled(motion))).item
        accepted(await world.do(keep_confidential, KeepConfidential, LEAD, item=item, reason="Staffing"))
    accepted(await upload(world, held))
    await download(world, held)
    reworded = {**correcting.SPENDING, "title": "Scales", "text": "That scales be bought.", "amount": "6,500"}
    accepted(await world.do(draft_wording, DraftWording, SECRETARY, decision=motion, **reworded))
    accepted(await correcting.save(world, meeting))
    accepted(await correcting.confirm(world, meeting))
    assert await world.parcels("file") == [], "the old file is not sent again to someone who has it"
    for person in (NURSE, DENTIST):
        said = await describe_redraft(world, meeting, person)
        assert said.startswith("Quorate’s note was corrected in draft 2")
        assert "The file of the minutes has not changed." in said
        assert ("Cost: £6,500" in said) is not is_confidential
    accepted(await upload(world, held, PDF))
    said = await describe_redraft(world, meeting, DENTIST)
    assert (said.startswith("Draft 3 replaces the earlier minutes"), "not changed" in said) == (True, False)


async def test_only_the_committee_gets_the_file_and_not_by_email_unless_it_asks(world):
    held = await hold_and_upload(world, PDF)
    await approve(world, held)
    assert await download(world, held, GUEST) is None
    for readers in (Readers.OUTSIDE, Readers.PUBLIC):
        assert await download(world, held, "", readers=readers) is None
        note = await text(world, held, readers=readers)
        assert ("RESOLVED" in note, OPEN_NOTE in note, "Approved on" in note) == (True, False, True)
    with pytest.raises(ValueError, match="emailed only if"):
        await download(world, held, via="mail")


async def test_a_refused_upload_leaves_the_earlier_draft_in_place(world):
    held = await hold_and_upload(world, confidential=True)
    sheet = replace(PDF, ending="xlsx")
    assert (await upload(world, held, sheet)).errors["file"].code == "minutes-file-type"
    assert (await upload(world, held, PDF, confirmed="")).errors["confirmed"].code == "minutes-file-unconfirmed"
    assert "summary" in (await upload(world, held, PDF, summary="x" * 1501)).errors
    refused(await upload(world, held, PDF, by=NURSE), "not-running-it")
    shown = await tick(world, held)
    await world.do(keep_confidential, KeepConfidential, LEAD, item=held.open_item, reason="Staffing")
    assert "confirmed" in (await upload(world, held, PDF, confirmed=shown)).errors, "the list has changed"
    assert await download(world, held, part_two=True) == WORD.data
    assert len(await world.look(lambda tx: tx.uploads(world.body))) == 1


async def test_each_upload_is_the_next_draft_and_the_last_one_is_approved(world):
    held = await hold_meeting(world, confidential=False)
    await send(world, held)
    accepted(await upload(world, held))
    await download(world, held)
    await world.do(correct, Correct, DENTIST, meeting=held.meeting, words="I left early")
    (request,) = (row for row in await world.look(lambda tx: tx.corrections(held.meeting)) if row.person == DENTIST)
    accepted(await upload(world, held, PDF, correction=request.id))
    assert [message["to"] for message in await world.parcels("minutes-corrected")] == [DENTIST]
    assert [(sent["to"], sent["data"]["forms"]) for sent in await world.parcels("file")] == [(NURSE, "original")]
    note = await text(world, held, NURSE)
    assert ("Draft 3" in note, "I left early" in note, await world.parcels(QUESTION)) == (True, True, [])
    await approve(world, held)
    before = await read_every_edition(world, held)
    refused(await upload(world, held), "minutes-not-due")
    assert await download(world, held) == PDF.data
    assert await read_every_edition(world, held) == before
    assert hashlib.sha256(PDF.data).hexdigest() in await text(world, held, NURSE)


async def test_someone_who_has_the_last_draft_is_sent_the_file_only_while_the_minutes_are_one(world):
    held = await hold_meeting(world, confidential=False)
    await send(world, held)
    brief = await world.ask(document, DocumentQuery, NURSE, document=Document.MINUTES, about=held.meeting)
    act = world.act(NURSE)
    await issue(world.store, act, brief, await make_file(world.store, act, brief, "en", "word"), NURSE)
    for file in (WORD, None):
        accepted(await upload(world, held, file))
    assert [sent["data"]["forms"] for sent in await world.parcels("file")] == ["original word", "word"]


async def test_quorates_draft_can_replace_a_file_that_was_sent_by_mistake(world):
    held = await hold_meeting(world, confidential=False)
    refused(await upload(world, held, None), "no-minutes-file")
    accepted(await upload(world, held))
    accepted(await upload(world, held, None))
    assert await download(world, held) is None
    assert OPEN_NOTE in await text(world, held, NURSE)


async def test_she_is_asked_about_the_file_only_when_the_note_changes(world):
    held = await hold_and_upload(world, confidential=True)
    notes = {(await matters(world, held.meeting))[-1].id: "Three posts will go."}
    accepted(await world.do(amend_and_store, AmendNotes, SECRETARY, meeting=held.meeting, notes=notes, summary="Posts"))
    assert await world.parcels(QUESTION) == []
    for name in ("Ann Rees", "Bob Lloyd"):
        await add_guest(world, held, name)
    assert [message["to"] for message in await world.parcels(QUESTION)] == [SECRETARY], "she is asked once"
    assert "Replace the file, or keep it" in await describe_question(world, held)
    assert await download(world, held) == WORD.data
    keep = {"meeting": held.meeting, "confirmed": await tick(world, held)}
    refused(await world.do(keep_own_minutes, KeepOwnMinutes, NURSE, **keep), "not-running-it")
    accepted(await world.do(keep_own_minutes, KeepOwnMinutes, SECRETARY, **keep))
    assert "nothing more to decide" in await describe_question(world, held)


async def test_changing_an_action_asks_about_the_file_and_only_the_latest_question_stays_open(world):
    held = await hold_and_upload(world)
    for task in ("Book the library", "Book the school"):
        await change_action(world, held.action, task)
        brief = await look(world, held.meeting, SECRETARY)
        texts = [render(QUESTION, brief, sent["data"], (words(),)).text for sent in await world.parcels(QUESTION)]
        accepted(await world.do(keep_own_minutes, KeepOwnMinutes, SECRETARY, meeting=held.meeting))
    assert ["Replace the file, or keep it" in said for said in texts] == [False, True]


@pytest.mark.parametrize("is_approved", [False, True])
async def test_making_an_item_confidential_suspends_the_file_until_she_confirms_it_again(world, is_approved):
    held = await hold_and_upload(world)
    if is_approved:
        await approve(world, held)
    dispute = (await matters(world, held.meeting))[1].id
    await world.do(keep_confidential, KeepConfidential, LEAD, item=dispute, reason="Legal advice")
    assert await download(world, held, GP, part_two=True) is None, "the GP is ruled out of that item"
    assert await download(world, held) is None, "it is no longer Part I"
    assert await download(world, held, part_two=True) == WORD.data
    assert [message["to"] for message in await world.parcels(QUESTION)] == [SECRETARY]
    assert "The file is suspended" in await describe_question(world, held)
    assert "confirmed" in (await world.do(keep_own_minutes, KeepOwnMinutes, SECRETARY, meeting=held.meeting)).errors
    keep = {"meeting": held.meeting, "confirmed": await tick(world, held)}
    accepted(await world.do(keep_own_minutes, KeepOwnMinutes, SECRETARY, **keep))
    assert (await look(world, held.meeting, GP)).file.upload.title == WORD.title


async def test_after_a_reopening_the_file_goes_out_again_with_the_new_note(world):
    held = await hold_and_upload(world)
    accepted(await world.do(reopen_meeting, ReopenMeeting, SECRETARY, meeting=held.meeting, reason="Too early."))
    accepted(
        await world.do(take_item, TakeItem, SECRETARY, item=(await matters(world, held.meeting))[2].id, reopen=True)
    )
    await enter_motion(world, held.meeting, 2, text="That we open on Sundays.")
    accepted(await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=held.meeting, confirmed=True))
    assert await download(world, held) is None, "members have no draft until it is sent again"
    await send(world, held)
    assert await download(world, held) == WORD.data
    assert "That we open on Sundays" in await text(world, held, NURSE)
    assert "Replace the file, or keep it" in await describe_question(world, held)
    accepted(await upload(world, held, PDF))
    assert "nothing more to decide" in await describe_question(world, held)


@pytest.mark.e2e
async def test_the_next_pack_has_her_pdf_unless_it_is_suspended(world):
    async def read_pack():
        brief = await world.ask(document, DocumentQuery, NURSE, document=Document.PACK, about=following)
        file = await make_file(world.store, world.act(NURSE), brief, "en", "pdf")
        return " ".join(page.extract_text() for page in PdfReader(io.BytesIO(file.data)).pages)

    held = await hold_and_upload(world, PDF)
    following = await begin_next_meeting(world)
    assert (await read_pack()).count("Corrected by the clerk") == 1
    await world.do(keep_confidential, KeepConfidential, LEAD, item=held.open_item, reason="Staffing")
    assert "Corrected by the clerk" not in await read_pack()


@pytest.mark.e2e
async def test_an_emailed_copy_has_the_public_pdf_and_the_note_but_not_the_committees_file(world):
    held = Held(await closed(world), "", "", "", "")
    accepted(await upload(world, held))
    following = await called(world, date="2027-02-11", kind="ordinary")
    world.now = (await world.look(lambda tx: tx.meeting(following))).held_at
    accepted(await world.do(begin, Begin, LEAD, meeting=following))
    await attended(world, following, ("ccg-chief-finance-officer",))
    accepted(await world.do(approve_and_store, ApproveMinutes, LEAD, meeting=held.meeting))
    accepted(await add_copy(world, held))
    accepted(await copies(world, held.meeting, (await copying(world, held.meeting)).missing[0].key, way=SEND))
    async with open_post_box() as box:
        await carried(world, box.url)
    (letter,) = box.letters
    files = {part.get_filename(): part.get_content() for part in letter.iter_attachments()}
    assert list(files) == [
        "pmg-2026-12-10-minutes.pdf",
        "pmg-2026-12-10-minutes-note-of-decisions.pdf",
        "pmg-2026-12-10-cofnodion-nodyn-o-benderfyniadau.pdf",
    ]
    assert files["pmg-2026-12-10-minutes.pdf"] == PUBLIC.data
    assert "A note of attendance and decisions is also attached" in letter.get_body(("plain",)).get_content()


async def publish(world, folder):
    """Write the site, and return the PDFs on it that someone uploaded."""
    key = (await world.look(lambda tx: tx.body(world.body))).key
    about = await world.ask(site, SiteQuery, "", body=key)
    with SiteFolder(folder) as site_folder:
        await _write_site(world.store, replace(world.act(""), request=""), about, site_folder)
    return [path.read_bytes() for path in folder.glob("meetings/*-minutes.pdf")]


@pytest.mark.e2e
async def test_the_site_gets_a_public_copy_until_an_item_is_made_confidential(world, tmp_path):
    held = await hold_and_upload(world)
    refused(await add_copy(world, held), "minutes-not-approved")
    await approve(world, held)
    for unfit in (WORD, None):
        assert (await add_copy(world, held, unfit)).errors["file"].code == "public-copy-type"
    assert "confirmed" in (await add_copy(world, held, confirmed="")).errors
    accepted(await add_copy(world, held))
    accepted(await world.do(release_minutes, ReleaseMinutes, SECRETARY, meeting=held.meeting))
    folder = tmp_path / "site"
    assert await publish(world, folder) == [PUBLIC.data]
    (page,) = folder.glob("meetings/*.html")
    assert f'href="{page.stem}-minutes.pdf"' in page.read_text()
    assert await download(world, held, "", via="mail", readers=Readers.OUTSIDE) == PUBLIC.data
    assert await download(world, held) == WORD.data
    await world.do(keep_confidential, KeepConfidential, LEAD, item=held.open_item, reason="Staffing")
    assert await publish(world, folder) == []
    assert (await look(world, held.meeting, SECRETARY)).file.is_public_copy_suspended


async def test_withholding_an_interest_suspends_only_a_public_copy_that_may_give_it(world, monkeypatch):
    def is_publishable(tx, interest):
        return interest == held.interest and not find_publication(tx, interest).is_withheld

    held = await hold_and_upload(world, PDF)
    await approve(world, held)
    for module in (minutes, stored_minutes):  # The dentist's week of notice is over, and the GP's is not.
        monkeypatch.setattr(module, "is_publishable", is_publishable)
    form = str(own_minutes.render_public_copy_form(*await read_contents(world, held), words(), reads_files=True))
    assert (GP in form, DENTIST in form, NATURE in form) == (True, False, False)
    accepted(await add_copy(world, held, None))
    assert await download(world, held, "", readers=Readers.PUBLIC) == PDF.data
    accepted(await world.do(withhold_interest, WithholdInterest, DENTIST, interest=held.interest, withheld=True))
    assert await download(world, held, "", readers=Readers.PUBLIC) is None
    assert await download(world, held) == PDF.data
    assert DENTIST in str(
        own_minutes.render_public_copy_form(*await read_contents(world, held), words(), reads_files=True)
    )
    accepted(await add_copy(world, held))
    assert await download(world, held, "", readers=Readers.PUBLIC) == PUBLIC.data


async def test_a_public_copy_that_was_added_by_mistake_is_removed(world):
    held = await hold_and_upload(world, PDF)
    await approve(world, held)
    accepted(await add_copy(world, held, None))
    accepted(await world.do(remove_public_copy, RemovePublicCopy, SECRETARY, meeting=held.meeting))
    assert await download(world, held, "", readers=Readers.OUTSIDE) is None
    assert await download(world, held) == PDF.data


async def test_an_altered_file_is_refused_and_both_verifiers_find_it(world, tmp_path):
    held = await hold_and_upload(world, PDF)
    await approve(world, held)
    path = await world.ask(export, Export, body=world.body, folder=tmp_path / "out")
    assert verify(str(path), [], None, [], io.StringIO()) == 0
    with ZipFile(path) as original, ZipFile(altered := tmp_path / "altered.zip", "w") as copy:
        assert [original.read(name) for name in original.namelist() if name.startswith("uploads/")] == [PDF.data]
        for name in original.namelist():
            copy.writestr(name, original.read(name).replace(b"by the clerk", b"by the Chair"))
    assert verify(str(altered), [], None, [], io.StringIO()) == 2
    assert (await world.look(lambda tx: tx.compare_with_log())).problems == ()
    with closing(sqlite3.connect(next(tmp_path.glob("*.db")))) as database, database:
        database.execute("UPDATE uploadfiles SET data = ?", [b"other"])
    assert len((await world.look(lambda tx: tx.compare_with_log())).problems) == 1
    refused(await ask(world, held), "minutes-altered")
    with pytest.raises(AlteredFileError):
        await download(world, held)


async def test_erasure_says_that_the_file_is_not_searched_and_deletes_it_whole(world, tmp_path):
    held = await hold_and_upload(world, PDF)
    await approve(world, held)
    asked = {"body": world.body, "words": "Book the hall", "person": "", "reason": "Asked", "instead": "[]"}
    assert "papers" in (await world.ask(preview_erasure, Erase, LEAD, **asked)).remains.fixed
    (listed,) = await world.ask(list_erasable, ErasePaper, LEAD, body=world.body)
    accepted(await world.do(erase_paper, ErasePaper, LEAD, body=world.body, paper=listed.id, reason="Names a patient"))
    refused(await ask(world, held, minutes=OwnMinutes.FILE), "minutes-file-not-for-you")
    note = await text(world, held, NURSE)
    assert ("RESOLVED" in note, "has been erased" in note) == (True, True)
    assert "minutes.download" not in str(minutes_views.minutes(await look(world, held.meeting, NURSE), words()))
    assert not [path for path in tmp_path.glob("*.db*") if b"Corrected by the clerk" in path.read_bytes()]
    assert (await world.look(lambda tx: tx.compare_with_log())).problems == ()
    path = await world.ask(export, Export, body=world.body, folder=tmp_path / "out")
    assert verify(str(path), [], None, [], io.StringIO()) == 0


async def test_the_note_has_the_approval_of_the_last_minutes_with_the_notes_on_that_item(world):
    held = await hold_meeting(world, confidential=False)
    await send(world, held)
    following = replace(held, meeting=await approve(world, held))
    (item,) = [item for item in await world.look(lambda tx: tx.items(following.meeting)) if item.kind == "minutes"]
    accepted(await world.do(close_meeting, CloseMeeting, LEAD, meeting=following.meeting, confirmed=True))
    notes = {item.id: "Amended to say Tuesday."}
    accepted(await world.do(amend_and_store, AmendNotes, SECRETARY, meeting=following.meeting, notes=notes))
    accepted(await upload(world, following))
    note = await text(world, following, NURSE)
    assert "The minutes are in a separate file" in note
    assert "Amended to say Tuesday." in note
    assert "RESOLVED: to approve the minutes" in note
