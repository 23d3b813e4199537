"""Run meeting follows a vote as it is cast, in Slack or on the web, and keeps what its reader is typing."""

from datetime import datetime

import pytest

from bot.handlers.core import open_screens
from tests.support.outside.phone import Phone
from tests.support.stories.meetings.console import MOTION, chair, read_item, secretary
from tests.support.stories.meetings.running import GP
from tests.support.stories.workspace import open_prepared_workspace

__all__ = ["chair", "secretary"]


@pytest.fixture
async def workspace(tmp_path):
    """The dentist takes part by email."""
    async with open_prepared_workspace(tmp_path, with_email=True) as prepared:
        prepared.now = datetime.fromisoformat((await prepared.move(seconds=1))["now"])
        yield prepared


@pytest.fixture(autouse=True)
def look_often(monkeypatch):
    monkeypatch.setattr(open_screens, "LOOK_SECONDS", 0.05)


async def vote(workspace, user):
    await workspace.answer(user, "flu clinic", "vote.for")


def type_unreported(screen, text):
    """Type in the notes, before Slack has told Quorate."""
    block = screen.field("notes")
    screen.slack.stage.modals.top(screen.user).raw[block["block_id"]] = {block["element"]["action_id"]: text}


async def test_both_screens_follow_the_ballots_and_keep_what_is_typed(workspace, chair, secretary):
    assert "0 of 10 have voted" in await chair.put(MOTION)
    await secretary.open()
    type_unreported(chair, "Dr Pugh asked about cost.")
    await secretary.choose("notes", "The pharmacy can help.")
    await secretary.press("meeting.run")
    for count, user in enumerate((GP, "U0PHARMACY"), 1):
        await vote(workspace, user)
        for screen in (chair, secretary):
            await workspace.until(lambda s=screen, n=count: f"{n} of 10 h" in s.text, f"{count} votes")
    await chair.press("vote.for")
    note = (await read_item(workspace, "Winter pressures")).note
    assert ("Dr Pugh asked about cost." in note, "The pharmacy can help." in note) == (True, True)


async def test_the_screen_follows_a_ballot_that_is_cast_on_the_web(workspace, chair):
    assert "0 of 10 have voted" in await chair.put(MOTION)
    phone = Phone(workspace)
    await phone.sign_in()
    await phone.press("For")
    await workspace.until(lambda: "1 of 10 h" in chair.text, "the dentist's vote")


async def test_a_vote_that_someone_else_closes_leads_to_no_step_unseen(workspace, chair, secretary):
    await chair.put(MOTION)
    await secretary.open()
    type_unreported(secretary, "Half a sentence")
    await chair.submit()
    await workspace.until(lambda: "The vote has closed" in secretary.text, "the end of the vote")
    assert ("have voted" in secretary.text, secretary.submit_label) == (False, "Refresh")
    await secretary.submit()
    item = await read_item(workspace, "Winter pressures")
    assert (item.note, item.state, secretary.title) == ("Half a sentence", "accepted", chair.title)
