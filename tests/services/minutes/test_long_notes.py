"""Long notes reach every form of the minutes whole, and drafts of notes are neither lost nor left behind."""

import io
import json
from dataclasses import replace
from urllib.parse import quote_plus

from docx import Document as WordDocument
from pypdf import PdfReader

from bot.demo.simulator.blocks.surfaces import check_view, name_blocks
from bot.documents.writers import plain, written
from bot.rules.facts.record import Ruling
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.conflicts.declaring_and_ruling import DeclareOnItem, RuleOnItem, declare_on_item, rule_on_item
from bot.services.console.notes import (
    KeepDraft,
    SaveDrafts,
    SaveNotes,
    TypedMotion,
    keep_draft,
    save_drafts,
    save_notes,
)
from bot.services.console.screen import read_console
from bot.services.meetings.running import CloseMeeting, TakeItem, close_meeting, take_item
from bot.services.minutes.corrections import AmendNotes, amend_notes
from bot.services.participants.meeting_facts import MeetingQuery
from bot.text import words
from bot.views.console.screen import render_console
from bot.views.minutes.corrections import notes, show_other_item
from bot.views.minutes.minutes import minutes
from bot.web.slack_http import MAX_BYTES
from storage.facts.note_drafts import NoteDraft
from tests.services.minutes.stored_world import hold_meeting, read, send
from tests.services.proof.helpers.erasing import SAID, erased, everything
from tests.support.services.meeting_world import LEAD, gathered, look, matters
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import ATTENDING, SECRETARY

WORDS = [f"w{number:05}" for number in range(2857)]
LONG = " ".join(WORDS) + "!!"


async def amend(world, meeting, texts):
    return await world.do(amend_notes, AmendNotes, SECRETARY, meeting=meeting, notes=texts)


async def type_notes(world, meeting, item, typed, *, shown="", at="1.1"):
    def keep(tx, command):
        return keep_draft(tx, replace(command, act=replace(command.act, action_ts=at)))

    await world.do(keep, KeepDraft, SECRETARY, meeting=meeting, item=item, shown=shown, typed=typed)


async def hide(world):
    return await world.store.run(save_drafts, SaveDrafts(act=replace(world.act(SECRETARY), request="")))


async def test_twenty_thousand_characters_are_whole_in_slack_word_pdf_and_email(world):
    held = await hold_meeting(world, confidential=False)
    assert len(LONG) == 20_000
    assert (await amend(world, held.meeting, {held.open_item: LONG})).changed == 1
    await send(world, held)
    paper = await read(world, held, SECRETARY)
    page = minutes(await look(world, held.meeting, SECRETARY), words("en"))
    check_view(page, kind="modal")
    texts = {
        "slack": json.dumps(page),
        "word": " ".join(part.text for part in WordDocument(io.BytesIO(written(paper, "word"))).paragraphs),
        "pdf": " ".join(sheet.extract_text() for sheet in PdfReader(io.BytesIO(written(paper, "pdf"))).pages),
        "email": plain.write(paper),
    }
    for name, text in texts.items():
        assert [word for word in WORDS if word not in text] == [], name


async def test_a_meeting_with_more_notes_than_a_modal_holds_keeps_its_buttons_and_every_item_can_be_edited(world):
    meeting = await gathered(world, matters="\n".join(f"Matter {letter}" for letter in "ABCDEFGHIJKLMN"))
    items = [item.id for item in await matters(world, meeting)]
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    await amend(world, meeting, dict.fromkeys(items, LONG))
    brief = await look(world, meeting, SECRETARY)
    page, form = minutes(brief, words("en")), notes(brief, words("en"))
    assert "Download the minutes" in str(page)
    assert "minutes.send" in str(page["blocks"][-1])
    assert len(quote_plus(json.dumps(page))) < MAX_BYTES
    assert 2 * len(quote_plus(json.dumps(form))) < MAX_BYTES

    blocks = {block["block_id"]: block for block in name_blocks(form["blocks"], 1)}
    edited, wanted = f"note.{items[0]}", f"note.{items[-1]}"
    assert wanted not in blocks
    state = {"values": {edited: {blocks[edited]["element"]["action_id"]: {"value": "Changed"}}}}
    changed = show_other_item({**form, "blocks": [*blocks.values()], "state": state}, brief, words("en"), items[-1])
    after = {block["block_id"]: block for block in changed["blocks"]}
    assert wanted in after
    assert after[edited] == blocks[edited]
    assert items[1] in [option["value"] for option in after["other-item"]["element"]["options"]]
    for view in (page, form, changed):
        check_view(view, kind="modal")


async def test_typing_that_is_reported_late_changes_nothing(either):
    meeting = await gathered(either, matters="Flu clinics")
    item = (await matters(either, meeting))[0].id
    await type_notes(either, meeting, item, "Beds are short.", at="1.2")
    await type_notes(either, meeting, item, "Beds", at="1.1")
    await hide(either)
    assert (await either.look(lambda tx: tx.item(item))).note == "Beds are short."
    await either.do(save_notes, SaveNotes, SECRETARY, item=item, shown="Beds are short.", typed="Beds are short. Very.")
    await type_notes(either, meeting, item, "Beds are short. Ve", shown="Beds are short.", at="1.3")
    await hide(either)
    assert (await either.look(lambda tx: tx.item(item))).note == "Beds are short. Very."


async def test_a_draft_that_is_too_long_once_joined_is_given_back(world):
    meeting = await gathered(world, matters="Flu clinics")
    item = (await matters(world, meeting))[0].id
    await type_notes(world, meeting, item, "Mine.")
    await world.do(save_notes, SaveNotes, LEAD, item=item, shown="", typed=LONG)
    assert (await hide(world)).refused == ("Mine.",)
    assert (await world.look(lambda tx: tx.item(item))).note == LONG


async def test_erasure_reaches_the_end_of_long_notes_and_a_draft(world):
    meeting = await gathered(world, matters="Flu clinics")
    item = (await matters(world, meeting))[0].id
    text = f"{LONG[:19_900]} {SAID}"
    await world.do(save_notes, SaveNotes, LEAD, item=item, shown="", typed=text)
    await type_notes(world, meeting, item, f"{text} rang.", shown=text)
    assert SAID in (await everything(world))["notedrafts"]
    await erased(world)
    assert [name for name, rows in (await everything(world)).items() if SAID in rows] == []


async def test_the_author_of_a_draft_that_someone_else_cannot_save_is_told_and_can_get_it_back(world):
    meeting = await gathered(world, matters="Flu clinics")
    item = (await matters(world, meeting))[0].id
    await type_notes(world, meeting, item, "Mine.")
    await world.do(save_notes, SaveNotes, LEAD, item=item, shown="", typed=LONG)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    (warning,) = await world.parcels("notes-unsaved")
    assert (warning["to"], "Mine." in str(warning)) == (SECRETARY, False)
    assert (await hide(world)).refused == ("Mine.",)


async def type_motion(world, meeting, item, text, *, by=SECRETARY):
    step = (await world.ask(read_console, MeetingQuery, LEAD, meeting=meeting)).step.key
    motion = TypedMotion(step=step, text=text, cost=text, is_edited=True)
    await world.do(keep_draft, KeepDraft, by, meeting=meeting, item=item, shown="", typed=text, motion=motion)


async def test_nothing_is_saved_from_someone_who_does_not_run_the_meeting(world):
    meeting = await gathered(world, matters="Flu clinics")
    item = (await matters(world, meeting))[0].id
    await world.do(take_item, TakeItem, LEAD, item=item)
    await type_motion(world, meeting, item, "Mine.", by="U0DENTAL")
    assert (await world.ask(read_console, MeetingQuery, LEAD, meeting=meeting)).motion_draft is None
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    assert (await world.look(lambda tx: tx.item(item))).note == ""


async def test_a_confidential_items_draft_motion_is_shown_only_to_those_who_can_read_the_item(world):
    meeting = await gathered(world, matters="Flu clinics")
    item = (await matters(world, meeting))[0].id
    accepted(await world.do(keep_confidential, KeepConfidential, LEAD, item=item, reason="Staff pay"))
    await world.do(take_item, TakeItem, LEAD, item=item)
    await type_motion(world, meeting, item, "Zebra")

    async def can_see(person):
        console = await world.ask(read_console, MeetingQuery, person, meeting=meeting)
        return console is not None and (
            bool(console.unput_motions) or "Zebra" in f"{console.motion_draft}{render_console(console, words())}"
        )

    assert await can_see(LEAD)
    assert not any([await can_see(person) for person in (*ATTENDING.values(), "U0STRANGER")])
    declared = accepted(
        await world.do(declare_on_item, DeclareOnItem, LEAD, item=item, kind="personal", nature="My pay")
    )
    (request,) = await world.parcels("item-ruling")
    accepted(
        await world.do(rule_on_item, RuleOnItem, request["to"], conflict=declared.conflict, ruling=Ruling.WITHDRAW)
    )
    assert (await can_see(SECRETARY), await can_see(LEAD)) == (True, False)


async def test_erasure_reaches_a_motion_in_a_draft_and_what_was_saved_from_it(either):
    meeting = await gathered(either, matters="Flu clinics")
    item = (await matters(either, meeting))[0].id
    await either.do(take_item, TakeItem, LEAD, item=item)
    await type_motion(either, meeting, item, SAID)
    await either.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    (draft,) = await either.look(lambda tx: tx.all(NoteDraft, person=SECRETARY))
    assert (draft.saved, draft.motion_text, draft.motion_cost) == (SAID, SAID, SAID)
    await erased(either)
    assert SAID not in str(await either.look(lambda tx: tx.all(NoteDraft, person=SECRETARY)))
