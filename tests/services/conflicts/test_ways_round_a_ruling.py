"""Each way round a ruling either keeps the bar or is shown to the signatory."""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Channel
from bot.services.bodies.appointments import Appoint, appoint
from bot.services.console.changing_motions import EnterAgain, enter_again
from bot.services.console.commands import FinishItem, finish_item, put_with_all_in_favour
from bot.services.corrections.reopening import ReopenMeeting, reopen_meeting
from bot.services.meetings.agenda_editing import EditItem, RemoveItem, edit_item, remove_item
from bot.services.meetings.chairing import Preside, preside
from bot.services.meetings.motions import PutDecision
from bot.services.meetings.running import CloseMeeting, close_meeting
from storage.facts import ItemState
from tests.services.agenda.helpers.agenda_check import show
from tests.services.conflicts.sidesteps import (
    DIFFERENT,
    MINIBUS,
    OTHER_ITEM,
    REGISTER,
    REWORDED,
    pick_notes,
    plan,
    read_notes,
    read_request,
    register,
    rule_on,
    spend,
    start_with_deputy,
)
from tests.support.services.corrections.correcting import get_count
from tests.support.services.meeting_world import LEAD, attended, matters
from tests.support.services.meetings.proxy_world import (
    DENTIST,
    GP,
    SPENDING,
    instruct,
    start,
)
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SEATS, SECRETARY
from tests.support.services.write_up_world import answer


async def assert_bar_is_kept(world, motion, votes=9):
    assert await get_count(world, motion) == ("carried", votes, 0)
    request = await read_request(world, motion)
    assert "because of an interest" in request
    assert pick_notes(request) == []


async def test_an_answer_of_different_matter_is_shown(world):
    meeting, minibus, report = await plan(world)
    await start(world, meeting, 9)
    motion = await spend(world, meeting, report, **MINIBUS, same_matter={minibus.matter: "different"})
    assert await read_notes(world, motion) == [DIFFERENT]


async def test_a_decision_that_is_moved_to_another_item_is_shown(world):
    meeting, minibus, report = await plan(world)
    await start(world, meeting, 10)
    first = await spend(world, meeting, minibus, is_in_slack=False)
    form = {**REWORDED, **SPENDING, "consensus": "agreed", "declared": "All asked."}
    motion = PutDecision(act=world.act(SECRETARY), item=report.id, **form)
    moved = await world.do(
        enter_again, EnterAgain, SECRETARY, decision=first, service=put_with_all_in_favour, motion=motion
    )
    assert await read_notes(world, accepted(moved).decision) == [OTHER_ITEM]


async def test_a_part_that_is_unticked_is_shown(world):
    meeting, heading, _, roof = await plan(world, "5. Bids\n5.1 Minibus\n5.2 Roof")
    await start(world, meeting, 9)
    assert await read_notes(world, await spend(world, meeting, heading, covers=(roof.id,))) == [OTHER_ITEM]


@pytest.mark.parametrize("is_removed", [False, True])
async def test_an_item_in_other_words_is_shown_even_if_the_first_was_removed(world, is_removed):
    meeting, minibus, transport = await plan(world, "5. Minibus\n6. Patient transport")
    if is_removed:
        accepted(await world.do(remove_item, RemoveItem, SECRETARY, item=minibus.id))
    await start(world, meeting, 9)
    (note,) = await read_notes(world, await spend(world, meeting, transport))
    assert note.startswith(OTHER_ITEM)


@pytest.mark.parametrize(("is_registered", "notes"), [(False, []), (True, [REGISTER])])
async def test_a_vote_in_other_words_between_meetings_is_shown_only_through_the_register(world, is_registered, notes):
    await plan(world)
    if is_registered:
        await register(world)
    decision = await world.opened(**REWORDED, can_ask=True)
    await world.votes(decision, SEATS[:9])
    await world.close(decision)
    assert await read_notes(world, decision) == notes


async def test_an_unnumbered_line_keeps_the_bar(world):
    meeting, _, line, _ = await plan(world, "5. Minibus\nQuotes received\n6. Finance report")
    await start(world, meeting, 10)
    await assert_bar_is_kept(world, await spend(world, meeting, line))


async def test_a_reworded_chairs_action_is_shown_once(world):
    _, minibus, _ = await plan(world, member=LEAD)
    form = {**REWORDED, "channel": Channel.URGENT, "reason": "The offer ends today.", "can_ask": True}
    assert f"same.{minibus.matter}" in (await world.open(**form)).errors
    request = await read_request(world, await world.opened(**form, same_matter={minibus.matter: "different"}))
    assert "says this is a different matter from one in which they have a conflict: Minibus" in request
    assert request.count("Minibus") == 1


async def test_a_second_role_keeps_the_bar(world):
    meeting, minibus, _ = await plan(world)
    post = {"body": world.body, "place": "seat:dental", "person": GP, "agreed": "By the Cluster"}
    accepted(await world.do(appoint, Appoint, SECRETARY, **post))
    assert (await world.look(lambda tx: tx.holders(world.body)))["dental"] == GP
    await start(world, meeting, 10)
    await attended(world, meeting, ["dental"])
    await assert_bar_is_kept(world, await spend(world, meeting, minibus))


async def test_a_member_who_never_declares_is_shown_if_the_register_matches(world):
    await register(world)
    meeting, minibus, _ = await plan(world, ruling=None)
    await start(world, meeting, 9)
    assert await read_notes(world, await spend(world, meeting, minibus)) == [REGISTER]


async def test_pasting_the_agenda_again_keeps_the_bar(world):
    meeting, *_ = await plan(world)
    check = await show(world, meeting, "5. Finance report", "6. Minibus")
    accepted(await check.answer())
    await start(world, meeting, 10)
    (minibus,) = [item for item in await matters(world, meeting) if item.title == "Minibus"]
    await assert_bar_is_kept(world, await spend(world, meeting, minibus))


async def test_renaming_keeps_the_bar(world):
    meeting, minibus, _ = await plan(world)
    accepted(await world.do(edit_item, EditItem, SECRETARY, item=minibus.id, title="Patient transport"))
    await start(world, meeting, 10)
    await assert_bar_is_kept(world, await spend(world, meeting, minibus))


async def test_separating_a_part_keeps_the_bar(world):
    meeting, minibus, part = await plan(world, "5. Minibus\n5.1 Quotes")
    accepted(await world.do(edit_item, EditItem, SECRETARY, item=part.id, leaves_heading=minibus.id))
    await start(world, meeting, 10)
    await assert_bar_is_kept(world, await spend(world, meeting, part))


async def test_deferring_keeps_the_bar(world):
    meeting, minibus = await plan(world, "5. Minibus")
    await start(world, meeting, 10)
    accepted(await world.do(finish_item, FinishItem, SECRETARY, item=minibus.id, outcome=ItemState.DEFERRED))
    accepted(await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=meeting, confirmed=True))
    items = await world.look(lambda tx: tx.matter_items(minibus.matter))
    (later,) = {item.meeting for item in items} - {meeting}
    await start(world, later, 10, late=timedelta(days=7))
    (returned,) = await matters(world, later)
    await assert_bar_is_kept(world, await spend(world, later, returned))


async def test_reopening_keeps_the_bar(world):
    meeting, minibus, _ = await plan(world)
    await start(world, meeting, 10)
    accepted(await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=meeting, confirmed=True))
    accepted(await world.do(reopen_meeting, ReopenMeeting, SECRETARY, meeting=meeting, reason="Closed too soon."))
    motion = await spend(world, meeting, minibus)
    accepted(await answer(world, "lead", motion))
    await assert_bar_is_kept(world, motion)


async def test_a_deputy_keeps_the_bar(world):
    meeting, minibus, _ = await plan(world)
    await start_with_deputy(world, meeting)
    await assert_bar_is_kept(world, await spend(world, meeting, minibus), votes=11)


async def test_a_proxy_keeps_the_bar(world):
    meeting, minibus, _ = await plan(world, ruling=None)
    accepted(await instruct(world, meeting, {minibus.id: "for"}))
    await rule_on(world, minibus, DENTIST)
    await start(world, meeting, 9)
    await assert_bar_is_kept(world, await spend(world, meeting, minibus))


async def test_a_new_chair_keeps_the_bar(world):
    meeting, minibus, _ = await plan(world)
    await start(world, meeting, 10)
    accepted(await world.do(preside, Preside, LEAD, meeting=meeting, seat="pharmacy"))
    await assert_bar_is_kept(world, await spend(world, meeting, minibus))
