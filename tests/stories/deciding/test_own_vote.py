"""A member sees their own vote where they cast it, and can check and change it there."""

import asyncio

import pytest

from bot.handlers.core import open_screens
from bot.handlers.votes import voting
from tests.stories.deciding.talks import workspace
from tests.support.simulated import list_dms
from tests.support.stories.workspace import CHANNEL, shown
from tests.support.views.reading import read

HUW, LEAD = "U0DENTAL", "U0LEAD"


__all__ = ["workspace"]


def list_private(workspace, user):
    return [message for message in workspace.slack.messages(CHANNEL, user) if message["ephemeral"]]


async def test_a_vote_on_the_card_shows_its_receipt_in_the_channel_and_is_changed_from_there(workspace):
    slack = workspace.slack
    await workspace.tap(HUW, "vote.for")
    receipt = await workspace.shown_privately(HUW, "You voted For.")
    assert slack.actions(receipt) == ["vote.change", "comment.add", "decision.needed"]
    await slack.press(HUW, CHANNEL, receipt["ts"], "vote.change")
    assert slack.actions(list_private(workspace, HUW)[0]) == ["vote.for", "vote.against", "vote.abstain"]
    await slack.press(HUW, CHANNEL, receipt["ts"], "vote.against")
    await workspace.shown_privately(HUW, "You voted Against.")
    assert len(list_private(workspace, HUW)) == 1
    assert list_private(workspace, LEAD) == []
    assert "You voted" not in shown(await workspace.card_says("6 of 12 have voted"))

    lasting = await workspace.told(HUW, "You voted Against.")
    await slack.press(HUW, slack.dm_channel(HUW), lasting["ts"], "vote.change")
    assert "vote.abstain" in slack.actions(await workspace.told(HUW, "You voted Against."))


async def test_a_member_checks_their_vote_then_casts_and_changes_it_in_details(workspace):
    slack = workspace.slack
    await workspace.check_vote(HUW, CHANNEL, workspace.card()["ts"])
    assert "vote.for" in slack.actions(await workspace.shown_privately(HUW, "You haven’t voted."))
    await workspace.tap(HUW, "decision.needed")
    await slack.press_view(HUW, "vote.for")
    await workspace.until(lambda: "You voted For." in read(slack.view(HUW)["blocks"]), "the vote in Details")
    await slack.press_view(HUW, "vote.change")
    await slack.press_view(HUW, "vote.abstain")
    await workspace.until(lambda: "You abstained." in read(slack.view(HUW)["blocks"]), "the new vote in Details")

    await workspace.tap(LEAD, "decision.needed")
    await slack.press_view(LEAD, "vote.remind")
    assert read(slack.view(LEAD)["blocks"])[1].startswith("Reminder sent to @")
    await workspace.move(seconds=1, settle=True)
    assert len(list_dms(slack, "U0AHP")) == 2, "the request and the reminder"
    await slack.press_view(LEAD, "vote.remind")
    await workspace.move(seconds=1, settle=True)
    assert read(slack.view(LEAD)["blocks"])[1].startswith("Reminder sent to @")
    assert len(list_dms(slack, "U0AHP")) == 2, "a double tap reminds no one twice"


@pytest.mark.parametrize("limit", [(voting, "MAX_COMMANDS_DURING_DELAY", -1), (open_screens, "MAX_VOTES", 0)])
async def test_no_receipt_is_shown_in_the_channel_for_a_refused_vote_or_during_a_burst(workspace, monkeypatch, limit):
    await workspace.tap("U0FINANCE", "vote.for")
    await workspace.told("U0FINANCE", "not recorded")
    monkeypatch.setattr(*limit)
    await workspace.tap(HUW, "vote.for")
    await workspace.told(HUW, "You voted For.")
    await asyncio.sleep(voting.RECEIPT_DELAY_SECONDS * 5)
    assert list_private(workspace, HUW) == []
    refusal = await workspace.shown_privately("U0FINANCE", "was not recorded")
    assert [message["ts"] for message in list_private(workspace, "U0FINANCE")] == [refusal["ts"]]
