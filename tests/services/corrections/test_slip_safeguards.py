"""A slip never avoids a second person, loses a member's own vote or shows what was removed."""

import pytest

from bot.rules.facts.record import Choice, Ruling
from bot.services.checks.fields import FieldErrors
from bot.services.corrections.drafts import (
    ChangeRecordedInterest,
    DraftWording,
    change_recorded_interest,
    draft_wording,
)
from bot.services.restore.acceptance import accept_loss
from bot.services.shared_writes.restored_bodies import AcceptLoss, Freeze, freeze
from bot.services.votes.my_votes import VotesQuery, my_votes
from bot.services.votes.proxies import CastForProxy, cast_for_proxy
from storage.facts.record_corrections import InterestChange
from tests.services.corrections.helpers.own_entries import INTEREST, begin, record, remove
from tests.services.corrections.helpers.ratification_slips import enter_answer, is_slip
from tests.support.services.corrections.correcting import LEAD, confirm, draft, list_told, never_there, save, voted
from tests.support.services.corrections.slips import never_put
from tests.support.services.deciding import adopt
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import matters, put
from tests.support.services.meetings.proxy_world import (
    DENTIST,
    GP,
    OTHERS,
    WAITING,
    count_hands,
    instruct,
    lodge,
    plan,
    start,
    write,
)
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SECRETARY, terms_data
from tests.support.services.write_up_world import (
    SPENDING,
    answer,
    enter_motion,
    finish_meeting,
    get_result,
    start_write_up,
)


def withdrew(person, item):
    return InterestChange(item=item, person=person, ruling=Ruling.WITHDRAW, nature="Owns the van")


async def restore(world):
    await world.do(freeze, Freeze, "", request="", body=world.body, missing=3)
    accepted(await world.do(accept_loss, AcceptLoss, LEAD, body=world.body))


async def test_a_recorder_cannot_confirm_spending_by_withdrawing_and_changing_it(world):
    meeting = await start_write_up(world)
    motion = await enter_motion(world, meeting, **SPENDING)
    accepted(await answer(world, SECRETARY, motion, is_correct=False))
    accepted(await draft(world, meeting, voted(motion, gp="against")))
    assert await get_result(world, motion) != ("carried",)
    assert (await save(world, meeting)).is_waiting


async def test_an_absent_member_cannot_be_the_only_check_on_spending(world):
    terms = terms_data()
    for kind in terms["classes"]:
        kind["needs_signature"] = False
    await adopt(world, terms, meetings=())
    meeting, item, _ = await plan(world)
    await start(world, meeting, 8)
    accepted(await lodge(world, meeting, {item: "for"}))
    motion = await enter_motion(world, meeting, against=OTHERS[:2], is_in_slack=False)
    assert await get_result(world, motion) == WAITING
    assert (await draft(world, meeting, voted(motion, **dict.fromkeys(OTHERS[:2], "for")))).is_saved
    assert await get_result(world, motion) == ("carried",)  # The late proxy vote no longer decides it.
    wording = {"decision": motion, "title": "", "text": "That we buy a van.", **SPENDING}
    assert (await world.do(draft_wording, DraftWording, SECRETARY, **wording)).is_saved
    accepted(await answer(world, DENTIST, motion))
    assert await get_result(world, motion) == WAITING
    accepted(await answer(world, LEAD, motion))
    assert await get_result(world, motion) == ("carried",)


@pytest.mark.parametrize("is_removed", [True, False])
async def test_a_count_that_showed_an_absent_members_vote_does_not_change_unseen(world, is_removed):
    meeting, item, _ = await plan(world)
    accepted(await instruct(world, meeting, {item: "against"}))
    await start(world, meeting, 9)
    motion = await count_hands(world, meeting, item, is_in_slack=False)
    change = never_put(motion) if is_removed else voted(motion, gp="against")
    assert not accepted(await draft(world, meeting, change)).is_saved
    if accepted(await save(world, meeting)).is_waiting:
        accepted(await confirm(world, meeting))
    await finish_meeting(world, meeting)
    (receipt,) = await Inbox(world, "write-up-receipt").texts(DENTIST)
    assert ("A correction has since removed that motion" if is_removed else "proxy vote was counted") in receipt


async def test_an_answer_that_showed_an_absent_members_vote_is_no_slip(world):
    meeting, decision = await enter_answer(world, proxies=(Choice.AGAINST,), voted=True)
    assert not await is_slip(world, meeting, decision)


async def test_my_votes_leaves_out_a_removed_motion(world):
    meeting, item, _ = await plan(world)
    accepted(await lodge(world, meeting, {item: "for"}))
    await start(world, meeting, 9)
    motion = await count_hands(world, meeting, item, is_in_slack=False)
    assert (await draft(world, meeting, never_put(motion))).is_saved
    for person in (GP, DENTIST):
        assert await world.ask(my_votes, VotesQuery, person) == ()


async def test_an_interest_cannot_end_a_vote_that_a_proxy_cast_in_slack(world):
    meeting, item, other = await plan(world)
    accepted(await instruct(world, meeting, {other: "for"}))
    await start(world, meeting, 9)
    motion = accepted(await put(world, meeting, SECRETARY, item)).decision
    (proxy,) = await world.look(lambda tx: tx.proxies(motion))
    accepted(await world.do(cast_for_proxy, CastForProxy, GP, proxy=proxy.id, choice=Choice.AGAINST))
    for change in (withdrew(GP, item), withdrew(DENTIST, item), never_there("gp")):
        assert isinstance(await draft(world, meeting, change), FieldErrors)


async def test_an_interest_cannot_end_a_ballot_in_a_linked_vote(world):
    meeting, item, _ = await begin(world)
    vote = await world.opened(date="2026-12-20")
    await world.votes(vote, ("gp",))
    await write(world, lambda tx: tx.merge_matters(tx.decision(vote).matter, tx.item(item).matter))
    result = await draft(world, meeting, withdrew(GP, item))
    assert result.errors["member"].code == "vote-still-open"


async def test_an_absent_members_proxy_vote_is_not_ruled_out_as_a_slip(world):
    meeting, item, _ = await plan(world)
    accepted(await instruct(world, meeting, {item: "against"}))
    await start(world, meeting, 9)
    motion = await enter_motion(world, meeting, against=OTHERS[:3], is_in_slack=False)
    accepted(await draft(world, meeting, withdrew(DENTIST, item)))
    assert await get_result(world, motion) == ("lost",)
    assert (await save(world, meeting)).is_waiting


@pytest.mark.parametrize("ruling", [Ruling.TAKE_PART, Ruling.WITHDRAW])
async def test_an_interest_that_is_moved_to_the_chair_is_ruled_on_by_the_vice_chair(world, ruling):
    meeting = await start_write_up(world)
    item = (await matters(world, meeting))[0].id
    form = {**INTEREST, "conflict": await record(world, item), "item": item, "ruling": ruling, "person": LEAD}
    assert (await world.do(change_recorded_interest, ChangeRecordedInterest, SECRETARY, **form)).is_saved
    (entry,) = await world.look(lambda tx: tx.item_conflicts(meeting))
    assert (entry.declared_by, entry.ruled_by) == (LEAD, GP)
    assert await list_told(world, "item-ruling") == [GP]


async def test_a_ratification_from_before_a_restore_may_have_been_sent(world):
    meeting, decision = await enter_answer(world)
    await restore(world)
    assert not await is_slip(world, meeting, decision)


async def test_an_interest_from_before_a_restore_may_have_been_sent(world):
    _, item, _ = await begin(world)
    conflict = await record(world, item)
    await restore(world)
    assert not (await remove(world, item, conflict)).is_saved
