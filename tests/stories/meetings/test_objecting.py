"""A member corrects, from their receipt, what the secretary recorded for them at a meeting."""

from datetime import timedelta

from tests.stories.meetings.helpers.late_show_of_hands import MOTION, start_late
from tests.support.stories.meetings.running import GP, LEAD, SECRETARY, console, workspace
from tests.support.stories.workspace import CHANNEL

__all__ = ["workspace"]


async def test_a_member_whose_hand_was_recorded_says_that_they_were_absent(workspace):
    secretary = await start_late(workspace, timedelta(days=2))
    await secretary.go_to("Winter pressures")
    await secretary.put(MOTION, "hands")
    await secretary.choose("most", "For")
    assert "Carried" in await secretary.submit()
    chair = console(workspace, LEAD)
    await chair.open()
    await workspace.move(seconds=2 * 3600)  # An unfinished write-up's receipts come after two hours.
    await workspace.answer(GP, "Check how", "vote.object")
    assert (await workspace.fill_in(GP, claim="absent")).errors == {}
    await chair.press("meeting.close")
    minutes = await chair.submit(confirmed="yes")
    assert f"The attendance is disputed: @{GP} may have been absent." in minutes
    assert "would not have been quorate" not in minutes


async def test_a_member_who_was_counted_on_a_ratification_objects_to_their_original_vote(workspace):
    await workspace.slack.command(SECRETARY, CHANNEL, "/quorate record")
    await workspace.fill_in(SECRETARY, seat="pharmacy", choice="for", received="phone", evidence="Phoned at ten")
    for user in ("U0OPTOMETRY", "U0NURSING", "U0AHP", "U0MENTALHEALTH", "U0MEDICINES", "U0THIRDSECTOR"):
        await workspace.tap(user, "vote.for")
    secretary = await start_late(workspace, timedelta(days=2))
    await secretary.go_to("For ratification")
    await secretary.choose("ratification", "Take a vote")
    await secretary.choose("most", "For")
    assert "Recorded as ratified" in await secretary.submit()
    await workspace.answer("U0PHARMACY", "recorded your vote as", "vote.object")
    field = next(block for block in workspace.slack.view("U0PHARMACY")["blocks"] if block.get("block_id") == "said")
    option = next(option for option in field["element"]["options"] if "My original vote" in option["text"]["text"])
    assert (await workspace.fill_in("U0PHARMACY", said=option["value"])).errors == {}
    await workspace.told("U0PHARMACY", "You said the vote")
