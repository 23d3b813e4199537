"""A reminder that the terms list is sent on that day, but terms from before 0.8.0 send no more than they did."""

from dataclasses import replace
from datetime import date

import pytest

from bot.rules.calendar.duties import ladder_of
from bot.rules.terms.reading import read_terms
from bot.services.bodies.terms import NewVersion, add_version
from tests.services.duties.owing import LEAD, named, owed
from tests.support.services.meeting_world import called
from tests.support.services.reminded import acted, cancel_first_meeting, entered, goes_to, jumps_to, london
from tests.support.services.world import FILL, PEOPLE, SEATS, SECRETARY, Query, terms_data

KEY = "return:2027-01-27"
"""It is due on a Wednesday."""
MEETING_TASKS = ("agenda-items", "items-asked", "declarations", "accuracy", "ratification")
"""The meeting's own messages ask for these, so no model lists a reminder."""


def write_terms(owner, before, **changes):
    terms = terms_data()
    task = {"name": "return", "title": "Send the return", "clause": "9", "words": "A return is sent.", "owner": owner}
    del terms["titles"]
    terms["duties"] = [{**task, "due": {"each_year": "01-27"}, "ladder": {"before": before}}]
    terms["readings"] = [{**reading, "setting": "duties"} for reading in terms["readings"]]
    return terms | changes


async def adopt(world, terms):
    new = NewVersion(terms=terms, fill=FILL, holds_from="2026-11-24", agreed="Agreed", entered_by=LEAD)
    await world.do(lambda tx, _: add_version(tx, tx.body(world.body), new) and None, Query, SECRETARY)


async def store_as_earlier_release(world, terms):
    def store(tx):
        last = tx.versions(world.body)[-1]
        sha = tx.put_terms(terms, FILL)
        tx.add(replace(last, version=last.version + 1, terms=sha, has_exact_reminders=None))

    await acted(world, store)


async def list_days(world, seat):
    await cancel_first_meeting(world)
    await jumps_to(world, london(1, 8, year=2027))
    await goes_to(world, london(1, 27, 12, year=2027))
    return [
        day.day for person, _, day in await entered(world, KEY) if person == PEOPLE[seat] and day > date(2027, 1, 8)
    ]


@pytest.mark.parametrize(("seat", "days"), [("gp", [13, 20, 22, 27]), ("lead", [13, 20, 22, 25, 27])])
async def test_each_listed_day_has_its_reminder(world, seat, days):
    """Three days before is a Sunday. The Lead also has her list on the Monday."""
    await adopt(world, write_terms(seat, [14, 7, 3, 0]))
    assert await list_days(world, seat) == days


@pytest.mark.parametrize(("seat", "days"), [("gp", [13, 26]), ("lead", [11, 25, 26])])
async def test_earlier_terms_send_what_they_did_even_after_another_rule_changes(world, seat, days):
    await store_as_earlier_release(world, write_terms(seat, [14, 7, 3, 0]))
    await adopt(world, write_terms(seat, [14, 7, 3, 0], source="Revised"))
    assert await list_days(world, seat) == days


async def test_changing_the_days_of_earlier_terms_makes_them_exact(world):
    await store_as_earlier_release(world, write_terms("gp", [14, 7, 3, 0]))
    await adopt(world, write_terms("gp", [7, 2]))
    assert await list_days(world, "gp") == [20, 25]


@pytest.mark.parametrize("model", ["cluster", "pcpg", "pmg", "council", "charity", "company", "school"])
def test_no_model_reminds_anyone_twice_in_a_tasks_last_week(model):
    terms = read_terms(terms_data(model))
    for name in ("", *terms.ladders):
        assert sum(days <= 7 for days in ladder_of(terms, name).before) == (name not in MEETING_TASKS), name


def write_meeting_task(name, before):
    terms = terms_data()
    next(duty for duty in terms["duties"] if duty["name"] == name)["ladder"] = {"before": before}
    return terms


async def list_days_before_meeting(world, key, seat="gp"):
    await goes_to(world, london(12, 10, 9))
    return [day.day for person, _, day in await entered(world, key) if person == PEOPLE[seat]]


async def find_meeting(world):
    """It is on Thursday 10 December, and the cluster asks for items by Wednesday 2 December."""
    return (await world.look(lambda tx: tx.meetings(world.body)))[0].id


@pytest.mark.parametrize(("name", "days"), [("items-asked", [25, 30]), ("declarations", [3, 8])])
async def test_a_meeting_task_has_the_reminders_that_are_listed_for_it(world, name, days):
    await adopt(world, write_meeting_task(name, [7, 2]))
    assert await list_days_before_meeting(world, f"{name}:{await find_meeting(world)}") == days


@pytest.mark.parametrize("name", ["items-asked", "declarations"])
async def test_a_meeting_task_in_earlier_terms_still_has_none(world, name):
    await store_as_earlier_release(world, write_meeting_task(name, [7, 2]))
    assert await list_days_before_meeting(world, f"{name}:{await find_meeting(world)}") == []


async def test_a_ratification_has_the_reminders_that_are_listed_for_it(world):
    await adopt(world, write_meeting_task("ratification", [7, 2]))
    decision = await world.opened()
    await world.votes(decision, SEATS)
    await world.close(decision)
    (task,) = named(await owed(world), "ratification")
    assert await list_days_before_meeting(world, task.key, "lead") == [3, 7, 8]


async def test_the_papers_of_a_meeting_that_is_called_late_are_due_on_the_next_working_day(planning):
    """It is called on a Monday for the Thursday, and papers go out by the Friday before a meeting."""
    planning.now = london(11, 30, 12)
    meeting = await called(planning, by="U01", kind="additional", date="2026-12-03")
    for day in (london(11, 30, 13), london(12, 2)):
        planning.now = day
        tasks = await owed(planning)
        assert [tasks[f"{name}:{meeting}"].on for name in ("papers", "agenda")] == [date(2026, 12, 1)] * 2
