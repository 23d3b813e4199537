"""After a year: members go on, plans and agreements are looked at, and the terms are changed."""

from __future__ import annotations

from datetime import date

from tests.clauses.pcpg.called import CHAIR, VICE
from tests.clauses.rows import clause


@clause("3")
async def members_say_each_year_whether_they_go_on(room):
    """Each member is asked once a year whether they go on, and answers by one tap. The Chair then reads who has not answered."""
    await room.wakes_on(date(2027, 11, 17))
    await room.taps("SENIORAHP", "confirm.member", on="Will you continue as a member for another year?")
    await room.told("SENIORAHP", "You’re continuing as a member")
    await room.wakes_on(date(2027, 11, 25))
    silent = await room.told(CHAIR, "Membership not confirmed")
    assert "@U0SENIORNURSE" in silent
    assert "@U0SENIORAHP" not in silent


@clause("3")
async def the_membership_is_reviewed_each_year(room):
    """Chair and Vice Chair are reminded of a yearly review of the members and of their own two offices."""
    for who in (CHAIR, VICE):
        await _reminded(room, who, "Review the membership, Chair and Vice-Chair", "3")


async def _reminded(room, who, title, number):
    await room.reminded(who, title, date(2027, 11, 24), number)


@clause("2")
async def needs_and_plans_are_looked_at_each_year(room):
    """The needs of the county, its integrated plan, its workforce plan and how far services are integrated each have a yearly reminder, which goes to whoever answers for it."""
    await _reminded(room, CHAIR, "Review the county needs assessment", "2")
    await _reminded(room, CHAIR, "Assess how far services have been integrated", "2")
    await _reminded(room, "DIRECTOROFPLANNING", "Review the integrated county plan", "2")
    await _reminded(room, VICE, "Review the integrated workforce plan", "2")


@clause("2")
async def agreements_quality_and_risks_are_looked_at_each_year(room):
    """The Chair is reminded each year of the assurance on partnership agreements, the plan for engagement, the quality framework, and the risks."""
    await _reminded(room, CHAIR, "Assurance from the Joint Management Boards", "2")
    await _reminded(room, CHAIR, "Review the public, user and carer engagement plan", "2")
    await _reminded(room, CHAIR, "Review the quality and performance framework", "2")
    await _reminded(room, CHAIR, "Review risks", "2")


@clause("4")
async def the_use_of_resources_is_looked_at_each_year(room):
    """The Chair is reminded each year to look at how resources and grants are used."""
    await _reminded(room, CHAIR, "Review the use of resources and grants", "4")


@clause("7")
async def the_wellbeing_plan_is_not_forgotten(room):
    """The Chair is reminded each year to link with the Public Services Board on the Wellbeing Plan."""
    await _reminded(room, CHAIR, "Link with the Public Services Board on the Wellbeing Plan", "7")


@clause("8")
async def the_terms_are_reviewed_each_year(room):
    """The Chair owes a yearly review of the terms. A change holds from a day on, once a second person has approved it; decisions that are open keep the old terms."""
    await _reminded(room, CHAIR, "Review the terms of reference", "8")
    await room.types(CHAIR, "/quorate terms")
    kept = room.choice(CHAIR, "Keep the current ones")
    await room.sends(CHAIR, source=kept, holds_from="2027-12-01", agreed="The meeting of 18 November 2027")
    await room.sends_pages(CHAIR, **{"fill.quorum": "8"})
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
    """All members are reminded from 13 weeks before the Chair has been in office for two years. Nobody is removed by it."""
    await room.wakes_on(date(2028, 8, 25))
    due = "Choose or reappoint the Chair\nDue Fri 24 Nov"
    for who in (VICE, "DIRECTOROFPLANNING"):
        await room.told(who, due)
