"""Tasks and suggested dates under terms that count working days, weeks, named months or meetings a year."""

from copy import deepcopy
from datetime import UTC, date, datetime

import pytest

from bot.services.meetings.calling import DatesQuery, dates_of
from bot.text import words
from bot.views.bodies.rules import list_rules
from bot.views.meetings.forms import dates
from storage.facts import MinutesState
from tests.services.duties.conftest import PCPG_FILL, PCPG_SEATS
from tests.services.duties.helpers.owed_others import held
from tests.services.duties.owing import end, meet, named, owed
from tests.support.databases import sqlite_url
from tests.support.services.world import SECRETARY, World, terms_data


@pytest.fixture
async def adopt(tmp_path):
    """Yield a function that adopts the planning group's terms on 24 November 2026, with changes."""
    world = await World.start(sqlite_url(tmp_path))

    async def adopt_with(dues=None, **frequency):
        terms = deepcopy(terms_data("pcpg"))
        if frequency:
            terms["meetings"]["rhythm"] |= {"every_months": None, **frequency}
            next(entry for entry in terms["readings"] if entry["name"] == "every-second-month").pop("setting")
        for duty in terms["duties"]:
            duty["due"] = (dues or {}).get(duty["name"], duty["due"])
        await world.people()
        facts = {"terms": terms, "fill": PCPG_FILL, "seats": PCPG_SEATS, "meetings": (), "attendees": {}}
        adopted = await world.adopt(key="pcpg", officers={"secretariat": (SECRETARY,)}, **facts)
        assert world.body, adopted
        return world

    yield adopt_with
    await world.store.stop()


def afternoon(month, day):
    return datetime(2027, month, day, 14, tzinfo=UTC)


async def calls_due(world):
    return [task.on.isoformat() for task in named(await owed(world, end("2028-12-31")), "meeting-gap")]


async def test_tasks_after_a_meeting_count_working_days(adopt):
    world = await adopt({"minutes-release": {"working_days_after": 2}, "report-up": {"working_days_after": 3}})
    meeting = await held(world, afternoon(3, 25), MinutesState.APPROVED)
    tasks = await owed(world, afternoon(4, 9))
    assert tasks[f"minutes-release:{meeting}"].on == date(2027, 3, 31)
    assert tasks[f"report-up:{meeting}"].on == date(2027, 4, 1)


async def test_a_meeting_in_another_month_does_not_stand_in_for_a_named_one(adopt):
    world = await adopt(in_months=[3, 9])
    await meet(world, afternoon(2, 11))
    assert await calls_due(world) == ["2027-03-31"]
    await meet(world, afternoon(3, 11))
    assert await calls_due(world) == []


async def test_weeks_are_counted_from_adoption_until_the_first_meeting(adopt):
    assert await calls_due(await adopt(every_weeks=6)) == ["2027-01-05"]


async def test_all_of_the_years_meetings_count_however_long_ago_they_were_settled(adopt):
    world = await adopt(times_a_year=8)
    assert await calls_due(world) == ["2027-05-31"]
    for at in (afternoon(1, 14), afternoon(2, 11), *(afternoon(8, day) for day in (5, 12, 19, 26))):
        await held(world, at, MinutesState.APPROVED)
    world.now = afternoon(4, 3).replace(year=2028)
    assert await calls_due(world) == ["2027-11-30"]
    assert (await world.ask(dates_of, DatesQuery, SECRETARY, body=world.body)).latest == date(2027, 11, 30)


@pytest.mark.parametrize(
    ("frequency", "english", "welsh"),
    [
        ({"every_weeks": 6}, "every 6 weeks", "bob 6 wythnos"),
        ({"in_months": [10, 3, 6]}, "in March, June and October", "ym mis Mawrth, Mehefin a Hydref"),
        ({"times_a_year": 2}, "twice in each calendar year", "ddwywaith ym mhob blwyddyn galendr"),
    ],
)
async def test_the_frequency_is_stated_with_the_dates_and_among_the_rules(adopt, frequency, english, welsh):
    world = await adopt({"papers": {"working_days_before": 7}}, **frequency)
    brief = await world.ask(dates_of, DatesQuery, SECRETARY, body=world.body)
    assert f"The committee must meet {english} (clause 5)." in dates(brief, words()).text
    assert f"gyfarfod {welsh} (cymal 5)." in dates(brief, words("cy")).text
    rules = dict(list_rules(brief.terms, words()))
    assert rules["Frequency of meetings"] == [f"{english[0].upper()}{english[1:]} (clause 5)"]
    assert "Papers: 7 working days before the meeting (clause 5)" in rules["Deadlines"]
