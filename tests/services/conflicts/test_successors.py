"""An interest is a person's: a ruling bars a seat only while that person's vote is the one that would count.

An ordinary decision needs more than half of the members who may vote (cluster 3.2.4): 7 of 12, or 6 of 11.
"""

import io

import pytest

from bot.evidence.bundle import Export, export
from bot.evidence.verifier import main as auditor
from bot.rules.facts.findings import Result
from bot.rules.facts.record import Choice, Ruling
from bot.services.votes.proxies import AnswerProxy, GiveProxy, answer_proxy, give_proxy
from tests.services.conflicts.helpers.matters import (
    DENTAL,
    EIGHT,
    THREE,
    assert_verifies,
    declare,
    replace_dental,
    rule,
)
from tests.services.votes.helpers.proxy_votes import choose
from tests.support.evidence import tampering
from tests.support.services.world import OTHER, PEOPLE


async def start_six_to_five(world):
    """Start an ordinary vote in which everyone has voted but Dental."""
    decision = await world.opened(decision_class="ordinary", amount="")
    await world.votes(decision, EIGHT[:6])
    await world.votes(decision, [*EIGHT[6:], *THREE], Choice.AGAINST)
    return decision


async def read_result(world, decision, folder):
    """Return the result with the votes for and needed, once both verifiers have agreed with the record."""
    await assert_verifies(world)
    log, files = tampering.read(await world.ask(export, Export, body=world.body, folder=folder))
    report = io.StringIO()
    assert auditor.verify(tampering.packed(*tampering.covered(log, files)), (), None, (), report) == 0, (
        report.getvalue()
    )
    outcome = (await world.brief(decision)).outcome
    return outcome.result, outcome.votes_for, outcome.needed


@pytest.mark.parametrize(
    ("ruling", "expected"), [(Ruling.WITHDRAW, (Result.LOST, 6, 7)), (Ruling.TAKE_PART, (Result.CARRIED, 7, 7))]
)
async def test_a_result_that_rests_on_a_former_members_vote_waits_for_the_ruling(world, tmp_path, ruling, expected):
    decision = await start_six_to_five(world)
    conflict = await declare(world, decision)
    await world.vote(decision, "dental")
    await replace_dental(world)
    assert (await world.close(decision)).result is Result.UNDETERMINED
    await rule(world, conflict, ruling)
    assert await read_result(world, decision, tmp_path) == expected
    (dental,) = (seat for seat in (await world.brief(decision)).seats if seat.seat == "dental")
    assert (dental.voted, dental.not_counted) == ((None, "recused") if ruling.recuses else (Choice.FOR, ""))


async def test_a_former_members_interest_does_not_lower_the_number_needed(world, tmp_path):
    decision = await start_six_to_five(world)
    await declare(world, decision)
    await world.vote(decision, "dental", Choice.AGAINST)
    await replace_dental(world)
    await world.close(decision)
    assert await read_result(world, decision, tmp_path) == (Result.LOST, 6, 7)


@pytest.mark.parametrize("is_successor_ruled_first", [True, False])
async def test_the_seat_is_barred_once_both_are_ruled_out(world, tmp_path, is_successor_ruled_first):
    decision = await start_six_to_five(world)
    conflicts = [await declare(world, decision)]
    await world.vote(decision, "dental", Choice.AGAINST)
    await replace_dental(world)
    conflicts.append(await declare(world, decision, OTHER))
    if is_successor_ruled_first:
        await rule(world, conflicts.pop())
    assert (await world.close(decision)).result is Result.UNDETERMINED
    for conflict in conflicts:
        await rule(world, conflict)
    assert await read_result(world, decision, tmp_path) == (Result.CARRIED, 6, 6)


@pytest.mark.parametrize("instruction", [Choice.AGAINST, None])
@pytest.mark.parametrize(("both", "expected"), [(False, (Result.LOST, 6, 7)), (True, (Result.CARRIED, 6, 6))])
async def test_a_predecessors_proxy_vote_stands_until_they_too_are_ruled_out(
    world, tmp_path, instruction, both, expected
):
    decision, holder = await start_six_to_five(world), PEOPLE["gp"]
    facts = {"decision": decision, "holder_person": holder, "instruction": instruction}
    proxy = (await world.do(give_proxy, GiveProxy, DENTAL, **facts)).proxy
    await world.do(answer_proxy, AnswerProxy, holder, proxy=proxy, accept=True)
    if instruction is None:
        await choose(world, proxy, Choice.AGAINST)
    predecessors = await declare(world, decision) if both else None
    await replace_dental(world)
    await rule(world, await declare(world, decision, OTHER))
    if both:
        await rule(world, predecessors)
    await world.close(decision)
    assert await read_result(world, decision, tmp_path) == expected
