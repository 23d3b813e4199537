"""Vacancies, repeated absence, registers and reports to the planning group."""

from datetime import date

from tests.clauses.rows import clause


@clause("1")
async def a_vacant_seat_is_to_be_filled(room):
    """When a member leaves, the channel is told and the role becomes vacant."""
    await room.types("SECRETARY", "/quorate appoint")
    facts = {"what": "leaves", "place": "seat:dental", "person": "U0DENTAL", "agreed": "Letter of today"}
    await room.sends("SECRETARY", **facts)
    await room.sends("SECRETARY")
    assert "Dental" in await room.said("Dental Collaborative Lead")
    assert "Fill a vacancy" in await room.types("LEAD", "/quorate duties")


@clause("4")
async def the_senior_manager_hears_who_was_missing(room):
    """The senior manager is asked to follow up if health board staff miss two consecutive meetings."""
    await room.days_go_by(date(2027, 1, 15))
    assert "Follow up repeated absence" in room.heard("SENIORMANAGER")


@clause("3.2.7")
async def everybody_can_read_who_declared_what(room):
    """Every member can read the register of interests, including who hasn't responded."""
    await room.types("AHP", "/quorate interests")
    await room.taps("AHP", "interest.declare")
    await room.sends("AHP", kind="professional", nature="I am a trustee of the gym.", organisation="Rhydfelin Gym")
    assert "trustee of the gym" in await room.types("GP", "/quorate interests")


@clause("3.2.5")
async def every_decision_explains_itself(room):
    """The decision log holds each decision's wording, cost and votes, with an explanation citing the clauses."""
    assert "Spirometers" in await room.types("GP", "/quorate decisions")
    explained = await room.types("GP", "/quorate explain cluster-2026-5")
    assert "75% of 12 is 9, so 9 were needed." in explained
    assert "(clause 3.2.4)" in explained


@clause("6.2")
async def an_improvement_plan_is_approved_by_the_planning_group(room):
    """The Lead sends an improvement plan, which goes on the planning group's next agenda for approval."""
    await room.types("LEAD", "/quorate report")
    plan = {"title": "Respiratory plan", "words": "https://example.org/plan", "asks": "approve"}
    assert "Sent to Rhydfelin Pan Cluster Planning Group" in await room.sends("LEAD", **plan)
    await room.told("SECRETARY", "For approval, from Rhydfelin Cluster: Respiratory plan")


@clause("6.3")
async def programme_updates_reach_the_planning_group(room):
    """The Lead is reminded quarterly to send a programme update, drafted from recent decisions."""
    assert "Programme update for the PCPG" in await room.types("LEAD", "/quorate duties")
    await room.opens_task("LEAD", "Programme update for the PCPG")
    await room.taps("LEAD", "report.up")
    await room.sends("LEAD", title="Programme update", words="No fault.", asks="note")
    await room.told("SECRETARY", "For noting, from Rhydfelin Cluster: Programme update")


@clause("4")
async def whoever_stays_away_is_noticed(room):
    """The Lead is asked to follow up members who miss two consecutive meetings without a deputy."""
    assert "Follow up a member’s repeated absence" in await room.types("LEAD", "/quorate duties")
    everybody = await room.types("LEAD", "/quorate attendance")
    assert "General Practice Collaborative Lead" in everybody
    assert "Only officers can see everyone’s attendance" in await room.types("GP", "/quorate attendance")
