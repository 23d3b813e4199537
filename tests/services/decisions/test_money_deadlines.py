"""Said late that a decision commits money, members get the time that the terms give a vote on money."""

from copy import deepcopy
from datetime import datetime, timedelta

import pytest

from bot.rules.facts.findings import Waiting
from bot.services.decisions.closing import Closed, NotDue
from bot.services.decisions.spending_flags import MoneySaid
from bot.services.meetings.chairing import Begin, begin
from bot.services.reminders.calendars import entries_of
from storage.facts import ItemKind
from tests.support.services.deciding import adopt
from tests.support.services.decisions.money_said import HIDDEN, SAID, problems, says
from tests.support.services.meeting_world import add
from tests.support.services.meetings.following import prompted
from tests.support.services.world import CHANNEL, DEADLINE, FILL, MEETING, PEOPLE, SEATS, SECRETARY, refused, terms_data


@pytest.mark.parametrize(("early", "counts"), [(timedelta(microseconds=2), True), (timedelta(microseconds=1), False)])
async def test_it_can_be_said_until_the_very_close(world, early, counts):
    decision = await world.opened(**HIDDEN)
    world.now = DEADLINE - early
    answer = await says(world, decision)
    assert isinstance(answer, MoneySaid) is counts
    if not counts:
        refused(answer, "decision-closed")


async def test_said_shortly_before_the_deadline_members_get_the_time_that_the_terms_give_a_vote(world):
    decision = await world.opened(**HIDDEN)
    await world.votes(decision, SEATS[:7])
    world.now = DEADLINE - timedelta(hours=1)
    said = await says(world, decision)
    later = DEADLINE + timedelta(days=1)
    assert datetime.fromisoformat(said.closes_at) == later
    assert isinstance(await world.close(decision), NotDue)
    await world.votes(decision, SEATS[7:9])
    closed = await world.close(decision, later)
    assert isinstance(closed, Closed)
    assert (closed.result, closed.closed_at) == ("carried", later.isoformat())
    assert await problems(world) == ()


async def test_a_deadline_moved_past_the_meeting_that_was_to_ratify_leaves_it_to_the_next_and_says_so(world):
    """That meeting is asked nothing, though somebody is still there when the vote has closed."""
    passed, later = DEADLINE + timedelta(hours=23), DEADLINE + timedelta(days=1)
    await world.meets(passed)
    decision = await world.opened(**HIDDEN)
    await world.votes(decision, SEATS[:9])
    world.now = DEADLINE - timedelta(hours=1)
    await says(world, decision)
    told = {message["to"]: message["data"] for kind in SAID for message in await world.parcels(kind)}
    assert {CHANNEL, PEOPLE["lead"], SECRETARY} <= told.keys()
    facts = {"moved": True, "passed": passed.isoformat(), "next": MEETING.isoformat()}
    assert all(facts.items() <= data.items() for data in told.values())
    assert await prompted(world, passed) == 0
    held = next(one.id for one in await world.look(lambda tx: tx.meetings(world.body)) if one.held_at == passed)
    await world.do(begin, Begin, PEOPLE["lead"], meeting=held)
    assert Waiting.RATIFICATION in (await world.close(decision, later)).waiting_for
    await add(world, held)
    asked = (ItemKind.RATIFICATION, decision)
    assert asked not in [(one.kind, one.decision) for one in await world.look(lambda tx: tx.items(held))]
    assert await prompted(world, later + timedelta(hours=1)) == 0
    assert (await world.brief(decision)).next_meeting.held_at == MEETING
    assert await prompted(world, MEETING) == 1


async def test_a_deadline_that_stays_before_the_meeting_says_nothing_of_it(world):
    decision = await world.opened(**HIDDEN)
    world.now = DEADLINE - timedelta(hours=1)
    await says(world, decision)
    told = [message for kind in SAID for message in await world.parcels(kind)]
    assert SECRETARY not in {message["to"] for message in told}
    assert all("passed" not in message["data"] for message in told)


async def test_said_early_enough_the_deadline_stays(world):
    decision = await world.opened(**HIDDEN)
    world.now = DEADLINE - timedelta(days=1, microseconds=1)
    assert datetime.fromisoformat((await says(world, decision)).closes_at) == DEADLINE


async def test_a_class_for_money_with_a_longer_period_of_its_own_gets_it(world):
    terms = deepcopy(terms_data())
    terms["classes"][1]["open_for"] = {"clause": "9", "words": "Ten days for money", "at_least_days": 10}
    await adopt(world, terms, seats=PEOPLE, fill=FILL)
    decision = await world.opened(**HIDDEN)
    said = await says(world, decision)
    assert datetime.fromisoformat(said.closes_at) == DEADLINE + timedelta(days=3)


async def test_calendars_follow_a_deadline_that_moved(world):
    decision = await world.opened(**HIDDEN)

    async def entry():
        found = await world.look(lambda tx: entries_of(tx, tx.body(world.body), PEOPLE["gp"], own=False))
        return next(one for one in found if one.uid == f"deadline-{decision}")

    before = await entry()
    world.now = DEADLINE - timedelta(hours=1)
    await says(world, decision)
    after = await entry()
    assert (before.sequence, before.at, after.sequence, after.at) == (0, DEADLINE, 1, DEADLINE + timedelta(days=1))
    assert before.modified < after.modified
