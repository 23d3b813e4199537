"""Before an item is taken, a ruling's own message says what became of the member's lodged vote, but not its choice."""

import re
from datetime import timedelta

import pytest

from bot.rules.facts.record import Choice, Ruling
from bot.services.conflicts.declaring_and_ruling import (
    AnswerWithdrawal,
    AskToAbstain,
    DeclareOnItem,
    RuleOnItem,
    WithdrawInterest,
    answer_withdrawal,
    ask_to_abstain,
    declare_on_item,
    rule_on_item,
    withdraw_interest,
)
from bot.services.meetings.attendance import NoteOthers, note_others
from tests.support.services.alternates import naming
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import LEAD
from tests.support.services.meetings.proxy_world import (
    DENTIST,
    SIGNATURE,
    count_hands,
    instruct,
    plan,
    plan_parts,
    start,
)
from tests.support.services.secrecy.months import accepted
from tests.support.services.write_up_world import get_result
from tests.support.views.reading import read

SET_ASIDE = "Your lodged vote on this matter is set aside."
RESTORED = "Your lodged vote on this matter counts again."


async def declare(world, item, kind="financial"):
    return accepted(await world.do(declare_on_item, DeclareOnItem, DENTIST, item=item, kind=kind, nature=kind)).conflict


async def rule(world, conflict, ruling):
    """Return the ruling's message."""
    world.now += timedelta(minutes=1)
    accepted(await world.do(rule_on_item, RuleOnItem, LEAD, conflict=conflict, ruling=ruling))
    return await read_new(world)


async def read_new(world):
    """Return the member's one new message. Earlier ones may be rendered again."""
    inbox = Inbox(world, "item-ruled")
    await inbox.deliver()
    ((reader, message),) = (inbox.sent[ident] for ident, queued in inbox.parcels.items() if not queued.sent_ts)
    assert reader == DENTIST
    assert not re.search(r"\b(For|Against)\b", message.text)
    return "\n".join(read(message.blocks))


@pytest.mark.parametrize("bar", [Ruling.WITHDRAW, Ruling.SPEAK, Ruling.SEND_ALTERNATE])
async def test_she_is_told_that_it_is_set_aside_and_that_it_counts_again(world, bar):
    meeting, item, _ = await plan(world)
    accepted(await instruct(world, meeting, {item: "for"}))
    conflict = await declare(world, item)
    assert SET_ASIDE in await rule(world, conflict, bar)
    assert RESTORED in await rule(world, conflict, Ruling.TAKE_PART)
    await start(world, meeting, 8)
    assert await get_result(world, await count_hands(world, meeting, item)) == SIGNATURE


async def test_a_general_instruction_is_a_lodged_vote(world):
    _, item, _ = await plan(world)
    await naming.answer(world, await naming.lodge(world, "lead", "dental", Choice.FOR), "lead")
    assert SET_ASIDE in await rule(world, await declare(world, item), Ruling.WITHDRAW)


async def test_nothing_is_said_of_a_vote_that_the_ruling_does_not_change(world):
    meeting, item, other = await plan(world)
    accepted(await instruct(world, meeting, {item: "for"}))
    assert "lodged" not in await rule(world, await declare(world, item), Ruling.TAKE_PART)
    conflict = await declare(world, other)
    for ruling in (Ruling.WITHDRAW, Ruling.TAKE_PART):
        assert "lodged" not in await rule(world, conflict, ruling)


async def test_nothing_is_said_to_a_member_who_came_after_all(world):
    meeting, item, _ = await plan(world)
    accepted(await instruct(world, meeting, {item: "for"}))
    conflict = await declare(world, item)
    await rule(world, conflict, Ruling.WITHDRAW)
    await start(world, meeting, 8)
    accepted(await world.do(note_others, NoteOthers, LEAD, meeting=meeting, seats={"dental": "present"}))
    assert "lodged" not in await rule(world, conflict, Ruling.TAKE_PART)


async def test_it_counts_again_only_when_the_last_bar_is_lifted(world):
    meeting, item, _ = await plan(world)
    accepted(await instruct(world, meeting, {item: "against"}))
    first, second = await declare(world, item), await declare(world, item, "personal")
    for conflict in (first, second):
        await rule(world, conflict, Ruling.WITHDRAW)
    assert "lodged" not in await rule(world, first, Ruling.TAKE_PART)
    assert RESTORED in await rule(world, second, Ruling.TAKE_PART)


async def test_a_ruling_on_a_heading_and_its_withdrawal_reach_a_vote_on_a_part(world):
    meeting, heading, part, _ = await plan_parts(world)
    accepted(await instruct(world, meeting, {part: "for"}))
    conflict = await declare(world, heading)
    assert SET_ASIDE in await rule(world, conflict, Ruling.WITHDRAW)
    accepted(await world.do(withdraw_interest, WithdrawInterest, DENTIST, conflict=conflict))
    accepted(await world.do(answer_withdrawal, AnswerWithdrawal, LEAD, conflict=conflict, agree=True))
    assert RESTORED in await read_new(world)


async def test_a_request_to_abstain_tells_only_the_member(world):
    meeting, item, _ = await plan(world)
    accepted(await instruct(world, meeting, {item: "for"}))
    accepted(await world.do(ask_to_abstain, AskToAbstain, LEAD, about=item, seat="dental", reason="Her practice"))
    inbox = Inbox(world, "abstention-asked")
    assert [SET_ASIDE in (await inbox.texts(person))[-1] for person in (DENTIST, LEAD)] == [True, False]
