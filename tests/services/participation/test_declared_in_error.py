"""An interest that was declared in error is withdrawn only when whoever rules on it agrees."""

import copy
from datetime import timedelta

import pytest

from bot.rules.facts.record import Ruling
from bot.services.agenda.declarations import DeclareNothing, declare_nothing
from bot.services.conflicts.declaring_and_ruling import (
    AnswerWithdrawal,
    WithdrawInterest,
    answer_withdrawal,
    withdraw_interest,
)
from bot.services.interests.register import InterestsQuery, interests_of
from bot.services.matters.interests import list_ruled_out
from bot.services.meetings.running import SettleItem, settle_item
from bot.text import words
from bot.views.decisions.interests import on_matters
from bot.views.minutes.minutes import minutes_blocks
from storage.facts import InError, ItemState
from tests.services.participation.helpers.declared_in_error import assert_verifies
from tests.services.participation.inbox import ANSWERS, Inbox, find_task_owners
from tests.support.services.meeting_world import LEAD, look, put
from tests.support.services.participation.routes import ROUTES, Business, close_awaiting_ruling, end_role, set_up
from tests.support.services.world import DEADLINE, PEOPLE, SEATS, SECRETARY, refused, terms_data
from tests.support.views.reading import read

GP = PEOPLE["gp"]


async def ask(world, declared, by=GP):
    return await world.do(withdraw_interest, WithdrawInterest, by, conflict=declared.conflict)


async def answer(world, conflict, by=LEAD, *, agree=True):
    return await world.do(answer_withdrawal, AnswerWithdrawal, by, conflict=conflict, agree=agree)


async def read_register(world):
    register = await world.ask(interests_of, InterestsQuery, LEAD, body=world.body)
    terms = await world.look(lambda tx: tx.terms(tx.body(world.body).terms))
    return on_matters([line for person in register.people for line in person.on_matters], terms, words())


@pytest.mark.parametrize("route", ROUTES)
@pytest.mark.parametrize("agree", [True, False])
async def test_the_ruling_applies_until_the_chair_agrees(world, route, agree):
    def ruled_out(tx):
        return list_ruled_out(tx, (tx.decision(business.id) or tx.item(business.id)).matter)

    business, chair, member = await set_up(world, route), Inbox(world, LEAD), Inbox(world, GP, ANSWERS)
    declared = await business.declare(GP)
    assert await business.rule(declared, LEAD)
    assert await member.count("Declared in error") == 1
    refused(await answer(world, declared.conflict), "interest-stands")
    refused(await ask(world, declared, LEAD), "no-such-offer")
    assert (await ask(world, declared)).asked == LEAD
    assert (await chair.read())[1:] == [("Withdraw this interest?", ["Withdraw interest", "Keep interest"])]
    assert await find_task_owners(world) == {LEAD}
    refused(await answer(world, declared.conflict, GP), "ruling-own-conflict")
    refused(await answer(world, declared.conflict, SECRETARY), "not-presiding")
    assert await world.look(ruled_out) == {GP}

    await answer(world, declared.conflict, agree=agree)
    assert await world.look(ruled_out) == (set() if agree else {GP})
    assert (await chair.count("Keep interest"), await find_task_owners(world)) == (0, set())
    assert (await member.read())[-1][0] == f"Your interest is {'' if agree else 'not '}withdrawn."
    (line,) = await read_register(world)
    assert ("My practice" in line, "declared in error" in line) == (True, agree)
    refused(await ask(world, declared), "interest-withdrawn" if agree else "interest-stands")
    assert await business.rule(declared, LEAD, Ruling.SPEAK) is not agree


@pytest.mark.parametrize("route", ["remote", "item"])
async def test_the_request_follows_whoever_can_rule(world, route):
    business = await set_up(world, route)
    declared = await business.declare(GP)
    assert await business.rule(declared, LEAD)
    await ask(world, declared)
    await end_role(world, LEAD)
    assert await Inbox(world, SECRETARY).count("Withdraw interest") == 1
    refused(await answer(world, declared.conflict), "not-presiding")
    assert (await answer(world, declared.conflict, SECRETARY)).state is InError.AGREED


async def test_a_closed_vote_keeps_its_ruling_and_the_next_counts_the_member(world, tmp_path):
    first = Business(world, await world.opened(), is_vote=True)
    declared = await first.declare(GP)
    assert await first.rule(declared, LEAD)
    await world.close(first.id)
    before = await world.brief(first.id)
    second = await world.opened(after=first.id, date="2026-12-09")
    await ask(world, declared)
    refused(await world.vote(second, "gp"), "recused")
    await answer(world, (await world.brief(second)).conflicts[0].declaration.id)
    await world.votes(second, SEATS)
    await world.close(second, DEADLINE + timedelta(days=8))
    after, again = await world.brief(first.id), await world.brief(second)
    assert (after.decision.outcome, after.conflicts) == (before.decision.outcome, before.conflicts)
    assert (again.outcome.votes_for, again.outcome.base) == (12, 12)
    assert ["declared in error" in line for line in await read_register(world)] == [False, True]
    await assert_verifies(world, tmp_path)


async def test_a_result_that_awaits_the_ruling_is_settled_by_the_agreement(world, tmp_path):
    business, declared = await close_awaiting_ruling(world)
    await ask(world, declared)
    assert (await world.brief(business.id)).outcome.result == "undetermined"
    assert len(await Inbox(world, LEAD).read()) == 3
    await answer(world, declared.conflict)
    brief = await world.brief(business.id)
    assert (brief.decision.outcome.result, brief.outcome.result) == ("undetermined", "carried")
    await assert_verifies(world, tmp_path)


async def test_it_is_too_late_once_the_business_is_over(world):
    business = await set_up(world, "item")
    declared = await business.declare(GP)
    await world.do(settle_item, SettleItem, LEAD, item=business.id, outcome=ItemState.DONE)
    refused(await ask(world, declared), "interest-business-over")


@pytest.mark.parametrize("is_put_first", [True, False])
async def test_the_minutes_give_the_declaration_and_its_withdrawal(world, is_put_first):
    business = await set_up(world, "item")
    declared = await business.declare(GP)
    assert await business.rule(declared, LEAD, Ruling.TAKE_PART)
    motion = await put(world, business.meeting) if is_put_first else None
    await ask(world, declared)
    await answer(world, declared.conflict)
    motion = motion or await put(world, business.meeting)
    assert [row.declaration.in_error for row in (await world.brief(motion.decision)).conflicts] == [
        InError.AGREED
    ] * is_put_first
    assert (await world.do(declare_nothing, DeclareNothing, GP, meeting=business.meeting)).seat == "gp"
    minutes = " ".join(read(minutes_blocks(await look(world, business.meeting), words())))
    assert "declared a financial interest" in minutes
    assert minutes.count("had declared this in error, and the declaration was withdrawn.") == 1
    assert "had an interest" not in minutes


async def test_the_member_reads_confidential_business_again_only_after_the_agreement(world):
    business = Business(world, await world.opened(title="Hafan", confidential="A contract"), is_vote=True)
    declared = await business.declare(GP)
    assert await business.rule(declared, LEAD)
    await ask(world, declared)
    assert (await world.brief(business.id, GP)).decision.title != "Hafan"
    await answer(world, declared.conflict)
    assert (await world.brief(business.id, GP)).decision.title == "Hafan"


async def test_members_who_rule_for_themselves_withdraw_at_once(world):
    terms = copy.deepcopy(terms_data())
    terms["conflicts"]["members_decide"] = True
    world.body = (await world.adopt(key="second", channel="C2", terms=terms)).body
    business = Business(world, await world.opened(), is_vote=True)
    await ask(world, await business.declare(GP))
    assert (await world.vote(business.id, "gp")).seat == "gp"
    await business.declare(GP)
    assert [row.declaration.ruling for row in (await world.brief(business.id)).conflicts] == [
        Ruling.TAKE_PART,
        Ruling.WITHDRAW,
    ]
