"""Which decision is meant by a sub-verb that names none."""

import pytest

from bot.rules.facts.findings import Waiting
from bot.services.votes.my_votes import MeantQuery, meant, meant_here
from tests.support.services.votes.urgent import withdraws
from tests.support.services.world import CHANNEL, DEADLINE, PEOPLE, refused

GP = PEOPLE["gp"]


async def found(world, channel=CHANNEL, **meaning):
    return await world.ask(meant, MeantQuery, GP, typed="", channel=channel, **meaning)


async def test_where_none_has_closed_those_that_are_open_are_named(world):
    refused(await found(world, ended=True), "none-closed-here")
    await world.opened()
    assert refused(await found(world, ended=True), "nothing-closed-here").facts["refs"] == ("cluster-2026-1",)


async def test_what_was_withdrawn_can_be_looked_at_and_opened_again(world):
    decision = await world.opened()
    await withdraws(world, decision)
    assert await found(world, ended=True, withdrawn=True) == decision
    refused(await found(world, ended=True), "none-closed-here")


async def test_an_objection_is_to_what_is_open_or_else_to_what_has_closed(world):
    first, second = await world.opened(), await world.opened(if_asked="different")
    await world.close(second, DEADLINE)
    assert await found(world, either=True) == first
    await world.close(first, DEADLINE)
    assert await found(world, either=True) == second


@pytest.mark.parametrize(("waits", "at"), [(None, 1), (Waiting.SIGNATURE, 0)])
async def test_what_waits_for_an_act_goes_before_what_was_opened_later(world, waits, at):
    decisions = carried, lost = await world.opened(), await world.opened(if_asked="different")
    for seat in PEOPLE:
        await world.vote(carried, seat)
    await world.close(carried, DEADLINE)
    await world.close(lost, DEADLINE)
    assert await found(world, ended=True, waits=waits) == decisions[at]


async def test_whoever_types_outside_the_channel_of_the_body_is_asked_which(world):
    decision = await world.opened()
    refused(await found(world, channel="D0GP"), "decision-elsewhere")
    (one,) = await world.ask(meant_here, MeantQuery, GP, typed="", channel="D0GP")
    assert one.id == decision


@pytest.mark.parametrize("typed", ["#cluster-2026-1.", "cluster–2026–1", "on Cluster 2026 1", "to this"])
async def test_a_decision_is_found_however_its_reference_is_typed(world, typed):
    decision = await world.opened()
    assert await world.ask(meant, MeantQuery, GP, typed=typed, channel=CHANNEL) == decision


async def test_of_two_references_one_is_asked_for_unless_only_one_is_known(world):
    first = await world.opened()
    both = "cluster-2026-1 cluster-2026-2"
    assert await world.ask(meant, MeantQuery, GP, typed=both, channel=CHANNEL) == first
    await world.opened(if_asked="different")
    asked = refused(await world.ask(meant, MeantQuery, GP, typed=both, channel=CHANNEL), "which-decision")
    assert asked.facts["refs"] == ("cluster-2026-1", "cluster-2026-2")
