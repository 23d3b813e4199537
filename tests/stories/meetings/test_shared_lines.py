"""Chair's actions that share one line of a pasted agenda are each a step of the meeting."""

import pytest

from tests.stories.meetings.helpers.agenda_check import paste
from tests.stories.meetings.helpers.long_agenda import open_screen
from tests.support.stories.meetings.running import LEAD, workspace

__all__ = ["workspace"]
ACTIONS = {"Fridge": "Replace the vaccine fridge.", "Locum": "Pay for a locum."}


@pytest.mark.parametrize(("other_part", "preset"), [("", "note"), ("Spending limits\n", "put")])
async def test_chairs_actions_share_a_line_that_needs_no_motion_of_its_own(workspace, other_part, preset):
    for title, text in ACTIONS.items():
        form = await open_screen(workspace, LEAD, "/quorate urgent")
        await form.submit(title=title, text=text, amount="900", reason="Needed now")
        await form.submit()
    check = await paste(workspace, f"1. Declarations of interest\n2. Urgent decisions\n{other_part}3. Estates")
    await check.submit(decisions="2. Urgent")
    await workspace.move(to="2026-12-17T14:00:00+00:00")
    screen = await open_screen(workspace, LEAD, "/quorate run")
    await screen.start()
    await screen.submit(interests="none")
    assert screen.field("next")["element"]["initial_option"]["value"] == preset
    await screen.choose("next", "note")
    for title in ACTIONS:
        await screen.submit()
        assert screen.title.startswith(f"Chair’s action, for noting: {title}")
    await screen.submit()
    assert screen.title == "3. Estates"
