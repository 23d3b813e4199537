"""A substitute chair, guests, extra members and the choice of majority."""

from tests.clauses.rows import clause


@clause("2.1")
async def another_member_takes_the_chair(room):
    """An absent Lead can name another member to chair the meeting."""
    await room.types("LEAD", "/quorate meeting new")
    await room.taps("LEAD", "call.kind", "additional")
    await room.sends("LEAD", date=room.day(9).isoformat(), time="14:00", place="Town hall", matters="Frost plan")
    await room.said("Frost plan")
    await room.types("LEAD", "/quorate apologies")
    await room.sends("LEAD", chair="U0GP")
    await room.confirmation("LEAD", "Dr Rhodri Pugh will chair the meeting.")
    assert "You keep your own vote." in await room.told("GP", "The Lead has named you to chair this meeting.")


@clause("3.1.2")
async def guests_come_to_a_whole_meeting(room):
    """Guests, including people outside Slack, can attend a whole meeting. The minutes list them."""
    await room.types("LEAD", "/quorate invite")
    await room.sends("LEAD", item="whole", person="U0ALTERNATE2")
    assert "but not vote" in await room.told("ALTERNATE2", "You’re invited to a meeting")
    await room.types("LEAD", "/quorate invite")
    await room.sends("LEAD", item="whole", name="Ann Lee, Age Cymru")


@clause("3.1.1")
async def the_lead_or_a_deputy_who_is_a_member(room):
    """A member chairing for the Lead counts once, and satisfies “Cluster Lead or nominated deputy”."""
    await room.goes_to(room.at(9, 14))
    members = ["gp", "pharmacy", "optometry", "ahp", "medicines"]
    assert "5 present, 6 needed" in await room.console("GP").start(*members, "Ann Lee")
    await room.taps("GP", "meeting.attendance")
    assert "Quorate, 6 present" in await room.sends("GP", present=[*members, "nursing", room.choice("GP", "Ann Lee")])
    shown = await room.said("In attendance: Ann Lee, Age Cymru")
    assert ", for the Lead" in shown


@clause("2.2")
async def other_members_are_included(room):
    """Two people can add roles to the model terms. The quorum and majorities adjust."""
    shown = await room.changes_details(
        "SECRETARY", room.day(10).isoformat(), **{"fill.other_members": "Carers’ Champion, Carers Wales"}
    )
    assert "New role: Carers’ Champion, Carers Wales" in shown
    assert "New rule: 13 with a vote" in shown


@clause("3.2.4")
async def the_body_says_what_a_majority_is(room):
    """The committee chooses whose majority counts at meetings, or sets a number. The approver sees the calculated number too."""
    shown = await room.changes_details(
        "SECRETARY", room.day(10).isoformat(), **{"fill.majority_of": "votes", "fill.majority": "6"}
    )
    assert "Those who vote at a quorate meeting" in shown
    assert "6 (the clause works out at 7)" in shown
