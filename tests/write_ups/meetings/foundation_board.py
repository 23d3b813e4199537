"""E. A foundation board, online. Its quorum is 5, and its last draft minutes were circulated outside Quorate."""

from datetime import date, datetime

from tests.write_ups.meetings.committees import ANN, BEN, CAT, DAN, JON, NAMES, SMALL, fill_seats
from tests.write_ups.meetings.events import Event, has_row, lists, says, says_only
from tests.write_ups.meetings.playing import ZONE, Story, identify
from tests.write_ups.meetings.record import HEAD
from tests.write_ups.meetings.secretary import Secretary

DAY = date(2027, 3, 3)
SEATS = ("chair", "vice-chair", *(f"member-{number}" for number in range(1, 8)))
TERMS = {**SMALL, "seats": [*SMALL["seats"][:2], {**SMALL["seats"][2], "number": 8}]}
"""There is a tenth seat, for the guest."""
PRESENT = NAMES[:6]
REPORTS = "The Treasurer and the President gave their reports."
BY_EMAIL = "On 22 February the board approved $800 for hosting, by email."


async def enter(secretary: Secretary) -> None:
    await secretary.choose("present.0", list(PRESENT))
    await secretary.submit(guest=JON)
    await secretary.next_item()
    await secretary.submit(minutes="outside")
    await secretary.note("Reports", REPORTS)
    await secretary.note("Decisions by email", BY_EMAIL)
    await secretary.move("New director", f"That {JON} be elected a director.", "hands", CAT, DAN)
    await secretary.name_voters("For")
    await secretary.fill_in("members.appoint", person=identify(JON), since="2027-03-04")
    if secretary.submit_label == "Appoint":  # At the live meeting that day is still ahead, so it is checked first.
        await secretary.submit()
    await secretary.next_item()
    await secretary.note("Any other business")
    await secretary.close(started="21:12", ended="21:57")


EVENTS = (
    Event(
        "Six of nine attend, with no apologies",
        lists("Present", *PRESENT),
        lists("Absent", *NAMES[6:9]),
        lambda record: "Apologies:" not in record.find("Attendance"),
    ),
    Event("There is one guest", lists("In attendance", JON)),
    Event("It runs from 9.12pm to 9.57pm", says(HEAD, "Wednesday 3 March 2027, 9.12pm to 9.57pm")),
    Event(
        "The minutes are approved",
        says("Minutes", "RESOLVED: to approve the minutes", "17 February 2027, as circulated,"),
    ),
    Event("Motions have proposers and seconders", says("New director", f"Proposed by {CAT}, seconded by {DAN}")),
    Event("Reports are heard", says_only("Reports", REPORTS)),
    Event(
        "Spending of $800, approved earlier by email, is minuted",
        says_only("Decisions by email", BY_EMAIL),
        workaround="It is only a note. The register and the financial log, which is in pounds, do not have it.",
    ),
    Event(
        "The guest is elected, 6 to 0",
        says("New director", "RESOLVED", f"That {JON} be elected a director."),
        has_row("decisions", "New director", DAY, 6, 0, "Carried"),
    ),
    Event("Each vote is named", says("New director", f"For: {ANN}, {BEN}", *PRESENT)),
    Event(
        "The guest joins afterwards",
        lambda record: not lists("Present", JON)(record) and not lists("Absent", JON)(record),
        has_row("attendance", JON, "Member 8"),
    ),
    Event("The next date is given", says_only("Date of next meeting", "Wednesday 7 April 2027 at 9pm")),
)
STORY = Story(
    name="Sample Foundation Board",
    terms=TERMS,
    fill={"quorum": 5},
    seats=fill_seats(SEATS),
    others=(JON,),
    starts=datetime(2027, 3, 3, 21, 0, tzinfo=ZONE),
    agenda=("Reports", "Decisions by email", "New director"),
    earlier_minutes="drafted",
    enter=enter,
    events=EVENTS,
)
