"""Withdrawing a confidential vote gives it no new readers."""

import pytest

from bot.services.decisions.opening import WithdrawDecision, withdraw_decision
from tests.services.participation.helpers.leaving import resign
from tests.support.services.alternates.naming import answer, name
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, PEOPLE


async def withdraw(world, vote):
    accepted(await world.do(withdraw_decision, WithdrawDecision, PEOPLE["lead"], decision=vote, reason="Not needed"))


async def test_a_member_who_left_while_it_was_open_cannot_read_it(world):
    vote = await world.opened(confidential="Legal")
    await resign(world, "dental")
    await withdraw(world, vote)
    assert (await world.brief(vote, PEOPLE["dental"])).withheld
    assert not (await world.brief(vote, PEOPLE["gp"])).withheld


@pytest.mark.parametrize("is_later", [False, True])
async def test_a_deputy_reads_it_only_if_their_cover_began_while_it_was_open(world, is_later):
    vote = await world.opened(confidential="Legal")
    if is_later:
        await withdraw(world, vote)
    await answer(world, await name(world, scope="period", last="2026-12-31"))
    if not is_later:
        await withdraw(world, vote)
    assert bool((await world.brief(vote, COLLEAGUE)).withheld) is is_later
