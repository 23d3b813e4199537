"""One person has one vote on a decision, whichever seat they move to, and however it is handed in."""

import asyncio
from collections import Counter

import pytest

from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Choice
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.votes.ballots import CastBallot, cast_ballot
from bot.services.votes.proxies import GiveProxy, give_proxy
from tests.services.votes.helpers.one_vote import acts, moves, seated
from tests.services.votes.helpers.proxy_votes import choose, give
from tests.support.services.votes.recording import objects, takes_down
from tests.support.services.world import COLLEAGUE, PEOPLE, refused


async def voters(world, decision):
    return Counter(ballot.cast_by for ballot in await world.look(lambda tx: tx.ballots(decision)))


async def test_a_member_who_has_voted_and_moves_to_another_seat_votes_no_second_time(either):
    decision = await either.opened()
    await either.vote(decision, "gp")
    await moves(either, "gp", "pharmacy")
    assert refused(await either.vote(decision, "gp"), "one-person-one-vote", "2.2").facts["seat"] == "gp"
    await either.votes(decision, ["lead", "dental", "optometry", "nursing", "ahp", "third-sector", "mental-health"])
    assert (await either.close(decision)).votes_for == 8
    assert (await either.ask(verify, VerifyQuery, "")).problems == ()


async def test_a_member_who_moves_before_voting_votes_in_the_new_seat(world):
    decision = await world.opened()
    await moves(world, "gp", "pharmacy")
    assert (await world.vote(decision, "gp")).seat == "pharmacy"
    assert (await world.vote(decision, "gp", Choice.AGAINST)).replaced is Choice.FOR


async def test_an_alternate_who_has_voted_and_takes_a_seat_votes_no_second_time(world):
    decision = await world.opened()
    await acts(world, decision, "dental")
    await world.vote(decision, COLLEAGUE)
    await seated(world, "optometry", COLLEAGUE)
    refused(await world.vote(decision, COLLEAGUE), "one-person-one-vote", "2.2")
    assert await voters(world, decision) == {COLLEAGUE: 1}


async def test_two_taps_at_the_same_moment_for_two_seats_leave_one_vote(either):
    decisions = [await either.opened(title=f"Clinic {n}", if_asked="different") for n in range(8)]
    await seated(either, "pharmacy", "gp")
    for decision in decisions:
        facts = {"decision": decision, "choice": Choice.FOR}
        taps = [CastBallot(act=either.act(PEOPLE["gp"]), seat=seat, **facts) for seat in ("gp", "pharmacy")]
        answers = await asyncio.gather(*(either.store.run(cast_ballot, tap) for tap in taps))
        assert [isinstance(one, Refusal) for one in answers].count(True) == 1
        assert await voters(either, decision) == {PEOPLE["gp"]: 1}


async def test_a_vote_that_was_taken_down_is_the_members_one_vote_until_they_object(world):
    decision = await world.opened()
    await takes_down(world, decision, "gp")
    await moves(world, "gp", "pharmacy")
    refused(await world.vote(decision, "gp"), "one-person-one-vote")
    refused(await takes_down(world, decision, "pharmacy"), "one-person-one-vote")
    await objects(world, decision, "gp")
    assert (await world.vote(decision, "gp")).seat == "pharmacy"


@pytest.mark.parametrize("instruction", [Choice.FOR, None])
async def test_ones_own_vote_in_a_new_seat_ends_the_proxy_that_one_gave_in_the_old(world, instruction):
    decision = await world.opened()
    proxy = await give(world, decision, "gp", "dental", instruction)
    await moves(world, "gp", "pharmacy")
    assert (await world.vote(decision, "gp")).seat == "pharmacy"
    assert {p["to"] for p in await world.parcels("proxy-void")} == {PEOPLE["dental"]}
    refused(await choose(world, proxy, by="dental"), "offer-ended")
    assert (await world.close(decision)).votes_for == 1


async def test_nobody_who_has_voted_gives_a_proxy_in_another_seat_nor_two_proxies(world):
    decision = await world.opened()
    await give(world, decision, "nursing", "dental", Choice.FOR)
    await moves(world, "nursing", "ahp")
    await give(world, decision, "nursing", "optometry", Choice.FOR)
    await world.vote(decision, "gp")
    await moves(world, "gp", "pharmacy")
    facts = {"decision": decision, "holder_person": PEOPLE["lead"], "instruction": Choice.FOR}
    refused(await world.do(give_proxy, GiveProxy, PEOPLE["gp"], **facts), "one-person-one-vote")
    assert (await world.close(decision)).votes_for == 2


async def test_whoever_carries_a_free_proxy_votes_by_it_besides_their_own_vote(world):
    decision = await world.opened()
    proxy = await give(world, decision, "dental", "gp")
    await world.vote(decision, "gp")
    await choose(world, proxy)
    assert (await world.close(decision)).votes_for == 2
