"""At a meeting no vote is opened before declarations of interest were asked for: clause 3.2.7, and P4(d)."""

from datetime import timedelta

import pytest

from bot.services.agenda.declarations import DeclareNothing, declare_nothing
from bot.services.bodies.appointments import EndAppointment, end_appointment
from bot.services.briefs.meeting import meeting_brief
from bot.services.checks.fields import FieldErrors
from bot.services.console.notes import SaveNotes, save_notes
from bot.services.meetings.running import SettleItem, settle_item
from bot.services.participants.meeting_facts import MeetingQuery
from storage.facts import ItemKind, ItemState
from tests.support.services.meeting_world import HELD, LEAD, SEVEN, called, gathered, look, matters, put
from tests.support.services.world import PEOPLE

THERE = ("lead", *SEVEN)


async def declarations(world, meeting):
    (item,) = [one.item for one in (await look(world, meeting)).items if one.item.kind is ItemKind.DECLARATIONS]
    return item


async def test_a_vote_is_not_opened_before_and_the_clause_and_the_way_out_stand_at_the_field(either):
    meeting = await gathered(either)
    answer = await put(either, meeting, declared="")
    assert isinstance(answer, FieldErrors)
    finding = answer.errors["declared"]
    assert (finding.code, finding.clause, finding.facts["count"]) == ("declarations-unasked", "3.2.7", len(THERE))
    assert await either.look(lambda tx: tx.decisions(body=either.body)) == ()


async def test_it_is_opened_once_the_item_was_dealt_with(world):
    meeting = await gathered(world)
    item = await declarations(world, meeting)
    await world.do(settle_item, SettleItem, LEAD, item=item.id, outcome=ItemState.DONE, note="Nothing")
    assert (await put(world, meeting, declared="")).ref


async def test_it_is_opened_once_everybody_there_has_answered_whoever_is_away(world):
    meeting = await gathered(world)
    for seat in THERE[:-1]:
        await world.do(declare_nothing, DeclareNothing, PEOPLE[seat], meeting=meeting)
    assert (await look(world, meeting)).around.undeclared == (THERE[-1],)
    assert (await put(world, meeting, declared="")).errors["declared"].facts["count"] == 1
    await world.do(declare_nothing, DeclareNothing, PEOPLE[THERE[-1]], meeting=meeting)
    assert (await put(world, meeting, declared="")).ref


async def test_whoever_runs_the_meeting_may_say_how_they_were_asked_for_and_that_settles_the_item(either):
    meeting = await gathered(either)
    assert (await put(either, meeting, declared="Aloud, at the start; nobody has any.")).ref
    item = await declarations(either, meeting)
    assert (item.state, item.note) == (ItemState.DONE, "Aloud, at the start; nobody has any.")
    assert "slack:agenda:item-settled" in await either.events()
    assert (await look(either, meeting)).around.undeclared == ()


@pytest.mark.parametrize("said", [" \u200b", "x" * 501])
async def test_an_empty_word_or_too_long_a_one_says_nothing(world, said):
    meeting = await gathered(world)
    answer = await put(world, meeting, declared=said)
    assert answer.errors["declared"].code in {"declarations-unasked", "note-too-long"}
    assert (await declarations(world, meeting)).state is ItemState.ACCEPTED


async def test_a_form_with_another_mistake_settles_nothing(world):
    meeting = await gathered(world)
    answer = await put(world, meeting, text="", declared="Asked.")
    assert "text" in answer.errors
    assert (await declarations(world, meeting)).state is ItemState.ACCEPTED
    assert len(await matters(world, meeting)) == 2


async def test_a_former_member_is_not_asked_to_declare_for_a_meeting_that_was_never_run(world):
    meeting = await called(world)
    world.now = HELD + timedelta(days=5)
    assert (await look(world, meeting, PEOPLE["gp"])).around.mine == ("gp",)
    await world.do(end_appointment, EndAppointment, LEAD, body=world.body, place="seat:gp", agreed="Resigned")
    seen = await world.ask(
        meeting_brief, MeetingQuery, PEOPLE["gp"], meeting=meeting, reader=PEOPLE["gp"], channel="C0CLUSTER"
    )
    assert seen.around.mine == ()


async def test_an_earlier_forms_answer_is_added_to_the_saved_note_only_if_it_fits(world):
    meeting, note = await gathered(world), "x" * 19_988
    await world.do(save_notes, SaveNotes, LEAD, item=(await declarations(world, meeting)).id, shown="", typed=note)
    assert (await put(world, meeting, declared="Asked aloud.")).errors["declared"].code == "note-too-long"
    assert (await put(world, meeting, declared="Asked aloud")).ref
    assert (await declarations(world, meeting)).note == f"{note}\nAsked aloud"
