"""What members declare for a meeting that is asked to ratify weighs there as on any other matter."""

import pytest

from bot.rules.facts.record import Ruling
from bot.services.agenda.declarations import DeclareNothing, declare_nothing
from bot.services.checks.fields import FieldErrors
from bot.services.conflicts.subjects import DeclarationQuery
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.ratification import Ratified
from bot.services.meetings.running import CloseMeeting, SettleItem, close_meeting, settle_item
from storage.facts import ItemKind, ItemState
from tests.services.meetings.helpers.ratification_interests import item_of, records
from tests.support.services.conflicts.item_conflicts import declare, rule
from tests.support.services.meeting_world import LEAD, SEVEN, here
from tests.support.services.shown import list_declarable_items
from tests.support.services.world import MEETING, PEOPLE, refused

SIX = ("lead", *SEVEN[:5])


async def asked(world, seats=SEVEN):
    """An ordinary decision was carried remotely, and the next meeting is asked about it: the meeting and its item."""
    decision = await world.opened(decision_class="ordinary", amount="")
    await world.votes(decision, ("lead", *SEVEN))
    await world.close(decision)
    meeting = (await world.look(lambda tx: tx.meetings(world.body)))[0].id
    world.now = MEETING
    await world.do(begin, Begin, LEAD, meeting=meeting)
    await world.do(note_others, NoteOthers, LEAD, meeting=meeting, seats=dict.fromkeys(seats, "present"))
    return decision, meeting


async def test_a_conflict_can_be_declared_on_a_ratification_and_its_ruling_counts_there(either):
    decision, meeting = await asked(either, SIX[1:])
    (offered,) = await either.ask(list_declarable_items, DeclarationQuery, PEOPLE["dental"])
    assert (offered.item, offered.ratifies) == ((await item_of(either, meeting)).id, True)
    await rule(either, await declare(either, offered.item, "dental"))
    short = await records(either, decision)
    assert isinstance(short, FieldErrors)  # six are there, and one of them does not count
    assert short.errors["present"].facts["present"] == 5
    await here(either, meeting, "ahp")
    assert isinstance(await records(either, decision), Ratified)
    assert (await either.brief(decision)).ratification.vote.recused == ("dental",)


@pytest.mark.parametrize("over", [False, True], ids=["at the meeting", "after it"])
async def test_what_the_meeting_said_is_recorded_once_its_conflicts_are_ruled_on(world, over):
    decision, meeting = await asked(world)
    item = await item_of(world, meeting)
    declared = await declare(world, item.id, "dental")
    if over:
        await world.do(settle_item, SettleItem, LEAD, item=item.id, outcome=ItemState.DONE)
        await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    refused(await records(world, decision), "item-unruled", "3.2.7")
    await rule(world, declared, Ruling.TAKE_PART)
    assert isinstance(await records(world, decision), Ratified)
    assert (await world.brief(decision)).ratification.vote.recused == ()


async def test_nothing_is_ratified_before_declarations_were_asked_for(world):
    decision, meeting = await asked(world)
    missing = await records(world, decision, declared="")
    assert isinstance(missing, FieldErrors)
    assert missing.errors["declared"].code == "declarations-unasked"
    assert isinstance(await records(world, decision), Ratified)
    item = await item_of(world, meeting, ItemKind.DECLARATIONS)
    assert (item.state, item.note) == (ItemState.DONE, "Asked at the start.")


async def test_where_everybody_has_answered_nothing_more_is_asked(world):
    decision, meeting = await asked(world)
    for seat in ("lead", *SEVEN):
        await world.do(declare_nothing, DeclareNothing, PEOPLE[seat], meeting=meeting)
    assert isinstance(await records(world, decision, declared=""), Ratified)
