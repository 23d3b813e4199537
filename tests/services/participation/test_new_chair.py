"""A member who becomes Chair during a vote has one vote, which can meet a quorum that needs the Chair."""

import pytest

from bot.rules.facts.record import Choice, Ruling
from bot.services.conflicts.declaring_and_ruling import (
    DeclareConflict,
    RuleOnConflict,
    declare_conflict,
    rule_on_conflict,
)
from bot.text import words
from bot.views.votes.details import render_details
from tests.services.participation.helpers.declared_in_error import assert_verifies
from tests.services.participation.helpers.leaving import seat_person
from tests.services.votes.helpers.one_vote import acts
from tests.services.votes.helpers.proxy_votes import give
from tests.support.services.bodies.boards import elect, sweep
from tests.support.services.world import COLLEAGUE, PEOPLE, SEATS, SECRETARY, refused
from tests.support.views.reading import read

GP = PEOPLE["gp"]
OTHERS = [seat for seat in SEATS if seat not in ("lead", "gp")]


async def read_result(world, decision):
    await world.close(decision)
    return (await world.brief(decision)).outcome.result


@pytest.mark.parametrize(("others", "result"), [(7, "lost"), (8, "carried"), (9, "carried")])
async def test_the_new_chair_votes_once_as_chair_and_nine_are_still_needed(world, tmp_path, others, result):
    decision = await world.opened()
    await seat_person(world, "lead", GP)
    assert (await world.vote(decision, "gp", Choice.AGAINST)).seat == "lead"
    assert (await world.vote(decision, "gp")).replaced is Choice.AGAINST
    refused(await world.vote(decision, "gp", seat="gp"), "one-person-one-vote")
    assert not (await world.brief(decision, GP)).reader.owes
    await world.votes(decision, OTHERS[:others])
    assert await read_result(world, decision) == result
    await assert_verifies(world, tmp_path)


async def test_the_new_chair_keeps_their_own_vote_if_the_former_chair_voted(world):
    decision = await world.opened()
    await world.vote(decision, "lead")
    await seat_person(world, "lead", GP)
    assert (await world.vote(decision, "gp")).seat == "gp"


@pytest.mark.parametrize("cover", ["proxy", "deputy"])
async def test_the_new_chair_does_not_vote_beside_their_own_cover(world, cover):
    decision = await world.opened()
    if cover == "proxy":
        await give(world, decision, "gp", "dental", Choice.FOR)
    else:
        await acts(world, decision, "gp")
    await seat_person(world, "lead", GP)
    assert (await world.vote(decision, "gp")).seat == "gp"
    await world.vote(decision, COLLEAGUE)
    assert (await world.close(decision)).votes_for == 1


@pytest.mark.parametrize("is_late", [False, True])
async def test_an_interest_declared_in_the_old_role_applies_to_the_vote_as_chair(world, is_late):
    decision = await world.opened()
    declared = await world.do(declare_conflict, DeclareConflict, GP, decision=decision, kind="financial", nature="Bid")
    await seat_person(world, "lead", GP)
    await world.votes(decision, ["gp", *OTHERS])
    if is_late:
        assert await read_result(world, decision) == "undetermined"
    await world.do(rule_on_conflict, RuleOnConflict, SECRETARY, conflict=declared.conflict, ruling=Ruling.SPEAK)
    assert await read_result(world, decision) == "inquorate"


@pytest.mark.parametrize(("has_voted", "result"), [(True, "carried"), (False, "inquorate")])
@pytest.mark.parametrize("outgoing", ["leaves", "stays"])
async def test_the_quorum_asks_whether_the_new_chair_took_part(world, tmp_path, outgoing, has_voted, result):
    decision = await world.opened()
    await world.votes(decision, ["gp", *OTHERS] if has_voted else OTHERS)
    await elect(world, GP, "seat:lead", outgoing=outgoing)
    details = "\n".join(read(render_details(await world.brief(decision, GP), words())["blocks"]))
    assert ("Not quorate" in details) is not has_voted
    assert await read_result(world, decision) == result
    await sweep(world)
    await elect(world, PEOPLE["dental"], "seat:lead", outgoing="leaves")
    assert (await world.brief(decision)).outcome.result == result
    await assert_verifies(world, tmp_path)


async def test_someone_who_becomes_chair_after_the_close_does_not_make_it_quorate(world, tmp_path):
    decision = await world.opened()
    await world.votes(decision, ["gp", *OTHERS])
    await world.close(decision)
    await seat_person(world, "lead", GP)
    assert (await world.brief(decision)).outcome.result == "inquorate"
    await assert_verifies(world, tmp_path)
