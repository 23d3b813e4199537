"""The worked vote of docs/guides/demo.md ends as the page says when its people do what it tells them to."""

import pytest

from tests.support.databases import sqlite_url
from tests.support.docs.pages import ROOT, text_of
from tests.support.simulated import list_dms
from tests.support.stories.workspace import open_workspace

STEPS = text_of(ROOT / "docs/guides/demo.md").split("## A worked vote")[1].split("\n## ")[0]


@pytest.mark.e2e
async def test_the_worked_vote_ends_as_its_page_says(tmp_path):
    assert "which makes 9 of 11" in STEPS
    async with open_workspace(sqlite_url(tmp_path)) as workspace:
        for choice in ("for", "against"):
            await workspace.tap("U0PHARMACY", f"vote.{choice}")
        await workspace.tap("U0DENTAL", "conflict.declare")
        await workspace.fill_in("U0DENTAL", kind="financial", nature="My practice would rent the room out.")
        await _asked(workspace, "U0LEAD", "conflict.rule.speak")
        await workspace.card_says("of 11")
        await workspace.tap("U0OPTOMETRY", "away.open")
        await workspace.fill_in("U0OPTOMETRY", person="U0ALTERNATE1")
        await _asked(workspace, "U0ALTERNATE1", "alternate.accept")
        await workspace.tap("U0AHP", "away.open")
        await workspace.ask_proxy("U0AHP", holder="U0DEVELOPMENTMANAGER", instruction="for")
        await workspace.tap("U0FINANCE", "vote.for")
        assert "2.2" in (await workspace.told("U0FINANCE", "Your vote was not recorded"))["text"]
        for person in ("U0ALTERNATE1", "U0THIRDSECTOR", "U0MENTALHEALTH", "U0DEVELOPMENTMANAGER"):
            await workspace.tap(person, "vote.for")
            await workspace.told(person, "Vote recorded")
        await workspace.move(to=(await workspace.moments("label"))["To the deadline"])
        await workspace.said("Carried, not yet final")
        await _asked(workspace, "U0SIGNATORY", "signature.sign")
        await workspace.said("Signed by")
        await workspace.move(to=(await workspace.moments("label"))["To the next meeting (cluster)"])
        await workspace.told("U0LEAD", "is due to start")


async def _asked(workspace, person, action):
    """Tap the button in the message that asks somebody for it."""

    def found():
        return next((one for one in list_dms(workspace.slack, person) if action in workspace.slack.actions(one)), None)

    message = await workspace.until(found, f"{action} for {person}")
    await workspace.slack.press(person, workspace.slack.dm_channel(person), message["ts"], action)
