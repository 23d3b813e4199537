"""The secretariat hands in the body's own Word file, and has the latest paper in it."""

import io
from types import SimpleNamespace

import docx
import pytest

from bot.delivery.slack_client import can_read_files
from bot.text import words
from bot.views.bodies.letterheads import asking
from tests.support.simulated import hand_in, list_dms
from tests.support.stories.workspace import CHANNEL, open_prepared_workspace
from tests.support.writers.letterheads import letterhead as made

SECRETARY = "U0SECRETARY"


@pytest.fixture
async def workspace(tmp_path):
    async with open_prepared_workspace(tmp_path) as opened:
        yield opened


async def test_a_letterhead_is_handed_in_shown_at_once_and_taken_away(workspace):
    slack = workspace.slack
    await slack.command(SECRETARY, CHANNEL, "/quorate letterhead")
    bad = await slack.submit(SECRETARY, {"file": [hand_in(slack, "own.docx", made("Board", "{{papr}}"))]})
    assert "Did you mean {{paper}}?" in bad.errors["file"]
    assert "Choose a file" in (await slack.submit(SECRETARY, {"file": []})).errors["file"]
    await slack.submit(SECRETARY, {"file": [hand_in(slack, "own.docx", made("Cwm Taf Board", "{{paper}}"))]})
    await workspace.whispered(SECRETARY, "now use “own.docx”")

    def shown():
        files = [one for message in list_dms(slack, SECRETARY) for one in message.get("files") or ()]
        return files and slack.stage.files[files[0]["id"]].data

    file = await workspace.until(shown, "the latest paper")
    assert docx.Document(io.BytesIO(file)).paragraphs[0].text == "Cwm Taf Board"

    await slack.command(SECRETARY, CHANNEL, "/quorate letterhead")
    await slack.submit(SECRETARY, {"what": "ended"})
    await workspace.whispered(SECRETARY, "no longer use a letterhead")


@pytest.mark.parametrize(
    ("scopes", "may"), [("chat:write,files:read", True), ("chat:write,files:write", False), ("", True)]
)
def test_whether_files_can_be_read_stands_above_slacks_answers(scopes, may):
    """Where nothing does, it is tried."""
    assert can_read_files(SimpleNamespace(headers={"X-OAuth-Scopes": scopes})) is may


async def test_where_slack_hands_out_no_files_the_form_names_the_command(workspace):
    cluster = (await workspace.demo.bot.store.bodies())[0]
    brief = SimpleNamespace(body=cluster)
    said = str(asking(brief, words(), reads_files=False))
    assert f"quorate letterhead FILE --body {cluster.key}" in said
    assert "file_input" not in said
