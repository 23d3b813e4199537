"""A decision of which nothing is open any more is not looked at again, until something is done about it."""

from datetime import timedelta

from bot.jobs.periodic import sweep
from bot.rules.facts.findings import Refusal
from bot.services.decisions.opening import WithdrawDecision, withdraw_decision
from tests.services.duties.owing import owed
from tests.support.services.duties.years import carried
from tests.support.services.meetings.following import ratifies, signs
from tests.support.services.world import MEETING, PEOPLE


async def unsettled(world):
    await sweep(world.store)
    return [one.id for one in await world.look(lambda tx: tx.unsettled(world.body))]


async def test_a_decision_is_looked_at_until_it_is_signed_and_ratified(either):
    decision = await carried(either)
    assert await unsettled(either) == [decision]
    await signs(either, decision)
    assert await unsettled(either) == [decision]
    either.now = MEETING + timedelta(hours=3)
    await ratifies(either, decision)
    assert await unsettled(either) == []


async def test_a_signature_is_still_owed_while_a_second_vote_is_open_and_after_it_is_withdrawn(either):
    decision = await carried(either)
    again = await either.opened(after=decision, date="2026-12-09")
    assert await unsettled(either) == [again, decision]
    assert f"signature:{decision}" in await owed(either)
    await either.do(withdraw_decision, WithdrawDecision, PEOPLE["lead"], decision=again, reason="By mistake")
    assert f"signature:{decision}" in await owed(either)
    assert await unsettled(either) == [decision]


async def test_a_refused_vote_leaves_a_settled_decision_as_it_is(either):
    decision = await carried(either)
    await signs(either, decision)
    either.now = MEETING + timedelta(hours=3)
    await ratifies(either, decision)
    assert await unsettled(either) == []
    assert isinstance(await either.vote(decision, "gp"), Refusal)
    assert await either.look(lambda tx: tx.unsettled(either.body)) == ()
