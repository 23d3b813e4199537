"""Each form asks whether new business is an earlier matter, and keeps what was filled in."""

import pytest

from tests.clauses.room import Room
from tests.support.stories.deciding.same_matter import QUESTION, answer
from tests.support.stories.meetings.running import THERE, begun, called, day, workspace
from tests.support.stories.workspace import CHANNEL

__all__ = ["workspace"]
VAN = {"title": "Dental van", "text": "That we borrow a dental van."}
REVISED = {**VAN, "title": "The dental van (revised)", "text": "That one be borrowed from Bevan Motors."}


@pytest.fixture
def room(workspace):
    return Room(workspace, CHANNEL, workspace.now)


async def rule_out(room, who, by):
    await room.types("LEAD", "/quorate open")
    await room.sends("LEAD", **VAN, date=room.day(20).isoformat(), time="12:00")
    await room.leaves("LEAD")
    await room.taps(who, "conflict.declare", on="Dental van")
    await room.sends(who, kind="financial", nature="I own the van")
    await room.leaves(who)
    await room.taps(by, "conflict.rule.withdraw", on="I own the van")


async def test_a_proposal_that_is_taken_up_is_asked_about_and_the_question_survives_a_change_of_date(room):
    await rule_out(room, "DENTAL", "LEAD")
    await room.types("GP", "/quorate open")
    await room.sends("GP", title=REVISED["title"], text=REVISED["text"])
    asked = await room.taps("LEAD", "proposal.take", on="Will you start this vote?")
    assert "Dental van (cluster-2026-" in asked
    assert QUESTION in await room.taps("LEAD", "open.date", room.day(6).isoformat())
    await answer(room, "LEAD", "Yes")
    assert "0 of 11 have voted" in await room.said("Bevan Motors")


async def test_a_members_no_on_an_agenda_item_reaches_the_chair(room):
    await rule_out(room, "DENTAL", "LEAD")
    await room.types("DENTAL", "/quorate agenda")
    await room.taps("DENTAL", "agenda.add")
    assert QUESTION in await room.sends("DENTAL", title="Purchase of a dental van")
    await answer(room, "DENTAL", "No")
    await room.told("LEAD", "says these are different matters")
    await room.taps("LEAD", "matter.same", on="says these are different matters")
    await room.told("LEAD", "The earlier rulings apply from now on")


async def test_a_motion_under_another_item_is_asked_about(room):
    await rule_out(room, "DENTAL", "LEAD")
    await begun(room.workspace)
    await room.console("LEAD").next_item()
    assert QUESTION in await room.console("LEAD").put_in_full(**REVISED)
    await answer(room, "LEAD", "Yes")
    card = await room.said("Bevan Motors")
    assert "0 of 6 have voted. Needs 6 in favour (more than half of the members who can vote)." in card
    assert "Huw Bevan has declared an interest and can’t vote." in card


@pytest.mark.parametrize(("who", "by", "present"), [("DENTAL", "LEAD", 6), ("LEAD", "SECRETARY", 7)])
async def test_a_mistaken_yes_that_leaves_no_quorum_or_no_chair_is_taken_back(room, who, by, present):
    await rule_out(room, who, by)
    await called(room.workspace)
    await room.workspace.move(to=f"{day(room.workspace, 11)}T10:00:00+00:00")
    secretary = room.console("SECRETARY")
    await secretary.start("lead", *THERE[: present - 1])
    await secretary.open_business()
    text = "That we borrow a second dental van."
    assert QUESTION in await secretary.put(text, "hands")
    await answer(room, "SECRETARY", "Yes")
    assert "must withdraw" in secretary.text
    assert secretary.field("chair" if who == "LEAD" else "unfinished"), secretary.text
    assert "Not the same matter" in str(secretary.view)
    assert "must withdraw" not in await secretary.press("console.discuss")
    assert secretary.field("text")["element"]["initial_value"] == text
    assert QUESTION in await secretary.put(text, "hands")
    await answer(room, "SECRETARY", "No")
    assert f"{present} present can vote" in secretary.text


async def test_chairs_action_on_a_similar_matter_waits_for_the_secretary(room):
    await rule_out(room, "LEAD", "SECRETARY")
    await room.types("LEAD", "/quorate urgent")
    urgent = {
        "title": REVISED["title"],
        "text": REVISED["text"],
        "amount": "900",
        "reason": "The offer ends at midday.",
    }
    assert QUESTION in await room.sends("LEAD", **urgent)
    assert "Someone else must agree" in await answer(room, "LEAD", "No")
    await room.sends("LEAD")
    await room.confirmation("LEAD", "This is not decided yet")
    await room.told("SECRETARY", "wants to take chair’s action")
    await room.taps("SECRETARY", "matter.different", on="wants to take chair’s action")
    await room.told("LEAD", "The chair’s action has been taken")
    await room.told("GP", "confirmed that it’s a different matter")
    await room.told("SIGNATORY", "says this is a different matter")
