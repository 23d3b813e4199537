"""Recurring tasks, counted from the date the terms were agreed (14 April), and a change of Lead."""

from datetime import date

from tests.clauses.rows import clause


async def _assert_reminded(room, who, title, clause):
    await room.reminded(who, title, date(2027, 4, 14), clause)


async def _assert_has_task(room, who, title):
    """Assert that `/quorate done` offers this task, since a digest may be too short to show it."""
    await room.types(who, "/quorate done")
    assert room.choice(who, title)


@clause("3.3.5")
async def the_spending_plan_is_owed_before_the_year_begins(room):
    """The spending plan goes on the agenda of the last meeting before 31 March."""
    await room.wakes_on(date(2027, 3, 30))
    await room.had_on_agenda("Annual spending plan", date(2027, 3, 31))
    await room.reminded("LEAD", "Produce the annual spending plan", date(2027, 3, 31), "3.3.5")


@clause("4")
async def needs_and_priorities_are_looked_at(room):
    """A review of needs, priorities and the cluster's arrangements goes on an agenda each year."""
    await room.wakes_on(date(2027, 4, 13))
    await room.had_on_agenda("Review the needs assessment", date(2027, 4, 14))
    await _assert_has_task(room, "LEAD", "Review the needs assessment")


@clause("3.3.4")
async def financial_performance_is_reported(room):
    """The Lead is reminded quarterly to send the planning group a financial review."""
    await _assert_reminded(room, "LEAD", "Financial review for the PCPG", "3.3.4")


@clause("2.2")
async def the_public_is_engaged(room):
    """The secretary is reminded annually to record public engagement."""
    await _assert_reminded(room, "SECRETARY", "Annual note on public engagement", "2.2")


@clause("7.1")
async def the_planning_group_reviews_the_terms(room):
    """The planning group's Chair and secretary are reminded annually to review these terms."""
    for who in ("DIRECTOROFPUBLICHEALTH", "SECRETARY"):
        await _assert_reminded(room, who, "Review of the Cluster's terms of reference", "7.1")


@clause("overview")
async def the_annual_plan_and_peer_review_come_round(room):
    """The Cluster Annual Plan goes on an agenda each year, and the Lead is reminded of the Peer Review."""
    await room.had_on_agenda("Cluster Annual Plan (IMTP)", date(2027, 4, 14))
    await _assert_has_task(room, "LEAD", "Cluster Annual Plan (IMTP)")
    await _assert_has_task(room, "LEAD", "Peer Review of the Cluster")


@clause("date of review")
async def the_date_of_review_is_kept(room):
    """The Lead is reminded before the review date entered at set-up."""
    await _assert_reminded(room, "LEAD", "Terms of reference due for review", "")


@clause("6.1")
async def the_leads_seat_follows_the_lead(room):
    """A new Lead takes over the cluster's role on the planning group, whose Chair is told."""
    await room.types("SECRETARY", "/quorate appoint")
    facts = {"what": "takes", "place": "seat:lead", "person": "U0GP", "agreed": "The meeting of 8 April"}
    facts["outgoing"] = "leaves"
    await room.sends("SECRETARY", **facts)
    await room.confirmation("SECRETARY", "until a second person agrees")
    await room.taps("NURSING", "handover.agree", on="becomes Cluster Lead")
    assert "@U0LEAD" in await room.told("DIRECTOROFPUBLICHEALTH", "@U0GP> ")
