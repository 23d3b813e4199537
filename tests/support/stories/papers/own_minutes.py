from tests.support.simulated import hand_in
from tests.support.stories.meetings.running import LEAD, SECRETARY, begun, console
from tests.support.writers.uploaded import make_word

WORD = make_word("As the clerk wrote them")


async def hold_meeting(workspace):
    await begun(workspace)
    chair = console(workspace)
    await chair.open()
    await chair.open_business()
    await chair.go_to("Winter pressures")
    await chair.put("That we open more beds.", "agreed")
    await chair.close_meeting(confirmed="yes")
    await workspace.slack.close(LEAD)


async def submit(workspace, name, data):
    return await workspace.slack.submit(SECRETARY, {"file": [hand_in(workspace.slack, name, data)]})


async def start_next_meeting(workspace, user=SECRETARY):
    ahead = (await workspace.move(seconds=1))["moments"]
    await workspace.move(moment=next(step["id"] for step in ahead if step["label"] == "To the next meeting (cluster)"))
    screen = console(workspace, user)
    await screen.start()
    await screen.open_business()
    return screen
