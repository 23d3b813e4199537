"""Around a meeting, as people live it: moved, answered before it, a guest let in and out, its minutes copied."""

from datetime import datetime, timedelta

from tests.support.simulated import list_dms
from tests.support.stories.meetings.running import GP, LEAD, SECRETARY, called, console, day, words, workspace
from tests.support.stories.workspace import CHANNEL

__all__ = ["workspace"]
CHAIR, PMG = "U0COUNCILCHIEFEXECUTIVE", "C0PMG"


async def test_a_meeting_is_moved_and_members_answer_before_it(workspace):
    await called(workspace)
    await workspace.slack.command(GP, CHANNEL, "/quorate reschedule")
    assert "can call this type of meeting" in words(workspace.slack.view(GP))
    await workspace.slack.close(GP)
    await workspace.slack.command(LEAD, CHANNEL, "/quorate agenda")
    await workspace.slack.press_view(LEAD, "meeting.move")
    await workspace.slack.press_view(LEAD, "move.date", day(workspace, 4))
    assert "meetings need" in words(workspace.slack.view(LEAD))
    values = {"date": day(workspace, 12), "time": "15:00", "reason": "The hall is flooded"}
    outcome = await workspace.slack.submit(LEAD, values)
    assert outcome.errors == {}
    moved = await workspace.told(GP, "Meeting rescheduled: ")
    assert "The hall is flooded" in moved["text"]
    await workspace.slack.command(LEAD, CHANNEL, "/quorate reschedule")
    assert (await workspace.slack.submit(LEAD, {"place": "The library"})).errors == {}
    assert "Venue: The library" in (await workspace.told(GP, "Venue changed: "))["text"]
    dm = workspace.slack.dm_channel(GP)
    await workspace.slack.press(GP, dm, moved["ts"], "meeting.come")
    await workspace.told(GP, "You’re attending.")
    assert not any(message["ephemeral"] for message in workspace.slack.messages(dm, GP))
    told = await workspace.said("Meeting rescheduled: ")
    await workspace.slack.press(GP, CHANNEL, told["ts"], "meeting.nothing-to-declare")
    assert "you have nothing to declare" in workspace.slack.messages(CHANNEL, GP)[-1]["text"]
    await workspace.slack.command("U0DENTAL", CHANNEL, "/quorate nothing")
    assert "you have nothing to declare" in workspace.slack.messages(CHANNEL, "U0DENTAL")[-1]["text"]
    await workspace.slack.command("U0AHP", CHANNEL, "/quorate apologies")
    outcome = await workspace.slack.submit("U0AHP", {"words": "I am for the clinics."})
    assert outcome.errors == {}
    assert "I am for the clinics." in words(await workspace.told(LEAD, "has sent views"))
    await workspace.slack.command(LEAD, CHANNEL, "/quorate apologies")
    assert (await workspace.slack.submit(LEAD, {})).errors == {}
    await workspace.told("U0DEVELOPMENTMANAGER", "No one is named to chair")


def members(workspace):
    return workspace.slack.world.channels[CHANNEL].members


async def test_a_guest_is_let_in_when_their_item_is_taken_and_out_after_it_though_answers_are_lost(workspace):
    await called(workspace)
    await workspace.slack.command(LEAD, CHANNEL, "/quorate invite")
    field = workspace.slack.view(LEAD)["blocks"][2]["element"]
    item = next(one["value"] for one in field["options"] if one["text"]["text"] == "Winter pressures")
    assert (await workspace.slack.submit(LEAD, {"item": item, "person": CHAIR, "access": "yes"})).errors == {}
    held = datetime.fromisoformat(f"{day(workspace, 10)}T14:00:00+00:00")
    await workspace.move(seconds=int((held - workspace.now).total_seconds()) - 60)
    assert CHAIR not in members(workspace)
    for method in ("conversations.invite", "conversations.kick"):
        workspace.slack.weather.add(kind="answer_lost", method=method, count=1)
    await console(workspace).start("lead")
    await workspace.advance(timedelta(minutes=2))
    await console(workspace).next_item()
    await workspace.until(lambda: CHAIR in members(workspace), "the guest in the channel")
    await console(workspace).next_item()
    await workspace.until(lambda: CHAIR not in members(workspace), "the guest out of the channel")
    await workspace.slack.settled()
    assert not [said for said in list_dms(workspace.slack, LEAD) if "Slack’s reason" in said["text"]]


async def test_minutes_are_copied_to_those_outside_whom_the_terms_name(workspace):
    await workspace.move(to=(await workspace.moments("label"))["To the next meeting (pmg)"])
    await console(workspace, CHAIR, PMG).start("Chief Operating Officer")
    await workspace.slack.press_view(CHAIR, "meeting.close")
    assert (await workspace.slack.submit(CHAIR, {})).errors == {}
    await workspace.advance(timedelta(days=9))
    await workspace.slack.command(SECRETARY, PMG, "/quorate copies")
    page = workspace.slack.view(SECRETARY)
    assert "Copies due to the authorised officers by" in words(page)
    assert "Overdue" in words(page)
    assert "rich_text_preformatted" in words(page)
    (field,) = [block["element"] for block in page["blocks"] if block.get("block_id") == "recipients"]
    recipients = [one["value"] for one in field["options"]]
    assert (await workspace.slack.submit(SECRETARY, {"way": "email", "recipients": recipients})).errors == {}
    await workspace.slack.command(SECRETARY, PMG, "/quorate minutes")
    assert "Director of Finance (finance@council.example): sent " in words(workspace.slack.view(SECRETARY))
