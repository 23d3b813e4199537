"""D. A charity board. 9 of 12 are present, the agenda is agreed, and the Development Manager is absent."""

from datetime import date, datetime

from bot.services.agenda.adding_items import AgreeAgenda, agree_agenda
from tests.write_ups.meetings.committees import (
    ANN,
    BEN,
    CAT,
    CLUSTER,
    CLUSTER_FILL,
    CLUSTER_SEATS,
    LYN,
    NAMES,
    fill_seats,
)
from tests.write_ups.meetings.events import Event, by_consensus, has_row, in_order, lists, says, says_only, write_notes
from tests.write_ups.meetings.playing import ZONE, Committee, Story, identify
from tests.write_ups.meetings.record import HEAD
from tests.write_ups.meetings.secretary import Secretary

DAY = date(2027, 3, 3)
AWAY = NAMES[9:12]
STAFF = tuple(f"Staff Member {letter}, Sample Trust" for letter in "ABCDEFGHIJ")
ELECTION = f"That {ANN} be elected Chair, and {BEN} Vice Chair."
ANNOUNCEMENT = f"The board had elected {ANN} as Chair and {BEN} as Vice Chair in closed session."
ARISING, REPORTED = "The lease has been signed.", "The Audit Committee's decisions were reported."
DISCUSSION = write_notes("the strategy", 2700)
SUPPLIERS = "That (1) the cleaning contract be extended, and (2) the printing contract be tendered."
TENDER = "That the tender be accepted, with funding of up to £90,000."
AGREED = {
    "Code of conduct": "That the code of conduct be agreed.",
    "Committees": "That (1) Audit continue, (2) Finance meet quarterly, and (3), as amended, People have five members.",
    "Standing orders": "That the standing orders be adopted.",
    "Policies": "That the leave, expenses, complaints and reserves policies be adopted.",
    "Dates for the year": "That the dates for the year be adopted.",
}


async def prepare(board: Committee) -> None:
    await board.place("Election of officers", 3)
    for setter in (ANN, LYN):
        await board.run(agree_agenda, AgreeAgenda, setter, meeting=board.meeting)


async def enter(secretary: Secretary) -> None:
    await secretary.choose("apologies", list(AWAY))
    await secretary.press("console.everyone")
    await secretary.submit(guest="\n".join(STAFF), welcome=ANNOUNCEMENT)
    await secretary.next_item()
    await secretary.agree("Election of officers", ELECTION)
    await secretary.next_item()
    await secretary.write(ARISING)
    await secretary.submit(minutes="approved")
    for title, motion in AGREED.items():
        await secretary.agree(title, motion)
        if title == "Committees":
            await secretary.fill_in("meeting.action", words="Update the committees' terms", owner=identify(CAT))
        await secretary.next_item()
    await secretary.note("Reports")
    await secretary.move("Suppliers", SUPPLIERS, "agreed", BEN)
    await secretary.next_item()
    await secretary.note("Strategy", DISCUSSION)
    await secretary.agree("Estates plan", "That the estates plan go to the Finance Committee.")
    await secretary.next_item()
    await secretary.fill_in("agenda.add", title="Roof tender")
    await secretary.agree("Roof tender", TENDER, amount="90,000")
    await secretary.next_item()
    await secretary.note("Any other business", REPORTED)
    await secretary.close(started="17:35", ended="19:50")


def _was_agreed(what: str, title: str) -> Event:
    resolved = says(f". {title}", f"RESOLVED: {AGREED[title]}")
    return Event(what, resolved, has_row("decisions", title, DAY, "Carried"), by_consensus(title))


EVENTS = (
    Event(
        "Officers are elected in closed session, and announced first",
        says("Election of officers", f"RESOLVED: {ELECTION}"),
        by_consensus("Election of officers"),
        says("Welcome", ANNOUNCEMENT),
        in_order("Declarations", "Closed session", "Minutes"),
        lambda record: ELECTION not in record.part_one,
    ),
    Event("Three send apologies", lists("Apologies", *AWAY)),
    Event("Ten staff are invited", lists("In attendance", *STAFF)),
    Event("No interests are declared", says("Declarations", "No interests were declared")),
    Event("The minutes are approved", says("Minutes", "RESOLVED: to approve the minutes", "17 February 2027")),
    Event("There are matters arising", says("Minutes", ARISING)),
    _was_agreed("A code of conduct is agreed", "Code of conduct"),
    _was_agreed("Three recommendations on committees are agreed, one amended", "Committees"),
    Event("They have an action", says(". Committees", "ACTION 27/1: Update the committees", f"terms ({CAT}).")),
    _was_agreed("Standing orders are adopted", "Standing orders"),
    _was_agreed("Four policies are adopted", "Policies"),
    _was_agreed("The year's dates are adopted", "Dates for the year"),
    Event("Reports are noted", says_only("Reports", "NOTED.")),
    Event(
        "Two recommendations on suppliers are agreed",
        says("Suppliers", f"RESOLVED: {SUPPLIERS}"),
        by_consensus("Suppliers"),
    ),
    Event("The Vice Chair proposes them", says("Suppliers", f"Proposed by {BEN}.")),
    Event("A discussion takes 2,700 characters", says_only("Strategy", DISCUSSION)),
    Event(
        "A plan goes to a committee",
        says("Estates plan", "RESOLVED: That the estates plan go to the Finance"),
        by_consensus("Estates plan"),
    ),
    Event(
        "Under other business, a tender with up to £90,000 of funding is accepted",
        says("Roof tender", f"RESOLVED: {TENDER}"),
        by_consensus("Roof tender"),
        says("Any other business", "was raised as other business"),
        has_row("log", DAY, 90_000_00),
    ),
    Event("A committee's decisions are reported", says("Any other business", REPORTED)),
    Event("The next meeting is given", says_only("Date of next meeting", "Wednesday 7 April 2027 at 5.30pm")),
    Event("The times are given", says(HEAD, "Wednesday 3 March 2027, 5.35pm to 7.50pm")),
)
STORY = Story(
    name="Sample Trust Board",
    terms=CLUSTER,
    fill=CLUSTER_FILL,
    seats=fill_seats(CLUSTER_SEATS),
    has_signatory=True,
    caller=ANN,
    starts=datetime(2027, 3, 3, 17, 30, tzinfo=ZONE),
    agenda=(*AGREED, "Reports", "Suppliers", "Strategy", "Estates plan", "Election of officers"),
    part_two={"Election of officers": "Closed session"},
    earlier_minutes="sent",
    prepare=prepare,
    enter=enter,
    events=EVENTS,
)
