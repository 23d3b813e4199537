"""The second meeting: approving minutes and ruling on an interest."""

from datetime import datetime

from tests.clauses.pcpg.called import CHAIR
from tests.clauses.room import LONDON
from tests.clauses.rows import clause

DRIVERS = "CVCCHIEFOFFICER"


@clause("5")
async def minutes_are_approved_at_the_next_meeting(room):
    """Draft minutes go on the next agenda. Once they are approved, the secretary releases them."""
    await room.goes_to(datetime(2027, 2, 18, 10, tzinfo=LONDON))
    console = room.console(CHAIR)
    await console.start("Boateng", "Ashdown", "Parry", "Castell", "Llewellyn", "Samuel", "Mostyn", "Eady")
    assert "Minutes of the meeting on 17 December 2026" in await console.open_business()
    await console.submit(minutes="approved")
    await room.types("SECRETARY", "/quorate duties")
    await room.opens_task("SECRETARY", "minutes to members")
    await room.taps("SECRETARY", "minutes.release")
    await room.said("Approved minutes released: Rhydfelin Pan Cluster Planning Group meeting, 17 Dec")


@clause("7")
async def approved_minutes_go_to_the_regional_partnership_board(room):
    """The secretary sends approved minutes to the Regional Partnership Board's Integrated Executive Group, and records doing so."""
    assert "Integrated Executive Group" in await room.types("SECRETARY", "/quorate copies")
    office = [room.choice("SECRETARY", "Integrated Executive Group")]
    await room.sends("SECRETARY", recipients=office)
    await room.confirmation("SECRETARY", "Copies recorded as sent")


@clause("4")
async def the_chair_rules_on_an_interest(room):
    """The Chair rules on an interest in an item. The ruling applies to every vote on that item."""
    await room.types(DRIVERS, "/quorate declare item")
    item = room.choice(DRIVERS, "Volunteer drivers")
    await room.sends(DRIVERS, item=item, kind="professional", nature="The drivers work for us")
    await room.taps(CHAIR, "item.rule.speak", on="The drivers work for us")
    assert "Volunteer drivers" in await room.told(DRIVERS, "ruled that you can speak on this item but not vote")
    console = await room.runs(CHAIR)
    assert "Dewi Samuel (can speak only)" in await console.go_to("Volunteer drivers")
    await console.put_in_full(title="Drivers", text="That the drivers are paid by the mile.", consensus="vote")
    await room.taps(DRIVERS, "vote.for", on="the drivers are paid by the mile")
    assert "Your vote was not recorded" in await room.told(DRIVERS, "“Drivers”")
