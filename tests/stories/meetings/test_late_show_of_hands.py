"""A show of hands can be entered long after the meeting, although online voting ends after 18 hours."""

from datetime import datetime, timedelta

import pytest

from tests.stories.meetings.helpers.late_show_of_hands import (
    MOTION,
    open_from_notice,
    record_without_closing,
    start_late,
)
from tests.support.simulated import list_dms
from tests.support.stories.meetings.running import GP, LEAD, console, day, workspace
from tests.support.stories.workspace import shown

__all__ = ["workspace"]


@pytest.mark.parametrize("hours", [1, 19, 72])
async def test_recording_the_votes_gives_the_result_whenever_it_is_done(workspace, hours):
    secretary = await start_late(workspace, timedelta(hours=hours))
    await secretary.go_to("Winter pressures")
    await secretary.put(MOTION, "hands")
    assert "Carried and final\n10 for, 2 against" in await secretary.submit(most="For", against=["gp", "dental"])
    await workspace.advance(timedelta(hours=2))  # She walks away.
    assert "Carried: " in shown(await workspace.said("Results recorded so far"))
    assert "Carried and final" in shown(await workspace.told(GP, "Your vote: Against"))


@pytest.mark.parametrize("delay", [timedelta(hours=19), timedelta(days=13, hours=23)], ids=["next-day", "two-weeks"])
async def test_a_ratification_and_a_motion_are_entered_afterwards_and_reach_the_minutes(workspace, delay):
    for user in ("U0PHARMACY", "U0OPTOMETRY", "U0NURSING", "U0AHP", "U0MENTALHEALTH", "U0MEDICINES", "U0THIRDSECTOR"):
        await workspace.tap(user, "vote.for")
    secretary = await start_late(workspace, delay)
    await secretary.go_to("For ratification")
    await secretary.choose("ratification", "Take a vote")
    await secretary.choose("most", "For")
    await secretary.choose("against", ["gp"])
    assert "Recorded as ratified" in await secretary.submit()

    await secretary.go_to("Winter pressures")
    await secretary.submit(next="put", text=MOTION)
    assert secretary.options("how") == ["Agreed by consensus", "Show of hands"]
    await secretary.submit(how="hands")
    panel = await workspace.said("being recorded for")
    assert "A vote is open" not in shown(panel)
    assert "meeting.here" not in str(panel)
    assert "vote.for" not in str(panel)
    await secretary.choose("most", "For")
    await secretary.choose("against", ["gp", "dental"])
    assert "Carried" in await secretary.submit()
    chair = await open_from_notice(workspace, LEAD)
    await chair.press("meeting.close")
    minutes = await chair.submit(confirmed="yes")
    assert "Meeting closed." in minutes
    assert "RESOLVED (11 for, 1 against): to ratify" in minutes
    receipt = await workspace.told(GP, "Your vote: Against")
    assert "vote.change" not in str(receipt)
    assert "Carried: That each practice holds one flu clinic (item" in shown(await workspace.said("Meeting summary"))
    assert f"RESOLVED (10 for, 2 against): {MOTION}" in minutes


async def test_no_one_is_awaited_who_cannot_vote(workspace):
    secretary, chair = await start_late(workspace, timedelta(days=2)), console(workspace)
    await secretary.go_to("Winter pressures")
    await secretary.put(MOTION, "hands")
    await secretary.choose("most", "For")
    await secretary.choose("none", ["pharmacy"])
    for text in (await record_without_closing(secretary), await chair.open()):
        assert "No vote recorded: Anita Desai" in text
        assert "Waiting for" not in text
    assert chair.submit_label == "Close vote"
    assert "11 for" in await chair.submit()


async def wait_for_buttons_to_go(workspace, user):
    await workspace.until(lambda: "vote.against" not in str(find_objection(workspace, user)), "no vote buttons")
    text = shown(find_objection(workspace, user))
    assert "That vote no longer counts." in text
    assert "Choose how" not in text


def find_objection(workspace, user):
    return next(message for message in list_dms(workspace.slack, user) if "That vote no longer" in shown(message))


async def test_a_member_whose_hand_was_recorded_wrongly_does_not_lose_their_vote(workspace):
    held = datetime.fromisoformat(day(workspace, 10))
    meeting = f"at the meeting on {held.day} {held:%b}"
    secretary = await start_late(workspace, timedelta(days=2))
    await secretary.go_to("Winter pressures")
    await secretary.put(MOTION, "hands")
    await secretary.choose("most", "For")
    await record_without_closing(secretary)
    await workspace.advance(timedelta(hours=2))  # The write-up is left unfinished, so its receipts are sent.
    for user in (GP, "U0PHARMACY"):
        await workspace.answer(user, f"recorded you {meeting}", "vote.object")
        await workspace.fill_in(user, claim="against")
        await workspace.told(user, f"Choose how you voted {meeting}")
    await workspace.answer(GP, "Choose how you voted", "vote.against")
    await wait_for_buttons_to_go(workspace, GP)
    chair = console(workspace, LEAD)
    assert "Waiting for Anita Desai" in await chair.open()
    assert chair.submit_label == "Close vote anyway"
    assert "10 for, 1 against" in await chair.submit()
    await wait_for_buttons_to_go(workspace, "U0PHARMACY")


async def test_a_show_of_hands_that_is_never_entered_can_still_be_closed(workspace):
    secretary = await start_late(workspace, timedelta(days=13))
    await secretary.go_to("Winter pressures")
    await secretary.put(MOTION, "hands")
    await workspace.advance(timedelta(days=2))
    chair = await open_from_notice(workspace, LEAD)
    await chair.press("console.slack")
    assert "vote.for" not in str(chair.view)
    assert chair.submit_label.startswith("Close vote")
    assert "Not carried" in await chair.submit()


async def test_the_figures_of_a_vote_that_is_still_open_can_be_entered_again(workspace):
    secretary = await start_late(workspace, timedelta(days=2))
    await secretary.go_to("Winter pressures")
    await secretary.put(MOTION, "hands")
    await secretary.choose("most", "Against")
    assert "Recorded: 0 for, 12 against" in await record_without_closing(secretary)
    await secretary.press("console.recount")
    await secretary.choose("most", "For")
    assert "Carried and final\n12 for, 0 against" in await secretary.submit()


async def test_a_write_up_asks_how_a_motion_was_decided_and_opens_no_online_vote(workspace):
    secretary = await start_late(workspace, timedelta(days=7))
    await secretary.go_to("Winter pressures")
    await secretary.submit(next="put", text=MOTION)
    assert secretary.options("how") == ["Agreed by consensus", "Show of hands"]
    assert "Voting is open" not in await secretary.submit(how="hands")
    assert secretary.field("count.for") or secretary.field("most")
