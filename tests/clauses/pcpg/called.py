"""Appointing alternates and attendees, and preparing a meeting."""

from datetime import date

from tests.clauses.rows import clause

CHAIR, VICE = "DIRECTOROFPUBLICHEALTH", "COUNTYDIRECTOR"


@clause("3")
async def each_member_names_an_alternate(room):
    """Each member is asked to name an alternate within four weeks. The alternate is asked to accept."""
    asked = "Name an alternate\nIntegrated Team Leaders\nDue Tue 22 Dec"
    assert asked in await room.types("TEAMLEADER", "/quorate duties")
    await room.types("TEAMLEADER", "/quorate alternate")
    await room.sends("TEAMLEADER", person="U0ALTERNATE1")
    await room.taps("ALTERNATE1", "mandate.accept", on="Will you be")
    await room.told("TEAMLEADER", "Dr Ffion Morris is your named alternate")
    assert "Name an alternate" not in await room.types("TEAMLEADER", "/quorate duties")


@clause("3")
async def wider_stakeholders_attend(room):
    """The secretary appoints attendees. They and the channel are told."""
    await room.types("SECRETARY", "/quorate appoint")
    place = room.choice("SECRETARY", "Housing Representative")
    await room.sends("SECRETARY", what="takes", place=place, person="U0ALTERNATE2", agreed="The meeting of October")
    await room.told("ALTERNATE2", "appointed to Rhydfelin Pan Cluster Planning Group\nHousing Representative")
    await room.said("@U0ALTERNATE2 is appointed from 24 Nov: Housing Representative")


@clause("5")
async def items_come_two_weeks_before(room):
    """Agenda items are due two weeks before a meeting. The Chair and Vice-Chair must agree late items."""
    await room.wakes_on(date(2026, 12, 2))
    assert "Agenda items due for 17 Dec" in await room.types("SENIORAHP", "/quorate calendar")
    await _add_item(room, "SENIORNURSE", "Winter beds")
    await room.confirmation("SENIORNURSE", "Item added to the agenda")
    await room.wakes_on(date(2026, 12, 4))
    await _add_item(room, "CVCCHIEFOFFICER", "Volunteer drivers")
    await room.confirmation("CVCCHIEFOFFICER", "Late item sent for agreement")
    for who in (CHAIR, VICE):
        await room.told(who, "Late item needs your agreement: Volunteer drivers")


async def _add_item(room, who, title):
    await room.types(who, "/quorate agenda")
    await room.taps(who, "agenda.add")
    await room.sends(who, title=title)


@clause("5")
async def papers_go_out_by_the_friday_before(room):
    """The secretary is reminded to send the agenda and papers by the Friday before a meeting."""
    await room.wakes_on(date(2026, 12, 8))
    due = "Planning Group papers\nDue Fri 11 Dec"
    assert "Rhydfelin Pan Cluster Planning Group" in await room.told("SECRETARY", due)


@clause("5")
async def chair_and_vice_chair_set_the_agenda(room):
    """The agenda is posted once the Chair and Vice-Chair have both agreed it."""
    await room.types(CHAIR, "/quorate agenda")
    await room.taps(CHAIR, "agenda.agree")
    assert "to be agreed by Gwenllian Parry" in await room.types("SENIORAHP", "/quorate agenda")
    await room.taps(VICE, "agenda.agree", on="Late item needs your agreement")
    agenda = await room.said("Agenda agreed")
    assert "Winter beds" in agenda
    assert "Volunteer drivers. Late item from" in agenda


@clause("4")
async def interests_are_declared_before_a_meeting(room):
    """Members are asked to declare interests before each meeting, and reminded until they reply."""
    assert "you have nothing to declare" in await room.types("TEAMLEADER", "/quorate nothing")
    await room.wakes_on(date(2026, 12, 16))
    asked = "Do you have an interest in anything on the agenda?"
    await room.told("SENIORAHP", asked)
    assert asked not in room.heard("TEAMLEADER")
