"""The record claims no count, vote or declaration that no one entered.

In the cluster, a proxy against prevents a consensus, and spending then needs 9 of the 12 members (clause 3.2.4).
"""

import re

import pytest

from bot.documents.model.kept import said_in
from bot.services.agenda.adding_items import BringToMeeting, bring_to_meeting
from bot.services.briefs.messages import ReceiptQuery, read_receipt
from bot.services.console.commands import put_with_all_in_favour
from bot.services.meetings.motions import PutDecision
from bot.text import words
from bot.views.decisions.tallies import list_for_signatory
from bot.views.minutes.write_ups import render_receipt
from bot.views.papers.minutes import minutes
from bot.views.votes.explanation import render_modal
from bot.views.votes.receipts import render_own_vote
from storage.facts import ItemKind, ItemState
from storage.facts.record_corrections import HowDecided, ResultChange
from tests.services.conflicts.helpers.recorded_interests import record
from tests.support.services.corrections.correcting import confirm, correct, get_count, voted, was_there
from tests.support.services.meeting_world import HELD, LEAD, look
from tests.support.services.meetings import recorded_nominations as nominations
from tests.support.services.meetings.proxy_world import (
    DENTIST,
    GP,
    OTHERS,
    SIGNATURE,
    SPENDING,
    WAITING,
    count_hands,
    get_confirmers,
    instruct,
    lodge,
    plan,
    start,
    write,
)
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SECRETARY
from tests.support.services.write_up_world import audit, finish_meeting, get_result

A_VOTE = re.compile(r"show of hands|\d+ for,|For \(|[Yy]our vote|\d+ votes|Voted|\d+ of 12 (members )?in favour")


async def agree(world, item):
    facts = {"title": "", "text": "That we do.", "declared": "Asked.", "consensus": "agreed", "can_ask": True}
    result = await world.do(put_with_all_in_favour, PutDecision, SECRETARY, item=item, **facts, **SPENDING)
    return accepted(result).decision


async def start_with_proxy(world, present, choice="against"):
    meeting, item, _ = await plan(world)
    accepted(await instruct(world, meeting, {item: choice}))
    await start(world, meeting, present)
    return meeting, item


async def read_minutes(world, meeting):
    return said_in(minutes(await look(world, meeting, LEAD), words()))


@pytest.mark.parametrize("confidential", [None, "Commercial"])
async def test_nine_who_agree_carry_it_and_none_is_shown_as_voting(world, tmp_path, confidential):
    meeting, item = await start_with_proxy(world, 9)
    await write(world, lambda tx: tx.update_item(item, confidential=confidential))
    motion = await agree(world, item)
    assert await get_result(world, motion) == SIGNATURE
    brief = await world.brief(motion, GP)
    for shown in (render_modal(brief, words()), list_for_signatory(brief, words()), await read_minutes(world, meeting)):
        assert "Agreed without a count; 9 present; 1 proxy vote against" in str(shown)
        assert not A_VOTE.search(str(shown))
    assert [seat.seat for seat in brief.seats if seat.voted] == ["dental"]
    own = await world.ask(read_receipt, ReceiptQuery, GP, meeting=meeting, reader=GP, batch="", entries=(motion,))
    for receipt in (render_receipt(own, {}, words()), render_own_vote(brief, words())):
        assert "present and agreeing" in str(receipt.blocks)
    assert not await audit(world, tmp_path)


async def test_a_member_who_withdrew_is_not_in_favour_and_the_motion_can_come_back(world, tmp_path):
    meeting, item = await start_with_proxy(world, 9)
    accepted(await record(world, item, person=PEOPLE["optometry"]))
    motion = await agree(world, item)
    assert await get_count(world, motion) == ("lost", 8, 1)
    accepted(await world.do(bring_to_meeting, BringToMeeting, SECRETARY, decision=motion))
    await finish_meeting(world, meeting)
    matter = await world.look(lambda tx: tx.matter_items(tx.decision(motion).matter))
    assert len({entry.meeting for entry in matter}) == 2
    assert not await audit(world, tmp_path)


async def is_consensus(world, meeting):
    (put,) = (put for item in (await look(world, meeting)).items for put in item.put)
    return bool(put.agreed)


async def test_a_proxy_in_favour_leaves_it_a_consensus(world):
    meeting, item = await start_with_proxy(world, 7, "for")
    await agree(world, item)
    assert "RESOLVED:" in await read_minutes(world, meeting)
    assert await is_consensus(world, meeting)


@pytest.mark.parametrize(("seat", "is_agreed"), [("nursing", False), ("dental", True)])
async def test_a_member_who_was_left_off_the_list_joins_the_agreement(world, tmp_path, seat, is_agreed):
    meeting, item = await start_with_proxy(world, 8)
    motion = await agree(world, item)
    await finish_meeting(world, meeting)
    assert await correct(world, meeting, was_there(seat))
    accepted(await confirm(world, meeting))
    assert await get_result(world, motion) == SIGNATURE
    assert "RESOLVED:" in await read_minutes(world, meeting)
    assert await is_consensus(world, meeting) is is_agreed
    assert not await audit(world, tmp_path)


@pytest.mark.parametrize(("present", "result"), [(8, "lost"), (9, "carried")])
async def test_a_forgotten_proxy_against_gives_the_same_result_as_one_in_time(world, tmp_path, present, result):
    meeting, item, _ = await plan(world)
    await start(world, meeting, present)
    motion = await agree(world, item)
    await finish_meeting(world, meeting)
    if accepted(await lodge(world, meeting, {item: "against"})).is_waiting:
        for person in (DENTIST, LEAD):
            await confirm(world, meeting, person)
    assert await get_count(world, motion) == (result, present, 1)
    assert (await world.brief(motion)).reached.was_agreed
    assert not await audit(world, tmp_path)


async def test_a_correction_changes_agreement_to_hands_and_back(world, tmp_path):
    meeting, item = await start_with_proxy(world, 10)
    motion = await agree(world, item)
    await finish_meeting(world, meeting)
    agreed = ResultChange(decision=motion, how=HowDecided.AGREED)
    for change, label in (
        (voted(motion), "(10 for, 1 against)"),
        (voted(motion, gp="against"), "(9 for"),
        (agreed, "RESOLVED:"),
    ):
        if await correct(world, meeting, change):
            accepted(await confirm(world, meeting))
        assert label in await read_minutes(world, meeting)
    assert await get_count(world, motion) == ("carried", 10, 1)
    assert not await audit(world, tmp_path)


async def test_a_decisive_late_proxy_is_put_to_its_member_although_a_nomination_was_waiting(world, tmp_path):
    meeting, item, _ = await plan(world)
    world.now = HELD
    await nominations.chaired_by_the_gp(world, meeting, OTHERS[:8])
    accepted(await nominations.record(world, meeting))
    accepted(await lodge(world, meeting, {item: "for"}))
    motion = await count_hands(world, meeting, item)
    await finish_meeting(world, meeting)
    accepted(await nominations.answer(world, meeting, sent=True))
    assert (await get_result(world, motion), await get_confirmers(world, motion)) == (WAITING, (DENTIST,))
    assert DENTIST in [message["to"] for message in await world.parcels("confirmation-request")]
    assert not await audit(world, tmp_path)


@pytest.mark.parametrize("note", ["", "The GP declared that she owns the building."])
async def test_the_minutes_do_not_deny_what_the_notes_on_declarations_may_say(world, note):
    meeting, *_ = await plan(world)
    await start(world, meeting, 8)
    item = next(row.item for row in (await look(world, meeting)).items if row.item.kind is ItemKind.DECLARATIONS)
    await write(world, lambda tx: tx.update_item(item.id, state=ItemState.DONE, note=note))
    assert ("No interests were declared" in await read_minutes(world, meeting)) == (not note)


@pytest.mark.parametrize(("confidential", "scope"), [(None, "were"), ("Staffing", "in Part I items were")])
async def test_an_interest_after_an_agreement_is_given_no_earlier_time_and_no_vote(world, confidential, scope):
    meeting, item, other = await plan(world)
    await start(world, meeting, 9)
    await write(world, lambda tx: tx.update_item(other, confidential=confidential))
    await agree(world, item)
    assert "The following interests" not in await read_minutes(world, meeting)
    accepted(await record(world, item, person=GP))
    text = await read_minutes(world, meeting)
    assert text.index(f"The following interests {scope} recorded during") < text.index("declared a financial interest")
    assert "declared an interest afterwards" in text
    assert "vote was counted" not in text
