"""A recorder's own slip is put right silently. Anything else is a correction, even while the meeting is open."""

import asyncio
from datetime import timedelta

import pytest

from bot.rules.facts.record import Ruling
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.conflicts.recording import RecordInterest, record_interest
from bot.services.corrections.reopening import ReopenMeeting, reopen_meeting
from bot.services.decisions.signature import Sign, sign
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.restore.acceptance import accept_loss
from bot.services.results.write_ups import MAX_HOLD
from bot.services.shared_writes.restored_bodies import AcceptLoss, Freeze, freeze
from bot.text import words
from bot.views.votes.signature import signature_request
from tests.support.services.corrections.correcting import LEAD, TEN, confirm, draft, get_count, list_told, save, voted
from tests.support.services.corrections.slips import enter_spending, never_put
from tests.support.services.meeting_world import gathered, matters, put
from tests.support.services.meetings import proxy_world
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SECRETARY, SIGNATORY
from tests.support.services.write_up_world import (
    MEMBERS,
    SPENDING,
    answer,
    audit,
    enter_motion,
    finish_meeting,
    get_result,
    start_write_up,
)
from tests.support.views.reading import read


async def test_a_wrong_count_is_put_right_and_no_one_is_asked_to_sign(either, tmp_path):
    meeting, motion = await enter_spending(either)
    assert (await draft(either, meeting, voted(motion, dental="against"))).is_saved
    await finish_meeting(either, meeting)
    assert await get_count(either, motion) == ("lost", 8, 2)
    for kind in ("signature-request", "result-corrected", "correction-request", "record-corrected", "recorded-receipt"):
        assert await list_told(either, kind) == []
    assert await audit(either, tmp_path) == ""


async def test_a_removed_motion_leaves_no_message(either, tmp_path):
    meeting, motion = await enter_spending(either)
    assert (await draft(either, meeting, never_put(motion))).is_saved
    for kind in ("signature-request", "write-up-receipt", "write-up-summary", "confirmation-request"):
        assert await list_told(either, kind) == []
    await finish_meeting(either, meeting)
    assert await audit(either, tmp_path) == ""


async def test_spending_that_a_slip_hid_still_needs_its_second_person(world, tmp_path):
    meeting = await start_write_up(world)
    motion = await enter_motion(world, meeting, against=MEMBERS[:8], **SPENDING)
    assert await get_result(world, motion) == ("lost",)
    assert (await draft(world, meeting, voted(motion, **dict.fromkeys(MEMBERS, "for")))).is_saved
    assert await get_result(world, motion) == ("undetermined", "confirmation")
    await finish_meeting(world, meeting)
    assert await list_told(world, "confirmation-request") == [LEAD]
    accepted(await answer(world, "lead", motion))
    assert await get_result(world, motion) == ("carried",)
    assert await audit(world, tmp_path) == ""


async def test_a_tie_that_a_slip_hid_still_gets_its_casting_vote(world, tmp_path):
    meeting = await start_write_up(world)
    motion = await enter_motion(world, meeting, against=MEMBERS[:5])
    assert (await draft(world, meeting, voted(motion, **{MEMBERS[5]: "against"}))).is_saved
    assert "casting-vote" in await get_result(world, motion)
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("why", ["sent", "card", "signed", "not-hers", "restored", "reopened"])
async def test_anything_else_is_not_a_slip(world, why):
    meeting, motion = await enter_spending(world, is_in_slack=why == "card")
    if why == "sent":
        world.now += MAX_HOLD
    if why == "signed":
        accepted(await world.do(sign, Sign, SIGNATORY, decision=motion, signed=True))
    if why == "restored":
        await world.do(freeze, Freeze, "", request="", body=world.body, missing=3)
        accepted(await world.do(accept_loss, AcceptLoss, LEAD, body=world.body))
    if why == "reopened":
        accepted(await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=meeting, confirmed=True))
        accepted(await world.do(reopen_meeting, ReopenMeeting, SECRETARY, meeting=meeting, reason="Too soon."))
        motion = await enter_motion(world, meeting, 1, is_in_slack=False)
    assert not (await draft(world, meeting, never_put(motion), LEAD if why == "not-hers" else SECRETARY)).is_saved


async def test_a_correction_is_made_in_an_open_meeting_and_ends_the_request_to_sign(world, tmp_path):
    meeting, motion = await enter_spending(world)
    world.now += MAX_HOLD
    await draft(world, meeting, never_put(motion))
    assert (await save(world, meeting)).is_waiting
    accepted(await confirm(world, meeting))
    request = signature_request(await world.brief(motion), {}, words().at(world.now))
    assert "Withdrawn" in " ".join(read(request.blocks))
    assert "signature.decline" not in str(request.blocks)
    await finish_meeting(world, meeting)
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("head_start", [-0.02, 0, 0.03, 0.3])
async def test_an_undo_that_races_with_the_announcement_is_silent_or_a_correction(either, head_start):
    meeting, motion = await enter_spending(either)
    while due := await either.store.claim(200, either.now, 60):
        for message in due:
            await either.store.mark_sent(message, message.to, "1.0")

    async def undo():
        await asyncio.sleep(max(0, -head_start))
        return await draft(either, meeting, never_put(motion))

    async def announce():
        await asyncio.sleep(max(0, head_start))
        return await either.store.claim(200, either.now + MAX_HOLD + timedelta(seconds=1), 60)

    result, claimed = await asyncio.gather(undo(), announce())
    is_announced = any(motion in (message.decision, message.data.get("entries")) for message in claimed)
    assert result.is_saved is not is_announced
    assert result.is_saved or (await save(either, meeting)).is_waiting


@pytest.mark.parametrize("is_in_slack", [False, True])
async def test_a_free_proxys_holder_is_asked_at_once_only_for_a_vote_in_slack(world, is_in_slack):
    meeting, item, other = await proxy_world.plan(world)
    accepted(await proxy_world.instruct(world, meeting, {other: "for"}))
    await proxy_world.start(world, meeting, 9)
    way = {"consensus": "vote" if is_in_slack else "agreed"}
    motion = accepted(await put(world, meeting, SECRETARY, item, **way)).decision
    messages = await world.look(lambda tx: tx.lock_messages(decision=motion))
    assert [row.is_held for row in messages if row.kind == "proxy-ballot"] == ([False] if is_in_slack else [])
    assert is_in_slack or (await draft(world, meeting, never_put(motion))).is_saved


async def test_business_in_which_she_has_an_interest_is_never_a_slip(world):
    meeting = await start_write_up(world)
    item = (await matters(world, meeting))[0].id
    interest = {"item": item, "person": LEAD, "kind": "personal", "nature": "Kin", "ruling": Ruling.TAKE_PART}
    accepted(await world.do(record_interest, RecordInterest, SECRETARY, **interest))
    motions = [await enter_motion(world, meeting, number, by=LEAD) for number in (0, 1)]
    assert (await draft(world, meeting, never_put(motions[1]), LEAD)).is_saved
    assert not (await draft(world, meeting, never_put(motions[0]), LEAD)).is_saved


async def test_removing_a_replacement_restores_the_decision_that_it_replaced(world, tmp_path):
    meeting = await start_write_up(world)
    first = await enter_motion(world, meeting)
    before = (await world.brief(first)).status
    second = await enter_motion(world, meeting, text="That we wait.", replaces=first)
    assert (await world.brief(first)).status != before
    assert (await draft(world, meeting, never_put(second))).is_saved
    assert (await world.brief(first)).status == before
    assert await audit(world, tmp_path) == ""


async def test_the_auditor_rejects_a_slip_in_someone_elses_entry(world, tmp_path):
    meeting, motion = await enter_spending(world)
    await draft(world, meeting, voted(motion, dental="against"))

    def change_opener(log):
        next(entry for entry in log if entry["type"] == "slack:decision:opened")["actor"]["user"] = LEAD

    assert "without a second person" in await audit(world, tmp_path, change_opener)


async def test_members_copies_of_a_confidential_motion_wait_until_the_meeting_closes(world):
    await world.adopt(meetings=())
    meeting = await gathered(world, TEN)
    item = (await matters(world, meeting))[0]
    accepted(await world.do(keep_confidential, KeepConfidential, LEAD, item=item.id, reason="It is being tendered."))
    motion = await enter_motion(world, meeting, is_in_slack=False)

    def find_holds(tx):
        return {row.is_held for row in tx.lock_messages(decision=motion) if row.kind == "matter-told"}

    assert await world.look(find_holds) == {True}
    await finish_meeting(world, meeting)
    assert await world.look(find_holds) == {False}
