"""A reminder that the terms list is sent on that day, but terms from before 0.8.0 send no more than they did."""

from __future__ import annotations

from dataclasses import replace
from datetime import date

import pytest

from bot.rules.terms.reading import read_terms
from bot.services.bodies.terms_versions import NewVersion, add_version
from tests.services.duties.owing import LEAD
from tests.support.services.reminded import acted, cancel_first_meeting, entered, goes_to, jumps_to, london
from tests.support.services.world import FILL, PEOPLE, SECRETARY, Query, terms_data

KEY = "return:2027-01-27"
"""It is due on a Wednesday."""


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
    assert all(sum(days <= 7 for days in ladder.before) == 1 for ladder in (terms.ladder, *terms.ladders.values()))
