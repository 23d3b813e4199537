"""A. A parish council: nine seats, two vacant, a quorum of 3, and six present at first."""

from datetime import date, datetime

from tests.write_ups.meetings.committees import ANN, BEN, CAT, DAN, EVE, FAY, GUS, HAL, SMALL, SMALL_SEATS, fill_seats
from tests.write_ups.meetings.events import Event, has_row, in_order, lists, says, says_only, write_notes
from tests.write_ups.meetings.playing import SECRETARY, ZONE, Committee, Story, identify
from tests.write_ups.meetings.record import HEAD
from tests.write_ups.meetings.secretary import Secretary

DAY = date(2027, 3, 3)
RESIGNATION = "The Clerk reported that Pat Former had resigned."
DISPENSATIONS = "The Clerk reported that no dispensations had been requested."
MINUTES_VOTE = "5 members voted to approve the minutes, and 2 abstained."
ARISING = write_notes("matters arising", 2400)
PAUSE = "The meeting paused for 15 minutes so that residents could speak."
PRIVATE = "The Clerk's hours were reviewed."
PUT_OFF = ("Bus shelter", "Notice board", "Litter pick")
AGENDA = (
    *("Co-option", "Public questions", "Reports", "Planning: Mill Lane", "Planning: Top Field", "Planning: Old Barn"),
    *(*PUT_OFF, "Play area", "Insurance", "Payments", "Exclusion of the public", "Staffing"),
)


async def prepare(council: Committee) -> None:
    await council.place("Co-option", 2)
    await council.place("Reports", 5)
    await council.place("Staffing", 18)
    await council.place("Exclusion of the public", 17)


async def enter(clerk: Secretary) -> None:
    await clerk.choose("apologies", [ANN])
    await clerk.press("console.everyone")
    await clerk.submit(guest="Cllr Val Visitor, County Council\nPC Gil Guest\n11 residents", welcome=RESIGNATION)

    await clerk.agree("Co-option", f"That {HAL} be co-opted.")
    await clerk.fill_in("members.appoint", person=identify(HAL), is_present=["yes"])
    await clerk.next_item()

    await clerk.write(DISPENSATIONS)
    await clerk.declare(
        member=GUS, item="Insurance", kind="Personal", nature="Works for the broker", ruling="Took part"
    )
    await clerk.next_item()
    await clerk.write(f"{MINUTES_VOTE}\n{ARISING}")
    await clerk.submit(minutes="approved")

    await clerk.take("Public questions")
    await clerk.note("Public questions", PAUSE)
    await clerk.take("Reports")
    await clerk.say_who_was_present("7 present")
    await clerk.note("Reports")
    await clerk.say_who_was_present("7 present")
    for site, supporters in (("Mill Lane", (CAT, DAN)), ("Top Field", (EVE, HAL))):
        await clerk.move(site, f"That the council objects to the houses at {site}.", "agreed", *supporters)
        await clerk.next_item()
    await clerk.move("Old Barn", "That the council objects to converting the Old Barn.", "hands")
    await clerk.record_count(**{"for": 5, "abstain": 2})
    await clerk.next_item()
    for title in PUT_OFF:
        await clerk.defer(title)
    await clerk.defer("Play area", until="2027-05-07")

    await clerk.move("Insurance", "That the insurance be renewed.", "hands", amount="769.93")
    await clerk.record_count(**{"for": 6, "abstain": 1})
    await clerk.next_item()
    await clerk.mark_left(FAY)
    await clerk.agree("Payments", "That the seven payments listed be made.", amount="663.50")
    await clerk.fill_in("meeting.action", words="Send the payments to the bank", owner=identify(SECRETARY))
    await clerk.next_item()

    await clerk.fill_in("agenda.add", title="Hall booking")
    await clerk.agree("Hall booking", "That the hall be booked for the annual meeting.")
    await clerk.next_item()
    await clerk.note("Any other business")
    await clerk.agree("Exclusion of the public", "That the press and public be excluded.")
    await clerk.next_item()
    await clerk.note("Staffing", PRIVATE)
    await clerk.close(ended="22:04")


EVENTS = (
    Event("The Chair sends apologies", lists("Apologies", ANN)),
    Event("The Vice Chair presides", lists("Present", f"{BEN} (Vice Chair; in the chair)")),
    Event(
        "Two guests and 11 residents attend",
        lists("In attendance", "Cllr Val Visitor, County Council; ", "PC Gil Guest", "11 residents"),
    ),
    Event("A resignation is reported", says("Welcome", RESIGNATION)),
    Event(
        "An applicant is co-opted unanimously",
        says("Co-option", f"RESOLVED: That {HAL} be co-opted."),
        has_row("decisions", "Co-option", DAY, "At a meeting, agreed", "Carried"),
    ),
    Event(
        "The new member sits and votes from then on",
        lists("Present", f"{HAL} (from item 3)"),
        has_row("decisions", "Planning: Old Barn", 5, 2, "At a meeting, by vote"),
    ),
    Event(
        "A member declares an interest in the insurance",
        says("Declarations", f"{GUS} declared a personal interest in item 14 (“Works for the broker”)"),
        says("Insurance", f"{GUS} had an interest and took part"),
        has_row("interests", GUS, "Works for the broker", DAY),
    ),
    Event("Dispensations are reported", says("Declarations", DISPENSATIONS)),
    Event(
        "The minutes are approved, 5 for and 2 abstaining",
        says("Minutes", "RESOLVED: to approve the minutes", MINUTES_VOTE),
        workaround="The approval is recorded, but its count is only a note.",
    ),
    Event("Matters arising take 2,400 characters", says("Minutes", ARISING)),
    Event("Two items are swapped", in_order("6. Public questions", "5. Reports", "7. Planning")),
    Event("The meeting pauses for the public", says_only("Public questions", PAUSE)),
    Event(
        "Two planning objections pass with all in favour",
        *(says(site, "RESOLVED: That the council objects") for site in ("Mill Lane", "Top Field")),
        *(has_row("decisions", f"Planning: {site}", DAY, "Carried") for site in ("Mill Lane", "Top Field")),
    ),
    Event(
        "They have proposers and seconders",
        says("Mill Lane", f"Proposed by {CAT}, seconded by {DAN}"),
        says("Top Field", f"Proposed by {EVE}, seconded by {HAL}"),
    ),
    Event(
        "One has an appendix",
        says("Mill Lane", "RESOLVED:"),
        workaround="The secretary must attach the appendix to the minutes.",
    ),
    Event(
        "A third passes, 5 for and 2 abstaining, unnamed",
        says("Old Barn", "RESOLVED (5 for, 0 against, 2 abstentions): That the council objects"),
        lambda record: not any(name in record.find("Old Barn") for name in (BEN, CAT, DAN, EVE, FAY, GUS, HAL)),
    ),
    Event(
        "Three items go to the next meeting",
        *(says_only(title, "DEFERRED to the next meeting.") for title in PUT_OFF),
        lambda record: all(title in record.agendas[0] for title in PUT_OFF),
    ),
    Event(
        "One goes to a later meeting",
        says_only("Play area", "DEFERRED to the first meeting on or after 7 May 2027."),
        lambda record: ["Play area" in agenda for agenda in record.agendas] == [False, True],
    ),
    Event(
        "Insurance of £769.93 passes, 6 for and 1 abstaining",
        says("Insurance", "RESOLVED (6 for, 0 against, 1 abstention): That the insurance be renewed.", "£769.93"),
        has_row("log", DAY, 76993),
    ),
    Event("Reports are noted", says_only("Reports", "NOTED.")),
    Event(
        "A member leaves",
        lists("Present", f"{FAY} (left after item 14)"),
        has_row("decisions", "Payments", "At a meeting, agreed"),
    ),
    Event(
        "Seven payments, £663.50 in all, pass together",
        says("Payments", "RESOLVED: That the seven payments listed be made.", "£663.50"),
        has_row("log", DAY, 66350),
    ),
    Event("The clerk takes an action", says("Payments", f"ACTION 27/1: Send the payments to the bank ({SECRETARY}).")),
    Event(
        "A booking is agreed under other business",
        says("Hall booking", "RESOLVED: That the hall be booked"),
        says("Any other business", "Item 19 was raised as other business."),
        in_order("Payments", "Any other business", "Hall booking"),
    ),
    Event(
        "The next date is confirmed",
        says_only("Date of next meeting", "Wednesday 7 April 2027 at 7pm"),
    ),
    Event(
        "The public are excluded by resolution",
        says("Exclusion", "RESOLVED: That the press and public be excluded."),
        in_order("Exclusion of the public", "It concerns an employee"),
    ),
    Event(
        "One item is private",
        says_only("18. Staffing", PRIVATE),
        lambda record: "Staffing" not in record.part_one and PRIVATE not in record.part_one,
    ),
    Event("It closes at 10.04pm", says(HEAD, "Wednesday 3 March 2027, called for 7pm, ended at 10.04pm")),
)
STORY = Story(
    name="Sampleton Parish Council",
    terms=SMALL,
    fill={"quorum": 3},
    seats=fill_seats(SMALL_SEATS[:7]),
    others=(HAL,),
    starts=datetime(2027, 3, 3, 19, 0, tzinfo=ZONE),
    agenda=AGENDA,
    part_two={"Staffing": "It concerns an employee"},
    earlier_minutes="sent",
    prepare=prepare,
    enter=enter,
    events=EVENTS,
)
