from datetime import datetime
from unittest.mock import patch

from tests.support.stories.meetings.running import SECRETARY, called, console, day
from tests.support.stories.workspace import CHANNEL

MOTION = "That each practice holds one flu clinic."


async def open_from_notice(workspace, user):
    """Open the additional meeting. `/quorate run` would open the regular one, once that has passed too."""
    screen, notice = console(workspace, user), await workspace.said("Additional meeting on ")
    await workspace.slack.press(user, CHANNEL, notice["ts"], "agenda.show")
    await screen.press("meeting.run")
    return screen


async def start_late(workspace, delay):
    await called(workspace)
    await workspace.move(to=(datetime.fromisoformat(f"{day(workspace, 10)}T14:00:00+00:00") + delay).isoformat())
    screen = await open_from_notice(workspace, SECRETARY)
    await screen.press("console.everyone")
    await screen.submit()
    await screen.open_business()
    return screen


async def record_without_closing(screen):
    """Record the hands and leave the vote open, as a write-up in 0.3.0 did."""
    with patch("bot.services.meetings.motions._can_close", return_value=False):
        return await screen.submit()
