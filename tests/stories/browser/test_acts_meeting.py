"""Every act around a meeting on the page: from its call to minutes that are approved at the next one."""

from datetime import datetime, timedelta

from tests.stories.acts import HOME, MESSAGES, OPEN, Step, play
from tests.stories.browser.helpers.acts_meeting import DEPUTY, GP, LEAD, SECRETARY
from tests.stories.meetings.helpers.late_show_of_hands import record_without_closing, start_late
from tests.support.stories.console import Console
from tests.support.stories.meetings.running import called, day
from tests.support.stories.workspace import CHANNEL

OPTICIAN, STAND_IN = "Siân Maddocks", "Dr Ffion Morris"
MATTERS = "Flu clinics\nWinter pressures"
PAPER = {"item": "Flu clinics", "title": "Rota", "link": "https://files.example/rota"}
NOTICE = ("Additional meeting on ", "Winter pressures")
THERE = (GP, "Anita Desai", "Huw Bevan", OPTICIAN, "Margaret Osei", "Tomos Vaughan", "Nia Cadwaladr")


def before_it(day: str) -> tuple[Step, ...]:
    """Called, its agenda set by two; an item comes late, one is invited, one declares a conflict."""
    call = {"kind": "Additional", "date": day, "time": "14:00", "place": "Town hall", "matters": MATTERS}
    conflict = {
        "item": "Flu clinics",
        "kind": "Financial",
        "nature": "My practice would hold them.",
    }
    return (
        Step(who=OPTICIAN, types="/quorate away on leave", fills={"person": STAND_IN}, told=("Request sent to",)),
        Step(
            who=STAND_IN,
            at=MESSAGES,
            on=("Can you deputise for",),
            taps="mandate.accept",
            sees=("You’re deputising",),
        ),
        Step(who=LEAD, types="/quorate meeting", sees=("Ordinary meeting",)),
        Step(who=LEAD, on=("Ordinary meeting",), taps="meeting.call", fills=call, sees=("Meeting called.",)),
        Step(who=LEAD, types="/quorate agenda", shows=("Declarations of interest",), keeps=True),
        Step(who=LEAD, at=OPEN, taps="agenda.agree", shows=("have been asked",)),
        Step(who=DEPUTY, at=MESSAGES, on=("Agree the agenda",), taps="agenda.show", shows=("Flu clinics",)),
        Step(who=DEPUTY, at=MESSAGES, on=("Agree the agenda",), taps="agenda.agree"),
        Step(who=DEPUTY, sees=("Agenda agreed", "Flu clinics")),
        Step(who=SECRETARY, types="/quorate agenda", shows=("Winter pressures",), keeps=True),
        Step(who=SECRETARY, at=OPEN, taps="agenda.paper", shows=("up to 10 MB",), keeps=True),
        Step(who=SECRETARY, at=OPEN, taps="agenda.paper-link", fills=PAPER, shows=("Paper added",)),
        Step(who=SECRETARY, types="/quorate agenda", shows=("https://files.example/rota",), keeps=True),
        Step(who=SECRETARY, at=OPEN, taps="agenda.send", shows=("Update sent",)),
        Step(who=GP, on=NOTICE, taps="agenda.add", fills={"title": "Parking"}, sees=("Late item sent",)),
        Step(who=LEAD, at=MESSAGES, on=("Late item needs your agreement", "Parking"), taps="agenda.leave-out"),
        Step(who=GP, at=MESSAGES, sees=("is not on the agenda", "Parking")),
        Step(who=LEAD, types="/quorate agenda", keeps=True, shows=("Flu clinics",)),
        Step(
            who=LEAD,
            at=OPEN,
            taps="meeting.invite",
            fills={"item": "Flu", "person": "Callum Reid"},
            shows=("Invitation sent",),
        ),
        *(
            Step(
                who=LEAD,
                at=at,
                types=types,
                taps=taps,
                fills=fills,
                keeps=True,
                shows=(shows,),
            )
            for at, types, taps, fills, shows in (
                ("cluster", "/quorate agenda", "", {}, "Winter pressures"),
                (
                    OPEN,
                    "",
                    "agenda.confidential",
                    {"item": "Winter", "reason": "It names staff"},
                    "Part II (confidential)",
                ),
                (OPEN, "", "agenda.confidential", {"item": "Winter", "reason": ""}, "will be able to read this item"),
            )
        ),
        Step(who=LEAD, at=OPEN, sends=True, told=("is not confidential",)),
        Step(
            who=LEAD, types="/quorate invite", fills={"item": "Flu", "person": "Jo Fenwick"}, sees=("Invitation sent",)
        ),
        Step(who="Callum Reid", at=MESSAGES, sees=("but not vote",)),
        Step(who=LEAD, types="/quorate invite", shows=("Callum Reid",), keeps=True),
        Step(who=LEAD, at=OPEN, taps="meeting.take-back"),
        Step(
            who="Huw Bevan",
            on=NOTICE,
            taps="item.conflict",
            fills=conflict,
            sees=("will rule on whether you can take part",),
        ),
        Step(who=LEAD, at=MESSAGES, on=("Flu clinics", "My practice would"), taps="item.rule.speak", sees=("ruled",)),
        Step(who="Huw Bevan", at=MESSAGES, sees=("speak", "Flu clinics")),
        Step(who=GP, on=NOTICE, taps="meeting.come", sees=("marked as attending",)),
        Step(
            who=SECRETARY,
            at=MESSAGES,
            on=NOTICE,
            taps="meeting.apologies",
            fills={"people": ["My own"]},
            sees=("You’ve sent apologies",),
        ),
        Step(who=OPTICIAN, on=NOTICE, taps="away.open", fills={"cover": "No one"}, told=("pologies",)),
    )


def at_it(after: str) -> tuple[Step, ...]:
    """Begun, presided over, taken item by item, with a vote, an action and the close."""
    there = {"present": (LEAD, *(name for name in THERE if name != OPTICIAN))}
    motion = {"text": "That we hold flu clinics on Saturdays."}
    put = {"title": "Saturday clinics", "class": "Ordinary", "how": "Vote in Slack"}
    declares = {"member": GP, "kind": "Personal", "nature": "His sister is a nurse.", "ruling": "Took part"}
    abstains = {"seat": "Medicines", "reason": "Your shop sells the vaccine."}
    voters = (LEAD, GP, "Anita Desai", "Margaret Osei", "Tomos Vaughan", "Siân Maddocks")
    votes = tuple(Step(who=name, on=("Saturday clinics", "in favour ("), taps="vote.for") for name in voters)
    return (
        Step(who=LEAD, types="/quorate run", keeps=True, shows=("Who is present?",)),
        Step(who=LEAD, at=OPEN, taps="console.others", keeps=True, shows=("Absent member",)),
        Step(who=LEAD, at=OPEN, fills={**there, "deputy": STAND_IN, "absent": "Optometry"}, shows=("8 present",)),
        Step(who=OPTICIAN, types="/quorate acting", sees=("Cover for members",)),
        Step(who=OPTICIAN, on=("Cover for members",), taps="return.ask"),
        Step(who=LEAD, at=MESSAGES, on=(f"Can {OPTICIAN} take over from",), taps="return.agree"),
        Step(who=OPTICIAN, types="/quorate here", sees=("You’re marked as present",)),
        Step(who=LEAD, types="/quorate run", keeps=True, shows=("8 present",)),
        Step(who=LEAD, at=OPEN, taps="meeting.attendance", keeps=True, shows=("Change an earlier entry",)),
        Step(who=LEAD, at=OPEN, taps="meeting.mistake", picks=OPTICIAN, shows=("What is true?",)),
        Step(who=LEAD, types="/quorate run", keeps=True, shows=("8 present",)),
        Step(who=LEAD, at=OPEN, taps="meeting.attendance", sends=True, keeps=True, shows=("Attendance saved",)),
        Step(who=LEAD, at=OPEN, taps="meeting.attendance", keeps=True, shows=("Add people as they arrive",)),
        Step(who=LEAD, at=OPEN, taps="meeting.acting", keeps=True, shows=("Absent member",)),
        Step(
            who=LEAD,
            at=OPEN,
            fills={"seat": "Third Sector", "person": STAND_IN},
            shows=("Not yet confirmed by the member",),
        ),
        Step(who="Eluned Prosser", at=MESSAGES, on=("Did you send",), taps="alternate.not-sent", sure=True),
        Step(who="Eluned Prosser", at=MESSAGES, sees=("You did not send",)),
        Step(who=LEAD, sees=("did not send",)),
        Step(who=LEAD, types="/quorate run", keeps=True, shows=("8 present",)),
        Step(
            who=LEAD,
            at=OPEN,
            taps="meeting.preside",
            fills={"seat": "General"},
            shows=("shows who is in the chair",),
            keeps=True,
        ),
        Step(
            who=LEAD,
            at=OPEN,
            taps="meeting.preside",
            fills={"seat": "Cluster Lead"},
            shows=("shows who is in the chair",),
            keeps=True,
        ),
        Step(who=LEAD, at=OPEN, taps="console.agenda", keeps=True, shows=("Add item",)),
        Step(who=LEAD, at=OPEN, fills={"go_to": "Flu clinics"}, shows=("Next step",), keeps=True),
        Step(who=LEAD, at=OPEN, taps="console.declare", keeps=True, shows=("What happened?",)),
        Step(who=LEAD, at=OPEN, fills=declares, shows=("Interest recorded",), keeps=True),
        Step(who=LEAD, at=OPEN, taps="console.declare", keeps=True, shows=("What happened?",)),
        Step(who=LEAD, at=OPEN, taps="console.change-interest", keeps=True, shows=("No interest was declared",)),
        Step(who=LEAD, at=OPEN, sends=True, keeps=True, shows=("Next step",)),
        Step(who=LEAD, at=OPEN, taps="console.declare", keeps=True, shows=("What happened?",)),
        Step(who=LEAD, at=OPEN, taps="abstain.ask", keeps=True, shows=("Reason",)),
        Step(who=LEAD, at=OPEN, fills=abstains, shows=("has been asked to abstain",)),
        Step(who="Nia Cadwaladr", at=MESSAGES, sees=("has asked you to abstain", "Your shop sells the vaccine.")),
        Step(who=LEAD, at=MESSAGES, on=("You asked", "to abstain"), taps="item.rule.take-part"),
        Step(who="Nia Cadwaladr", at=MESSAGES, sees=("You can vote after all",)),
        Step(who=LEAD, types="/quorate run", keeps=True, shows=("Next step",)),
        Step(who=LEAD, at=OPEN, fills=motion, shows=("interests to declare?",), keeps=True),
        Step(who=LEAD, at=OPEN, fills={"interests": "None"}, shows=("How is it being decided?",), keeps=True),
        Step(who=LEAD, at=OPEN, taps="console.discuss", shows=("Next step",), keeps=True),
        Step(who=LEAD, at=OPEN, sends=True, shows=("How is it being decided?",), keeps=True),
        Step(who=LEAD, at=OPEN, taps="console.details", keeps=True, shows=("Title",)),
        Step(who=LEAD, at=OPEN, fills=put, shows=("have voted",), keeps=True),
        Step(who=LEAD, at=OPEN, taps="console.hands", shows=("present can vote",), keeps=True),
        Step(who=LEAD, at=OPEN, taps="console.slack", shows=("have voted",)),
        *votes,
        Step(who=LEAD, on=("In the chair: ",), taps="meeting.run", shows=("6 of",), keeps=True),
        Step(who=LEAD, at=OPEN, sends=True, shows=("Carried",), keeps=True),
        Step(
            who=LEAD,
            at=OPEN,
            taps="meeting.action",
            fills={"words": "Book the hall", "owner": GP, "due": after},
            shows=("has been told",),
            keeps=True,
        ),
        Step(who=LEAD, at=OPEN, sends=True, shows=(". Winter pressures", "Next step"), keeps=True),
        Step(who=LEAD, at=OPEN, fills={"text": "That we open more beds."}, shows=("Show of hands",), keeps=True),
        Step(who=LEAD, at=OPEN, taps="console.supporters", shows=("Seconded by",), keeps=True),
        Step(who=LEAD, at=OPEN, taps="console.defer", keeps=True, shows=("Deferred",)),
        Step(who=LEAD, at=OPEN, sends=True, shows=("Saved for the minutes",), keeps=True),
        Step(who=LEAD, at=OPEN, taps="meeting.close", keeps=True, shows=("Is the financial log complete?",)),
        Step(
            who=LEAD,
            at=OPEN,
            fills={"confirmed": "Yes, it’s complete"},
            shows=("Meeting closed.",),
        ),
        Step(who="Tomos Vaughan", sees=("Minutes",)),
    )


AFTER_IT = (
    Step(
        who=SECRETARY,
        at=MESSAGES,
        on=("Check and send the draft minutes",),
        taps="minutes.code",
        keeps=True,
        shows=("Keep this verification code on paper",),
    ),
    Step(who=SECRETARY, at=OPEN, taps="minutes.witness", shows=("You’ve kept the verification code",)),
    Step(who=SECRETARY, at=MESSAGES, sees=("You’ve kept the verification code",)),
    Step(
        who=SECRETARY,
        at=MESSAGES,
        on=("Check and send the draft minutes",),
        taps="correct.open",
        keeps=True,
    ),
    Step(who=SECRETARY, at=OPEN, taps="minutes.notes", sends=True, shows=("Notes saved.",)),
    Step(
        who=SECRETARY,
        at=MESSAGES,
        on=("Check and send the draft minutes",),
        taps="minutes.send",
        sure=True,
        sees=("Draft minutes sent",),
    ),
    Step(who=GP, at=MESSAGES, on=("Check the draft minutes",), taps="minutes.show", shows=("Book the hall",)),
    Step(
        who=GP,
        at=MESSAGES,
        on=("Check the draft minutes",),
        taps="minutes.correct",
        fills={"words": "I came at half past two."},
        sees=("Correction sent",),
    ),
    Step(
        who=SECRETARY,
        at=MESSAGES,
        on=("I came at half past two.",),
        taps="correction.answer",
        keeps=True,
    ),
)

ONCE_THE_NOTE_IS_EDITED = (
    Step(who=SECRETARY, at=OPEN, fills={"became": "Yes, correct them", "words": "Thank you."}, sees=("Reply sent",)),
    Step(who=GP, at=MESSAGES, sees=("Your correction was accepted", "Thank you.")),
    Step(who=GP, types="/quorate actions", shows=("Book the hall",), keeps=True),
    Step(who=GP, at=OPEN, taps="action.done", shows=("There are no open actions.",)),
    Step(who=SECRETARY, types="/quorate minutes", shows=("RESOLVED",)),
    Step(who=GP, at=HOME, taps="committee.open", keeps=True),
    Step(who=GP, at=OPEN, taps="committee.meetings", shows=("Additional meeting",)),
    Step(who="Dr Kwame Boateng", at="pcpg", types="/quorate agenda", keeps=True, shows=("agenda",)),
    Step(
        who="Dr Kwame Boateng",
        at=OPEN,
        taps="meeting.stand-down",
        fills={"reason": "Snow"},
        shows=("asked",),
    ),
    Step(who="Gwenllian Parry", at=MESSAGES, on=("agree to cancel", "Snow"), taps="meeting.agree-stand-down"),
    Step(who="Helen Sweeting", at=MESSAGES, sees=("Meeting cancelled",)),
)

AT_THE_NEXT = (
    Step(who=LEAD, types="/quorate run", keeps=True, shows=("Who is present?",)),
    Step(who=LEAD, at=OPEN, taps="console.everyone", keeps=True),
    Step(who=LEAD, at=OPEN, fills={"welcome": "The Lead welcomed Ann."}, shows=("12 present",), keeps=True),
    Step(who=LEAD, at=OPEN, fills={"interests": "None"}, shows=("Approved as an accurate record",)),
    Step(who=LEAD, types="/quorate duties", sees=("Your tasks",)),
    Step(who=LEAD, on=("Your tasks",), row="pprove", taps="task.open", keeps=True, shows=("minutes",)),
    Step(who=LEAD, at=OPEN, taps="minutes.approve", sure=True),
    Step(who=GP, at=MESSAGES, sees=("Minutes approved", "Rhydfelin Cluster meeting")),
    Step(who=SECRETARY, at=MESSAGES, on=("Minutes approved",), taps="minutes.show", shows=("Approved on",), keeps=True),
    Step(who=SECRETARY, at=OPEN, taps="minutes.release", sure=True, shows=("Minutes released",)),
)


async def test_every_act_around_a_meeting_is_done_on_the_page(demo, visit):
    now = datetime.fromisoformat((await demo.move(seconds=1))["now"])
    day, after = ((now + timedelta(days=ahead)).date().isoformat() for ahead in (10, 12))
    window = await visit()
    await play(window, before_it(day))
    await demo.move(to=f"{day}T14:00:00+00:00")
    await play(window, at_it(after))
    await play(window, AFTER_IT)
    await window.fill_labelled("Welcome and apologies", "Dr Pugh came at half past two.")
    await play(window, ONCE_THE_NOTE_IS_EDITED)
    ahead = (await demo.move(seconds=1))["moments"]
    await demo.move(moment=next(one["id"] for one in ahead if one["label"] == "To the next meeting (cluster)"))
    await play(window, AT_THE_NEXT)


async def test_the_secretary_records_that_the_lead_nominated_a_member(demo, visit):
    demo.now = datetime.fromisoformat((await demo.move(seconds=1))["now"])
    await called(demo)
    await demo.move(to=f"{day(demo, 12)}T14:00:00+00:00")
    screen = Console(demo.slack, "U0SECRETARY", CHANNEL)
    await screen.start(*THERE)
    await screen.open_business()
    await screen.submit(chair="gp")
    await demo.slack.close("U0SECRETARY")
    steps = (
        Step(who=SECRETARY, types="/quorate run", shows=("Not quorate",), keeps=True),
        Step(who=SECRETARY, at=OPEN, taps="meeting.nomination", shows=("Nomination recorded",)),
        Step(who=LEAD, at=MESSAGES, on=("to chair this meeting",), taps="alternate.sent", sees=("You confirmed",)),
    )
    await play(await visit(), steps)


async def test_the_secretary_enters_a_late_count_again(demo, visit):
    demo.now = datetime.fromisoformat((await demo.move(seconds=1))["now"])
    screen = await start_late(demo, timedelta(days=2))
    await screen.go_to("Winter pressures")
    await screen.put("That we hold flu clinics.", "hands")
    await screen.choose("most", "Against")
    await record_without_closing(screen)
    await demo.slack.close("U0SECRETARY")
    steps = (
        Step(who="Mair Hopkin", types="/quorate run", shows=("Recorded: 0 for, 12 against",), keeps=True),
        Step(who="Mair Hopkin", at=OPEN, taps="console.recount", shows=("12 present can vote",), keeps=True),
        Step(who="Mair Hopkin", at=OPEN, taps="console.names", shows=("Most voted",), keeps=True),
        Step(who="Mair Hopkin", at=OPEN, taps="console.numbers", shows=("12 present can vote",), keeps=True),
    )
    await play(await visit(), steps)
