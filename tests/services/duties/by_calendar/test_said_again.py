"""What is late is said again every two weeks until it is done, where the terms want that."""

from calendar import MONDAY
from datetime import date

import pytest

from tests.services.duties.helpers.settling_duties import say
from tests.support.databases import sqlite_url
from tests.support.services.reminded import (
    cancel_first_meeting,
    done,
    entered,
    give,
    goes_to,
    list_digests_only_about,
    london,
    told,
)
from tests.support.services.world import PEOPLE, SECRETARY, World, terms_data

pytestmark = pytest.mark.e2e

GP, LEADING = PEOPLE["gp"], PEOPLE["lead"]


def since(found, year=2027):
    return [(person, kind, day.isoformat()) for person, kind, day in found if day.year == year]


async def test_whoever_owes_it_and_whoever_presides_hear_again_until_it_is_done(either):
    """Due on 16 December; the secretariat heard by the 19th. Two weeks later is a Saturday after New Year."""
    key = await give(either, GP)
    await cancel_first_meeting(either)
    await say(either, LEADING, "spending-plan:2027-03-31")  # Or the Lead's list of 29 December would show the action.
    await goes_to(either, london(1, 10, year=2027))
    assert since(await entered(either, key)) == [(LEADING, "chair", "2027-01-04"), (GP, "owner", "2027-01-04")]
    (line,) = await told(either, GP, date(2027, 1, 4), key)
    assert (line.yours, line.late) == (True, True)
    await done(either)
    await goes_to(either, london(2, 10, year=2027))
    assert len(since(await entered(either, key))) == 2


async def test_without_that_rule_officers_see_it_only_in_weekly_lists_that_they_get_anyway(tmp_path):
    world = await World.start(sqlite_url(tmp_path))
    await world.people()
    terms = {**terms_data(), "ladder": {"of": {}}}
    await world.adopt(terms=terms)
    key = await give(world, GP)
    await goes_to(world, london(2, 10, year=2027))
    later = {(person, kind, day.weekday()) for person, kind, day in await entered(world, key) if day.year == 2027}
    assert later == {(LEADING, "chair", MONDAY), (GP, "owner", MONDAY), (SECRETARY, "secretariat", MONDAY)}
    assert {person for person, day in await list_digests_only_about(world, key) if day.year == 2027} == {GP}
    await world.store.stop()
