"""A ratification that one correction leaves without a quorum is counted again by the next."""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Ruling
from bot.services.agenda.automatic_items import update_agendas
from bot.services.briefs.meeting import meeting_brief
from bot.services.checks.visibility import redact
from bot.services.console.commands import OpenItem, undo_deferral
from bot.services.corrections.confirming import DropCorrection, drop_correction
from bot.services.corrections.options import list_business
from bot.services.meetings.running import SettleItem, TakeItem, settle_item, take_item
from bot.services.participants.meeting_facts import MeetingQuery
from bot.services.participants.meeting_roles import load_meeting
from bot.text import words
from bot.views.console.parts import Entered
from bot.views.console.steps import render_noting
from bot.views.meetings.items import item_stands
from bot.views.papers.minute_summaries import in_short
from bot.views.votes.explanation import explanation
from storage.facts import ItemKind, ItemState
from storage.facts.record_corrections import HowDecided, InterestChange, ResultChange
from tests.services.decisions.helpers.following_up import show
from tests.services.meetings.helpers.everybody_heard import sits
from tests.services.meetings.helpers.one_line_each import finish, open_form, read_minutes
from tests.services.meetings.helpers.ratification_interests import records
from tests.services.meetings.helpers.ratification_roll import carry, convene
from tests.services.meetings.helpers.record_outcome import AFTER
from tests.services.meetings.helpers.unconfirmed_deputies import close
from tests.support.services import past_meeting_world as past
from tests.support.services.corrections.correcting import LEAD, confirm, correct, draft, never_there, read, was_there
from tests.support.services.meeting_world import attended, called
from tests.support.services.meetings.following import prompted
from tests.support.services.meetings.past_meetings import carry_vote, record_ratification
from tests.support.services.meetings.proxy_world import write
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import MEETING, PEOPLE, SEATS
from tests.support.services.write_up_world import audit, enter_motion, finish_meeting, get_result, start_write_up

WAITING, RATIFIED, REFUSED = ("carried", "ratification", "signature"), ("carried", "signature"), ("not-ratified",)
NOT_QUORATE = "The meeting was not quorate for this item, so its answer did not count"


async def apply(world, meeting, change):
    world.now += timedelta(minutes=5)
    if not accepted(await draft(world, meeting, change)).is_saved and await correct(world, meeting):
        accepted(await confirm(world, meeting))
    world.now += timedelta(minutes=5)


async def lose_quorum(world, **answer):
    """Six members, the quorum, answer a ratification. After the close, one is said never to have been there."""
    decision, meeting = await carry(world)
    await convene(world, meeting, 6)
    accepted(await records(world, decision, **answer))
    await close(world, meeting)
    await apply(world, meeting, never_there("gp"))
    assert await get_result(world, decision) == WAITING
    return meeting, decision


@pytest.mark.parametrize(("ratified", "result"), [(True, RATIFIED), (False, REFUSED)])
async def test_the_answer_comes_back_with_its_quorum_once_that_is_confirmed(world, tmp_path, ratified, result):
    meeting, decision = await lose_quorum(world, ratified=ratified, note="After some debate.")
    assert await correct(world, meeting, was_there("gp"))
    assert await get_result(world, decision) != result
    accepted(await confirm(world, meeting))
    assert await get_result(world, decision) == result
    assert (await world.look(lambda tx: tx.ratification(decision))).note == "After some debate."
    assert await audit(world, tmp_path) == ""


async def read_record(world, meeting):
    """Return the minutes, the summary and the items as the meeting's card lists them."""
    brief = await world.ask(meeting_brief, MeetingQuery, LEAD, meeting=meeting)
    card = [item_stands(item, brief, words()) for item in brief.items]
    return "\n".join([await read_minutes(world, meeting), str(in_short(brief, words())), *card])


@pytest.mark.parametrize("ratified", [True, False])
async def test_the_minutes_give_the_lost_quorum_and_do_not_say_that_the_meeting_deferred_it(world, ratified):
    meeting, _ = await lose_quorum(world, ratified=ratified)
    record = await read_record(world, meeting)
    for text in (NOT_QUORATE, "No decision:", "– no decision"):
        assert text in record
    assert "deferred" not in record.lower()


async def test_a_reader_who_may_not_see_the_item_is_not_told_that_it_was_deferred(world):
    meeting, decision = await lose_quorum(world)
    brief = await world.ask(meeting_brief, MeetingQuery, LEAD, meeting=meeting)
    (item,) = (item for item in brief.items if item.item.decision == decision)
    assert item_stands(redact(item), brief, words()).endswith("– no decision")


@pytest.mark.parametrize("is_undecided", [False, True])
async def test_an_answer_corrected_to_not_reached_is_minuted_as_not_reached(world, tmp_path, is_undecided):
    meeting, decision = await lose_quorum(world)
    if not is_undecided:
        await apply(world, meeting, was_there("gp"))
    await apply(world, meeting, ResultChange(decision=decision, how=HowDecided.NOT_PUT))
    record = await read_record(world, meeting)
    assert "Not reached at this meeting." in record
    assert NOT_QUORATE not in record
    assert "deferred" not in record.lower()
    later = await called(world, date="2027-01-14")
    assert decision in {item.decision for item in await world.look(lambda tx: tx.items(later))}
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("start", ["answered", "open", "undecided", "not-reached"])
async def test_a_ratification_can_be_corrected_to_deferred_and_back(world, tmp_path, start):
    meeting, decision = await (lose_quorum_while_open if start == "open" else lose_quorum)(world)
    if start in ("answered", "open"):
        await apply(world, meeting, was_there("gp"))
    elif start == "not-reached":
        await apply(world, meeting, ResultChange(decision=decision, how=HowDecided.NOT_PUT))
    deferred = ResultChange(decision=decision, how=HowDecided.DEFERRED)
    await apply(world, meeting, deferred)
    if start == "open":
        await close(world, meeting)
    await apply(world, meeting, was_there(SEATS[8]))
    record = await read_record(world, meeting)
    assert "DEFERRED to the next meeting." in record
    assert NOT_QUORATE not in record
    assert await get_result(world, decision) == WAITING
    assert (await draft(world, meeting, deferred)).errors["how"].code == "correction-unchanged"
    later = await called(world, date="2027-01-14")
    assert decision in {item.decision for item in await world.look(lambda tx: tx.items(later))}
    await apply(world, meeting, ResultChange(decision=decision, how=HowDecided.NOT_PUT))
    assert "deferred" not in (await read_record(world, meeting)).lower()
    await apply(world, meeting, ResultChange(decision=decision, how=HowDecided.AGREED))
    assert await get_result(world, decision) == RATIFIED
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("is_refused", [False, True])
@pytest.mark.parametrize(
    ("how", "ending"),
    [(HowDecided.NOT_PUT, "Not reached at this meeting."), (HowDecided.DEFERRED, "DEFERRED to the next meeting.")],
)
async def test_an_entry_that_was_never_confirmed_can_be_corrected_to_no_answer(world, how, ending, is_refused):
    await past.set_up(world)
    decision = await carry_vote(world)
    meeting = await past.write_up(world, SEATS[:6])
    accepted(await record_ratification(world, decision))
    await finish_meeting(world, meeting)
    if is_refused:
        accepted(await past.answer(world, "lead", *await past.list_entry_ids(world, meeting), is_correct=False))
    before = (await read_minutes(world, meeting)).count(ending)
    await apply(world, meeting, ResultChange(decision=decision, how=how))
    assert (await read_minutes(world, meeting)).count(ending) == before + 1


@pytest.mark.parametrize(("is_correct", "status"), [(True, "– ratified"), (False, "– no decision")])
async def test_the_card_does_not_call_an_unconfirmed_or_refused_entry_completed(world, is_correct, status):
    await past.set_up(world)
    decision = await carry_vote(world)
    meeting = await past.write_up(world, SEATS[:6])
    accepted(await record_ratification(world, decision))
    await finish_meeting(world, meeting)
    assert "– ratification to be confirmed" in await read_record(world, meeting)
    accepted(await past.answer(world, "lead", *await past.list_entry_ids(world, meeting), is_correct=is_correct))
    assert status in await read_record(world, meeting)


@pytest.mark.parametrize("how", [HowDecided.NOT_PUT, HowDecided.AGREED])
@pytest.mark.parametrize("is_ruled_out", [False, True])
async def test_a_ruled_out_chair_cannot_change_an_undecided_refusal_alone(world, tmp_path, how, is_ruled_out):
    meeting, decision = await lose_quorum(world, ratified=False)
    if is_ruled_out:
        (item,) = (item.id for item in await world.look(lambda tx: tx.items(meeting)) if item.decision == decision)
        interest = {"person": LEAD, "ruling": Ruling.WITHDRAW, "interest_kind": "personal", "nature": "Kin"}
        await apply(world, meeting, InterestChange(item=item, **interest))
    refusal = await world.look(lambda tx: tx.undecided_answer(decision, meeting))
    assert await correct(world, meeting, ResultChange(decision=decision, how=how), by=LEAD) is is_ruled_out
    if is_ruled_out:
        assert await world.look(lambda tx: tx.undecided_answer(decision, meeting)) == refusal
        accepted(await confirm(world, meeting, (await read(world, meeting)).waiting.confirmers[0]))
    assert await world.look(lambda tx: tx.undecided_answer(decision, meeting)) != refusal
    assert await get_result(world, decision) == WAITING
    assert await audit(world, tmp_path) == ""


async def test_a_real_deferral_survives_a_correction_to_the_attendance(world):
    decision, meeting = await carry(world)
    await convene(world, meeting, 7)
    (item,) = (item.id for item in await world.look(lambda tx: tx.items(meeting)) if item.decision == decision)
    accepted(await world.do(settle_item, SettleItem, LEAD, item=item, outcome=ItemState.DEFERRED))
    await close(world, meeting)
    await apply(world, meeting, never_there("gp"))
    assert "DEFERRED to the next meeting." in await read_minutes(world, meeting)


@pytest.mark.parametrize(("ratified", "how"), [(True, HowDecided.AGREED), (False, HowDecided.REFUSED)])
async def test_the_form_for_correcting_it_starts_on_the_answer_that_was_entered(world, ratified, how):
    meeting, _ = await lose_quorum(world, ratified=ratified)
    (business,) = await world.look(lambda tx: list_business(tx, load_meeting(tx, meeting, lock=False), LEAD))
    assert business.how is how


async def test_the_minutes_say_once_that_an_interest_cost_it_the_quorum(world):
    decision, meeting = await carry(world)
    await convene(world, meeting, 6)
    accepted(await records(world, decision))
    await close(world, meeting)
    (item,) = (item.id for item in await world.look(lambda tx: tx.items(meeting)) if item.decision == decision)
    interest = {"person": PEOPLE["dental"], "ruling": Ruling.WITHDRAW, "interest_kind": "personal", "nature": "Kin"}
    await apply(world, meeting, InterestChange(item=item, **interest))
    minutes = await read_minutes(world, meeting)
    assert "not quorate for this item, because of the interests declared (5 could take part, 6 required)" in minutes
    assert minutes.count("not quorate for this item") == 1


async def test_once_a_later_meeting_has_answered_the_minutes_keep_that_reason_while_it_is_true(world):
    meeting, decision = await lose_quorum(world)
    later = await sits(world, await called(world, date="2027-01-14"), at=MEETING + timedelta(days=35))
    accepted(await records(world, decision))
    assert await get_result(world, decision) == RATIFIED
    assert NOT_QUORATE in await read_minutes(world, meeting)
    await close(world, later)
    assert NOT_QUORATE not in await read_minutes(world, later)
    await apply(world, meeting, was_there("gp"))
    minutes = await read_minutes(world, meeting)
    assert "not quorate" not in minutes
    assert "The meeting’s answer did not settle it" in minutes


async def test_it_stays_undecided_until_enough_members_are_back(world, tmp_path):
    meeting, decision = await lose_quorum(world)
    for change in (never_there(SEATS[2]), was_there("gp")):
        await apply(world, meeting, change)
        assert await get_result(world, decision) == WAITING
    await apply(world, meeting, was_there(SEATS[8]))
    assert await get_result(world, decision) == RATIFIED
    vote = (await world.look(lambda tx: tx.ratification(decision))).vote
    assert set(vote.present) == {*SEATS[:2], *SEATS[3:6], SEATS[8]}
    assert await audit(world, tmp_path) == ""


async def test_an_answer_that_was_never_given_does_not_come_back(world, tmp_path):
    meeting, decision = await lose_quorum(world)
    await apply(world, meeting, ResultChange(decision=decision, how=HowDecided.NOT_PUT))
    await apply(world, meeting, was_there("gp"))
    assert await get_result(world, decision) == WAITING
    await apply(world, meeting, ResultChange(decision=decision, how=HowDecided.AGREED))
    assert await get_result(world, decision) == RATIFIED
    assert await audit(world, tmp_path) == ""


async def lose_quorum_while_open(world, **answer):
    decision, meeting = await carry(world)
    await convene(world, meeting, 6)
    world.now += timedelta(minutes=5)
    accepted(await records(world, decision, **answer))
    await apply(world, meeting, never_there("gp"))
    assert await get_result(world, decision) == WAITING
    return meeting, decision


@pytest.mark.parametrize("is_closed_first", [False, True])
@pytest.mark.parametrize(("ratified", "result"), [(True, RATIFIED), (False, REFUSED)])
async def test_an_answer_that_was_lost_during_the_meeting_comes_back(
    world, tmp_path, *, ratified, result, is_closed_first
):
    meeting, decision = await lose_quorum_while_open(world, ratified=ratified)
    if is_closed_first:
        await close(world, meeting)
    await apply(world, meeting, was_there("gp"))
    assert await get_result(world, decision) == result
    assert await past.list_agenda(world, meeting, ItemKind.RATIFICATION) == []
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("is_closed", [False, True])
@pytest.mark.parametrize("is_entered_again", [False, True])
async def test_the_item_stays_on_the_agenda_while_its_correction_waits(world, *, is_entered_again, is_closed):
    meeting, decision = await lose_quorum_while_open(world, ratified=False)
    again = [ResultChange(decision=decision, how=HowDecided.REFUSED)] if is_entered_again else []
    assert await correct(world, meeting, was_there("gp"), *again)

    def refresh_agendas(tx):
        update_agendas(tx, world.body)

    await write(world, refresh_agendas)
    if is_closed:
        await close(world, meeting)
    accepted(await confirm(world, meeting))
    assert await get_result(world, decision) == REFUSED


@pytest.mark.parametrize("is_confirmed", [False, True])
async def test_moving_past_the_item_while_its_correction_waits_only_defers_it(world, tmp_path, is_confirmed):
    meeting, decision = await lose_quorum_while_open(world)
    assert await correct(world, meeting, was_there("gp"))
    (item,) = (item.id for item in await world.look(lambda tx: tx.items(meeting)) if item.decision == decision)
    accepted(await world.do(take_item, TakeItem, LEAD, item=item))
    screen = render_noting(await open_form(world, meeting), Entered(), words())
    assert "A correction to the minutes is waiting" in str(screen.blocks)
    await finish(world, item)
    assert (await world.look(lambda tx: tx.item(item))).state is ItemState.DEFERRED
    if is_confirmed:
        accepted(await confirm(world, meeting))
    else:
        (waiting,) = (await read(world, meeting)).waiting.corrections
        accepted(await world.do(drop_correction, DropCorrection, LEAD, correction=waiting.id))
        await attended(world, meeting, SEATS[7:8])
        accepted(await world.do(undo_deferral, OpenItem, LEAD, item=item))
        accepted(await records(world, decision))
    assert await get_result(world, decision) == RATIFIED
    assert (await world.look(lambda tx: tx.item(item))).state is ItemState.DONE
    assert await audit(world, tmp_path) == ""


async def test_the_request_to_record_it_says_that_a_correction_is_waiting(world):
    meeting, _ = await lose_quorum_while_open(world)
    await prompted(world, AFTER)
    assert await correct(world, meeting, was_there("gp"))
    prompt, *_ = await world.parcels("ratification-prompt")
    assert "A correction to the minutes is waiting" in str((await show(world, prompt)).blocks)


async def test_a_vote_that_waits_for_a_correction_is_not_said_to_be_one_persons_entry(world):
    meeting, decision = await lose_quorum(world)
    assert await correct(world, meeting, was_there("gp"))
    screen = str(explanation(await world.brief(decision, LEAD), words()))
    assert "A correction to the minutes is to be confirmed" in screen
    assert "One person recorded" not in screen


async def test_one_persons_entry_is_said_to_be_so(world):
    meeting = await start_write_up(world, chair_confirms=True)
    decision = await enter_motion(world, meeting)
    assert "One person recorded" in str(explanation(await world.brief(decision, LEAD), words()))


async def test_closing_keeps_the_time_that_places_an_undecided_ratification_in_the_minutes(world):
    meeting, decision = await lose_quorum_while_open(world)
    await close(world, meeting)
    (item,) = (item for item in await world.look(lambda tx: tx.items(meeting)) if item.decision == decision)
    assert item.state is ItemState.DEFERRED
    assert timedelta(minutes=5) <= item.settled_at - MEETING < timedelta(minutes=6)


@pytest.mark.parametrize("is_closed", [False, True])
async def test_a_later_arrival_does_not_count_until_the_item_is_taken_again(world, is_closed):
    meeting, decision = await lose_quorum_while_open(world)
    await attended(world, meeting, SEATS[7:8])
    if is_closed:
        await close(world, meeting)
    (item,) = (item.id for item in await world.look(lambda tx: tx.items(meeting)) if item.decision == decision)
    await apply(world, meeting, was_there("gp", item))
    assert await get_result(world, decision) == WAITING
    if not is_closed:
        accepted(await records(world, decision, ratified=False))
        await apply(world, meeting, was_there("gp"))
        assert await get_result(world, decision) == REFUSED


async def test_an_answer_comes_back_to_be_confirmed_although_another_was_entered_and_refused(world):
    await past.set_up(world)
    decision = await carry_vote(world)
    meeting = await past.write_up(world, SEATS[:6])
    accepted(await record_ratification(world, decision))
    await apply(world, meeting, never_there("gp"))
    await attended(world, meeting, SEATS[7:8])
    accepted(await record_ratification(world, decision, ratified=False))
    accepted(await past.answer(world, "lead", (await past.list_entry_ids(world, meeting))[-1], is_correct=False))
    entries = await past.list_entry_ids(world, meeting)
    await apply(world, meeting, was_there("gp"))
    (entry,) = set(await past.list_entry_ids(world, meeting)).difference(entries)
    assert await get_result(world, decision) == ("carried", "ratification")
    accepted(await past.answer(world, "lead", entry))
    assert await get_result(world, decision) == ("carried",)


@pytest.mark.parametrize("was_confirmed", [True, False])
async def test_an_answer_that_was_never_confirmed_is_still_to_be_confirmed(world, tmp_path, was_confirmed):
    await past.set_up(world)
    decision = await carry_vote(world)
    meeting = await past.write_up(world, SEATS[:6])
    accepted(await record_ratification(world, decision))
    await finish_meeting(world, meeting)
    if was_confirmed:
        accepted(await past.answer(world, "lead", *await past.list_entry_ids(world, meeting)))
    for change in (never_there("gp"), was_there("gp")):
        await apply(world, meeting, change)
    if not was_confirmed:
        assert await get_result(world, decision) == ("carried", "ratification")
        accepted(await past.answer(world, "lead", (await past.list_entry_ids(world, meeting))[-1]))
    assert await get_result(world, decision) == ("carried",)
    assert await audit(world, tmp_path) == ""
