"""Annual reviews of the membership, plans and terms of reference."""

import asyncio
from datetime import date

from tests.clauses.pcpg.called import CHAIR, VICE
from tests.clauses.rows import clause
from tests.support.waiting import LONG_TIMEOUT_SECONDS


@clause("3")
async def members_say_each_year_whether_they_go_on(room):
    """Members are asked annually whether they will continue. The Chair is told who hasn't replied."""
    await room.wakes_on(date(2027, 11, 17))
    await room.taps("SENIORAHP", "confirm.member", on="Will you continue as a member for another year?")
    await room.told("SENIORAHP", "You’re continuing as a member")
    await room.wakes_on(date(2027, 11, 25))
    silent = await room.told(CHAIR, "Membership not confirmed")
    assert "@U0SENIORNURSE" in silent
    assert "@U0SENIORAHP" not in silent


@clause("3")
async def the_membership_is_reviewed_each_year(room):
    """A review of the membership, Chair and Vice-Chair goes on an agenda each year."""
    await room.books(date(2027, 12, 9))
    await room.had_on_agenda("Review the membership, Chair and Vice-Chair", date(2027, 11, 24))
    for who in (CHAIR, VICE):
        await _assert_reminded(room, who, "Review the membership, Chair and Vice-Chair", "3")


async def _assert_reminded(room, who, title, number):
    await room.reminded(who, title, date(2027, 11, 24), number)


async def _assert_in_annual_review(room, *subjects):
    review = await room.told(CHAIR, "Review the terms of reference, needs")
    for subject in subjects:
        assert subject in review


@clause("2")
async def needs_and_plans_are_looked_at_each_year(room):
    """The annual review lists needs, plans, integration, quality, risks, partnership agreements and engagement."""
    await _assert_in_annual_review(
        room, "needs", "plans", "integration", "quality", "risks", "agreements", "engagement"
    )


@clause("4")
async def the_use_of_resources_is_looked_at_each_year(room):
    """The annual review lists the use of resources."""
    await _assert_in_annual_review(room, "resources")


@clause("7")
async def the_wellbeing_plan_is_not_forgotten(room):
    """The annual review lists the Wellbeing Plan."""
    await _assert_in_annual_review(room, "Wellbeing Plan")


@clause("8")
async def the_terms_are_reviewed_each_year(room):
    """A review goes on an agenda each year. Changes need a second person's approval, and don't affect open decisions."""
    await room.had_on_agenda("Review the terms of reference", date(2027, 11, 24))
    await _assert_reminded(room, CHAIR, "Review the terms of reference", "8")
    await room.changes_details(CHAIR, "2027-12-01", **{"fill.quorum": "8"})
    async with asyncio.timeout(LONG_TIMEOUT_SECONDS):
        while "still being checked" in room.window(CHAIR):
            await room.sends(CHAIR)
    await room.sends(CHAIR)
    await room.taps("SECRETARY", "setup.activate", on="Approve the new rules for")
    await room.said("new terms of reference from")
    await room.leaves()
    assert "A meeting quorum will be 7 of members" in await room.types("SENIORAHP", "/quorate clauses")
    await room.leaves()
    await room.wakes_on(date(2027, 12, 1))
    assert "A meeting quorum will be 8 of members" in await room.types("SENIORAHP", "/quorate clauses")


@clause("3")
async def the_chair_rotates_every_two_years(room):
    """Rotation goes on the last agenda before the Chair completes two years. The Chair isn't removed automatically."""
    await room.wakes_on(date(2028, 8, 25))
    await room.books(date(2028, 11, 9))
    await room.had_on_agenda("Rotation of the Chair", date(2028, 11, 24))
