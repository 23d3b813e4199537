"""The secretary keeps the action log, in a browser."""

from tests.stories.acts import OPEN, Step, play
from tests.support.stories.meetings.earlier_actions import count_closed, reach_matters_arising

SECRETARY = "Mair Hopkin"

FROM_THE_COMMAND = (
    Step(who=SECRETARY, types="/quorate actions", shows=("1 to 20 of 101",), keeps=True),
    Step(
        who=SECRETARY,
        at=OPEN,
        row="Task 0 ",
        taps="action.change",
        fills={"words": "Write to the bank"},
        shows=("saved",),
        keeps=True,
    ),
    Step(who=SECRETARY, at=OPEN, row="Write to the bank", taps="action.done", shows=("of 100",), keeps=True),
    Step(who=SECRETARY, at=OPEN, taps="action.log", shows=("Write to the bank",), keeps=True),
    Step(
        who=SECRETARY, at=OPEN, row="Write to the bank", taps="action.reopen", shows=("Action reopened.",), keeps=True
    ),
    Step(who=SECRETARY, at=OPEN, taps="action.log", shows=("of 101",), keeps=True),
    Step(who=SECRETARY, at=OPEN, taps="meeting.action", fills={"words": "A slip"}, shows=("of 102",)),
)
AT_THE_MEETING = (
    Step(who=SECRETARY, types="/quorate run", shows=("closed at this meeting",), keeps=True),
    Step(who=SECRETARY, at=OPEN, taps="action.log", shows=("A slip",), keeps=True),
    Step(
        who=SECRETARY,
        at=OPEN,
        row="A slip",
        taps="action.remove",
        sends=True,
        shows=("Action removed.", "of 101"),
        keeps=True,
    ),
    Step(
        who=SECRETARY,
        at=OPEN,
        row="Task 1 –",
        taps="action.close",
        shows=("Closed at this meeting.", "of 100"),
        keeps=True,
    ),
    Step(who=SECRETARY, at=OPEN, taps="action.arising", shows=("1 to 100 of 101",), keeps=True),
    Step(who=SECRETARY, at=OPEN, taps="action.turn~next", shows=("101 to 101",), keeps=True),
    Step(who=SECRETARY, at=OPEN, taps="action.tick-all", sends=True, shows=("Earlier actions saved.", "of 99")),
)


async def test_the_secretary_keeps_the_action_log(demo, visit):
    screen = await reach_matters_arising(demo, [f"Task {number}" for number in range(101)])
    await demo.slack.dismiss(screen.user)
    window = await visit()
    await play(window, FROM_THE_COMMAND)
    await play(window, AT_THE_MEETING)
    assert await count_closed(demo) == 2
