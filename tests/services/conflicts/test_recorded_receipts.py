"""A member's receipt for an interest that was recorded for them is held, and gives the ruling as it stands."""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Ruling
from bot.services.conflicts.declaring_and_ruling import (
    AnswerWithdrawal,
    RuleOnItem,
    WithdrawInterest,
    answer_withdrawal,
    rule_on_item,
    withdraw_interest,
)
from tests.services.conflicts.helpers.recorded_interests import DENTIST, NATURE, record, start
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import LEAD
from tests.support.services.secrecy.months import accepted


async def read_receipt(world, inbox):
    world.now += timedelta(hours=2)
    (receipt,) = (text for text in await inbox.texts(DENTIST) if "recorded that you declared" in text)
    return receipt


@pytest.mark.parametrize("was_sent", [False, True])
@pytest.mark.parametrize(
    ("recorded", "changed", "expected"),
    [
        (Ruling.WITHDRAW, Ruling.TAKE_PART, "you can vote on this item."),
        (Ruling.WITHDRAW, Ruling.SPEAK, "you can speak on this item but not vote."),
        (Ruling.TAKE_PART, Ruling.WITHDRAW, "you must withdraw from this item."),
        (Ruling.SPEAK, Ruling.SEND_ALTERNATE, "you cannot vote, but a"),
    ],
)
async def test_the_receipt_gives_a_changed_ruling(world, recorded, changed, expected, was_sent):
    _, item = await start(world)
    conflict, inbox = (await record(world, item, recorded)).conflict, Inbox(world, "item-ruled")
    if was_sent:
        assert "You are recorded as" in await read_receipt(world, inbox)
    accepted(await world.do(rule_on_item, RuleOnItem, LEAD, conflict=conflict, ruling=changed))
    receipt = await read_receipt(world, inbox)
    assert f"The ruling is now that {expected}" in receipt
    assert "You are recorded as" not in receipt
    assert NATURE in receipt


async def test_the_receipt_for_a_withdrawn_declaration_says_so_and_has_no_button(world):
    _, item = await start(world)
    conflict = (await record(world, item)).conflict
    accepted(await world.do(withdraw_interest, WithdrawInterest, DENTIST, conflict=conflict))
    accepted(await world.do(answer_withdrawal, AnswerWithdrawal, LEAD, conflict=conflict, agree=True))
    inbox = Inbox(world, "item-ruled")
    receipt = await read_receipt(world, inbox)
    assert ("withdrawn" in receipt, "leaving the room" in receipt) == (True, False)
    assert await inbox.actions(DENTIST) == []
