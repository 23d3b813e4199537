"""The corrections that approved minutes list, and what a corrected draft says about an interest."""

import pytest

from bot.documents.model import Heading, Para
from bot.documents.model.kept import said_in
from bot.handlers.core import meeting_answers as storing
from bot.rules.facts.record import Ruling
from bot.services.corrections.confirming import AnswerCorrections
from bot.services.corrections.drafts import SaveCorrections
from bot.services.meetings.running import CloseMeeting, SettleItem, close_meeting, settle_item
from bot.services.minutes.corrections import AmendNotes, AnswerCorrection, Correct, correct
from bot.services.minutes.minutes import SendMinutes, approve_minutes
from bot.text import words
from bot.views.papers import minutes as layout
from storage.facts import ItemKind, ItemState
from storage.facts.record_corrections import InterestChange
from tests.services.minutes import stored_world as stored
from tests.support.services.corrections import correcting
from tests.support.services.meeting_world import LEAD, look, matters
from tests.support.services.past_meeting_world import read_minutes
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SECRETARY
from tests.support.services.write_up_world import enter_motion
from tests.support.upgrades import run_upgrade


async def save(world, meeting, change, reason):
    """Correct the record, have the Lead confirm that if it waits, and return whether it did."""
    accepted(await correcting.draft(world, meeting, change))
    facts = {"meeting": meeting, "shown": (await correcting.read(world, meeting)).drafts.fingerprint}
    saved = await world.do(storing.save_corrections_and_store, SaveCorrections, SECRETARY, reason=reason, **facts)
    if accepted(saved).is_waiting:
        facts["shown"] = (await correcting.read(world, meeting)).waiting.fingerprint
        accepted(await world.do(storing.answer_corrections_and_store, AnswerCorrections, LEAD, **facts))
    return saved.is_waiting


async def request(world, meeting, words, **answer):
    accepted(await world.do(correct, Correct, PEOPLE["gp"], meeting=meeting, words=words))
    if answer:
        latest = (await world.look(lambda tx: tx.corrections(meeting)))[-1].id
        facts = {"meeting": meeting, "correction": latest, "words": "I have checked.", **answer}
        accepted(await world.do(storing.answer_and_store, AnswerCorrection, SECRETARY, **facts))


async def fix_spelling(world, meeting):
    notes = {(await matters(world, meeting))[0].id: "The hall is free on Fridays."}
    edit = {"meeting": meeting, "notes": notes, "summary": "Spelling"}
    accepted(await world.do(storing.amend_and_store, AmendNotes, SECRETARY, **edit))


async def send_draft(world, **changes):
    held = await stored.hold_meeting(world, **{"confidential": False, **changes})
    await stored.send(world, held)
    return held


async def test_approved_minutes_list_only_the_corrections_that_matter(world):
    motions = []

    async def carry_by_hands(meeting):
        motions.append(await enter_motion(world, meeting, 2, by=LEAD))

    held = await send_draft(world, after_start=carry_by_hands)
    meeting, nurse = held.meeting, PEOPLE["nursing"]
    interest = InterestChange(item=held.open_item, person=nurse, ruling=Ruling.TAKE_PART, nature="A neighbour")
    await fix_spelling(world, meeting)
    await request(world, meeting, "My name is misspelt", taken=True)
    await request(world, meeting, "I said no such thing", taken=False)
    await request(world, meeting, "The date is wrong")
    assert not await save(world, meeting, correcting.never_there("medicines"), "Apologies were missed")
    assert not await save(world, meeting, interest, "An interest was missed")
    assert await save(world, meeting, correcting.voted(motions[0], gp="against"), "The GP voted against")
    minor = ["Spelling", "My name is misspelt", "Apologies were missed"]
    major = ["I said no such thing", "The date is wrong", "An interest was missed", "The GP voted against"]
    draft = await read_minutes(world, meeting)
    assert [line for line in minor + major if line not in draft] == []
    await stored.approve(world, held)
    for language in ("en", "cy"):
        approved = await stored.text(world, held, SECRETARY, language=language)
        assert [line for line in minor + major if line in approved] == major


@pytest.mark.parametrize("confidential", [False, True])
async def test_minutes_with_only_a_spelling_corrected_have_no_list(world, confidential):
    held = await send_draft(world, confidential=confidential)
    await fix_spelling(world, held.meeting)
    assert "Corrections" in await stored.text(world, held, SECRETARY, part_two=True)
    await stored.approve(world, held)
    for paper in (await stored.read_every_edition(world, held)).values():
        assert not any(heading in said_in(paper) for heading in ("Corrections", "Cywiriadau"))
        assert "Spelling" not in said_in(paper)
    parts = (await stored.read(world, held, SECRETARY, part_two=True)).parts
    starts = [at for at, part in enumerate(parts) if isinstance(part, Heading) and part.runs[0].words == "Approval"]
    assert len(starts) == 1 + confidential
    assert all(parts[at - 1].keep_with_next for at in starts if isinstance(parts[at - 1], Para))


async def test_minutes_that_were_approved_before_they_were_stored_keep_their_list(world):
    held = await send_draft(world)
    await fix_spelling(world, held.meeting)
    await stored.approve(world, held, approve_minutes)
    stores = (await world.events()).count("record:minutes:stored")
    await run_upgrade(world.store, "minutes")
    assert (await world.events()).count("record:minutes:stored") == stores + 1
    assert "Spelling. Corrected." in await read_minutes(world, held.meeting)


async def test_confirming_an_interest_that_was_left_out_is_not_a_ruling(world):
    meeting, _ = await correcting.hold_meeting(world)
    accepted(await world.do(storing.send_and_store, SendMinutes, SECRETARY, meeting=meeting))
    item = (await matters(world, meeting))[0].id
    change = InterestChange(item=item, person=PEOPLE["dental"], ruling=Ruling.WITHDRAW, nature="A partner")
    assert await save(world, meeting, change, "An interest was missed")
    minutes = await read_minutes(world, meeting)
    assert "left the room" in minutes
    assert "ruled" not in minutes


@pytest.mark.parametrize(
    ("is_deferred", "line"), [(False, "Not reached at this meeting."), (True, "DEFERRED to the next meeting.")]
)
async def test_minutes_that_a_meeting_did_not_consider_are_not_said_to_be_refused(world, is_deferred, line):
    await send_draft(world)
    following = await stored.begin_next_meeting(world)
    (item,) = (entry.item for entry in (await look(world, following)).items if entry.item.kind is ItemKind.MINUTES)
    if is_deferred:
        accepted(await world.do(settle_item, SettleItem, LEAD, item=item.id, outcome=ItemState.DEFERRED))
    accepted(await world.do(close_meeting, CloseMeeting, LEAD, meeting=following, confirmed=True))
    lines = list(filter(None, (await read_minutes(world, following)).splitlines()))
    heading = next(at for at, text in enumerate(lines) if "Minutes of the meeting" in text and text[0].isdigit())
    assert lines[heading + 1] == line


@pytest.mark.parametrize("is_requested", [False, True])
async def test_minutes_are_approved_as_amended_only_if_someone_asked_for_a_change(world, is_requested):
    held = await send_draft(world)
    await fix_spelling(world, held.meeting)
    if is_requested:
        await request(world, held.meeting, "It was the library.", taken=True)
    following = await stored.approve(world, held)
    text = said_in(layout.minutes(await look(world, following), words("en")))
    assert (", as amended," in text) is is_requested
