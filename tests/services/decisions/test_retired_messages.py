"""After the close, what was sent is drawn anew, so that it asks for nothing more; it says what it said."""

import pytest

from bot.rules.facts.record import Choice
from bot.services.decisions.opening import WithdrawDecision, withdraw_decision
from bot.services.votes.ballots import CastBallot, cast_ballot
from tests.support.services.alternates.alternates import answer as answer_nomination
from tests.support.services.alternates.alternates import nominate
from tests.support.services.votes.proxies import answer as answer_proxy
from tests.support.services.votes.proxies import give
from tests.support.services.world import COLLEAGUE, OTHER, PEOPLE


async def end(world, decision, how):
    if how == "closed":
        await world.close(decision)
    else:
        facts = {"decision": decision, "reason": "Not needed"}
        await world.do(withdraw_decision, WithdrawDecision, PEOPLE["lead"], **facts)


async def tap(world, decision, choice, action_ts):
    act = world.act(PEOPLE["nursing"], action_ts=action_ts)
    return await world.store.run(cast_ballot, CastBallot(act=act, decision=decision, choice=choice))


@pytest.mark.parametrize("how", ["closed", "withdrawn"])
async def test_receipts_and_offers_are_drawn_anew_and_no_message_is_added(world, how):
    decision = await world.opened()
    await world.vote(decision, "gp", Choice.FOR)
    await world.vote(decision, "gp", Choice.AGAINST)
    await tap(world, decision, Choice.FOR, "200.5")
    await tap(world, decision, Choice.AGAINST, "100.5")
    await answer_nomination(world, await nominate(world, decision))
    await nominate(world, decision, OTHER, by="optometry")
    await answer_proxy(world, await give(world, decision, "ahp", "pharmacy"), "pharmacy")
    await answer_proxy(world, await give(world, decision, "medicines", "lead", None), "lead")
    kinds = ("receipt", "alternate-offer", "alternate-answered", "proxy-offer", "proxy-answered", "proxy-ballot")

    async def sent():
        return {p["key"]: p for kind in kinds for p in await world.parcels(kind)}

    before = await sent()
    await end(world, decision, how)
    after = await sent()
    assert after.keys() == before.keys()
    assert {key: message["data"] for key, message in after.items() if message["kind"] == "receipt"} == {
        key: message["data"] for key, message in before.items() if message["kind"] == "receipt"
    }
    drawn = {(p["kind"], p["to"]) for key, p in after.items() if p["version"] > before[key]["version"]}
    assert drawn == {
        ("alternate-answered", PEOPLE["dental"]),  # The member was told that their deputy would vote.
        ("proxy-offer", PEOPLE["pharmacy"]),
        ("proxy-offer", PEOPLE["lead"]),
        ("receipt", PEOPLE["gp"]),
        ("receipt", PEOPLE["nursing"]),
        ("alternate-offer", COLLEAGUE),  # A named deputy's has Decline.
        ("alternate-answered", COLLEAGUE),
        ("alternate-offer", OTHER),
        ("proxy-answered", PEOPLE["ahp"]),
        ("proxy-answered", PEOPLE["medicines"]),
        ("proxy-ballot", PEOPLE["lead"]),
    }
