"""The doctor lists votes that earlier releases accepted without authority. These tests store them as those did."""

import pytest

from bot.cli.doctor.records import check_cover
from bot.rules.facts.record import Choice
from bot.services.votes import ballots
from storage.facts import ProxyVote
from tests.support.services.alternates.naming import answer, end, lodge, name
from tests.support.services.meeting_world import gathered, put
from tests.support.services.world import COLLEAGUE, PEOPLE, TEAM, Query


async def list_problems(world):
    return [remark.said for remark in await check_cover(world.store, await world.store.bodies())]


async def test_a_vote_changed_after_cover_was_ended_is_listed(world, monkeypatch):
    monkeypatch.setattr(ballots, "check_alternate_authority", lambda *_: None)
    await answer(world, cover := await name(world))
    decision = await world.opened()
    await world.vote(decision, COLLEAGUE)
    await end(world, cover)
    assert await list_problems(world) == []
    await world.vote(decision, COLLEAGUE, Choice.AGAINST)
    await answer(world, await name(world))
    assert await list_problems(world) == [
        "Person U41 voted as a deputy in cluster-2026-1 after their cover had been ended."
    ]
    await world.vote(decision, COLLEAGUE)
    assert await list_problems(world) == []


@pytest.mark.parametrize(("holder", "listed"), [("gp", 0), ("senior-manager", 1)], ids=["present", "absent"])
async def test_a_proxy_vote_from_outside_the_meeting_is_listed(world, holder, listed):
    await answer(world, await lodge(world, to=holder, by="medicines"), holder)
    decision = (await put(world, await gathered(world))).decision

    def cast(tx, _):
        (proxy,) = tx.proxies(decision)
        facts = {"proxy": proxy.id, "seat": "medicines", "cast_by": PEOPLE[holder], "cast_at": tx.now()}
        tx.add_proxy_vote(ProxyVote(team=TEAM, id=tx.new_ballot_ref(), decision=decision, choice=Choice.FOR, **facts))
        tx.log(world.body, "slack:proxy:voted", {}, decision=decision)

    await world.do(cast, Query, PEOPLE[holder])
    assert ["not recorded as present" in problem for problem in await list_problems(world)] == [True] * listed
