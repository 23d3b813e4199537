"""Minutes say what the meeting did, and list once what awaits a second person."""

import re
from datetime import timedelta

import pytest

from bot.documents.model.kept import said_in
from bot.handlers.core.meeting_answers import amend_and_store, approve_and_store, send_and_store
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.checks.visibility import Readers
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.officer_cover import RecordAbsence, record_absence
from bot.services.minutes.corrections import AmendNotes
from bot.services.minutes.minutes import ApproveMinutes, SendMinutes
from bot.services.minutes.stored import find_stored
from bot.text import words
from bot.views.papers.downloads import drawn, file_name
from storage.facts import ItemKind
from tests.support.services import past_meeting_world as past
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import HELD, LEAD, attended, called, matters
from tests.support.services.meetings.past_meetings import carry_vote, record_ratification
from tests.support.services.past_meeting_world import AWAITED, read_minutes
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SEATS, SECRETARY
from tests.support.services.write_up_world import SPENDING, enter_motion, finish_meeting, get_result


async def write_up(world):
    """Return a closed meeting, and its two motions, which the Lead has yet to confirm."""
    await past.set_up(world)
    meeting = await past.write_up(world)
    motions = [await enter_motion(world, meeting, **SPENDING), await enter_motion(world, meeting, 1, against=("gp",))]
    await finish_meeting(world, meeting)
    return meeting, motions


async def send(world, meeting):
    accepted(await world.do(send_and_store, SendMinutes, SECRETARY, meeting=meeting))


async def ask(world, meeting, kind=Document.MINUTES, person=SECRETARY, **more):
    return await world.ask(document, DocumentQuery, person, document=kind, about=meeting, owed=not person, **more)


async def read(world, meeting, kind=Document.MINUTES, person=SECRETARY, **more):
    return said_in(drawn(await ask(world, meeting, kind, person, **more), words())).replace("\N{NO-BREAK SPACE}", " ")


@pytest.mark.parametrize("kind", [Document.MINUTES, Document.NOTE])
async def test_results_are_as_recorded_and_are_listed_once_but_have_no_effect(world, kind):
    meeting, motions = await write_up(world)
    first, second = [item.id for item in await matters(world, meeting)]
    numbers = [item.id for item in await world.look(lambda tx: tx.items(meeting))]
    text = await read(world, meeting, kind)
    assert f"The record of items {numbers.index(first) + 1} and {numbers.index(second) + 1} {AWAITED}" in text
    assert text.index(AWAITED) < text.index("RESOLVED, unanimously") < text.index("RESOLVED (11 for, 1 against)")
    assert (text.count(AWAITED), "to be confirmed" in text.lower(), "final" in text) == (1, False, False)
    assert await get_result(world, motions[0]) == ("undetermined", "confirmation")


@pytest.mark.parametrize("has_motion", [False, True])
@pytest.mark.parametrize("is_ratified", [False, True])
async def test_only_a_motion_or_a_refusal_that_waits_bars_spending(world, is_ratified, has_motion):
    await past.set_up(world)
    vote = await carry_vote(world)
    meeting = await past.write_up(world)
    accepted(await record_ratification(world, vote, ratified=is_ratified))
    if has_motion:
        await enter_motion(world, meeting, **SPENDING)
    await finish_meeting(world, meeting)
    items = await world.look(lambda tx: tx.items(meeting))
    ratification = 1 + [item.kind for item in items].index(ItemKind.RATIFICATION)
    motion = 1 + [item.id for item in items].index((await matters(world, meeting))[0].id)

    text = await read(world, meeting)
    assert text.count(AWAITED) == 1
    assert (f"Nothing is ratified under item {ratification} until then." in text) is is_ratified
    expected = [f"item {motion}"] * has_motion if is_ratified else ["it"]
    assert re.findall(r"no one may act or spend on ([^.]+)\.", text) == expected


async def test_part_one_does_not_say_that_a_confidential_result_is_waiting(world):
    meeting, motions = await write_up(world)
    item = (await matters(world, meeting))[0].id
    accepted(await world.do(keep_confidential, KeepConfidential, LEAD, item=item, reason="Personal"))
    accepted(await past.answer(world, "lead", motions[1]))
    await send(world, meeting)
    assert AWAITED not in await read(world, meeting)
    part_one, _, part_two = (await read(world, meeting, part_two=True)).partition("Part II (confidential)")
    assert (AWAITED in part_one, AWAITED in part_two) == (False, True)


async def test_each_draft_with_different_words_has_its_own_number(world):
    meeting, motions = await write_up(world)
    await send(world, meeting)
    item, inbox = (await matters(world, meeting))[0].id, Inbox(world, "minutes-redrafted")

    async def name_draft():
        brief = await ask(world, meeting)
        return drawn(brief, words()).status[:7], file_name(brief, words(), "pdf").partition("minutes-")[2]

    assert await name_draft() == ("Draft 1", "draft-1.pdf")
    accepted(await past.answer(world, "lead", motions[0]))
    assert await name_draft() == ("Draft 2", "draft-2.pdf")
    amendment = {"meeting": meeting, "notes": {item: "It was discussed."}, "summary": "Added a note."}
    accepted(await world.do(amend_and_store, AmendNotes, SECRETARY, **amendment))
    assert await name_draft() == ("Draft 3", "draft-3.pdf")
    accepted(await past.answer(world, "lead", motions[1]))
    assert await name_draft() == ("Draft 4", "draft-4.pdf")
    assert ["Draft 3 replaces" in text for text in await inbox.texts(PEOPLE["gp"])] == [True]
    accepted(await world.do(keep_confidential, KeepConfidential, LEAD, item=item, reason="Personal"))
    assert await name_draft() == ("Revised", "draft-4-revised-part-1.pdf")


@pytest.mark.parametrize("is_correct", [True, False])
async def test_approved_copies_have_the_list_until_it_is_answered_and_keep_their_stored_text(world, is_correct):
    await past.set_up(world)
    vote = await carry_vote(world)
    meeting = await past.write_up(world)
    accepted(await record_ratification(world, vote))
    await finish_meeting(world, meeting)
    await send(world, meeting)
    following = await called(world, kind="ordinary", date="2026-12-16", matters="")
    world.now = HELD + timedelta(days=13)
    accepted(await world.do(begin, Begin, LEAD, meeting=following))
    await attended(world, following)
    accepted(await world.do(approve_and_store, ApproveMinutes, LEAD, meeting=meeting))
    stored = await world.look(lambda tx: find_stored(tx, world.body, meeting))
    assert stored.is_approved
    for reader in ({}, {"person": "", "readers": Readers.OUTSIDE}, {"person": "", "readers": Readers.PUBLIC}):
        assert AWAITED in await read(world, meeting, **reader)

    accepted(await past.answer(world, "lead", *await past.list_entry_ids(world, meeting), is_correct=is_correct))
    text = await read(world, meeting)
    assert (AWAITED in text, "RESOLVED" in text, "Recorded since" in text) == (False, True, not is_correct)
    assert ("was not confirmed, so it has no effect" in text) is not is_correct
    assert await world.look(lambda tx: find_stored(tx, world.body, meeting)) == stored


@pytest.mark.parametrize(
    ("when_sent", "is_correct", "count"),
    [("no", True, 1), ("before", True, 0), ("afterwards", True, 0), ("no", False, 0)],
)
async def test_the_last_confirmation_prompts_an_unsent_draft(world, when_sent, is_correct, count):
    meeting, motions = await write_up(world)
    inbox = Inbox(world, "minutes-ready")
    (request,) = await inbox.texts(SECRETARY)
    assert "Some results await a second person" in request
    if when_sent == "before":
        await send(world, meeting)
    accepted(await past.answer(world, "lead", motions[0]))
    assert len(await inbox.messages(SECRETARY)) == 1
    accepted(await past.answer(world, "lead", motions[1], is_correct=is_correct))
    assert len(await inbox.messages(SECRETARY)) == 1
    if when_sent == "afterwards":
        await send(world, meeting)
    world.now += timedelta(minutes=31)
    _, *later = await inbox.texts(SECRETARY)
    assert ["Results confirmed: send the draft minutes" in text for text in later] == [True] * count


@pytest.mark.parametrize("last", ["", "2026-12-20"])
@pytest.mark.parametrize("has_come", [False, True])
async def test_a_recorded_absence_is_minuted_as_apologies_without_its_reason(world, last, has_come):
    await past.set_up(world)
    absence = {"body": world.body, "member": PEOPLE["gp"], "reason": "For surgery", "first": "2026-12-01", "last": last}
    accepted(await world.do(record_absence, RecordAbsence, SECRETARY, **absence))
    meeting = await past.write_up(world, [seat for seat in SEATS if seat != "gp" or has_come])
    await finish_meeting(world, meeting)
    text = await read_minutes(world, meeting)
    assert ("Apologies:" in text, "Absent:" in text, "surgery" in text) == (not has_come, False, False)


@pytest.mark.parametrize(
    ("days_later", "first", "has_come", "listed"),
    [
        (0, "", False, "Apologies:"),
        (0, "2026-12-04", False, "Absent:"),
        (2, "3 December 2026", False, "Apologies:"),
        (2, "", False, "Absent:"),
        (2, "2026-12-01", True, ""),
    ],
)
@pytest.mark.parametrize("is_started", [False, True])
async def test_a_late_absence_is_apologies_if_it_covers_the_day(
    world, *, days_later, first, has_come, listed, is_started
):
    await past.set_up(world)
    meeting, seats = await called(world), [seat for seat in SEATS if seat != "gp" or has_come]
    world.now = HELD + timedelta(days=days_later, minutes=20)
    if is_started:
        await past.start(world, meeting, seats)
    absence = {"body": world.body, "member": PEOPLE["gp"], "reason": "In hospital", "first": first}
    accepted(await world.do(record_absence, RecordAbsence, SECRETARY, **absence))
    if not is_started:
        await past.start(world, meeting, seats)
    await finish_meeting(world, meeting)
    text = await read_minutes(world, meeting)
    assert "".join(label for label in ("Apologies:", "Absent:") if label in text) == listed
