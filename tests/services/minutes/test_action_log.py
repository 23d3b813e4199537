"""The secretary keeps the action log. Drafts follow her corrections, and approved minutes don't."""

import io
from datetime import UTC, datetime, timedelta

import pytest

from bot.documents.model.kept import said_in
from bot.evidence.bundle import Export, export
from bot.evidence.verifier.main import verify
from bot.handlers.core.meeting_answers import remove_action_and_store, reopen_action_and_store, tick_actions_and_store
from bot.services.bodies.erasure import Erase, erase
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.briefs.meeting import meeting_brief, told_to
from bot.services.checks.visibility import Readers
from bot.services.duties.lists import TaskQuery, find_task
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.minutes.action_log import ActionsQuery, is_draft_left_alone, read_action_log
from bot.services.minutes.actions import (
    FinishAction,
    RemoveAction,
    ReopenAction,
    TickActions,
    finish_action,
    read_arising,
)
from bot.services.participants.meeting_facts import ItemQuery, MeetingQuery
from bot.text import words
from bot.views.components.blocks import BLOCKS_IN_MODAL
from bot.views.duties.lists import render_task
from bot.views.duties.tasks import render_row_button
from bot.views.minutes import minutes as minutes_views
from bot.views.minutes.actions import action_given
from bot.views.papers.downloads import drawn
from tests.services.duties.owing import named, owed
from tests.services.minutes.stored_world import (
    DENTIST,
    GP,
    NURSE,
    Held,
    approve,
    begin_next_meeting,
    hold_meeting,
    read_every_edition,
    send,
    text,
)
from tests.support.services.meeting_world import LEAD, gathered, look, matters
from tests.support.services.minutes.action_log import add, change
from tests.support.services.world import SECRETARY, TEAM, refused
from tests.support.traces import read_columns


async def remove(world, action, by=SECRETARY):
    return await world.do(remove_action_and_store, RemoveAction, by, action=action)


async def tick(world, meeting, *closed, by=SECRETARY, reopened=()):
    return await world.do(tick_actions_and_store, TickActions, by, meeting=meeting, closed=closed, reopened=reopened)


async def close(world, meeting):
    world.now += timedelta(hours=1)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    return Held(meeting, "", "", "", "")


async def list_tasks(world):
    return {duty.title: (duty.owners, duty.on.isoformat()) for duty in named(await owed(world), "action")}


async def read_message(world, meeting, person):
    (message,) = (message for message in await world.parcels("action-given") if message["to"] == person)
    brief = await world.ask(meeting_brief, MeetingQuery, person, meeting=meeting, reader=person, owed=True)
    return action_given(brief, message["data"], words())


async def read_log(world, person, **facts):
    return await world.ask(read_action_log, ActionsQuery, person, **facts)


async def find_confidential(world):
    (action,) = (row for row in await world.look(lambda tx: tx.actions(world.body)) if "solicitor" in row.words)
    return action


async def test_an_action_with_no_owner_is_minuted_as_typed_and_followed_up_by_the_secretary(world):
    meeting = await gathered(world)
    await add(world, meeting, "Ann and the Clerk to meet the bank", item=(await matters(world, meeting))[0].id)
    await add(world, meeting, "Chase the quote", due="2026-12-08", by=LEAD)
    assert await world.parcels("action-given") == []
    assert (await list_tasks(world))["Chase the quote"] == ((SECRETARY,), "2026-12-08")
    assert "Ann and the Clerk to meet the bank.\n" in await text(world, await close(world, meeting), SECRETARY)


async def test_no_one_is_told_of_an_action_that_they_typed_themselves(world):
    meeting = await gathered(world)
    own, chairs = await add(world, meeting, owner=SECRETARY), await add(world, meeting, owner=LEAD)
    await change(world, own.action, "Book the big hall", owner=SECRETARY)
    await world.do(finish_action, FinishAction, SECRETARY, action=own.action)
    assert (own.is_owner_told, chairs.is_owner_told) == (False, True)
    assert [message["to"] for message in await world.parcels("action-given")] == [LEAD]


async def test_a_date_before_the_meeting_is_refused_and_one_that_has_passed_since_is_pointed_out(world):
    meeting = await gathered(world)
    world.now = datetime(2026, 12, 5, 9, 0, tzinfo=UTC)
    assert (await add(world, meeting, due="2026-12-02")).errors["due"].code == "due-before-meeting"
    added = [await add(world, meeting, due=f"2026-12-0{day}") for day in (3, 4, 5)]
    assert [answer.is_overdue for answer in added] == [True, True, False]
    assert (await change(world, added[2].action, due="2026-01-15")).errors["due"].code == "due-before-meeting"


async def test_messages_and_tasks_follow_a_reassignment_and_a_removal(either):
    meeting = await gathered(either)
    action = (await add(either, meeting, "Write to the bnak", owner=GP, due="2026-12-08")).action
    assert (await change(either, action, "Write to the bank", owner=NURSE, due="2026-12-09")).is_owner_told
    assert await list_tasks(either) == {"Write to the bank": ((NURSE,), "2026-12-09")}
    old, new = await read_message(either, meeting, GP), await read_message(either, meeting, NURSE)
    assert old.text.startswith("Action no longer yours: Write to the bank")
    assert ("action.done" in str(old.blocks), "action.done" in str(new.blocks)) == (False, True)
    refused(await either.do(finish_action, FinishAction, GP, action=action), "not-your-action")

    await change(either, action, "Write to the bank", owner=GP)
    assert (await read_message(either, meeting, GP)).text.startswith("New action for you")
    await remove(either, action)
    assert (await read_message(either, meeting, GP)).text.startswith("Action removed")
    assert (await list_tasks(either), (await read_log(either, SECRETARY)).total) == ({}, 0)
    refused(await either.do(finish_action, FinishAction, GP, action=action), "action-removed")


async def test_an_owner_can_undo_their_own_slip_and_nothing_more(world):
    held = await hold_meeting(world)
    refused(await change(world, held.action, by=NURSE), "not-action-keeper")
    refused(await remove(world, held.action, by=NURSE), "not-action-keeper")
    await world.do(finish_action, FinishAction, NURSE, action=held.action)
    refused(await world.do(reopen_action_and_store, ReopenAction, DENTIST, action=held.action), "not-action-keeper")
    await world.do(reopen_action_and_store, ReopenAction, NURSE, action=held.action)
    assert "Book the hall (Flu clinics)" in await list_tasks(world)

    following = await begin_next_meeting(world)
    refused(await tick(world, following, held.action, by=NURSE), "not-running-it")
    await tick(world, following, held.action)
    refused(await world.do(reopen_action_and_store, ReopenAction, NURSE, action=held.action), "not-action-keeper")
    await world.do(reopen_action_and_store, ReopenAction, SECRETARY, action=held.action)
    assert "Book the hall (Flu clinics)" in await list_tasks(world)


async def test_a_sent_draft_follows_a_correction_and_lists_it(world):
    held = await hold_meeting(world, confidential=False)
    await send(world, held)
    assert not (await change(world, held.action, owner=NURSE, due="2026-12-05")).is_draft_corrected
    assert (await change(world, held.action, "Book the library", owner=GP)).is_draft_corrected
    assert (await add(world, held.meeting, "Order the cake", item=held.open_item)).is_draft_corrected
    minutes = await text(world, held, DENTIST)
    assert all(part in minutes for part in ("Book the library", "Order the cake", "was changed.", "26/3 was added."))
    assert "Book the hall" not in minutes
    assert DENTIST in {message["to"] for message in await world.parcels("minutes-redrafted")}


async def test_a_draft_stops_following_the_log_when_a_later_meeting_starts(world):
    held = await hold_meeting(world)
    await send(world, held)
    assert (await change(world, held.action, "Book the big hall", owner=NURSE)).is_draft_corrected
    asking = (is_draft_left_alone, ItemQuery, SECRETARY)
    assert not await world.ask(*asking, about=held.action)
    before = await read_every_edition(world, held)
    await begin_next_meeting(world)
    assert await world.ask(*asking, about=held.action)
    assert not (await change(world, held.action, "Book the pavilion", owner=GP, due="2027-03-31")).is_draft_corrected
    assert not (await remove(world, (await find_confidential(world)).id)).is_draft_corrected
    assert await read_every_edition(world, held) == before
    assert [line.action.words for line in (await read_log(world, LEAD)).lines] == ["Book the pavilion"]

    lines = [line for line in (await text(world, held, LEAD)).splitlines() if "ACTION" in line]
    added = await add(world, held.meeting, "Order the ckae", item=held.open_item)
    assert added.is_draft_corrected
    assert (await change(world, added.action, "Order the cake")).is_draft_corrected
    redrafted = await text(world, held, LEAD)
    assert ["Book the big hall" in line and line in redrafted for line in lines] == [True]
    assert ("Order the cake" in redrafted, "pavilion" in redrafted, "solicitor" in redrafted) == (True, False, False)
    assert "Ring the solicitor" in await text(world, held, LEAD, part_two=True)


async def test_approved_minutes_never_change(world):
    held = await hold_meeting(world)
    await send(world, held)
    following = await approve(world, held)
    before = await read_every_edition(world, held)
    results = [
        await change(world, held.action, "Book the library", owner=GP),
        await add(world, held.meeting, "Order the cake", item=held.open_item),
        await tick(world, following, held.action),
        await remove(world, (await find_confidential(world)).id),
    ]
    assert not any(result.is_draft_corrected for result in results)
    assert await read_every_edition(world, held) == before
    assert await world.look(lambda tx: tx.corrections(held.meeting)) == ()


@pytest.mark.parametrize(("is_sent", "number"), [(False, "26/1"), (True, "26/2")])
async def test_a_removed_action_keeps_its_number_only_if_members_may_have_seen_it(world, is_sent, number):
    meeting = await gathered(world)
    first = (await add(world, meeting, "A slip")).action
    world.now += timedelta(minutes=1)
    second = (await add(world, meeting)).action
    held = await close(world, meeting)
    if is_sent:
        await send(world, held)
    await remove(world, first)
    if not is_sent:
        await send(world, held)
    assert (await look(world, meeting, LEAD)).minuted.action_numbers[second] == number
    assert "A slip" not in await text(world, held, LEAD)


async def test_a_ticked_action_is_minuted_as_closed_at_that_meeting_even_if_it_is_ticked_afterwards(world):
    held = await hold_meeting(world, confidential=False)
    other = (await find_confidential(world)).id
    await send(world, held)
    following = await begin_next_meeting(world)
    assert not (await tick(world, following, held.action)).is_draft_corrected
    later = await close(world, following)
    assert (await text(world, later, LEAD)).count("Closed at this meeting") == 1
    assert list(await list_tasks(world)) == ["Ring the solicitor (Contract dispute)"]

    await send(world, later)
    world.now += timedelta(days=2)
    assert (await tick(world, following, other, held.action)).is_draft_corrected
    assert (await text(world, later, LEAD)).count("Closed at this meeting") == 2
    await tick(world, following, reopened=(held.action,))
    assert (await text(world, later, LEAD)).count("Closed at this meeting") == 1
    assert list(await list_tasks(world)) == ["Book the hall (Flu clinics)"]
    assert "Closed at" not in await text(world, held, LEAD)
    assert await world.look(lambda tx: tx.corrections(held.meeting)) == ()


async def test_a_meeting_cannot_close_its_own_actions_or_a_later_meetings(world):
    held = await hold_meeting(world, confidential=False)
    await add(world, await begin_next_meeting(world), "A later one", due="2026-12-12")
    assert (await world.ask(read_arising, MeetingQuery, SECRETARY, meeting=held.meeting)).actions == ()
    await tick(world, held.meeting, *(row.id for row in await world.look(lambda tx: tx.actions(world.body))))
    assert len(await list_tasks(world)) == 3


async def test_a_confidential_action_can_be_read_from_its_owners_tasks_only(world):
    await hold_meeting(world)
    (duty,) = (duty for duty in named(await owed(world), "action") if duty.confidential_item)
    button = render_row_button(duty, words())
    assert (button["action_id"], button["text"]["text"]) == ("task.open", "Read in confidence")
    assert "solicitor" not in f"{duty}{button}"
    task = await world.ask(find_task, TaskQuery, NURSE, body=world.body, key=duty.key)
    shown = str(render_task(task.line, words()))
    assert ("Ring the solicitor" in shown, "action.done" in shown) == (True, True)
    assert await world.ask(find_task, TaskQuery, GP, body=world.body, key=duty.key) is None


async def test_a_confidential_action_stays_confidential_without_an_owner(world):
    held = await hold_meeting(world)
    secret = await find_confidential(world)
    await send(world, held)
    await change(world, secret.id, "Ring the solicitor again")
    assert [line.action.id for line in (await read_log(world, GP)).lines] == [held.action]
    following = await begin_next_meeting(world)
    arising = await world.ask(read_arising, MeetingQuery, SECRETARY, meeting=following)
    assert [[row.id for row in rows] for rows in (arising.public, arising.actions)] == [
        [held.action],
        [held.action, secret.id],
    ]
    await tick(world, following, secret.id)
    later = await close(world, following)
    for meeting in (held, later):
        whole = await look(world, meeting.meeting, SECRETARY)
        public = await world.look(lambda tx, whole=whole: told_to(tx, whole, ""))
        assert [action.id for action in (*public.actions, *public.minuted.earlier)] == [held.action]
        assert "solicitor again" in await text(world, meeting, SECRETARY, part_two=True)
        assert "solicitor" not in await text(world, meeting, GP, part_two=True)
        query = {"document": Document.MINUTES, "about": meeting.meeting, "owed": True, "readers": Readers.MEMBERS}
        assert "solicitor" not in said_in(drawn(await world.ask(document, DocumentQuery, "", **query), words()))


async def test_every_version_of_an_action_can_be_erased_and_the_record_still_verifies(world, tmp_path):
    held = await hold_meeting(world)
    await send(world, held)
    for task in ("Write to Quillfeather", "Ring Quillfeather"):
        await change(world, held.action, task, owner=GP)
    await tick(world, await begin_next_meeting(world), held.action)
    await remove(world, held.action)
    assert "quillfeather" in str(await read_columns(world.store, TEAM))
    facts = {"words": "Quillfeather", "person": "", "reason": "Asked", "instead": "[x]"}
    await world.do(erase, Erase, SECRETARY, body=world.body, **facts)
    assert "quillfeather" not in str(await read_columns(world.store, TEAM))
    assert (await world.look(lambda tx: tx.compare_with_log())).problems == ()
    assert verify(await world.ask(export, Export, body="cluster", folder=tmp_path), (), None, (), io.StringIO()) == 0


async def test_minutes_with_200_long_actions_have_them_all_and_still_open_in_slack(world):
    meeting = await gathered(world)
    item = (await matters(world, meeting))[0].id
    for number in range(200):
        await add(world, meeting, f"Task {number:03} ".ljust(500, "ŵ"), item=item)
    assert (await add(world, meeting, "ŵ" * 501)).errors.keys() == {"words"}
    minutes = await text(world, await close(world, meeting), SECRETARY)
    assert minutes.count("ŵ" * 491) == 400  # Each is under its item, and in the table.
    assert len(minutes_views.minutes(await look(world, meeting, SECRETARY), words())["blocks"]) <= BLOCKS_IN_MODAL


async def test_an_action_names_its_item_in_its_message_its_task_and_the_log(world):
    held = await hold_meeting(world, confidential=False)
    await add(world, held.meeting, "Get three quotes", owner=DENTIST, item=held.open_item)
    assert "Get three quotes (Flu clinics)" in (await read_message(world, held.meeting, DENTIST)).text
    assert "Book the hall (Flu clinics)" in await list_tasks(world)
    log = await read_log(world, DENTIST)
    assert {line.action.words: line.item.title for line in log.lines}["Get three quotes"] == "Flu clinics"
