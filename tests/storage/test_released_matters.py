"""The upgrade links the votes and agenda items of released databases into matters, with their rulings."""

import pytest

from bot.cli.doctor.records import check_rulings
from bot.rules.facts.record import Choice, Ruling
from bot.services.matters.interests import list_interests
from bot.services.votes.ballots import CastBallot, cast_ballot
from tests.storage.helpers.released_go_on import DEADLINE, body, decision, only_0062, since_0062, world
from tests.storage.released.kept import since
from tests.storage.released.valley import AMENDED, PUT_AGAIN
from tests.support.services.world import PEOPLE, World, refused

__all__ = ["world"]
pytestmark = pytest.mark.e2e


def list_links(tx, committee):
    """Return the decisions of a committee, and the pairs of matters of occasions that refer to each other."""
    decisions = {each.id: each for each in tx.decisions(body=committee, limit=1000)}
    by_ref = {each.ref: each for each in decisions.values()}
    pairs = [(each, decisions[each.again_of]) for each in decisions.values() if each.again_of]
    pairs += [(each, by_ref[each.corrected_as]) for each in decisions.values() if each.corrected_as]
    for meeting in tx.meetings(committee):
        pairs += [(item, decisions[item.decision]) for item in tx.items(meeting.id) if item.decision in decisions]
        pairs += [(tx.item(motion.item), decisions[motion.decision]) for motion in tx.tabled_at(meeting.id)]
    return list(decisions.values()), pairs


async def test_occasions_that_refer_to_each_other_share_a_matter_and_no_others_do(world):
    linked = 0
    for committee in await world.store.bodies():
        decisions, pairs = await world.look(lambda tx, committee=committee: list_links(tx, committee.id))
        assert all(one.matter == other.matter for one, other in pairs)
        related = {occasion.id for pair in pairs for occasion in pair}
        matters = [each.matter for each in decisions]
        assert all(matters.count(each.matter) == 1 for each in decisions if each.id not in related)
        linked += len(pairs)
    assert linked


@since_0062("world")
async def test_a_ruling_that_was_copied_to_an_amendment_is_one_interest(world):
    world.body = await body(world, "valley")
    amended = await decision(world, AMENDED)
    (interest,) = await world.look(lambda tx: list_interests(tx, tx.decision(amended).matter))
    assert (interest.declared_by, interest.ruling) == (PEOPLE["pharmacy"], Ruling.WITHDRAW)


@pytest.mark.parametrize("world", since("0085"), indirect=True, ids="-".join)
async def test_a_ruling_that_the_release_carried_over_still_bars_the_member(world):
    world.body = await body(world, "valley")
    again = await decision(world, PUT_AGAIN)
    answer = await World.do(world, cast_ballot, CastBallot, PEOPLE["pharmacy"], decision=again, choice=Choice.FOR)
    refused(answer, "recused")


@only_0062("world")
async def test_a_vote_despite_an_earlier_ruling_is_reported_and_does_not_carry_an_open_decision(world):
    """The ruled-out member's vote would be the sixth, which makes the quorum."""
    world.body = await body(world, "valley")
    again, committees = await decision(world, PUT_AGAIN), await world.store.bodies()
    await world.votes(again, ("dental", "optometry", "nursing"))
    assert await check_rulings(world.store, committees) == []
    await World.do(world, cast_ballot, CastBallot, PEOPLE["pharmacy"], decision=again, choice=Choice.FOR)
    (remark,) = await check_rulings(world.store, committees)
    assert "had a vote in valley-2026-5" in remark.said
    closed = await world.close(again, DEADLINE)
    assert (closed.votes_for, closed.result) == (5, "inquorate")
    assert await check_rulings(world.store, committees) == []
