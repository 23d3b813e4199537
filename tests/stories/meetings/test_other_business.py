"""The secretary records decisions under "Any other business" from "Run meeting"."""

import pytest

from tests.support.stories.meetings.running import LEAD, MANAGER, SECRETARY, THERE, called, console, day, workspace
from tests.support.stories.workspace import CHANNEL

__all__ = ["workspace"]


@pytest.mark.parametrize("days_later", [0, 2])
async def test_the_secretary_records_it_alone_although_someone_who_agreed_the_agenda_is_absent(workspace, days_later):
    await called(workspace)
    for setter in (LEAD, MANAGER):
        await workspace.slack.command(setter, CHANNEL, "/quorate agenda")
        await workspace.slack.press_view(setter, "agenda.agree")
    await workspace.said("Agenda agreed")
    await workspace.move(to=f"{day(workspace, 10 + days_later)}T14:00:00+00:00")
    screen = console(workspace, SECRETARY)
    await screen.start("lead", *THERE)
    await screen.open_business()
    await screen.go_to("Any other business")
    await screen.fill_in("agenda.add", title="Hall booking")
    number, _, title = screen.title.partition(". ")
    assert title == "Hall booking"
    assert "Carried" in await screen.put("That we book the hall for May.", "agreed")
    await screen.next_item()
    assert screen.title.endswith("Any other business")
    minutes = await screen.close_meeting(confirmed="yes")
    assert "That we book the hall for May." in minutes
    assert f"Item {number} was raised as other business." in minutes
    assert "No other business" not in minutes
