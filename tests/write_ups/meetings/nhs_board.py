"""B. An NHS board. Its date is in Quorate, but its agenda is not. 7 of 12 are present."""

from datetime import date, datetime

from bot.services.meetings.agenda_editing import AddItems, add_items
from tests.write_ups.meetings.committees import (
    ANN,
    BEN,
    CLUSTER,
    CLUSTER_FILL,
    CLUSTER_SEATS,
    HAL,
    IVY,
    NAMES,
    fill_seats,
)
from tests.write_ups.meetings.events import Event, by_consensus, has_row, in_order, lists, says, says_only, write_notes
from tests.write_ups.meetings.playing import SECRETARY, ZONE, Committee, Story, identify
from tests.write_ups.meetings.record import HEAD
from tests.write_ups.meetings.secretary import Secretary

DAY = date(2027, 3, 3)
GUEST = "Dr Val Visitor, Sample University"
PRESENTATION = "Dr Val Visitor presented the findings."
DISCUSSION = (write_notes("the waiting list", 2900), write_notes("the workforce", 1199))
TOPIC = "Dental access will be the main topic next time."
AGREED = {
    "Waiting lists": "That the approach to waiting lists be endorsed.",
    "Shared records": "That shared records be agreed in principle.",
    "Position statement": "That the changes to the statement be agreed.",
}


async def prepare(board: Committee) -> None:
    agenda = {"titles": "\n".join((*AGREED, "Letter to practices")), "minutes_date": "2027-01-20"}
    await board.run(add_items, AddItems, SECRETARY, meeting=board.meeting, **agenda)


async def enter(secretary: Secretary) -> None:
    await secretary.choose("present.0", list(NAMES[:7]))
    await secretary.submit(apologies=[HAL, IVY], guest=GUEST)
    await secretary.next_item()
    await secretary.take("Waiting lists")
    await secretary.write(f"{PRESENTATION}\n{DISCUSSION[0]}", DISCUSSION[1])
    for title, motion in AGREED.items():
        await secretary.agree(title, motion)
        await secretary.next_item()
    await secretary.fill_in("meeting.action", words="Redraft the letter", owner=identify(ANN))
    await secretary.fill_in("meeting.action", words="Send comments on the letter", everyone=["yes"])
    await secretary.defer("Letter to practices")
    await secretary.note("Any other business", TOPIC)
    await secretary.submit(minutes="approved")
    await secretary.close(started="15:00", ended="17:00")


def _was_agreed(what: str, title: str) -> Event:
    return Event(
        what,
        says(title, f"RESOLVED: {AGREED[title]}"),
        has_row("decisions", title, DAY, "Carried"),
        by_consensus(title),
    )


EVENTS = (
    Event("Attendance and apologies are listed", lists("Present", *NAMES[:7]), lists("Apologies", HAL, IVY)),
    Event(
        "Each person's organisation is given",
        lists("Present", f"{BEN} (General Practice Collaborative Lead)"),
        lists("Apologies", f"{HAL} (Third Sector"),
        lists("In attendance", GUEST),
        workaround="Guests have theirs, but members have only their roles' titles.",
    ),
    Event("A guest presents", says("Waiting lists", PRESENTATION), lists("In attendance", GUEST)),
    Event("The discussion takes 4,100 characters", says("Waiting lists", "\n".join(DISCUSSION))),
    _was_agreed("An approach is endorsed without a vote", "Waiting lists"),
    _was_agreed("Another is agreed in principle", "Shared records"),
    _was_agreed("Changes to a statement are agreed", "Position statement"),
    Event(
        "A letter's sign-off is deferred",
        says("Letter to practices", "DEFERRED to the next meeting."),
        lambda record: "Letter to practices" in record.agendas[0],
    ),
    Event("Other business comes last", in_order("Letter to practices", "Any other business")),
    Event(
        "The previous minutes are agreed under it",
        in_order("Any other business", "Minutes", "Actions"),
        says("Minutes", "RESOLVED: to approve the minutes"),
        workaround="They are minuted directly after it, as an item of their own.",
    ),
    Event("The Chair takes an action", says("Letter to practices", "ACTION 27/1:", "edraft the letter", ANN)),
    Event("So does the whole board", says("Letter", "ACTION 27/2: Send comments on the letter (all members).")),
    Event("A topic is named for next time", says_only("Any other business", TOPIC)),
    Event("It ends at 5pm", says(HEAD, "Wednesday 3 March 2027, 3pm to 5pm")),
)
STORY = Story(
    name="Sampleton Health Board",
    terms=CLUSTER,
    fill=CLUSTER_FILL,
    seats=fill_seats(CLUSTER_SEATS),
    has_signatory=True,
    caller=ANN,
    starts=datetime(2027, 3, 3, 15, 0, tzinfo=ZONE),
    agenda=(),
    prepare=prepare,
    enter=enter,
    events=EVENTS,
)
