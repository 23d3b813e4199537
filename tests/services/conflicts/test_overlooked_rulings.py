"""`quorate doctor` lists the decisions of earlier releases in which someone voted despite a ruling."""

from contextlib import contextmanager
from dataclasses import replace
from datetime import timedelta

import pytest

from bot.cli.doctor.records import check_rulings
from bot.rules.facts.record import THIRD_EDITION, Ruling
from bot.services.registers.release_checks import ReleaseCheckQuery, list_overlooked_rulings
from storage.transaction import Transaction
from tests.services.conflicts.helpers.matters import SECOND_DEADLINE, VAN, declare, lost_after_ruling, name_deputy, rule
from tests.support.services.world import COLLEAGUE


@contextmanager
def as_released():
    """Store decisions as fab34837 did for a proposal that was typed again: the third edition, and no link."""
    add = Transaction.add_decision

    def add_unlinked(tx, decision, electorate):
        add(tx, replace(decision, edition=THIRD_EDITION, matter=""), electorate)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Transaction, "add_decision", add_unlinked)
        patch.setattr("bot.services.decisions.opening.apply_to_decision", lambda *_: None)
        yield


async def retyped(world, deadline=SECOND_DEADLINE, **changes):
    with as_released():
        return await world.opened(can_ask=False, **{**VAN, "date": f"{deadline:%Y-%m-%d}", **changes})


async def overlooked(world):
    return [each.name for each in await world.ask(list_overlooked_rulings, ReleaseCheckQuery, body=world.body)]


async def test_a_closed_decision_is_named_with_the_member_and_the_day_of_the_ruling(world):
    await lost_after_ruling(world)
    second = await retyped(world)
    await world.votes(second, ["dental"])
    await world.close(second, SECOND_DEADLINE)
    (remark,) = await check_rulings(world.store, await world.store.bodies())
    assert (
        remark.said
        == "Person U04 had a vote in cluster-2026-2, but was ruled out of the same matter on 24 November 2026."
    )
    assert "The recorded result stands" in remark.mend


@pytest.mark.parametrize(
    ("ruling", "voter", "title", "listed"),
    [
        (Ruling.SPEAK, "dental", "DENTAL VAN!", True),
        (Ruling.SPEAK, COLLEAGUE, "Dental van", True),
        (Ruling.SEND_ALTERNATE, COLLEAGUE, "Dental van", False),
        (Ruling.TAKE_PART, "dental", "Dental van", False),
        (Ruling.SPEAK, "gp", "Dental van", False),
        (Ruling.SPEAK, "dental", "Flu clinics", False),
    ],
)
async def test_only_a_vote_that_the_ruling_forbade_is_listed(world, ruling, voter, title, listed):
    await lost_after_ruling(world, ruling)
    await name_deputy(world)
    await world.votes(await retyped(world, title=title), [voter])
    assert await overlooked(world) == (["Person U04"] if listed else [])


async def test_a_member_who_was_ruled_on_again_is_not_listed(world):
    await lost_after_ruling(world)
    second = await retyped(world)
    await rule(world, await declare(world, second), Ruling.TAKE_PART)
    await world.votes(second, ["dental"])
    assert await overlooked(world) == []


@pytest.mark.parametrize(("days", "listed"), [(365, 1), (366, 0)])
async def test_the_same_title_links_two_votes_for_a_year(world, days, listed):
    ruled_at = world.now
    await lost_after_ruling(world)
    world.now = ruled_at + timedelta(days=days, seconds=1)
    await world.votes(await retyped(world, world.now + timedelta(days=8)), ["dental"])
    assert len(await overlooked(world)) == listed
