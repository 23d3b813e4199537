"""A correction can show that minutes were approved without a quorum, which in a cluster is 6 of its 12 members."""

import re
from dataclasses import replace
from datetime import date, timedelta

import pytest

from bot.documents.model.kept import said_in
from bot.handlers.core.meeting_answers import answer_corrections_and_store, approve_and_store, send_and_store
from bot.services.bodies.appointments import EndAppointment, end_appointment
from bot.services.briefs.corrections import CorrectingQuery, read_correcting
from bot.services.console.screen import read_console
from bot.services.corrections.confirming import AnswerCorrections, DropCorrection, drop_correction, list_waiting
from bot.services.duties.tasks import to_do
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, TakeItem, close_meeting, take_item
from bot.services.minutes.copies import ReleaseMinutes, release_minutes
from bot.services.minutes.corrections import AmendNotes, amend_notes
from bot.services.minutes.minutes import ApproveMinutes, SendMinutes
from bot.services.minutes.stored import find_stored, load_copy
from bot.services.participants.meeting_facts import MeetingQuery
from bot.text import words
from bot.views.console.screen import render_console
from bot.views.corrections.wording import describe_effects
from bot.views.minutes.minutes import render_summary
from bot.views.papers import original_minutes
from bot.views.papers.stored_minutes import MinutesRenderer
from storage.facts import ItemKind, ItemState, MinutesState, PresenceState, Sitting
from tests.services.corrections.helpers.next_meeting import approve, start_next
from tests.services.minutes.stored_world import change
from tests.services.registers.helpers.publication import start as start_publishing
from tests.support.services import past_meeting_world as past
from tests.support.services.corrections.correcting import (
    LEAD,
    TEN,
    confirm,
    correct,
    draft,
    hold_meeting,
    never_there,
    read,
    was_there,
)
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import HELD, attended, called, here, look
from tests.support.services.meetings import recorded_nominations as nominations
from tests.support.services.past_meeting_world import read_minutes
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SECRETARY, refused
from tests.support.services.write_up_world import audit

RESOLVED, NO_QUORUM, AGAIN = "to approve the minutes", "they were not a quorum", "they must be approved again"


async def hold_two(world, others=5, by=LEAD, **answer):
    """Return a meeting, and the next, at which the Lead and `others` approved its minutes. That one is still open."""
    first, _ = await hold_meeting(world)
    second = await start_next(world, first, TEN[:others], send=send_and_store)
    accepted(await world.do(approve_and_store, ApproveMinutes, by, meeting=first, **answer))
    world.now += timedelta(minutes=5)
    return first, second


async def close(world, meeting):
    world.now += timedelta(minutes=5)
    accepted(await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True))


async def put_right(world, meeting, *changes):
    assert await correct(world, meeting, *changes), "it must wait for a second person"
    shown = (await read(world, meeting)).waiting.fingerprint
    accepted(await world.do(answer_corrections_and_store, AnswerCorrections, LEAD, meeting=meeting, shown=shown))


async def call_third(world):
    return await called(world, date="2027-03-11", kind="ordinary")


async def start_third(world, meeting, others=9):
    world.now = HELD + timedelta(days=98)
    accepted(await world.do(begin, Begin, LEAD, meeting=meeting))
    await attended(world, meeting, TEN[:others])


async def find_item(world, meeting, minutes):
    items = await world.look(lambda tx: tx.items(meeting))
    listed = (item for item in items if item.state is not ItemState.NOT_TAKEN)
    return next((item.id for item in listed if (item.kind, item.decision) == (ItemKind.MINUTES, minutes)), None)


async def release(world, meeting):
    return await world.do(release_minutes, ReleaseMinutes, SECRETARY, meeting=meeting)


async def read_verdicts(world, first, second):
    minutes = await read_minutes(world, second)
    return RESOLVED in minutes, NO_QUORUM in minutes, AGAIN in await read_minutes(world, first)


STANDS, VOID = (True, False, False), (False, True, True)


@pytest.mark.parametrize("has_leaver", [False, True])
@pytest.mark.parametrize("missed", ["the meeting", "the item"])
@pytest.mark.parametrize(("others", "expected"), [(7, STANDS), (6, STANDS), (5, VOID)])
async def test_the_quorum_is_counted_among_those_who_were_there_for_the_approval(
    world, others, expected, missed, has_leaver
):
    first, second = await hold_two(world, others)
    if has_leaver:
        await here(world, second, TEN[1], PresenceState.LEFT)
    await close(world, second)
    item = await find_item(world, second, first)
    correction = never_there("gp") if missed == "the meeting" else was_there("gp", item)
    assert await correct(world, second, correction) is (expected == VOID)
    assert await read_verdicts(world, first, second) == STANDS
    if expected == VOID:
        accepted(await confirm(world, second))
    assert await read_verdicts(world, first, second) == expected


async def test_the_preview_and_the_summary_say_that_there_was_no_quorum(world):
    _, second = await hold_two(world)
    await close(world, second)
    accepted(await draft(world, second, never_there("gp")))
    brief = await world.ask(read_correcting, CorrectingQuery, SECRETARY, meeting=second, reader=SECRETARY)
    ((line,),) = describe_effects(brief, brief.correcting.drafts, words())
    assert line == (
        "The meeting was not quorate when it approved the minutes of Thursday 3 December 2026. "
        "Unless another meeting has approved them, they go to the next."
    )
    await put_right(world, second)
    summary = str(render_summary(await look(world, second), words(), "Summary"))
    assert ("could not approve the minutes of 3 Dec" in summary, "were approved" in summary) == (True, False)


@pytest.mark.parametrize("third_is", ["not called", "called", "started"])
async def test_the_next_meeting_approves_the_same_text_again(world, tmp_path, third_is):
    first, second = await hold_two(world)
    await close(world, second)
    text = await read_minutes(world, first)
    third = None if third_is == "not called" else await call_third(world)
    if third_is == "started":
        await start_third(world, third)
    await put_right(world, second, never_there("gp"))
    refused(await release(world, first), "minutes-not-approved")
    refused(await draft(world, first, never_there("gp")), "minutes-not-due")
    third = third or await call_third(world)
    item = await find_item(world, third, first)
    if third_is != "started":
        await start_third(world, third)
    accepted(await world.do(take_item, TakeItem, LEAD, item=item))
    screen = str(render_console(await world.ask(read_console, MeetingQuery, LEAD, meeting=third, reader=LEAD), words()))
    assert ("had no quorum" in screen, "not Quorate’s draft" in screen) == (True, False)
    refused(await world.do(approve_and_store, ApproveMinutes, LEAD, meeting=first, is_outside=True), "minutes-not-due")
    accepted(await approve(world, first))
    refused(await approve(world, first), "minutes-not-due")
    await close(world, third)

    note = (
        "A meeting that approved these minutes proved to have had no quorum. "
        "They were validly approved on Thursday 11 March 2027."
    )
    again = await read_minutes(world, first)
    text, dates = re.subn("([Aa]pproved on) Thursday 14 January 2027", r"\1 Thursday 11 March 2027", text)
    assert dates == 2, "the status, and the line above the signature"
    assert (note in again, again.replace(f"{note}\nnote", "").split()) == (True, text.split())
    assert f"{RESOLVED} of the meeting on 3 December 2026" in await read_minutes(world, third)
    assert NO_QUORUM in await read_minutes(world, second)
    accepted(await release(world, first))
    assert await audit(world, tmp_path) == ""


async def approve_twice(world, **answer):
    """Return a meeting, the one whose approval of its minutes was void, and the quorate one that approved them."""
    first, second = await hold_two(world, **answer)
    await close(world, second)
    await put_right(world, second, never_there("gp"))
    third = await call_third(world)
    await start_third(world, third, others=5)
    accepted(await world.do(approve_and_store, ApproveMinutes, LEAD, meeting=first, **answer))
    await close(world, third)
    return first, second, third


async def read_stored(world, meeting):
    return await world.look(lambda tx: find_stored(tx, world.body, meeting))


async def list_stored_dates(world, meeting):
    """Return the days of approval that each stored copy gives, in its status and above its signature."""
    hashes = [name for edition in (await read_stored(world, meeting)).editions for name in edition.hashes.values()]
    papers = await world.look(lambda tx: [load_copy(tx, name).unpack() for name in hashes])
    pattern = r"(?:[Aa]pproved on|Cymeradwywyd)[^\d\n]*(\d+ \w+)"
    return {tuple(re.findall(pattern, said_in(paper).replace("\N{NO-BREAK SPACE}", " "))) for paper in papers}


JANUARY = {("14 January", "14 January"), ("14 Ionawr", "14 Ionawr")}
MARCH = {("11 March", "11 March"), ("11 Mawrth", "11 Mawrth")}


async def test_every_stored_copy_gives_the_meeting_whose_approval_stands(world, tmp_path):
    first, second, third = await approve_twice(world)
    assert await list_stored_dates(world, first) == MARCH
    stored = await read_stored(world, first)
    await put_right(world, second, was_there("gp"))
    assert await read_stored(world, first) == stored, "they were validly approved in March"
    await put_right(world, third, never_there("gp"))
    assert await list_stored_dates(world, first) == JANUARY
    assert "validly approved on Thursday 14 January 2027" in await read_minutes(world, first)
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("is_from_earlier_release", [False, True])
async def test_an_approval_that_is_restored_keeps_its_stored_hashes(world, is_from_earlier_release):
    first, second = await hold_two(world)
    await close(world, second)
    if is_from_earlier_release:
        await change(world, lambda tx: tx.update(Sitting, first, approving_meeting_at=None))
    stored = await read_stored(world, first)
    await put_right(world, second, never_there("gp"))
    await put_right(world, second, was_there("gp"))
    assert await read_stored(world, first) == stored


async def test_minutes_in_the_first_layout_are_dated_again_too(world):
    first, _ = await hold_two(world)
    brief = await look(world, first)
    paper = original_minutes.minutes(brief, words())
    later = replace(brief, sitting=replace(brief.sitting, approving_meeting_at=HELD + timedelta(days=98)))
    text = said_in(MinutesRenderer().change_approval_date(paper, later)).replace("\N{NO-BREAK SPACE}", " ")
    assert re.findall("[Aa]pproved on Thursday (.*) 2027", text) == ["11 March", "11 March"]


async def test_outside_minutes_give_the_meeting_whose_approval_stands_and_quorates_stay_a_draft(world):
    first, second, third = await approve_twice(world, is_outside=True)
    await put_right(world, second, was_there("gp"))
    assert (await world.look(lambda tx: tx.sitting(first))).minutes is MinutesState.DRAFT
    await put_right(world, second, never_there("gp"))
    assert "outside Quorate were approved on Thursday 11 March 2027" in await read_minutes(world, first)
    await put_right(world, second, was_there("gp"))
    await put_right(world, third, never_there("gp"))
    assert "outside Quorate were approved on Thursday 14 January 2027" in await read_minutes(world, first)


async def test_the_task_to_release_them_starts_at_the_valid_approval(world):
    await approve_twice(world)
    await start_publishing(world)
    tasks = await world.look(lambda tx: to_do(tx, tx.body(world.body), world.now, world.now + timedelta(days=30)))
    assert [task.since.date() for task in tasks if task.act == "minutes-release"] == [date(2027, 3, 11)]


async def test_they_return_to_an_agenda_that_had_them_while_their_approval_waited(world):
    first, second = await hold_two(world, by=SECRETARY)
    third = await call_third(world)
    await close(world, second)
    assert await find_item(world, third, first)
    accepted(await past.answer(world, "lead", *await past.list_entry_ids(world, second)))
    assert await find_item(world, third, first) is None
    await put_right(world, second, never_there("gp"))
    assert await find_item(world, third, first)
    await start_third(world, third)
    accepted(await approve(world, first))
    await close(world, third)
    assert (await read_minutes(world, third)).count(f"{RESOLVED} of the meeting on 3 December 2026") == 1
    accepted(await release(world, first))


async def test_they_cannot_be_released_while_the_correction_waits(world):
    first, second = await hold_two(world)
    await close(world, second)
    assert await correct(world, second, never_there("gp"))
    refused(await release(world, first), "approval-in-doubt")
    (waiting,) = await world.look(lambda tx: list_waiting(tx, second))
    accepted(await world.do(drop_correction, DropCorrection, LEAD, correction=waiting.id))
    accepted(await release(world, first))


async def test_a_meeting_that_does_not_reach_them_has_not_approved_them(world):
    first, second = await hold_two(world)
    await close(world, second)
    await put_right(world, second, never_there("gp"))
    third = await call_third(world)
    await start_third(world, third)
    await close(world, third)
    assert await read_verdicts(world, first, third) == (False, False, True)
    assert await find_item(world, await called(world, date="2027-05-13", kind="ordinary"), first)


async def test_correcting_the_attendance_back_restores_the_approval(world, tmp_path):
    first, second = await hold_two(world)
    await close(world, second)
    text, third = await read_minutes(world, first), await call_third(world)
    await put_right(world, second, never_there("gp"))
    assert await find_item(world, third, first)
    await put_right(world, second, was_there("gp"))
    assert (await read_verdicts(world, first, second), await read_minutes(world, first)) == (STANDS, text)
    assert await find_item(world, third, first) is None
    accepted(await release(world, first))
    await put_right(world, second, never_there("gp"))
    assert await find_item(world, third, first)
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("by", [LEAD, SECRETARY])
async def test_it_is_no_slip_while_the_meeting_is_open_and_that_meeting_cannot_approve_them_again(world, by):
    first, second = await hold_two(world, by=by)
    await put_right(world, second, never_there("gp"))
    await attended(world, second, TEN[5:])
    refused(await approve(world, first), "minutes-next-meeting")
    await close(world, second)
    assert await read_verdicts(world, first, second) == (False, True, by == LEAD)


async def test_no_one_is_asked_to_confirm_an_approval_that_had_no_quorum(world):
    first, second = await hold_two(world, by=SECRETARY)
    await close(world, second)
    entries, inbox = await past.list_entry_ids(world, second), Inbox(world, "write-up-request")
    assert "entry.confirm" in await inbox.actions(LEAD)
    await put_right(world, second, never_there("gp"))
    assert "entry.confirm" not in await inbox.actions(LEAD)
    refused(await past.answer(world, "lead", *entries), "nothing-to-confirm")
    assert (await world.look(lambda tx: tx.sitting(first))).minutes is MinutesState.DRAFT
    assert await read_verdicts(world, first, second) == (False, True, False)


async def test_a_restored_quorum_does_not_approve_a_draft_that_the_chair_has_not_seen(world):
    first, second = await hold_two(world, by=SECRETARY)
    await close(world, second)
    entries, inbox = await past.list_entry_ids(world, second), Inbox(world, "write-up-request")
    await inbox.deliver()
    await put_right(world, second, never_there("gp"))
    await past.answer(world, "lead", *entries)
    notes = {(await look(world, first)).items[0].item.id: "The ramp was discussed."}
    accepted(await world.do(amend_notes, AmendNotes, SECRETARY, meeting=first, notes=notes, summary="The ramp"))
    await inbox.deliver()
    await put_right(world, second, was_there("gp"))
    assert (await world.look(lambda tx: tx.sitting(first))).minutes is MinutesState.DRAFT
    assert "amended after the approval was recorded" in (await inbox.texts(LEAD))[-1]
    refused(await past.answer(world, "lead", *entries), "minutes-amended")


@pytest.mark.parametrize("kind", ["minutes-draft", "minutes-ready", "minutes-released", "write-up-receipt"])
async def test_messages_that_gave_the_approval_are_put_right(world, kind):
    first, second = await hold_two(world)
    await close(world, second)
    accepted(await release(world, first))
    inbox = Inbox(world, kind)

    async def count_claims():
        await inbox.deliver()
        texts = (str(message.blocks) for _, message in inbox.sent.values())
        return sum(bool(re.search("Minutes approved|Approved minutes|were approved", text)) for text in texts)

    assert await count_claims() > 0
    await put_right(world, second, never_there("gp"))
    assert await count_claims() == 0
    await put_right(world, second, was_there("gp"))
    assert await count_claims() > 0


async def test_a_waiting_approval_that_is_corrected_back_still_waits(world):
    first, second = await hold_two(world, by=SECRETARY)
    await close(world, second)
    await put_right(world, second, never_there("gp"))
    await put_right(world, second, was_there("gp"))
    assert (await world.look(lambda tx: tx.sitting(first))).minutes is MinutesState.DRAFT
    accepted(await past.answer(world, "lead", *await past.list_entry_ids(world, second)))
    assert await read_verdicts(world, first, second) == STANDS
    accepted(await release(world, first))


async def test_the_chair_can_record_an_approval_after_refusing_someone_elses_entry(world):
    first, second = await hold_two(world, by=SECRETARY)
    accepted(await past.answer(world, "lead", *await past.list_entry_ids(world, second), is_correct=False))
    accepted(await approve(world, first))
    await close(world, second)
    assert await read_verdicts(world, first, second) == STANDS


async def test_minutes_that_were_kept_outside_quorate_return_too(world):
    first, second = await hold_two(world, is_outside=True)
    await close(world, second)
    assert "were approved on" in await read_minutes(world, first)
    await put_right(world, second, never_there("gp"))
    assert "were approved on" not in await read_minutes(world, first)
    third = await call_third(world)
    await start_third(world, third)
    accepted(await world.do(approve_and_store, ApproveMinutes, LEAD, meeting=first, is_outside=True))
    assert "outside Quorate were approved on Thursday 11 March 2027" in await read_minutes(world, first)


async def test_a_draft_says_first_that_other_minutes_were_approved_in_its_place(world):
    first, second = await hold_two(world, is_outside=True)
    await close(world, second)
    await put_right(world, second, never_there("gp"))
    await start_third(world, await call_third(world))
    accepted(await world.do(approve_and_store, ApproveMinutes, LEAD, meeting=first, is_outside=True))
    minutes = await read_minutes(world, first)
    assert minutes.index("This draft is not the approved text") < minutes.index("Present")
    assert "validly approved" not in minutes
    assert "may request corrections" not in minutes


@pytest.mark.parametrize("restores_first", [True, False])
async def test_an_approval_of_outside_minutes_never_approves_quorates_text(world, restores_first):
    first, second = await hold_two(world, is_outside=True)
    await close(world, second)
    await put_right(world, second, never_there("gp"))
    third = await call_third(world)
    await start_third(world, third, others=5)
    accepted(await world.do(approve_and_store, ApproveMinutes, LEAD, meeting=first))
    await close(world, third)
    corrections = [(second, was_there("gp")), (third, never_there("gp"))]
    for meeting, correction in corrections if restores_first else reversed(corrections):
        await put_right(world, meeting, correction)

    minutes = await read_minutes(world, first)
    assert "outside Quorate were approved on Thursday 14 January 2027" in minutes
    assert "Not validly approved" in minutes
    assert "These minutes were approved on" not in minutes
    assert "as circulated" in await read_minutes(world, second)
    assert "as circulated" not in await read_minutes(world, third)
    refused(await release(world, first), "minutes-not-approved")

    await put_right(world, third, was_there("gp"))
    minutes = await read_minutes(world, first)
    assert ("Approved on Thursday 11 March 2027" in minutes, "not the approved text" in minutes) == (True, False)
    accepted(await release(world, first))


async def test_a_departure_that_is_entered_late_can_take_the_quorum_away(world):
    first, second = await hold_two(world)
    facts = {"body": world.body, "place": "seat:gp", "person": PEOPLE["gp"], "agreed": "Resigned"}
    accepted(await world.do(end_appointment, EndAppointment, SECRETARY, until="2027-01-10", **facts))
    accepted(await confirm(world, second))
    await close(world, second)
    assert await read_verdicts(world, first, second) == VOID


async def list_owners(world, act):
    tasks = await world.look(lambda tx: to_do(tx, tx.body(world.body), world.now, world.now + timedelta(days=30)))
    return [task.owners for task in tasks if task.act == act]


async def test_the_chair_has_a_task_to_confirm_it_and_no_one_has_one_to_release_the_minutes(world):
    _, second = await hold_two(world)
    await close(world, second)
    await start_publishing(world)
    assert await list_owners(world, "minutes-release") == [(SECRETARY,)]
    assert await correct(world, second, never_there("gp"))
    assert await list_owners(world, "confirm-correction") == [(LEAD,)]
    accepted(await confirm(world, second))
    assert await list_owners(world, "minutes-release") == []


@pytest.mark.parametrize(("others", "is_slip"), [(6, True), (5, False)])
async def test_the_chairs_own_tick_is_a_slip_only_if_the_quorum_holds(world, others, is_slip):
    first, _ = await hold_meeting(world)
    second = await start_next(world, first, TEN[:others], send=send_and_store)
    accepted(await approve(world, first))
    accepted(await draft(world, second, never_there("gp"), by=LEAD))
    (correction,) = await world.look(lambda tx: tx.record_corrections(second))
    assert bool(correction.is_slip) is is_slip


async def test_a_nominee_whom_the_lead_has_yet_to_confirm_does_not_make_an_approval_void(world):
    first, _ = await hold_meeting(world)
    accepted(await world.do(send_and_store, SendMinutes, SECRETARY, meeting=first))
    second = await called(world, date="2027-01-14", kind="ordinary")
    world.now = HELD + timedelta(days=42)
    await nominations.chaired_by_the_gp(world, second, TEN)
    await nominations.record(world, second)
    assert (await world.do(approve_and_store, ApproveMinutes, PEOPLE["gp"], meeting=first)).awaits_nomination
    accepted(await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=second, confirmed=True))
    assert not await correct(world, second, never_there(TEN[-1]))
    await nominations.answer(world, second, sent=True)
    assert (await world.look(lambda tx: tx.sitting(first))).minutes is MinutesState.APPROVED
