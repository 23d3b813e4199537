"""The secretary adds a guest from "Run meeting" after the start."""

from tests.support.stories.meetings.running import SECRETARY, begun, console, workspace

__all__ = ["workspace"]


async def test_a_guest_who_is_added_after_the_start_is_minuted(workspace):
    await begun(workspace)
    screen = console(workspace, SECRETARY)
    await screen.open()
    await screen.press("meeting.attendance")
    assert "Guest added." in await screen.fill_in("meeting.invite", name="Ann Rees, Age Cymru")
    minutes = await screen.close_meeting(confirmed="yes")
    assert "Ann Rees, Age Cymru" in minutes
    assert "Invited but absent" not in minutes
