"""If the person who closes a meeting can't read an item, someone who can read it gives its outcome."""

from datetime import timedelta

import pytest

from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Ruling
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.conflicts.declaring_and_ruling import DeclareOnItem, RuleOnItem, declare_on_item, rule_on_item
from bot.services.console.screen import read_early_closing
from bot.services.corrections.reopening import ReopenMeeting, reopen_meeting
from bot.services.duties.lists import DutiesQuery, duties_of
from bot.services.duties.tasks import owed_by
from bot.services.meetings.chairing import Begin, Preside, begin, preside
from bot.services.meetings.running import (
    CloseMeeting,
    SettleItem,
    TakeItem,
    WriteUpAnswers,
    close_meeting,
    settle_item,
    take_item,
)
from bot.services.participants.kept_out import KeptOutChange
from bot.services.participants.meeting_facts import MeetingQuery
from bot.text import words
from bot.views.meetings.closing import closing
from bot.views.papers.stored_minutes import current_minutes
from storage.facts import ItemState, PresenceState
from tests.support.services.alternates import naming
from tests.support.services.bodies.boards import ANN, BOB, CAT, make_board
from tests.support.services.meeting_world import HELD, LEAD, attended, called, gathered, here, look, matters
from tests.support.services.secrecy.months import WHY, accepted, do
from tests.support.services.world import COLLEAGUE, PEOPLE, SECRETARY, Query

GP, NO_OUTCOME = PEOPLE["gp"], "No outcome was recorded"


async def hide(world, meeting):
    """Make the last item confidential, and return its ID."""
    item = (await matters(world, meeting))[-1].id
    await do(world, keep_confidential, KeepConfidential, SECRETARY, item=item, reason=WHY)
    return item


async def rule_out(world, item, person=LEAD, ruling=Ruling.WITHDRAW):
    declared = await do(world, declare_on_item, DeclareOnItem, person, item=item, kind="personal", nature="Me")
    await do(world, rule_on_item, RuleOnItem, declared.asked, conflict=declared.conflict, ruling=ruling)


async def start_without_secretary(world):
    """Start a meeting of a school's board, which has a Vice Chair."""
    await make_board(world, "school")
    meeting = await called(world, by=SECRETARY, kind="ordinary")
    accepted(await here(world, meeting, SECRETARY, PresenceState.APOLOGIES))
    world.now = HELD
    await do(world, begin, Begin, ANN, meeting=meeting)
    await attended(world, meeting, ("vice-chair", "governor-1", "governor-2", "governor-3"))
    return meeting


async def close(world, meeting, by=LEAD, *, is_live=False):
    answers = {"write_up": WriteUpAnswers(is_item_by_item=is_live), "taken": is_live}
    return await world.do(close_meeting, CloseMeeting, by, meeting=meeting, confirmed=True, **answers)


def list_awaited(result):
    assert isinstance(result, Refusal), result
    assert result.finding.code == "write-up-awaited"
    return list(result.finding.facts["people"])


async def list_tasks(world):
    tasks = await world.look(lambda tx: owed_by(tx, tx.body(world.body), world.now, world.now + timedelta(days=30)))
    return [(task.owners, task.act) for task in tasks if task.name == "write-up-item"]


async def read_minutes(world, meeting, reader=GP):
    return repr(current_minutes(await look(world, meeting, reader), words()))


async def get_state(world, item):
    return await world.look(lambda tx: tx.item(item).state)


@pytest.mark.parametrize(("ruling", "is_live"), [(Ruling.WITHDRAW, True), (Ruling.SEND_ALTERNATE, False)])
async def test_a_chair_who_must_withdraw_waits_for_the_secretary(world, ruling, is_live):
    meeting = await gathered(world)
    item = await hide(world, meeting)
    await rule_out(world, item, ruling=ruling)
    world.now += timedelta(days=0 if is_live else 3)
    assert list_awaited(await close(world, meeting, is_live=is_live)) == [SECRETARY]
    assert [message["to"] for message in await world.parcels("hidden-item-request")] == [SECRETARY]
    assert (
        await world.do(settle_item, SettleItem, LEAD, item=item, outcome=ItemState.DONE)
    ).finding.code == "item-hidden"
    await do(world, settle_item, SettleItem, SECRETARY, item=item, outcome=ItemState.DEFERRED)
    accepted(await close(world, meeting, is_live=is_live))
    assert await get_state(world, item) is ItemState.DEFERRED
    minutes = await read_minutes(world, meeting)
    assert ("was listed for Part II" in minutes, "was taken in Part II" in minutes) == (True, False)


async def test_the_secretarys_notes_are_enough_even_on_the_item_that_was_left_open(world):
    meeting = await gathered(world)
    item = await hide(world, meeting)
    await rule_out(world, item)
    await do(world, take_item, TakeItem, SECRETARY, item=item)
    await world.do(lambda tx, _: tx.update_item(item, note="It was discussed."), Query, SECRETARY)
    assert list_awaited(await close(world, meeting, is_live=True)) == [SECRETARY]  # They are still discussing it.
    world.now += timedelta(days=3)
    answers = WriteUpAnswers(is_item_by_item=True)
    await do(world, close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True, write_up=answers)
    assert await get_state(world, item) is ItemState.DONE


@pytest.mark.parametrize("ruled_out", [LEAD, COLLEAGUE], ids=["the Chair", "her deputy"])
async def test_the_chairs_deputy_waits_if_either_must_withdraw(world, ruled_out):
    meeting = await called(world)
    item = await hide(world, meeting)
    accepted(await naming.answer(world, await naming.name(world, by="lead")))
    world.now = HELD
    await do(world, begin, Begin, SECRETARY, meeting=meeting)
    accepted(await here(world, meeting, COLLEAGUE))
    await do(world, preside, Preside, SECRETARY, meeting=meeting, seat="lead")
    await rule_out(world, item, ruled_out)
    assert list_awaited(await close(world, meeting, COLLEAGUE)) == [SECRETARY]


@pytest.mark.parametrize(("closer", "writer"), [(ANN, BOB), (BOB, ANN)], ids=["Chair", "Vice Chair"])
async def test_the_other_officer_is_asked_if_the_secretary_sent_apologies(world, closer, writer):
    meeting = await start_without_secretary(world)
    await do(world, preside, Preside, ANN, meeting=meeting, seat="chair" if closer == ANN else "vice-chair")
    item = await hide(world, meeting)
    await rule_out(world, item, closer)
    assert list_awaited(await close(world, meeting, closer)) == [writer]
    assert await list_tasks(world) == [((writer,), "meeting-run")]
    await do(world, settle_item, SettleItem, writer, item=item, outcome=ItemState.DEFERRED)
    assert await list_tasks(world) == []
    accepted(await close(world, meeting, closer))
    assert NO_OUTCOME not in await read_minutes(world, meeting, writer)


async def test_the_chairs_list_has_the_write_up_beside_her_other_tasks_for_the_meeting(world):
    meeting = await gathered(world)
    item, kept_out = (await matters(world, meeting))[-1].id, KeptOutChange(added=(SECRETARY,))
    await do(world, keep_confidential, KeepConfidential, LEAD, item=item, reason=WHY, kept_out=kept_out)
    assert list_awaited(await close(world, meeting, SECRETARY)) == [LEAD]
    world.now += timedelta(days=1)
    tasks = {line.owed.name for line in (await world.ask(duties_of, DutiesQuery, LEAD)).mine}
    assert {"write-up-item", "financial-log"} <= tasks


async def test_another_member_can_take_the_chair_if_the_secretary_never_answers(world):
    meeting = await gathered(world)
    await rule_out(world, await hide(world, meeting))
    assert list_awaited(await close(world, meeting)) == [SECRETARY]
    await do(world, preside, Preside, LEAD, meeting=meeting, seat="gp")
    accepted(await close(world, meeting, GP))


async def test_the_meeting_closes_with_no_outcome_if_no_one_can_record_it(world):
    meeting = await start_without_secretary(world)
    item = await hide(world, meeting)
    for other in (await look(world, meeting)).items:
        if other.item.id != item:
            await do(world, settle_item, SettleItem, ANN, item=other.item.id, outcome=ItemState.DONE)
    for officer in (BOB, ANN):
        await rule_out(world, item, officer)
    console = await world.ask(read_early_closing, MeetingQuery, ANN, meeting=meeting)
    form = repr(closing(console.meeting, words(), moving=console.moving, others=console.unfinished))
    assert "minuted with no outcome" in form
    assert "'taken'" not in form

    accepted(await close(world, meeting, ANN, is_live=True))
    assert NO_OUTCOME in await read_minutes(world, meeting, CAT)
    for reader in (CAT, ANN):
        assert "Not reached" not in await read_minutes(world, meeting, reader)
    assert await list_tasks(world) == [((SECRETARY,), "write-up-item")]
    await do(world, reopen_meeting, ReopenMeeting, SECRETARY, meeting=meeting, reason="One item is missing.")
    await do(world, settle_item, SettleItem, SECRETARY, item=item, outcome=ItemState.DONE)
    accepted(await close(world, meeting, ANN))
    assert NO_OUTCOME not in await read_minutes(world, meeting, CAT)
    assert await list_tasks(world) == []


async def test_a_ruling_after_the_close_changes_nothing_that_the_chair_entered(world):
    meeting = await gathered(world)
    await hide(world, meeting)
    accepted(await close(world, meeting))
    following = await world.look(lambda tx: next(later.id for later in tx.meetings(world.body) if later.held_at > HELD))
    (carried,) = (item for item in await matters(world, following) if item.confidential)
    await rule_out(world, carried.id)
    assert "Flu clinics" not in await read_minutes(world, meeting, LEAD)
    assert NO_OUTCOME not in await read_minutes(world, meeting)
    assert await list_tasks(world) == []
