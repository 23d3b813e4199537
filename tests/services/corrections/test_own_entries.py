"""When a change to a tick or an interest is a slip, and what an open meeting does with it."""

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.rules.facts.record import Ruling
from bot.services.conflicts.declaring_and_ruling import DeclareOnItem, declare_on_item
from bot.services.corrections.drafts import CorrectTicks, correct_ticks, save_attendance
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.results.write_ups import MAX_HOLD
from bot.services.shared_writes.messages import list_held_receipts
from storage.facts import ItemConflict, PresenceState
from tests.services.conflicts.denying import hands
from tests.services.corrections.helpers.own_entries import SEAT, begin, record, remove
from tests.support.services.corrections.correcting import (
    LEAD,
    confirm,
    correct,
    draft,
    get_count,
    never_there,
    was_there,
)
from tests.support.services.meeting_world import close, here, put
from tests.support.services.meetings.proxy_world import OTHERS, agree, count_hands, plan, start
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SECRETARY
from tests.support.services.write_up_world import audit, finish_meeting


async def test_an_interest_that_was_a_slip_is_in_no_query_and_no_message(either, tmp_path):
    meeting, item, _ = await begin(either)
    assert (await remove(either, item, await record(either, item))).is_saved
    assert await get_count(either, await count_hands(either, meeting, item)) == ("carried", 10, 0)
    assert not await either.look(lambda tx: tx.item_conflicts(meeting) or tx.matters_declared_by(PEOPLE[SEAT]))
    assert not await either.parcels("item-ruled")
    assert not await audit(either, tmp_path)


@pytest.mark.parametrize("why", ["declared personally", "recorded by the Chair", "sent", "vote in Slack"])
async def test_an_interest_that_someone_else_knows_of_needs_a_reason(world, why):
    meeting, item, _ = await begin(world)
    if why == "declared personally":
        await world.do(declare_on_item, DeclareOnItem, PEOPLE[SEAT], item=item, kind="financial", nature="Van")
    conflict = await record(world, item, LEAD if why == "recorded by the Chair" else SECRETARY)
    if why == "sent":
        world.now += MAX_HOLD
    if why == "vote in Slack":
        accepted(await put(world, meeting, SECRETARY, item))
    assert not (await remove(world, item, conflict)).is_saved
    assert (await world.look(lambda tx: tx.get(ItemConflict, conflict))).ruling is Ruling.WITHDRAW


@pytest.mark.parametrize(("was_there_all_along", "votes"), [(True, 10), (False, 9)])
async def test_a_hand_counts_again_if_its_member_was_there_after_all_but_not_if_they_arrive(
    world, tmp_path, was_there_all_along, votes
):
    meeting, item, _ = await begin(world)
    motion = accepted(await put(world, meeting, SECRETARY, item)).decision
    accepted(await hands(world, motion))

    async def tick(state):
        ticks = ((SEAT, PEOPLE[SEAT], state),)
        if not accepted(await world.do(correct_ticks, CorrectTicks, SECRETARY, meeting=meeting, ticks=ticks)).is_saved:
            await correct(world, meeting)

    await tick(PresenceState.APOLOGIES)
    assert await world.look(lambda tx: tx.live_ballot(motion, SEAT)) is None
    await (tick(PresenceState.PRESENT) if was_there_all_along else here(world, meeting, SEAT))
    accepted(await close(world, motion))
    assert (await world.brief(motion)).outcome.votes_for == votes
    assert len(await world.parcels("vote-restored")) == was_there_all_along
    assert not await audit(world, tmp_path)


async def test_closing_the_meeting_sends_the_receipts_for_an_interest(world):
    meeting, item, _ = await begin(world)
    await record(world, item)
    assert len(await world.look(lambda tx: list_held_receipts(tx, meeting))) == 2
    await finish_meeting(world, meeting)
    assert not await world.look(lambda tx: list_held_receipts(tx, meeting))


async def test_a_members_own_tick_is_not_the_secretarys_slip(world):
    meeting, *_ = await begin(world)
    accepted(await here(world, meeting, "dental"))
    assert not accepted(await draft(world, meeting, never_there("dental"))).is_saved


async def test_an_open_vote_loses_a_mistaken_hand_but_not_a_personal_vote(world):
    meeting, item, _ = await begin(world)
    motion = accepted(await put(world, meeting, SECRETARY, item)).decision
    await world.votes(motion, OTHERS[:1])
    await hands(world, motion)
    assert (await draft(world, meeting, never_there(OTHERS[0]))).errors["state"].code == "vote-still-open"
    assert accepted(await draft(world, meeting, never_there(SEAT))).is_saved
    await close(world, motion)
    assert await get_count(world, motion) == ("carried", 9, 0)


async def test_a_correction_that_waited_keeps_a_later_departure(world):
    meeting, item, _ = await begin(world, 9)
    await count_hands(world, meeting, item)
    world.now += MAX_HOLD
    assert await correct(world, meeting, replace(was_there(SEAT, item), has_left=False))
    world.now += timedelta(minutes=5)
    accepted(await world.do(note_others, NoteOthers, SECRETARY, meeting=meeting, seats={SEAT: "left"}))
    accepted(await confirm(world, meeting))
    assert SEAT not in await world.look(lambda tx: tx.present_seats(meeting))


async def test_a_tick_is_undone_by_saying_that_the_list_was_wrong(world):
    meeting, item, _ = await begin(world, 8)
    accepted(await world.do(save_attendance, NoteOthers, SECRETARY, meeting=meeting, seats={"dental": "present"}))
    motion = await count_hands(world, meeting, item, is_in_slack=False)
    ticks = (("dental", PEOPLE["dental"], PresenceState.APOLOGIES),)
    assert accepted(await world.do(correct_ticks, CorrectTicks, SECRETARY, meeting=meeting, ticks=ticks)).is_saved
    assert await get_count(world, motion) == ("lost", 8, 0)


async def test_an_interest_that_was_removed_can_be_recorded_again(world):
    meeting, item, _ = await begin(world)
    await remove(world, item, await record(world, item))
    await record(world, item)
    assert await get_count(world, await count_hands(world, meeting, item)) == ("carried", 9, 0)


async def swap(world, meeting, absent, present):
    ticks = ((absent, PEOPLE[absent], PresenceState.EXPECTED), (present, PEOPLE[present], PresenceState.PRESENT))
    return accepted(await world.do(correct_ticks, CorrectTicks, SECRETARY, meeting=meeting, ticks=ticks))


async def test_two_names_are_swapped_without_losing_the_quorum(world, tmp_path):
    meeting, item, _ = await plan(world)
    await start(world, meeting, 1)
    seats = dict.fromkeys(("gp", "pharmacy", "optometry", "ahp", "development-manager"), "present")
    accepted(await world.do(note_others, NoteOthers, SECRETARY, meeting=meeting, seats=seats))
    world.now += timedelta(minutes=1)
    motion = accepted(await agree(world, meeting, item)).decision
    for absent, present in (("ahp", "nursing"), ("nursing", "ahp")):
        assert (await swap(world, meeting, absent, present)).is_saved
        assert (await world.look(lambda tx: tx.present_seats(meeting))).keys() & {absent, present} == {present}
        assert (await get_count(world, motion))[0] == "carried"
    assert len(await world.look(lambda tx: tx.matter_items(tx.item(item).matter))) == 1
    assert not await audit(world, tmp_path)


async def test_a_swap_after_the_result_was_sent_needs_a_reason(world):
    meeting, item, _ = await begin(world)
    accepted(await agree(world, meeting, item))
    world.now += MAX_HOLD
    assert not (await swap(world, meeting, SEAT, "nursing")).is_saved
    assert (await world.look(lambda tx: tx.present_seats(meeting))).keys() & {SEAT, "nursing"} == {SEAT}
