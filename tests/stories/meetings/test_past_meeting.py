"""The secretary enters a meeting that was never called in Quorate, and the Lead confirms it with one tap."""

from datetime import timedelta

from tests.support.stories.meetings.running import LEAD, SECRETARY, console, day, workspace
from tests.support.stories.workspace import CHANNEL, shown

__all__ = ["workspace"]


async def test_a_past_meeting_goes_from_the_call_form_to_its_confirmation(workspace):
    await workspace.advance(timedelta(days=3))
    secretary = console(workspace, SECRETARY, CHANNEL)
    await workspace.slack.command(SECRETARY, CHANNEL, "/quorate meeting new")
    assert "You can enter one that has already been held." in secretary.text
    assert "This date has passed" in await secretary.choose("date", day(workspace, 1))
    await secretary.choose("time", "14:00")
    await secretary.choose("notice_time", "09:00")
    assert "will not be decisions" in await secretary.choose("notice_date", day(workspace, 0))
    assert "Needs 5 clear days’ notice." in secretary.text
    assert "will not be decisions" not in await secretary.choose("notice_date", day(workspace, -14))
    assert "Already held" in await secretary.submit(matters="Flu clinics")
    await secretary.fill_in("agenda.add-items", minutes_date=day(workspace, -40))
    await secretary.press("meeting.run")
    assert "Already held" in await secretary.press("agenda.edit")
    await secretary.start()
    await secretary.next_item()
    assert "A second person will be asked to confirm it." in await secretary.submit(minutes="approved")
    await secretary.go_to("Flu clinics")
    await secretary.put("That we hold flu clinics.", "agreed")
    minutes = await secretary.close_meeting(confirmed="yes")
    assert (minutes.count("awaits confirmation by a second person"), "TO BE CONFIRMED" in minutes) == (1, False)
    assert "That we hold flu clinics" in shown(await workspace.told(LEAD, "Confirm 2 results"))
    await workspace.answer(LEAD, "Confirm 2 results", "entry.confirm")
    await workspace.told(LEAD, "Nothing more to confirm here")
