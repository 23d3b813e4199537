"""Calling and preparing a meeting."""

from tests.clauses.rows import clause


@clause("2.2")
async def only_core_members_vote(room):
    """Attendees and patients can follow a vote but can't take part."""
    for who in ("FINANCE", "GUEST"):
        await room.taps(who, "vote.for", on="Wound-care clinic")
        assert "2.2" in await room.told(who, "Your vote was not recorded")


@clause("5.1")
async def a_week_of_notice(room):
    """An additional meeting needs seven clear days' notice."""
    await room.types("LEAD", "/quorate meeting new")
    await room.taps("LEAD", "call.kind", "additional")
    facts = {"time": "14:00", "place": "Town hall", "matters": "Winter pressures\nFlu clinics"}
    assert "Earliest date, if notice goes out now: Wed 2 Dec" in room.window("LEAD")
    short = await room.wrong("LEAD", date=room.day(7).isoformat(), **facts)
    assert (
        "Choose Wed 2 Dec or later. Additional meetings need 7 clear days’ notice (Quorate’s reading of clause 5.1)."
        in short
    )
    await room.sends("LEAD", date=room.day(8).isoformat(), **facts)
    assert "Winter pressures" in await room.said("Additional meeting on ")


@clause("3.1.2")
async def guests_are_invited_for_an_item(room):
    """The Lead can invite a non-voting guest to speak on an item."""
    assert "can invite guests" in await room.types("GP", "/quorate invite")
    await room.types("LEAD", "/quorate invite")
    await room.sends("LEAD", item=room.choice("LEAD", "Flu clinics"), person="U0ALTERNATE2", access="no")
    assert "Town hall" in await room.told("ALTERNATE2", "Flu clinics")


@clause("3.2.2")
async def who_sends_apologies_is_asked_for_a_deputy_or_views(room):
    """A member who sends apologies is asked for a deputy, a proxy or their views."""
    await room.taps("NURSING", "away.open", on="Additional meeting")
    await room.slack.press_view("U0NURSING", "away.change", "none", block_id="cover")
    await room.sends("NURSING")
    assert "Arrange cover for" in await room.types("NURSING", "/quorate duties")


@clause("5.4")
async def the_agenda_is_set_by_two(room):
    """The Cluster Development Manager and the Lead must both agree the agenda, unless the manager is away."""
    await room.types("LEAD", "/quorate agenda")
    await room.taps("LEAD", "agenda.agree")
    await room.taps("DEVELOPMENTMANAGER", "agenda.agree", on="Agree the agenda")
    assert "Flu clinics" in await room.said("Agenda agreed")


@clause("5.5")
async def papers_are_added_and_go_out_with_the_agenda(room):
    """An item's proposer or the secretary adds papers, and they go out with the agenda. Late papers are marked."""
    await room.types("SECRETARY", "/quorate agenda")
    await room.taps("SECRETARY", "agenda.paper")
    await room.taps("SECRETARY", "agenda.paper-link")
    paper = {"title": "Clinic rota", "link": "https://files.example/rota"}
    await room.sends("SECRETARY", item=room.choice("SECRETARY", "Flu clinics"), **paper)
    await room.leaves("SECRETARY")
    await room.types("SECRETARY", "/quorate agenda")
    await room.taps("SECRETARY", "agenda.send")
    assert "https://files.example/rota" in await room.said("Agenda and papers")


@clause("3.2.7")
async def interests_are_declared_before_the_meeting(room):
    """Before a meeting, members declare an interest or confirm they have none. The Lead rules on each interest."""
    await room.taps("GP", "meeting.nothing-to-declare", on="Additional meeting")
    await room.taps("DENTAL", "item.conflict", on="Additional meeting")
    item = room.choice("DENTAL", "Flu clinics")
    await room.sends("DENTAL", kind="financial", nature="I own the hall that is hired.", item=item)
    await room.taps("LEAD", "item.rule.speak", on="I own the hall")
    await room.told("DENTAL", "Flu clinics")
