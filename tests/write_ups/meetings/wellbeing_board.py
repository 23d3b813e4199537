"""C. A health and wellbeing board: the opening items and one later item."""

from datetime import date, datetime

from tests.write_ups.meetings.committees import (
    ANN,
    BEN,
    CAT,
    DAN,
    EVE,
    FAY,
    IVY,
    JON,
    NAMES,
    PCPG,
    PCPG_FILL,
    PCPG_SEATS,
    fill_seats,
)
from tests.write_ups.meetings.events import Event, by_consensus, has_row, in_order, lists, says
from tests.write_ups.meetings.playing import SECRETARY, ZONE, Committee, Story, identify
from tests.write_ups.meetings.secretary import Secretary

DAY = date(2027, 3, 3)
AWAY = NAMES[8:]
SUBSTITUTES = {"Sue Substitute": IVY, "Sam Standby": JON}
TERMS = "That the terms of reference be agreed, subject to a quorum of five."


async def prepare(board: Committee) -> None:
    await board.place("Election of the Chair", 2)
    await board.place("Election of the Vice Chair", 3)


async def enter(secretary: Secretary) -> None:
    await secretary.choose("apologies", list(AWAY))
    await secretary.press("console.everyone")
    await secretary.submit()
    for substitute, member in SUBSTITUTES.items():
        await secretary.press("meeting.attendance")
        await secretary.fill_in("meeting.acting", seat=member, person=identify(substitute))
    for office, member, supporters in (("Chair", ANN, (CAT, DAN)), ("Vice Chair", BEN, (ANN, EVE))):
        await secretary.move(f"of the {office}", f"That {member} be re-elected {office}.", "agreed", *supporters)
        await secretary.next_item()
    await secretary.declare(member=FAY, item="Carers", kind="Personal", nature="Her son works for the service")
    await secretary.next_item()
    await secretary.agree("Terms of reference", TERMS)
    await secretary.fill_in("meeting.action", words="Check what other approval is needed", owner=identify(SECRETARY))
    await secretary.next_item()
    await secretary.note("Carers")
    await secretary.note("Any other business")
    await secretary.close(started="10:00", ended="11:30")


EVENTS = (
    Event("Five send apologies", lists("Apologies", *AWAY)),
    Event(
        "Two send substitutes, announced in the room",
        lists("Present", *(f"{substitute} (alternate for {member};" for substitute, member in SUBSTITUTES.items())),
        *(has_row("acting", substitute, member, DAY) for substitute, member in SUBSTITUTES.items()),
    ),
    Event(
        "The Chair is re-elected unopposed",
        says("of the Chair", f"RESOLVED: That {ANN} be re-elected Chair."),
        has_row("decisions", "Election of the Chair", DAY, "Carried"),
        by_consensus("Election of the Chair"),
    ),
    Event(
        "So is the Vice Chair",
        says("of the Vice Chair", f"RESOLVED: That {BEN} be re-elected Vice Chair."),
        has_row("decisions", "Election of the Vice Chair", DAY, "Carried"),
        by_consensus("Election of the Vice Chair"),
    ),
    Event(
        "Each is nominated and seconded",
        says("of the Chair", f"Proposed by {CAT}, seconded by {DAN}"),
        says("of the Vice Chair", f"Proposed by {ANN}, seconded by {EVE}"),
    ),
    Event("Declarations come after the elections", in_order("of the Chair", "of the Vice Chair", "Declarations")),
    Event(
        "A member declares a family interest in a later item, with no ruling",
        says("Declarations", f"{FAY} declared a personal interest in item 6 (“Her son works for the service”)"),
        says("Carers", f"{FAY} had an interest, on which no ruling was recorded"),
    ),
    Event(
        "The terms of reference are agreed, subject to a new quorum",
        says("Terms", f"RESOLVED: {TERMS}"),
        by_consensus("Terms of reference"),
    ),
    Event(
        "The report is an appendix",
        says("Terms", "RESOLVED"),
        workaround="The secretary must attach the appendix to the minutes.",
    ),
    Event(
        "An officer will check what other approval is needed",
        says("Terms", f"ACTION 27/1: Check what other approval is needed ({SECRETARY})."),
    ),
)
STORY = Story(
    name="Sampleshire Health and Wellbeing Board",
    terms=PCPG,
    fill=PCPG_FILL,
    seats=fill_seats(PCPG_SEATS),
    others=tuple(SUBSTITUTES),
    starts=datetime(2027, 3, 3, 10, 0, tzinfo=ZONE),
    agenda=("Election of the Chair", "Election of the Vice Chair", "Terms of reference", "Carers"),
    prepare=prepare,
    enter=enter,
    events=EVENTS,
)
