"""Every act of "Correct minutes" on the page."""

from datetime import datetime

from tests.stories.acts import MESSAGES, OPEN, Step, play
from tests.support.stories.console import Console
from tests.support.stories.meetings import running
from tests.support.stories.workspace import CHANNEL

LEAD, GP, SECRETARY = "Carys Llewellyn", "Dr Rhodri Pugh", "Mair Hopkin"
REQUEST = ("Confirm corrections to the minutes",)
OPEN_IT = Step(who=SECRETARY, at=MESSAGES, on=("Check and send the draft minutes",), taps="correct.open", keeps=True)


async def hold_meeting(demo):
    """Nine members vote on one motion themselves, and the dentist says that his raised hand is wrong."""
    demo.now = datetime.fromisoformat((await demo.move(seconds=1))["now"])
    await running.called(demo)
    await demo.move(to=f"{running.day(demo, 10)}T14:00:00+00:00")
    chair = running.console(demo)
    await chair.start()
    await chair.open_business()
    await chair.go_to("Winter pressures")
    await chair.put("That we open more beds.")
    # The meeting's own message names the motion too, and may do so before the card is posted.
    (card,) = await demo.until(lambda: [c for c in demo.cards() if "open more beds" in str(c)], "the motion's card")
    for seat in ("lead", *running.THERE, "medicines", "thirdsector"):
        await demo.slack.press(f"U0{seat.upper()}", CHANNEL, card["ts"], "vote.for")
    await chair.close_vote()
    await chair.go_to("Flu clinics")
    await chair.put("That we hold flu clinics.", "hands")
    await chair.submit(most="For")
    await chair.close_meeting(confirmed="yes")
    await demo.slack.close(chair.user)
    await demo.answer("U0DENTAL", "Check how", "vote.object")
    assert (await demo.fill_in("U0DENTAL", claim="against")).errors == {}


def remove(name):
    return (
        Step(who=SECRETARY, at=OPEN, row="Attendance", taps="correct.form", keeps=True),
        Step(who=SECRETARY, at=OPEN, taps="correct.pick", picks=name, shows=("What is true?",), keeps=True),
        Step(
            who=SECRETARY,
            at=OPEN,
            fills={"state": "Never there, and sent apologies"},
            shows=("not saved yet",),
            keeps=True,
        ),
    )


async def test_minutes_are_corrected_and_the_next_meeting_settles_what_is_left(demo, visit):
    await hold_meeting(demo)
    window = await visit()
    save = Step(who=SECRETARY, at=OPEN, fills={"reason": "A slip."}, sees=("once they are confirmed",))
    steps = (
        OPEN_IT,
        Step(
            who=SECRETARY,
            at=OPEN,
            row="Who was in the chair",
            taps="correct.form",
            shows=("Who was in the chair?",),
            keeps=True,
        ),
        Step(who=SECRETARY, at=OPEN, taps="correct.back", shows=("Objections",), keeps=True),
        Step(who=SECRETARY, at=OPEN, taps="correct.accept", shows=("No result changes.",), keeps=True),
        Step(who=SECRETARY, at=OPEN, taps="correct.discard", shows=("Objections",), keeps=True),
        *remove(GP),
        save,
        Step(who=GP, at=MESSAGES, on=REQUEST, taps="correct.confirm", sees=("These corrections have been made",)),
        OPEN_IT,
        *remove("Anita Desai"),
        save,
        OPEN_IT,
        Step(who=SECRETARY, at=OPEN, taps="correct.drop", sure=True, shows=("will not be made",), keeps=True),
        *remove("Tomos Vaughan"),
        save,
        Step(who="Tomos Vaughan", at=MESSAGES, on=REQUEST, taps="correct.oppose"),
        Step(who=SECRETARY, at=MESSAGES, sees=("does not agree to your correction",)),
        Step(who=SECRETARY, at=MESSAGES, on=("Check and send the draft minutes",), taps="minutes.send", sure=True),
    )
    await play(window, steps)
    ahead = (await demo.move(seconds=1))["moments"]
    await demo.move(moment=next(one["id"] for one in ahead if one["label"] == "To the next meeting (cluster)"))
    secretary = Console(demo.slack, "U0SECRETARY", CHANNEL)  # Whoever records the attendance can't record the answer.
    await secretary.start()
    await secretary.open_business()
    await demo.slack.close(secretary.user)
    answer = {"answer": "Keep the record as it is", "votes": "9", "note": "Mr Vaughan was present."}
    steps = (
        Step(who=LEAD, types="/quorate run", shows=("Settle 1 question",), keeps=True),
        Step(who=LEAD, at=OPEN, taps="correct.settle", shows=("Tomos Vaughan sent apologies",), keeps=True),
        Step(who=LEAD, at=OPEN, fills=answer, shows=("The meeting’s answer is recorded.",)),
    )
    await play(window, steps)
