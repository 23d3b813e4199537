"""Lifting a ruling gives the vote back to a deputy or proxy whom it had stopped (cluster 3.2.2 and 3.2.7)."""

import pytest

from bot.rules.facts.findings import Result
from bot.rules.facts.record import Choice, Ruling
from bot.services.alternates.mandate_answers import AnswerMandate, answer_mandate
from bot.services.alternates.mandates import GiveStandingProxy, give_standing_proxy
from bot.services.conflicts.declaring_and_ruling import ChangeRuling, change_ruling
from bot.services.votes.proxies import CastForProxy, RevokeProxy, cast_for_proxy, revoke_proxy
from storage.facts import OfferState
from tests.services.conflicts.helpers.matters import (
    DENTAL,
    SECOND_DEADLINE,
    VAN,
    WHY,
    again,
    assert_verifies,
    declare,
    lost_after_ruling,
    name_deputy,
    rule,
    tally,
)
from tests.support.services.meeting_world import LEAD
from tests.support.services.world import COLLEAGUE, PEOPLE

GP = PEOPLE["gp"]


async def give_free_proxy(world):
    period = {"body": world.body, "scope": "period", "last": "2027-01-31", "instruction": None}
    given = await world.do(give_standing_proxy, GiveStandingProxy, DENTAL, holder_person=GP, **period)
    await world.do(answer_mandate, AnswerMandate, GP, mandate=given.mandate, accept=True)


async def list_proxies(world, decision):
    proxies = await world.look(lambda tx: tx.proxies(decision))
    return [proxy.id for proxy in proxies if proxy.state is OfferState.ACCEPTED]


async def lift(world, decision):
    (conflict,) = await world.look(lambda tx: tx.conflicts(decision))
    lifted = await world.do(
        change_ruling, ChangeRuling, LEAD, conflict=conflict.id, ruling=Ruling.TAKE_PART, reason=WHY
    )
    assert lifted.ruling is Ruling.TAKE_PART


async def open_with_ruling(world, who, *, is_repeat):
    """Open a vote on which someone is ruled out, either during the vote or on an earlier one."""
    if is_repeat:
        return await again(world, await lost_after_ruling(world, who=who))
    decision = await world.opened(**VAN)
    await rule(world, await declare(world, decision, who))
    return decision


@pytest.mark.parametrize("is_repeat", [False, True])
@pytest.mark.parametrize("who", [DENTAL, COLLEAGUE])
async def test_a_deputy_votes_again(world, who, is_repeat):
    await name_deputy(world)
    decision = await open_with_ruling(world, who, is_repeat=is_repeat)
    assert not hasattr(await world.vote(decision, COLLEAGUE), "seat")
    await lift(world, decision)
    assert (await world.vote(decision, COLLEAGUE)).seat == "dental"


@pytest.mark.parametrize("is_repeat", [False, True])
@pytest.mark.parametrize("who", [DENTAL, GP])
async def test_a_free_proxy_is_held_again_and_its_vote_counts(world, who, is_repeat):
    await give_free_proxy(world)
    decision = await open_with_ruling(world, who, is_repeat=is_repeat)
    assert await list_proxies(world, decision) == []
    await lift(world, decision)
    (proxy,) = await list_proxies(world, decision)
    await world.do(cast_for_proxy, CastForProxy, GP, proxy=proxy, choice=Choice.FOR)
    await world.votes(decision, ("lead", "gp", "pharmacy", "optometry", "nursing", "ahp", "third-sector", "medicines"))
    await world.close(decision, SECOND_DEADLINE)
    assert await tally(world, decision) == (Result.CARRIED, 9, 9)  # 75% of 12, with the proxy
    await assert_verifies(world)


async def test_a_proxy_that_its_member_took_back_stays_ended(world):
    await give_free_proxy(world)
    decision = await world.opened(**VAN)
    (proxy,) = await list_proxies(world, decision)
    await world.do(revoke_proxy, RevokeProxy, DENTAL, proxy=proxy)
    await rule(world, await declare(world, decision, GP))
    await lift(world, decision)
    assert await list_proxies(world, decision) == []


async def test_a_proxy_stays_ended_if_its_member_has_voted_in_the_meantime(world):
    await give_free_proxy(world)
    decision = await open_with_ruling(world, GP, is_repeat=False)
    await world.vote(decision, "dental")
    await lift(world, decision)
    assert await list_proxies(world, decision) == []


async def test_a_deputy_stays_out_while_their_own_ruling_stands(world):
    await name_deputy(world)
    decision = await world.opened(**VAN)
    await rule(world, await declare(world, decision, COLLEAGUE))
    conflict = await declare(world, decision)
    await rule(world, conflict)
    await rule(world, conflict, Ruling.TAKE_PART)
    assert not hasattr(await world.vote(decision, COLLEAGUE), "seat")
