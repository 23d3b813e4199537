"""The result of a co-option leads to the appointment form, and back to the meeting."""

from bot.services.meetings.attendance import guest_key
from tests.support.stories.meetings.running import GUEST, SECRETARY, THERE, called, console, day, workspace
from tests.support.stories.workspace import CHANNEL

__all__ = ["workspace"]


async def test_the_secretary_fills_a_vacancy_from_the_result_and_ticks_the_new_member(workspace):
    await workspace.slack.command(SECRETARY, CHANNEL, "/quorate appoint")
    await workspace.fill_in(SECRETARY, what="leaves", place="seat:medicines", agreed="Resigned")
    await workspace.fill_in(SECRETARY)
    await called(workspace)
    await workspace.move(to=f"{day(workspace, 10)}T14:00:00+00:00")
    secretary = console(workspace, SECRETARY)
    await secretary.start("lead", *THERE)
    await secretary.open_business()
    await secretary.go_to("Winter pressures")
    await secretary.put("That we co-opt a pharmacist.", "agreed")
    await secretary.fill_in("members.appoint", place="seat:medicines", person=GUEST, agreed="Co-opted")
    present = ["lead", *THERE, "medicines", guest_key(SECRETARY)]
    assert "8 present" in await secretary.fill_in("meeting.attendance", present=present)
