"""A meeting ratifies with a member on whose declared interest nobody ruled: what hangs on the ruling waits for it."""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Ruling
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.duties.home import HomeQuery, home_of
from bot.services.meetings.ratification import Ratified
from tests.services.conflicts.helpers.late_rulings import OTHERS
from tests.services.conflicts.helpers.unruled_ratification import SIX
from tests.services.duties.owing import owed
from tests.support.services.conflicts.conflicts import declare, rule
from tests.support.services.meetings.following import prompted, ratifies, state
from tests.support.services.world import MEETING, PEOPLE, SEATS, refused

ALL = ("carried", {"signature", "ratification"})


async def carried(world):
    """Money that all the others are for, so that it is carried whatever is ruled on Dental."""
    decision = await world.opened()
    await world.votes(decision, OTHERS)
    conflict = await declare(world, decision, "dental")
    assert (await world.close(decision)).result == "carried"
    await prompted(world, MEETING)
    return decision, conflict


async def asked(world):
    return [message["to"] for message in await world.parcels("conflict-ruling") if "ratification" in message["key"]]


async def acts(world, who="lead"):
    home = await world.ask(home_of, HomeQuery, PEOPLE[who])
    return {wait.act for wait in home.waits} & {"ratify", "rule-after-close"}


@pytest.mark.parametrize("ratified", [True, False])
@pytest.mark.parametrize(("present", "waits"), [(SIX, True), ((*SIX, OTHERS[5]), False)])
async def test_it_stands_where_the_ruling_changes_nothing_and_waits_where_it_does(either, present, waits, ratified):
    decision, _ = await carried(either)
    answer = await ratifies(either, decision, present=present, ratified=ratified)
    assert isinstance(answer, Ratified)
    assert answer.waits is waits
    after = ("carried", {"signature"}) if ratified else ("not-ratified", set())
    assert await state(either, decision) == (ALL if waits else after)
    assert await asked(either) == [PEOPLE["lead"]] * waits
    assert ((await either.brief(decision)).ratification is None) is bool(waits)
    assert (await either.ask(verify, VerifyQuery)).problems == ()


async def test_nothing_waits_where_the_meeting_has_no_quorum_either_way(world):
    decision, conflict = await carried(world)
    wrong = await ratifies(world, decision, present=SIX[:5])
    assert wrong.errors["present"].code == "quorum-heads"
    refused(await rule(world, conflict), "decision-closed")


@pytest.mark.parametrize("ratified", [True, False])
async def test_once_the_member_is_counted_in_the_answer_stands_and_nobody_gives_it_twice(either, ratified):
    world = either
    decision, conflict = await carried(world)
    await ratifies(world, decision, present=SIX, ratified=ratified, note="Minute 4")
    assert await acts(world) == {"rule-after-close"}
    world.now += timedelta(days=2)
    await rule(world, conflict, Ruling.TAKE_PART)
    assert await state(world, decision) == (("carried", {"signature"}) if ratified else ("not-ratified", set()))
    answer = (await world.brief(decision)).ratification
    assert (answer.ratified, answer.note, answer.vote.present, answer.vote.unruled) == (
        *(ratified, "Minute 4"),
        *(tuple(seat for seat in SEATS if seat in SIX), ()),
    )
    assert (await world.brief(decision)).ratification is not None
    assert await acts(world) == set()
    assert (await world.ask(verify, VerifyQuery)).problems == ()


@pytest.mark.parametrize("days_later", [0, 1])
async def test_once_the_member_is_left_out_whoever_records_it_is_asked_again(either, days_later):
    world = either
    decision, conflict = await carried(world)
    await prompted(world, MEETING + timedelta(days=days_later))
    before = len(await world.parcels("ratification-prompt"))
    await ratifies(world, decision, present=SIX)
    await rule(world, conflict, Ruling.SPEAK)
    assert await state(world, decision) == ALL
    assert (await world.brief(decision)).ratification is None
    assert len(await world.parcels("ratification-prompt")) == before + 1
    assert await acts(world) == {"ratify"}
    assert (await ratifies(world, decision, present=SIX)).errors["present"].code == "quorum-heads"
    assert (await ratifies(world, decision, present=(*SIX, OTHERS[5]))).waits is False
    assert await state(world, decision) == ("carried", {"signature"})
    assert (await world.ask(verify, VerifyQuery)).problems == ()


async def test_a_ruling_is_taken_only_while_the_ratification_waits_for_it(world):
    decision, conflict = await carried(world)
    refused(await rule(world, conflict), "decision-closed")
    await ratifies(world, decision, present=SIX)
    for who in ("gp", "dental"):
        refused(await rule(world, conflict, who=who), "not-presiding" if who == "gp" else "ruling-own-conflict")
    await rule(world, conflict, Ruling.TAKE_PART)
    refused(await rule(world, conflict, Ruling.SPEAK), "decision-closed")


async def test_who_owes_what_follows_from_whether_it_waits(world):
    decision, conflict = await carried(world)

    async def duties():
        named = ("ratification", "rule-on-conflict")
        return {key.partition(":")[0] for key in await owed(world) if decision in key and key.startswith(named)}

    assert await duties() == {"ratification"}
    await ratifies(world, decision, present=SIX)
    assert await duties() == {"rule-on-conflict"}
    (ruling,) = [
        one for key, one in (await owed(world)).items() if key.startswith("rule-on-conflict") and decision in key
    ]
    assert ruling.due > world.now, "it is not late from the beginning because the decision closed long ago"
    await rule(world, conflict, Ruling.SPEAK)
    assert await duties() == {"ratification"}


async def test_a_later_meeting_may_settle_it_without_the_ruling(world):
    decision, conflict = await carried(world)
    await ratifies(world, decision, present=SIX)
    later = MEETING + timedelta(days=60)
    await world.meets(later)
    await prompted(world, later)
    assert await acts(world) == {"ratify", "rule-after-close"}
    assert (await ratifies(world, decision, present=SEATS)).waits is False
    assert await state(world, decision) == ("carried", {"signature"})
    refused(await rule(world, conflict), "decision-closed")
    assert (await world.ask(verify, VerifyQuery)).problems == ()
