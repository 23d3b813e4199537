"""What comes round every quarter and every year."""

from __future__ import annotations

from datetime import date

from tests.clauses.pmg.not_agreed import CCG, CHAIR, COUNCIL
from tests.clauses.rows import clause


async def _reminded(room, who, title, due):
    """The newest reminder of this tells them by when, and under which clause."""
    lines = (await room.told(who, title)).split("\n")
    assert any(title in line and due in line for line in lines), lines


@clause("8.1.1")
async def the_council_is_reminded_of_its_budget(room):
    """The council is reminded to set its budget by the end of June, to circulate the plan by December, and to sign it off in February."""
    await room.wakes_on(date(2027, 6, 30))
    await _reminded(room, COUNCIL, "Set the budget", "by Wednesday 30 June 2027 (clause 8.1.1)")
    await room.wakes_on(date(2027, 7, 26))
    await _reminded(room, COUNCIL, "Circulate the budget plan", "by Thursday 31 December 2026 (clause 8.1.1)")
    await _reminded(room, COUNCIL, "Sign off the budget", "by Sunday 28 February 2027 (clause 8.1.1)")


@clause("2.1")
async def risks_and_spending_are_looked_at_every_quarter(room):
    """The Risk Register and the section 256 monies come round every three months. So does the progress report, of which its two directors are reminded."""
    await _reminded(room, CHAIR, "Review of the Risk Register", "by Monday 26 July 2027 (clause 2.1)")
    await _reminded(room, CHAIR, "spend of the section 256 monies", "by Monday 26 July 2027 (clause 2.1)")
    for who in ("DIRECTOROFBETTERCARE", "DIRECTOROFQUALITY"):
        await _reminded(room, who, "Progress report on the plan for the ICS", "by Monday 26 July 2027 (clause 2.1)")


@clause("2.1.5")
async def risk_assessment_and_payment_protocol_are_agreed_each_year(room):
    """Those who must agree them are reminded of both each year, counted from the day on which the terms were approved."""
    for who in (CCG, COUNCIL):
        await _reminded(
            room, who, "Review and agree the risk assessment for the year", "by Monday 26 April 2027 (clause 2.1.5)"
        )
        await _reminded(room, who, "Agree the payment protocol for the year", "by Monday 26 April 2027 (clause 2.1.5)")


@clause("2.1.6")
async def schedules_are_agreed_each_year(room):
    """The two voting members are reminded each year to review the schedules, and to agree the business plan."""
    for who in (CCG, COUNCIL):
        await _reminded(room, who, "Review the schedules", "by Monday 26 April 2027 (clause 2.1.6)")
        await _reminded(room, who, "Agree the business plan for the year", "by Monday 26 April 2027 (clause 2.1)")


@clause("version")
async def the_terms_are_reviewed_every_three_years(room):
    """The review of the terms counts from their approval. One that is overdue is told again until it is done."""
    for who in (CHAIR, COUNCIL):
        await _reminded(room, who, "Review the terms of reference", "missed: not done by Sunday 26 April 2020")


@clause("App 1")
async def priorities_are_published_each_year(room):
    """The chair is reminded each year to publish priorities and commissioning intentions."""
    due = "by Monday 26 April 2027 (App 1)"
    await _reminded(room, CHAIR, "Publish priorities and commissioning intentions", due)


@clause("4.1")
async def the_group_meets_every_two_months(room):
    """Dates are proposed two months apart. One tap fills in the call."""
    assert "The committee must meet every 2 months (clause 4.1)" in await room.types(CHAIR, "/quorate dates")
    await room.taps(CHAIR, "dates.choose", on="The committee must meet every 2 months")
    await room.sends(CHAIR, time="09:30")
    await room.confirmation(CHAIR, "Meeting called.")


@clause("8.1.2")
async def the_ccg_is_reminded_of_its_budget(room):
    """The CCG is reminded in October to begin to set its budget."""
    await room.wakes_on(date(2027, 10, 29))
    await _reminded(room, CCG, "Start of the CCG's initial budget setting", "by Sunday 31 October 2027 (clause 8.1.2)")


@clause("6.1")
async def what_is_not_agreed_can_be_raised_between_the_partners(room):
    """The explanation of a vote that was not unanimous says that the partners may also raise the matter between themselves."""
    explained = await room.explains("COUNCILS151OFFICER", "Not agreed by all")
    assert "raise it with each other directly (clause 6.1)" in explained


@clause("2.1.4")
async def variations_stand_in_the_register(room):
    """A variation of an agreement is a decision like any other. Every member can look up what became of it."""
    register = await room.types("COUNCILS151OFFICER", "/quorate decisions")
    assert "“Schedule 3 as revised”: Ordinary, £80,000. Carried" in register


@clause("10.4")
async def the_missing_table_is_named(room):
    """The terms refer to a table that they do not have. The body says at set-up where it stands, and members read that with the terms."""
    assert "Where does it stand? Schedule 4 of the agreement" in await room.types(
        "DIRECTOROFQUALITY", "/quorate clauses"
    )
