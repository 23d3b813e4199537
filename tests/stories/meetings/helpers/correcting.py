from datetime import timedelta

from tests.stories.meetings.helpers.late_show_of_hands import start_late
from tests.support.stories.meetings.running import LEAD


async def write_up(workspace):
    """Carry £6,000 by 9 to 3 two days after the meeting, close the meeting, and open "Correct minutes"."""
    secretary = await start_late(workspace, timedelta(days=2))
    await secretary.go_to("Winter pressures")
    await secretary.put("That we spend £6,000 on flu clinics.", "hands", amount="6000")
    await secretary.submit(most="For", against=["gp", "dental", "pharmacy"])
    await secretary.press("meeting.close")
    await secretary.submit(confirmed="yes")
    await secretary.press("correct.open")
    return secretary


async def confirm(workspace, secretary, *, is_disputed=False):
    """Save the drafts, have the Lead confirm them, and return the minutes."""
    assert ("disputed" in await secretary.submit(reason="A slip.")) is is_disputed
    assert "They take effect once they are confirmed." in secretary.text
    await workspace.answer(LEAD, "Confirm corrections", "correct.confirm")
    await workspace.told(LEAD, "These corrections have been made")
    while secretary.view:
        await workspace.slack.close(secretary.user)
    await workspace.slack.command(secretary.user, secretary.channel, "/quorate minutes")
    return secretary.text
