"""The secretary gives a meeting's times when she closes it, and corrects them afterwards."""

from tests.support.stories.meetings.running import SECRETARY, THERE, begun, called, console, day, workspace
from tests.support.waiting import LoopLimit

__all__ = ["workspace"]


def read_presets(screen):
    return [screen.field(name)["element"].get("initial_time") for name in ("started", "ended")]


async def test_a_write_up_has_the_times_that_the_secretary_enters_and_corrects(workspace):
    await called(workspace)
    await workspace.move(to=f"{day(workspace, 12)}T10:00:00+00:00")
    screen = console(workspace, SECRETARY)
    await screen.start("lead", *THERE)
    limit = LoopLimit()
    while screen.submit_label != "Close meeting":
        limit.count_turn()
        await screen.next_item()
    assert read_presets(screen) == [None, None]
    assert "after the meeting started" in await screen.try_submit(confirmed="yes", started="19:00", ended="10:04")
    assert "2026, 7pm to 10.04pm" in await screen.submit(ended="22:04")

    await screen.press("minutes.send")
    await screen.press("correct.open")
    await screen.press("minutes.notes")
    assert read_presets(screen) == ["19:00", "22:04"]
    minutes = await screen.submit(summary="It ended later.", ended="00:15")
    assert "2026, 7pm to 12.15am" in minutes
    assert "It ended later." in minutes


async def test_closing_from_the_menu_presets_the_times_of_a_live_meeting(workspace):
    await begun(workspace)
    await workspace.move(to=f"{day(workspace, 10)}T15:35:00+00:00")
    screen = console(workspace, SECRETARY)
    await screen.open()
    await screen.press("meeting.close")
    assert read_presets(screen) == ["14:00", "15:35"]
    await screen.submit(confirmed="yes", started="14:05")
    await workspace.slack.command(SECRETARY, screen.channel, "/quorate minutes")
    assert "2026, 2.05pm to 3.35pm" in screen.text
