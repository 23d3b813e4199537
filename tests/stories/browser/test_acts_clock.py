"""Every act around the calendar and what is owed on the page: dates, moving a meeting, duties said to be done, copies."""

from datetime import datetime, timedelta

from tests.stories.acts import MESSAGES, OPEN, Step, play

LEAD, GP, OPTICIAN, SECRETARY, PARTNER = (
    "Carys Llewellyn",
    "Dr Rhodri Pugh",
    "Siân Maddocks",
    "Mair Hopkin",
    "Linda Marsh",
)


def before_meetings(day: str, later: str) -> tuple[Step, ...]:
    """The calendar and its address, the next dates, another day for a meeting, and what is said before it."""
    moved = {"date": day, "time": "14:00", "reason": "The hall is taken."}
    again = {"date": later, "time": "14:00", "reason": "The hall is taken then too."}
    return (
        Step(who=LEAD, types="/quorate calendar", sees=("Only visible to you", "Rhydfelin Cluster")),
        Step(who=LEAD, on=("Rhydfelin Cluster", "calendar"), taps="dates.show", keeps=True, shows=("meeting",)),
        Step(who=LEAD, at=OPEN, taps="dates.choose", shows=("Call a meeting",)),
        Step(who=LEAD, types="/quorate dates", sees=("Only visible to you", "Rhydfelin Cluster")),
        Step(who=GP, types="/quorate calendar", sees=("Only visible to you",)),
        Step(who=GP, on=("Only visible to you", "calendar"), taps="feed.make", shows=("http",)),
        Step(who=GP, types="/quorate calendar", sees=("Only visible to you",)),
        Step(who=GP, on=("Only visible to you", "calendar"), taps="feed.stop", sees=("turned off",)),
        Step(who=LEAD, types="/quorate reschedule", fills=moved, sees=("Meeting rescheduled.",)),
        Step(who=LEAD, types="/quorate meeting", sees=("Ordinary meeting",)),
        Step(who=LEAD, on=("Ordinary meeting",), taps="meeting.move", fills=again, sees=("Meeting rescheduled.",)),
        Step(who=GP, types="/quorate nothing", sees=("nothing to declare for this meeting",)),
        Step(who=OPTICIAN, types="/quorate agenda", keeps=True, shows=("Agenda",)),
        Step(who=OPTICIAN, at=OPEN, taps="meeting.nothing-to-declare", shows=("nothing to declare",)),
        Step(who=OPTICIAN, types="/quorate share", fills={"words": "Mind the bus."}),
        Step(
            who=OPTICIAN,
            at=MESSAGES,
            on=("You’ve sent apologies.",),
            taps="meeting.share-view",
            fills={"words": "And the cold."},
        ),
    )


def at_the_partners() -> tuple[Step, ...]:
    """The partners meet, and their minutes are copied to those whom the terms name; then a duty is done."""
    where = {"at": "pmg"}
    there = {"present": (PARTNER, "Frances Oakley"), "in-chair": PARTNER}
    copied = {"recipients": ("Director of Finance",)}
    return (
        Step(who=PARTNER, **where, types="/quorate run", keeps=True, shows=("Who is present?",)),
        Step(who=PARTNER, at=OPEN, fills=there, keeps=True, shows=("Any interests to declare?",)),
        Step(who=PARTNER, at=OPEN, taps="meeting.close", sends=True, shows=("Meeting closed.",)),
        Step(who=SECRETARY, **where, types="/quorate minutes", keeps=True, shows=("First draft",)),
        Step(who=SECRETARY, at=OPEN, taps="minutes.copy", fills=copied, shows=("Copies recorded as sent",)),
        Step(who=SECRETARY, **where, types="/quorate copies", shows=("Director of Finance",)),
        Step(who=SECRETARY, **where, types="/quorate duties", sees=("Your tasks",)),
        Step(
            who=SECRETARY,
            **where,
            on=("Your tasks",),
            taps="duty.done",
            fills={"note": "Sent."},
            sees=("Marked as done.",),
        ),
        Step(who=SECRETARY, **where, on=("Your tasks",), row="Name a", taps="task.remind", sees=("Reminder sent to",)),
        Step(who="Imran Sheikh", at=MESSAGES, sees=("Name a", f"{SECRETARY} sent this reminder")),
        Step(who=SECRETARY, **where, types="/quorate done", shows=("Mark as done",)),
        Step(who=SECRETARY, **where, types="/quorate duties", sees=("Your tasks", "done")),
        Step(who=SECRETARY, **where, on=("Your tasks",), taps="duty.undo", sees=("Task reopened",)),
    )


async def test_every_act_around_the_calendar_and_what_is_owed_is_done_on_the_page(demo, visit):
    now = datetime.fromisoformat((await demo.move(seconds=1))["now"])
    days = [(now + timedelta(days=ahead)).date().isoformat() for ahead in (24, 25)]
    window = await visit()
    await play(window, before_meetings(*days))
    moments = {name: at for name, at in (await demo.moments()).items() if not name.endswith(":close")}
    await demo.move(to=max(moments.values()))
    await play(window, at_the_partners())
