"""Yearly business is raised in time for a meeting to agree it."""

from __future__ import annotations

from datetime import UTC, date, datetime

import pytest

from bot.rules.terms.reading import read_terms
from bot.services.duties.lists import DutiesQuery, duties_of, duties_to_say
from bot.services.duties.single_task import TaskQuery, find_task
from bot.services.reminders.digests import DigestQuery, digest
from bot.text import words
from bot.views.duties import digest as digest_view
from tests.services.duties.helpers.settling_duties import say
from tests.services.duties.owing import CCG, CHAIR, COUNCIL, meet
from tests.support.services.reminded import entered, give, goes_to
from tests.support.services.world import SECRETARY, terms_data

AGREED_YEARLY = ("risk-assessment", "payment-protocol", "schedules-review", "business-plan")
VICE = "U02"


def midday(year, month, day):
    return datetime(year, month, day, 12, tzinfo=UTC)


async def list_days(world, key, person):
    return [day for who, _, day in await entered(world, key) if who == person]


async def read_digest(world, person, day, language="en"):
    brief = await world.ask(digest, DigestQuery, person, day=day, first=day)
    return digest_view.digest(brief, words(language)).text


async def list_tasks(world, person):
    brief = await world.ask(duties_of, DutiesQuery, person)
    return {line.owed.key for line in (*brief.mine, *(line for body in brief.bodies for line in body.lines))}


async def test_a_year_of_the_partnership(partners):
    """Its terms were agreed on 30 March. One voting member is an alternate Chair, and so has weekly lists."""
    keys = [f"{name}:2027-03-30" for name in AGREED_YEARLY]
    await goes_to(partners, midday(2026, 12, 18))
    assert not await list_tasks(partners, CCG) & set(keys)

    await goes_to(partners, midday(2026, 12, 29))
    for person in (CCG, COUNCIL):
        text = await read_digest(partners, person, date(2026, 12, 29))
        assert all(name in text for name in ("risk assessment", "payment protocol", "schedules", "business plan"))
    for person in (CCG, COUNCIL, SECRETARY):
        assert await list_tasks(partners, person) >= set(keys)

    await goes_to(partners, midday(2027, 2, 10))
    agreed, *waiting = keys
    await say(partners, CCG, agreed)
    await goes_to(partners, midday(2027, 3, 30))
    assert await list_days(partners, agreed, CCG) == [date(2026, 12, 29)]
    for key in waiting:
        days = await list_days(partners, key, CCG)
        assert days[:3] == [date(2026, 12, 29), date(2027, 3, 2), date(2027, 3, 25)]
        await say(partners, COUNCIL, key)

    await goes_to(partners, midday(2027, 12, 24))
    assert await entered(partners, "business-plan:2028-03-30") == []
    await goes_to(partners, midday(2027, 12, 31))
    assert await list_days(partners, "business-plan:2028-03-30", CCG) == [date(2027, 12, 30)]


async def test_a_year_of_the_planning_group(planning):
    """It was set up on 24 November, and its Chair's first reminder is in the list for the week of 25 August."""
    review, membership, first = "terms-review:2027-11-24", "membership-review:2027-11-24", date(2027, 8, 23)
    await goes_to(planning, midday(2027, 8, 23))
    assert await list_days(planning, review, CHAIR) == [first]
    assert await list_days(planning, membership, CHAIR) == [first]
    text = await read_digest(planning, CHAIR, first)
    assert "Review the membership, Chair and Vice-Chair. Due Wed 24 Nov" in text
    assert "Review the terms of reference, needs, plans" in text
    assert "engagement and Wellbeing Plan. Due Wed 24 Nov" in text
    assert "a’r Cynllun Llesiant." in await read_digest(planning, CHAIR, first, "cy")

    # It is 93 days away, and the reminder's button must still find it.
    assert await planning.ask(find_task, TaskQuery, CHAIR, body=planning.body, key=review)
    assert review in {line.owed.key for line in await planning.ask(duties_to_say, DutiesQuery, CHAIR)}

    await goes_to(planning, midday(2027, 11, 23))
    due = {key for key in await list_tasks(planning, CHAIR) if key.endswith("2027-11-24")}
    assert due == {review, membership, "declarations-refresh:2027-11-24", "membership-confirmation:2027-11-24"}
    assert await list_days(planning, review, CHAIR) == [
        first,
        *(date(2027, *day) for day in ((10, 25), (11, 22), (11, 23))),
    ]
    assert (await list_days(planning, membership, VICE))[0] == date(2027, 8, 25)
    assert {person for key in (review, membership) for person, _, _ in await entered(planning, key)} == {CHAIR, VICE}


async def test_old_overdue_tasks_do_not_bury_the_first_reminder(planning):
    await goes_to(planning, midday(2027, 6, 1))
    await meet(planning, midday(2027, 12, 9))
    for number in range(5):
        await give(planning, CHAIR, due=date(2027, 7, 1 + number), ident=f"A{number}")
    await goes_to(planning, midday(2027, 8, 23))
    text = await read_digest(planning, CHAIR, date(2027, 8, 23))
    assert "Write to the hub" in text
    assert "Review the terms of reference" in text
    assert "Review the membership" in text


@pytest.mark.parametrize(
    ("model", "names"),
    [
        ("cluster", ("terms-review", "date-of-review", "spending-plan", "improvement-plans", "annual-plan")),
        ("pcpg", ("terms-review", "membership-review", "chair-rotation")),
        ("pmg", ("terms-review", *AGREED_YEARLY)),
        ("council", ("annual-meeting",)),
    ],
)
def test_business_that_needs_a_meeting_is_first_raised_three_months_ahead(model, names):
    ladders = read_terms(terms_data(model)).ladders
    assert {name for name, ladder in ladders.items() if max(ladder.before) >= 91} == set(names)
