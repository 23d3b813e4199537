"""PMG 5.2: if a member lacks authority, "the item shall be deferred to the next meeting and approvals sought"."""

from datetime import timedelta

import pytest

from bot.services.console.commands import OpenItem, undo_deferral
from bot.services.duties.marking_done import SayDutyDone, say_duty_done
from bot.services.duties.tasks import owed_by
from bot.services.meetings.attendance import NoteActing, note_acting
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, SettleItem, TakeItem, close_meeting, settle_item, take_item
from bot.services.minutes.corrections import Correct, correct
from bot.text import words
from bot.views.emails import write_text
from storage.facts import ItemState
from storage.facts.record_corrections import ItemChange
from tests.services.meetings.helpers.meeting_others import CHIEF, COUNCIL, FINANCE, not_agreed, partners
from tests.support.services.conflicts.item_conflicts import declare, rule
from tests.support.services.corrections import correcting
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import HELD, add, gathered, here, look, matters
from tests.support.services.past_meeting_world import read_minutes
from tests.support.services.world import MEETING, PEOPLE, SECRETARY

CCG, COUNCILS = "ccg-chief-finance-officer", "council-chief-executive"
TITLE, REASON = "Home care overspend", "did not have authority to decide"


async def reach_item(world, present=(COUNCIL, FINANCE), **facts):
    meeting, following = await partners(world)
    item = (await add(world, meeting, CHIEF, title=TITLE, **facts)).item
    world.now = HELD
    await world.do(begin, Begin, CHIEF, meeting=meeting)
    for person in present:
        await here(world, meeting, person)
    await world.do(take_item, TakeItem, CHIEF, item=item)
    return meeting, item, following


async def defer(world, item, seat=CCG, by=SECRETARY, **more):
    facts = {"item": item, "outcome": ItemState.DEFERRED, "lacks_authority": seat, **more}
    return await world.do(settle_item, SettleItem, by, **facts)


async def close(world, meeting):
    assert (await world.do(close_meeting, CloseMeeting, CHIEF, meeting=meeting)).meeting


async def list_tasks(world):
    tasks = await world.look(lambda tx: owed_by(tx, tx.body(world.body), world.now, world.now + timedelta(days=60)))
    return [task for task in tasks if task.name == "approval"]


async def list_nameable(world, meeting):
    return [dict(entry.nameable) for entry in (await look(world, meeting, SECRETARY)).items if entry.nameable]


async def test_the_item_returns_and_the_member_is_to_seek_approval(either):
    meeting, item, following = await reach_item(either)
    assert await list_nameable(either, meeting) == [{CCG: FINANCE, COUNCILS: COUNCIL}]
    await defer(either, item)
    await close(either, meeting)
    (task,) = await list_tasks(either)
    assert (task.owners, task.clause, task.title) == ((FINANCE,), "5.2", TITLE)
    assert TITLE in [entry.item.title for entry in (await look(either, following)).items]
    minutes = await read_minutes(either, meeting)
    assert REASON in minutes
    assert "This was recorded by" in minutes
    await either.do(say_duty_done, SayDutyDone, FINANCE, body=either.body, duty=task.key)
    assert await list_tasks(either) == []


async def test_the_member_objects_and_a_correction_removes_the_name(world):
    meeting, item, _ = await reach_item(world)
    inbox = Inbox(world, "authority-recorded")
    await defer(world, item)
    assert await inbox.texts(FINANCE) == []
    await close(world, meeting)
    (text,) = await inbox.texts(FINANCE)
    assert (TITLE in text, SECRETARY in text) == (True, True)
    assert await inbox.actions(FINANCE) == ["minutes.correct"]
    assert (await world.do(correct, Correct, FINANCE, meeting=meeting, words="I had authority.")).meeting
    assert not await correcting.correct(world, meeting, ItemChange(item=item, state=ItemState.DEFERRED))
    minutes = await read_minutes(world, meeting)
    assert (REASON in minutes, "DEFERRED" in minutes, await list_tasks(world)) == (False, True, [])
    assert "no longer recorded" in (await inbox.texts(FINANCE))[-1]


@pytest.mark.parametrize("way", ["undo", "finish", "clear"])
async def test_a_slip_leaves_nothing_behind(world, way):
    meeting, item, _ = await reach_item(world)
    await defer(world, item)
    if way == "undo":
        await world.do(undo_deferral, OpenItem, SECRETARY, item=item)
        await defer(world, item, None)
    else:
        await defer(world, item, None, outcome=ItemState.DONE) if way == "finish" else await defer(world, item, "")
    await close(world, meeting)
    assert (await list_tasks(world), await world.parcels("authority-recorded")) == ([], [])
    assert REASON not in await read_minutes(world, meeting)


async def test_saving_a_note_keeps_the_name_and_no_one_is_told_of_their_own_entry(world):
    meeting, item, _ = await reach_item(world)
    await defer(world, item, COUNCILS, by=COUNCIL)
    await defer(world, item, None, note="Cabinet meets in May.")
    await close(world, meeting)
    assert [task.owners for task in await list_tasks(world)] == [(COUNCIL,)]
    assert await world.parcels("authority-recorded") == []


async def test_a_deputy_is_named_and_told_and_the_member_seeks_approval(world):
    meeting, item, _ = await reach_item(world, present=(COUNCIL,))
    await world.do(note_acting, NoteActing, CHIEF, meeting=meeting, seat=CCG, person=PEOPLE["gp"])
    await defer(world, item)
    await close(world, meeting)
    inbox = Inbox(world, "authority-recorded")
    assert {message["to"] for message in await world.parcels("authority-recorded")} == {PEOPLE["gp"], FINANCE}
    ((to_deputy,), (to_member,)) = await inbox.texts(PEOPLE["gp"]), await inbox.texts(FINANCE)
    assert "recorded that you need your organisation’s approval" in to_deputy
    assert "recorded that your deputy could not agree" in to_member
    assert [task.owners for task in await list_tasks(world)] == [(FINANCE,)]


async def test_only_someone_who_could_vote_on_it_can_be_named(world):
    meeting, item, _ = await reach_item(world, present=(COUNCIL,))
    await rule(world, await declare(world, item, COUNCIL), who=CHIEF)
    assert await list_nameable(world, meeting) == []
    for seat in (CCG, COUNCILS, "chief-operating-officer", "unknown"):
        assert (await defer(world, item, seat)).errors["lacks-authority"].code == "authority-not-nameable"


async def test_it_goes_to_the_next_meeting_and_no_other(world):
    _, item, _ = await reach_item(world)
    assert (await defer(world, item, until="2099-01-01")).errors["until"].clause == "5.2"
    assert (await defer(world, item, outcome=ItemState.DONE)).errors["lacks-authority"].code == "authority-defers"


async def test_no_one_can_be_named_after_a_vote(world):
    meeting, _ = await partners(world)
    item = (await add(world, meeting, CHIEF, title=TITLE)).item
    await not_agreed(world, meeting, item, HELD)
    assert (await defer(world, item)).errors["lacks-authority"].code == "authority-not-nameable"


async def test_no_one_can_be_named_without_such_a_clause(world):
    meeting = await gathered(world)
    item = (await matters(world, meeting))[0].id
    assert (await defer(world, item, "gp")).errors["lacks-authority"].code == "authority-not-nameable"


async def test_the_task_ends_with_the_next_vote_which_is_the_first_attempt(world):
    meeting, item, following = await reach_item(world)
    await defer(world, item)
    await close(world, meeting)
    again = next(entry.item.id for entry in (await look(world, following)).items if entry.item.title == TITLE)
    assert (await not_agreed(world, following, again, MEETING)).result == "referred"
    assert await list_tasks(world) == []


async def test_a_confidential_title_is_in_neither_the_message_nor_the_task(world):
    meeting, item, _ = await reach_item(world, confidential="Commercial")
    inbox = Inbox(world, "authority-recorded")
    await defer(world, item)
    await close(world, meeting)
    ((message,), (task,)) = await inbox.messages(FINANCE), await list_tasks(world)
    assert TITLE not in f"{message.text} {message.blocks} {task}"
    (queued,) = await world.parcels("authority-recorded")
    email = write_text("authority-recorded", await look(world, meeting, FINANCE), queued["data"], words())
    assert email.startswith("Deferred for authority")
    assert TITLE not in email
    assert REASON not in (await read_minutes(world, meeting)).partition(TITLE)[0]
