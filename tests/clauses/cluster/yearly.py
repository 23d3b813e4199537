"""What comes round every year, counted from the day on which the terms were agreed: 14 April."""

from __future__ import annotations

from datetime import date

from tests.clauses.rows import clause


async def _reminded(room, who, title, clause):
    await room.reminded(who, title, date(2027, 4, 14), clause)


async def _owes(room, who, title):
    """It stands among what they can say is done, however long the list of reminders has grown."""
    await room.types(who, "/quorate done")
    assert room.choice(who, title)


@clause("3.3.5")
async def the_spending_plan_is_owed_before_the_year_begins(room):
    """The Lead owes the spending plan by 31 March, sends it to the planning group, and is reminded until it is done."""
    await room.wakes_on(date(2027, 3, 30))
    await room.reminded("LEAD", "Produce the annual spending plan", date(2027, 3, 31), "3.3.5")


@clause("4")
async def needs_and_priorities_are_looked_at(room):
    """The Lead is reminded each year to look at the assessment of needs, the priorities and the cluster's own arrangements."""
    await room.wakes_on(date(2027, 4, 13))
    await _owes(room, "LEAD", "Review the needs assessment")


@clause("3.3.4")
async def financial_performance_is_reported(room):
    """Every three months the Lead owes the planning group a review of financial performance, with what causes concern."""
    await _reminded(room, "LEAD", "Financial review for the PCPG", "3.3.4")


@clause("2.2")
async def the_public_is_engaged(room):
    """The secretariat is reminded each year to note how the public was engaged."""
    await _reminded(room, "SECRETARY", "Annual note on public engagement", "2.2")


@clause("7.1")
async def the_planning_group_reviews_the_terms(room):
    """The yearly review of the terms is owed by the planning group: its Chair and secretariat are reminded."""
    for who in ("DIRECTOROFPUBLICHEALTH", "SECRETARY"):
        await _reminded(room, who, "Review of the Cluster's terms of reference", "7.1")


@clause("overview")
async def the_annual_plan_and_peer_review_come_round(room):
    """The Lead is reminded each year of the Cluster Annual Plan, which goes to the planning group, and of Peer Review."""
    await _owes(room, "LEAD", "Cluster Annual Plan (IMTP)")
    await _owes(room, "LEAD", "Peer Review of the Cluster")


@clause("date of review")
async def the_date_of_review_is_kept(room):
    """The date of review that the body entered is said to the Lead four weeks, one week and a day ahead."""
    await _reminded(room, "LEAD", "Terms of reference due for review", "")


@clause("6.1")
async def the_leads_seat_follows_the_lead(room):
    """When another Lead is appointed, the cluster's seat on the planning group passes to them, and its Chair is told."""
    await room.types("SECRETARY", "/quorate appoint")
    facts = {"what": "takes", "place": "seat:lead", "person": "U0GP", "agreed": "The meeting of 8 April"}
    await room.sends("SECRETARY", **facts)
    await room.confirmation("SECRETARY", "until a second person agrees")
    await room.taps("NURSING", "handover.agree", on="stops being Cluster Lead")
    assert "@U0LEAD" in await room.told("DIRECTOROFPUBLICHEALTH", "@U0GP> ")
