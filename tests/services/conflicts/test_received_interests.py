"""The secretary records an interest that came by email or phone. Her entry alone changes no result."""

import copy

import pytest

from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Ruling
from bot.services.conflicts.declaring_and_ruling import (
    AnswerWithdrawal,
    DeclareConflict,
    RuleOnConflict,
    WithdrawInterest,
    answer_withdrawal,
    declare_conflict,
    rule_on_conflict,
    withdraw_interest,
)
from bot.services.conflicts.recording import RecordInterest, record_interest
from bot.services.decisions.interests import join_matters
from bot.text import words
from bot.views.messages import render
from storage.facts import ItemKind
from tests.support.services.conflicts.received_interests import NATURE, record
from tests.support.services.meeting_world import LEAD, called, look
from tests.support.services.meetings.proxy_world import GP, OTHERS, list_errors, plan, start, write
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SECRETARY, STRANGER, terms_data
from tests.support.services.write_up_world import audit


async def rule(world, interest, by=LEAD, ruling=Ruling.WITHDRAW):
    return await world.do(rule_on_conflict, RuleOnConflict, by, conflict=interest.conflict, ruling=ruling)


async def read_first(world, kind, decision, reader):
    queued = (await world.parcels(kind))[0]
    assert queued["to"] == reader
    return render(kind, await world.brief(decision, reader), queued["data"], (words(),))


@pytest.mark.parametrize(("ruling", "is_carried"), [(Ruling.TAKE_PART, True), (Ruling.SPEAK, False)])
async def test_a_result_that_depends_on_it_waits_for_someone_else(world, tmp_path, ruling, is_carried):
    decision = await world.opened()
    await world.votes(decision, ("lead", *OTHERS[:8]))
    interest = await record(world, decision)
    assert (await world.close(decision)).result == "undetermined"
    assert isinstance(await rule(world, interest, SECRETARY), Refusal)
    accepted(await rule(world, interest, ruling=ruling))
    assert ((await world.brief(decision)).outcome.result == "carried") is is_carried
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("proposal", [{}, {"confidential": "Staffing"}])
async def test_the_member_and_the_chair_are_told_who_recorded_it(world, proposal):
    decision = await world.opened(**proposal)
    interest = await record(world, decision)
    receipt = await read_first(world, "conflict-ruled", decision, GP)
    assert f"{SECRETARY} recorded that you declared" in receipt.text
    assert NATURE not in receipt.text
    assert NATURE in str(receipt.blocks)
    assert "conflict.in-error" in str(receipt.blocks)
    assert f"{SECRETARY} recorded this" in str((await read_first(world, "conflict-ruling", decision, LEAD)).blocks)
    accepted(await rule(world, interest))
    receipt = await read_first(world, "conflict-ruled", decision, GP)
    assert "will rule" not in str(receipt.blocks)
    assert (NATURE in str(receipt.blocks)) is (not proposal)


async def test_the_member_can_object_and_it_cannot_be_recorded_again(world):
    decision = await world.opened()
    await world.vote(decision, "gp")
    conflict = (await record(world, decision)).conflict
    accepted(await world.do(withdraw_interest, WithdrawInterest, GP, conflict=conflict))
    accepted(await world.do(answer_withdrawal, AnswerWithdrawal, LEAD, conflict=conflict, agree=True))
    assert list_errors(await record(world, decision)) == {"member": "interest-in-vote-already"}
    assert (await world.close(decision)).votes_for == 1


async def test_the_ruling_never_falls_to_its_recorder(world):
    decision = await world.opened()
    assert list_errors(await record(world, decision, LEAD)) == {"member": "interest-needs-member"}
    interest = await record(world, decision)
    accepted(await world.do(declare_conflict, DeclareConflict, LEAD, decision=decision, kind="personal", nature="Son"))
    assert isinstance(await rule(world, interest, SECRETARY), Refusal)


async def test_what_its_recorder_enters_at_the_ratification_sets_no_vote_aside(world):
    meeting = await called(world, kind="ordinary")
    decision = await world.opened(decision_class="ordinary", amount="")
    await world.votes(decision, ("lead", *OTHERS[:8]))
    accepted(await record(world, decision))
    await world.close(decision)
    await start(world, meeting, 9)
    item = next(row.item for row in (await look(world, meeting)).items if row.item.kind is ItemKind.RATIFICATION)
    command = {"item": item.id, "person": GP, "kind": "", "nature": "", "ruling": Ruling.WITHDRAW}
    accepted(await world.do(record_interest, RecordInterest, SECRETARY, **command))
    brief = await world.brief(decision)
    assert ([entry.declaration.ruling for entry in brief.conflicts], brief.outcome.votes_for) == ([None], 9)


async def test_its_recorder_cannot_enter_the_ruling_when_the_matter_comes_to_a_meeting(world):
    meeting, item, _ = await plan(world)
    decision = await world.opened()
    accepted(await record(world, decision))
    await world.close(decision)
    await write(world, lambda tx: join_matters(tx, tx.item(item).matter, tx.decision(decision).matter))
    await start(world, meeting, 9)
    command = {"item": item, "person": GP, "kind": "", "nature": "", "ruling": Ruling.WITHDRAW}
    result = await world.do(record_interest, RecordInterest, SECRETARY, **command)
    assert list_errors(result) == {"member": "interest-recorded-already"}


async def test_it_takes_a_secretary_a_member_and_an_open_vote(world):
    decision = await world.opened()
    assert isinstance(await record(world, decision, by=LEAD), Refusal)
    assert isinstance(await record(world, decision, STRANGER), Refusal)
    await world.close(decision)
    assert isinstance(await record(world, decision), Refusal)


async def test_members_who_decide_for_themselves_declare_for_themselves(world):
    terms = copy.deepcopy(terms_data())
    terms["conflicts"]["members_decide"] = True
    world.body = (await world.adopt(key="second", channel="C2", terms=terms)).body
    assert list_errors(await record(world, await world.opened())) == {"member": "interest-needs-member"}
