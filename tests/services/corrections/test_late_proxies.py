"""Proxy votes that are lodged after their item was decided. The cluster's spending needs 9 of 12 (clause 3.2.4)."""

from datetime import timedelta

import pytest

from bot.services.briefs.corrections import CorrectingQuery, read_correcting
from bot.services.briefs.meeting_details import record_attendance
from bot.services.corrections.late_entries import disown_and_withdraw
from bot.services.meetings.proxy_votes import DisownProxyVotes
from bot.services.minutes.minutes import SendMinutes, send_minutes
from bot.services.results.roll import load_as_held
from bot.text import words
from bot.views.corrections.wording import describe_awaited
from tests.support.services.corrections.correcting import LEAD, confirm, correct, get_count, list_told, read, voted
from tests.support.services.meeting_world import put
from tests.support.services.meetings.proxy_world import (
    DENTIST,
    NURSE,
    OTHERS,
    SIGNATURE,
    SPENDING,
    WAITING,
    agree,
    ask_to_ratify,
    count_hands,
    instruct,
    lodge,
    plan,
    plan_ratification,
    start,
)
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SECRETARY, refused
from tests.support.services.write_up_world import answer, audit, finish_meeting, get_result, record_hands


async def hold_without_proxy(world, present, *, is_closed=True):
    meeting, first, _ = await plan(world)
    await start(world, meeting, present)
    decision = await count_hands(world, meeting, first)
    if is_closed:
        await finish_meeting(world, meeting)
    return meeting, first, decision


@pytest.mark.parametrize("is_closed", [False, True])
async def test_a_forgotten_vote_that_carries_a_motion_needs_the_member_and_the_chair(either, tmp_path, is_closed):
    world = either
    meeting, first, decision = await hold_without_proxy(world, 8, is_closed=is_closed)
    assert accepted(await lodge(world, meeting, {first: "for"})).is_waiting
    assert set(await list_told(world, "correction-request")) == {DENTIST, LEAD}
    shown = (await read(world, meeting, LEAD)).waiting.fingerprint
    accepted(await confirm(world, meeting, shown=shown))
    assert await get_result(world, decision) == WAITING
    accepted(await confirm(world, meeting, DENTIST, shown=shown))
    assert await get_result(world, decision) == SIGNATURE
    assert await get_count(world, decision) == ("carried", 9, 0)
    assert (await world.brief(decision)).outcome.present == 8
    assert not await audit(world, tmp_path)


@pytest.mark.parametrize(("present", "count"), [(7, ("lost", 8, 0)), (9, ("carried", 10, 0))])
async def test_a_forgotten_vote_that_changes_no_result_is_counted_at_once(world, tmp_path, present, count):
    meeting, first, decision = await hold_without_proxy(world, present)
    accepted(await world.do(send_minutes, SendMinutes, SECRETARY, meeting=meeting))
    lodged = accepted(await lodge(world, meeting, {first: "for"}, reason="It was left out."))
    assert (lodged.is_recounted, lodged.is_waiting, await get_count(world, decision)) == (True, False, count)
    assert await list_told(world, "proxy-votes") == [DENTIST]
    assert not accepted(await lodge(world, meeting, {first: "for"})).is_recounted
    assert not await audit(world, tmp_path)


async def test_the_request_names_the_result_that_depends_on_the_proxy(world):
    meeting, first, second = await plan(world)
    await start(world, meeting, 8)
    await count_hands(world, meeting, first, title="Website")
    fridge = await count_hands(
        world, meeting, second, title="Fridge", text="Note it.", amount="", decision_class="ordinary"
    )
    await finish_meeting(world, meeting)
    accepted(await lodge(world, meeting, {first: "for"}))
    assert await correct(world, meeting, voted(fridge, **dict.fromkeys(OTHERS[:5], "against")))
    brief = await world.ask(read_correcting, CorrectingQuery, LEAD, meeting=meeting, reader=LEAD)
    text = " ".join(describe_awaited(brief, brief.correcting.waiting, words()))
    assert ("Website" in text, "Fridge" in text, "take effect together" in text) == (True, False, True)


async def test_a_forgotten_vote_against_stops_a_consensus(world, tmp_path):
    meeting, first, _ = await plan(world)
    await start(world, meeting, 7)
    decision = accepted(await agree(world, meeting, first)).decision
    await finish_meeting(world, meeting)
    accepted(await lodge(world, meeting, {first: "against"}))
    assert await get_result(world, decision) == WAITING
    for person in (DENTIST, LEAD):
        accepted(await confirm(world, meeting, person))
    assert (await get_result(world, decision))[0] != "carried"
    assert not await audit(world, tmp_path)


@pytest.mark.parametrize("who", ["member", "secretary"])
async def test_taking_the_vote_back_ends_the_wait(world, who):
    meeting, first, decision = await hold_without_proxy(world, 8)
    accepted(await lodge(world, meeting, {first: "for"}))
    if who == "member":
        accepted(await world.do(disown_and_withdraw, DisownProxyVotes, DENTIST, meeting=meeting))
    else:
        assert accepted(await lodge(world, meeting, {first: ""})).is_removed
    assert (await get_result(world, decision), await get_count(world, decision)) == (("lost",), ("lost", 8, 0))
    refused(await confirm(world, meeting), "nothing-to-confirm")


async def test_a_members_own_vote_is_not_replaced_without_them_even_if_no_result_changes(world):
    meeting, first, _ = await plan(world)
    await instruct(world, meeting, {first: "against"})
    await start(world, meeting, 9)
    decision = await count_hands(world, meeting, first)
    await finish_meeting(world, meeting)
    assert accepted(await lodge(world, meeting, {first: "for"})).is_waiting
    assert await get_count(world, decision) == ("carried", 9, 1)
    accepted(await confirm(world, meeting, DENTIST))
    assert await get_count(world, decision) == ("carried", 10, 0)


async def test_restoring_a_result_does_not_count_a_proxy_vote_that_its_member_refused(world, tmp_path):
    meeting, first, _ = await plan(world)
    await start(world, meeting, 8)
    accepted(await lodge(world, meeting, {first: "for"}))
    decision = await count_hands(world, meeting, first)
    accepted(await answer(world, DENTIST, decision, is_correct=False))
    await finish_meeting(world, meeting)
    assert await correct(world, meeting, voted(decision))
    assert accepted(await confirm(world, meeting)).is_waiting
    assert (await get_result(world, decision))[0] == "undetermined"
    accepted(await lodge(world, meeting, {first: ""}))
    for person in (DENTIST, LEAD):
        await confirm(world, meeting, person)
    assert await get_count(world, decision) == ("lost", 8, 0)
    assert not await audit(world, tmp_path)


async def test_a_correction_that_makes_a_late_vote_decisive_needs_its_member(world):
    meeting, first, _ = await plan(world)
    await start(world, meeting, 8)
    accepted(await lodge(world, meeting, {first: "for"}))
    decision = accepted(await put(world, meeting, SECRETARY, first, **SPENDING)).decision
    await record_hands(world, decision, against=(OTHERS[0],))
    await finish_meeting(world, meeting)
    assert await correct(world, meeting, voted(decision, **{OTHERS[0]: "for"}))
    assert accepted(await confirm(world, meeting)).is_waiting
    assert not accepted(await confirm(world, meeting, DENTIST)).is_waiting
    assert await get_result(world, decision) == SIGNATURE


async def test_a_forgotten_vote_on_a_ratification_is_counted_once_confirmed(world, tmp_path):
    decision, meeting, item = await plan_ratification(world, **SPENDING)
    await start(world, meeting, 7)
    accepted(await ask_to_ratify(world, decision))
    await finish_meeting(world, meeting)
    assert accepted(await lodge(world, meeting, {item: "against"})).is_waiting
    for person in (LEAD, DENTIST):
        accepted(await confirm(world, meeting, person))
    assert await get_result(world, decision) == ("carried", "ratification", "signature")
    assert not await audit(world, tmp_path)


@pytest.mark.parametrize("is_closed", [False, True])
async def test_a_vote_that_was_counted_for_the_wrong_member_is_moved_to_the_right_one(world, tmp_path, is_closed):
    meeting, first, _ = await plan(world)
    accepted(await lodge(world, meeting, {first: "for"}, member=NURSE))
    await start(world, meeting, 8)
    decision = await count_hands(world, meeting, first)
    if is_closed:
        await finish_meeting(world, meeting)
    world.now += timedelta(hours=1)
    accepted(await world.do(disown_and_withdraw, DisownProxyVotes, NURSE, meeting=meeting))
    assert accepted(await lodge(world, meeting, {first: ""}, member=NURSE)).is_removed
    accepted(await lodge(world, meeting, {first: "for"}))
    shown = (await read(world, meeting, LEAD)).waiting.fingerprint
    for person in (LEAD, NURSE, DENTIST):
        accepted(await confirm(world, meeting, person, shown=shown))
    assert (await get_result(world, decision), await get_count(world, decision)) == (SIGNATURE, ("carried", 9, 0))
    brief = await world.brief(decision)
    assert not brief.status.is_disputed
    assert not await world.look(lambda tx: tx.denials(decision))
    if not is_closed:
        await finish_meeting(world, meeting)
    minuted = await world.look(lambda tx: record_attendance(tx, load_as_held(tx, tx.meeting(meeting))))
    assert (list(minuted.proxies), set(minuted.attendance.apologies)) == (["dental"], {DENTIST})
    assert not await audit(world, tmp_path)
