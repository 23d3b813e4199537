"""What one person decides for all: never what they were kept from, nor an interest of theirs before somebody ruled."""

import pytest

from bot.rules.facts.findings import Waiting
from bot.rules.facts.record import Choice, Ruling
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.conflicts.declaring_and_ruling import RuleOnConflict, rule_on_conflict
from tests.services.duties.helpers.interests import declare as registers
from tests.support.services.conflicts.conflicts import declare, rule
from tests.support.services.votes.urgent import URGENT, withdraws
from tests.support.services.world import PEOPLE, SEATS, SIGNATORY, refused

PAYS = {"title": "Back room", "text": "That Rhydfelin Pharmacy Ltd be paid for its back room."}


async def put_out(world, ruling=Ruling.WITHDRAW):
    """A decision that the members have, and from which the Lead was told to withdraw."""
    decision = await world.opened()
    conflict = await declare(world, decision, "lead")
    await rule(world, conflict, ruling, who=conflict.asked)
    return decision


async def test_the_lead_does_not_decide_alone_what_a_ruling_kept_them_from(either):
    world = either
    decision = await put_out(world)
    finding = refused(await world.open(**URGENT, if_asked="same"), "recused-on-matter", "3.2.7")
    assert finding.facts["ref"] == "cluster-2026-1"
    await world.votes(decision, SEATS[1:], Choice.AGAINST)
    await world.close(decision)
    again = {"title": "Wounds", "text": "That there be a clinic.", "after": decision}
    refused(await world.open(**URGENT, **again), "recused-on-matter")
    assert await world.parcels("urgent-decided") == []


@pytest.mark.parametrize("can_ask", [True, False])
async def test_not_by_other_capitals_nor_once_the_vote_is_withdrawn(world, can_ask):
    world.can_ask = can_ask
    await withdraws(world, await put_out(world))
    refused(
        await world.open(**URGENT, title="WOUND CLINIC, at the hub", text="That we do.", if_asked="same"),
        "recused-on-matter",
    )


@pytest.mark.parametrize("changes", [{"title": "Freezer", "text": "That we buy a freezer."}, {}])
async def test_another_matter_and_a_conflict_that_let_them_take_part_are_in_nobodys_way(world, changes):
    await put_out(world, Ruling.WITHDRAW if changes else Ruling.TAKE_PART)
    assert (
        await world.brief(await world.opened(**URGENT, **changes, if_asked="different"))
    ).outcome.result == "carried"


@pytest.mark.parametrize("can_ask", [True, False])
async def test_all_members_are_told_that_they_are_voting_on_the_same_matter_or_how_they_ended_it(world, can_ask):
    world.can_ask = can_ask
    decision = await world.opened()
    await world.opened(**URGENT, if_asked="same")
    await withdraws(world, decision)
    await world.opened(**URGENT, if_asked="same")
    told = [message["data"] for message in await world.parcels("urgent-decided") if message["to"] == PEOPLE["gp"]]
    assert [(one["before"], one["ended"]) for one in told] == [
        ("cluster-2026-1", "open"),
        ("cluster-2026-2", "carried"),
    ]


@pytest.mark.parametrize(("ruling", "result"), [(Ruling.TAKE_PART, "carried"), (Ruling.WITHDRAW, "inquorate")])
async def test_what_pays_a_firm_in_which_the_lead_has_an_interest_waits_for_somebody_elses_ruling(
    either, ruling, result
):
    world = either
    await registers(world, "lead")
    decision = await world.opened(**URGENT, **PAYS)
    assert (await world.brief(decision)).outcome.waiting_for == {Waiting.RULING}
    assert await world.parcels("signature-request") == []
    (asked,) = await world.parcels("conflict-ruling")
    assert asked["to"] != PEOPLE["lead"]
    facts = {"conflict": asked["data"]["conflict"], "ruling": ruling}
    refused(await world.do(rule_on_conflict, RuleOnConflict, PEOPLE["lead"], **facts), "ruling-own-conflict")
    await world.do(rule_on_conflict, RuleOnConflict, asked["to"], **facts)
    assert (await world.brief(decision)).outcome.result == result
    signing = [message["to"] for message in await world.parcels("signature-request")]
    assert signing == ([SIGNATORY] if result == "carried" else [])
    assert (await world.ask(verify, VerifyQuery, "")).problems == ()


@pytest.mark.parametrize("can_ask", [True, False])
async def test_so_does_a_matter_on_which_nobody_has_ruled_yet(world, can_ask):
    world.can_ask = can_ask
    await declare(world, await world.opened(), "lead")
    decision = await world.opened(**URGENT, if_asked="same")
    assert (await world.brief(decision)).outcome.waiting_for == {Waiting.RULING}


async def test_an_interest_of_another_members_keeps_nobody_waiting(world):
    await registers(world, "pharmacy")
    decision = await world.opened(**URGENT, **PAYS)
    assert (await world.brief(decision)).outcome.waiting_for == {Waiting.SIGNATURE}


async def test_a_lead_who_holds_another_seat_as_well_decides_as_the_lead(world):
    world.body = ""
    await world.adopt(key="dual", channel="C0DUAL", seats={**PEOPLE, "gp": PEOPLE["lead"]})
    decision = (await world.open(**URGENT)).decision
    assert (await world.look(lambda tx: tx.decision(decision))).outcome.result == "carried"
