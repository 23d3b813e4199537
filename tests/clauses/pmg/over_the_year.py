"""Recurring tasks, meeting dates and records of earlier decisions."""

from datetime import date

from tests.clauses.pmg.not_agreed import CCG, CHAIR, COUNCIL
from tests.clauses.rows import clause


@clause("8.1.1")
async def the_council_is_reminded_of_its_budget(room):
    """The council is reminded to set its budget by June, circulate the plan by December and sign it off in February."""
    await room.wakes_on(date(2027, 6, 30))
    await room.reminded(COUNCIL, "Set the budget", date(2027, 6, 30), "8.1.1")
    await room.wakes_on(date(2027, 7, 26))
    await room.reminded(COUNCIL, "Circulate the budget plan", date(2026, 12, 31), "8.1.1")
    await room.reminded(COUNCIL, "Sign off the budget", date(2027, 2, 28), "8.1.1")


@clause("2.1")
async def risks_and_spending_are_looked_at_every_quarter(room):
    """Quarterly reminders cover the Risk Register, section 256 funding and the progress report."""
    await room.reminded(CHAIR, "Review of the Risk Register", date(2027, 7, 26), "2.1")
    await room.reminded(CHAIR, "Review section 256 progress", date(2027, 7, 26), "2.1")
    for who in ("DIRECTOROFBETTERCARE", "DIRECTOROFQUALITY"):
        await room.reminded(who, "Progress report on the plan for the ICS", date(2027, 7, 26), "2.1")


@clause("2.1.5")
async def risk_assessment_and_payment_protocol_are_agreed_each_year(room):
    """The risk assessment and payment protocol go on an agenda each year."""
    await room.books(date(2027, 8, 10))
    for title in ("Annual risk assessment", "Performance Payment protocol"):
        await room.had_on_agenda(title, date(2027, 4, 26))


@clause("2.1.6")
async def schedules_are_agreed_each_year(room):
    """The schedules and the business plan go on an agenda each year."""
    for title in ("Revised Schedules", "Annual business plan"):
        await room.had_on_agenda(title, date(2027, 4, 26))


@clause("version")
async def the_terms_are_reviewed_every_three_years(room):
    """The terms are due for review three years after approval. Reminders continue until the review is done."""
    for who in (CHAIR, COUNCIL):
        await room.reminded(who, "Review the terms of reference", date(2020, 4, 26), "version")


@clause("App 1")
async def priorities_are_published_each_year(room):
    """The Chair is reminded annually to publish priorities and commissioning intentions."""
    await room.reminded(CHAIR, "Publish priorities and commissioning intentions", date(2027, 4, 26), "App 1")


@clause("4.1")
async def the_group_meets_every_two_months(room):
    """Quorate suggests meeting dates two months apart."""
    assert "The committee must meet every 2 months (clause 4.1)" in await room.types(CHAIR, "/quorate dates")
    await room.taps(CHAIR, "dates.choose", on="The committee must meet every 2 months")
    await room.sends(CHAIR, time="09:30")
    await room.confirmation(CHAIR, "Meeting called.")


@clause("8.1.2")
async def the_ccg_is_reminded_of_its_budget(room):
    """The CCG is reminded in October to start setting its budget."""
    await room.wakes_on(date(2027, 10, 29))
    await room.reminded(CCG, "Start of the CCG's initial budget setting", date(2027, 10, 31), "8.1.2")


@clause("6.1")
async def what_is_not_agreed_can_be_raised_between_the_partners(room):
    """When partners disagree, the explanation says that they can also raise the matter with each other directly."""
    explained = await room.explains("COUNCILS151OFFICER", "Not carried: That we agree to the Falls pilot")
    assert "raise it with each other directly (clause 6.1)" in explained


@clause("2.1.4")
async def variations_stand_in_the_register(room):
    """Variations to an agreement are ordinary decisions, listed in the decision log."""
    register = await room.types("COUNCILS151OFFICER", "/quorate decisions")
    assert "“Schedule 3 as revised”: Ordinary, £80,000. Carried" in register


@clause("10.4")
async def the_missing_table_is_named(room):
    """The terms cite a missing table. The committee says at set-up where to find it."""
    assert "Where can it be found? Schedule 4 of the agreement" in await room.types(
        "DIRECTOROFQUALITY", "/quorate clauses"
    )
