"""A show of hands can be entered for 14 days after the meeting, although online voting ends after 18 hours."""

from __future__ import annotations

from datetime import datetime, timedelta

import pytest

from tests.stories.meetings.running import GP, LEAD, SECRETARY, called, console, day, workspace
from tests.stories.workspace import CHANNEL, shown

__all__ = ["workspace"]

MOTION = "That each practice holds one flu clinic."


async def start_late(workspace, delay):
    notice = await called(workspace)
    await workspace.move(to=(datetime.fromisoformat(f"{day(workspace, 10)}T14:00:00+00:00") + delay).isoformat())
    screen = console(workspace, SECRETARY)
    await workspace.slack.press(SECRETARY, CHANNEL, notice["ts"], "agenda.show")
    await screen.press("meeting.run")
    await screen.press("console.everyone")
    await screen.submit()
    await screen.open_business()
    return screen


@pytest.mark.parametrize("delay", [timedelta(hours=19), timedelta(days=13, hours=23)], ids=["next-day", "last-day"])
async def test_a_ratification_and_a_motion_are_entered_afterwards_and_reach_the_minutes(workspace, delay):
    for user in ("U0PHARMACY", "U0OPTOMETRY", "U0NURSING", "U0AHP", "U0MENTALHEALTH", "U0MEDICINES", "U0THIRDSECTOR"):
        await workspace.tap(user, "vote.for")
    secretary, chair = await start_late(workspace, delay), console(workspace)
    await secretary.go_to("For ratification")
    await secretary.choose("ratification", "Take a vote")
    await secretary.choose("most", "For")
    await secretary.choose("against", ["gp"])
    assert "Recorded as ratified" in await secretary.submit()

    await secretary.go_to("Winter pressures")
    await secretary.submit(text=MOTION)
    assert secretary.options("how") == ["Agreed by consensus", "Show of hands"]
    await secretary.submit(how="hands")
    card = await workspace.said("Votes from the meeting are being recorded")
    assert "Vote now" not in shown(card)
    assert "vote.for" not in str(card)
    await secretary.choose("most", "For")
    await secretary.choose("against", ["gp", "dental"])
    await secretary.submit()
    assert "vote.change" not in str(await workspace.told(GP, "show of hands"))
    assert "Carried" in await chair.close_vote()
    minutes = await chair.close_meeting(confirmed="yes")
    assert "Meeting closed." in minutes
    assert "RESOLVED (11 for, 1 against): to ratify" in minutes
    assert f"RESOLVED (10 for, 2 against): {MOTION}" in minutes


async def test_a_member_whose_hand_was_recorded_wrongly_does_not_lose_their_vote(workspace):
    secretary = await start_late(workspace, timedelta(days=2))
    await secretary.go_to("Winter pressures")
    await secretary.put(MOTION, "hands")
    await secretary.choose("most", "For")
    await secretary.submit()
    await workspace.answer(GP, "show of hands", "vote.object")
    await workspace.fill_in(GP)
    await workspace.answer(GP, "being recorded", "vote.against")
    assert "11 for, 1 against" in await console(workspace, LEAD).close_vote()


async def test_a_show_of_hands_that_is_never_entered_can_still_be_closed(workspace):
    secretary = await start_late(workspace, timedelta(days=13))
    await secretary.go_to("Winter pressures")
    await secretary.put(MOTION, "hands")
    await workspace.advance(timedelta(days=2))
    chair = console(workspace)
    await chair.open()
    assert "vote.for" not in str(chair.view)
    assert "Not carried" in await chair.close_vote()
