from tests.support.stories.console import Console
from tests.support.stories.meetings.running import CHANNEL


async def open_screen(workspace, user, command):
    screen = Console(workspace.slack, user, CHANNEL)
    while screen.view:
        await workspace.slack.close(user)
    await workspace.slack.command(user, CHANNEL, command)
    return screen
