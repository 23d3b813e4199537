"""A form whose file is slow to come from Slack shows a waiting screen, and then its result."""

import asyncio

import pytest

from bot.handlers.bodies import earlier, records, setup
from bot.handlers.core import uploaded_files
from bot.handlers.decisions import proposals
from tests.stories.papers.helpers.earlier_records import HEAD
from tests.stories.papers.helpers.list_in_a_file import workbook
from tests.support.imports.workbooks import save
from tests.support.simulated import hand_in
from tests.support.stories.body_set_up import set_up
from tests.support.stories.workspace import CHANNEL, open_prepared_workspace
from tests.support.writers.letterheads import letterhead
from tests.support.writers.uploaded import make_word

pytestmark = pytest.mark.e2e
SECRETARY = "U0SECRETARY"


@pytest.fixture
async def workspace(tmp_path):
    async with open_prepared_workspace(tmp_path) as opened:
        yield opened


@pytest.fixture
def submit_slowly(workspace, monkeypatch):
    """Return a function that submits a file, which does not come until the form has been answered."""
    answered, download = asyncio.Event(), uploaded_files.download_file

    async def download_late(*arguments):
        await answered.wait()
        return await download(*arguments)

    async def submit(name, data, expected, *, who=SECRETARY, closes=False, **typed):
        slack = workspace.slack
        answered.clear()
        await slack.submit(who, {**typed, "file": [hand_in(slack, name, data)]})
        assert "Keep this window open" in str(slack.view(who))
        assert slack.view(who)["close"] == "Close"
        if closes:
            await slack.close(who)
        answered.set()
        if closes:
            return await workspace.told(who, expected)
        return await workspace.until(lambda: expected in str(slack.view(who)), expected)

    monkeypatch.setattr(uploaded_files, "download_file", download_late)
    monkeypatch.setattr(uploaded_files, "_ACKNOWLEDGED_SECONDS", 0)
    for module in (earlier, setup, records, proposals):
        monkeypatch.setattr(module, "WAIT_SECONDS", 0)
    yield submit
    answered.set()  # Otherwise a failed test would wait for the download for ever.


async def test_a_slow_letterhead_is_refused_on_its_form_and_then_saved(workspace, submit_slowly):
    await workspace.slack.command(SECRETARY, CHANNEL, "/quorate letterhead")
    await submit_slowly("own.docx", letterhead("Board", "{{papr}}"), "Did you mean")
    await submit_slowly("own.docx", letterhead("Board", "{{paper}}"), "Letterhead saved")
    await workspace.whispered(SECRETARY, "now use “own.docx”")


async def test_a_slow_list_of_members_is_refused_on_its_form_and_then_read(workspace, submit_slowly):
    await set_up(workspace)
    await submit_slowly("people.csv", bytes(range(4)) * 100, "This file is not UTF-8 text")
    await submit_slowly("people.xlsx", workbook(), "Carys Llewellyn")


async def test_a_slow_workbook_is_previewed(workspace, submit_slowly):
    await workspace.slack.command(SECRETARY, CHANNEL, "/quorate earlier")
    data = save({"Decisions": [HEAD, ["Falls classes", "12 May 2026", 12.5, "Ann"]]})
    await submit_slowly("before.xlsx", data, "earlier.preview")


async def test_a_question_for_a_closed_window_sends_the_wording_back(workspace, submit_slowly):
    await workspace.slack.command("U0LEAD", CHANNEL, "/quorate open")
    typed = {"title": "Locums", "text": "That we pay £4,000 for locum cover"}
    told = await submit_slowly("Quote.docx", make_word(), "Not finished", who="U0LEAD", closes=True, **typed)
    assert typed["text"] in str(told["blocks"])
    assert "locum" not in told["text"].lower()


@pytest.mark.parametrize("closes", [True, False])
async def test_a_late_check_of_a_chairs_action_has_no_back_and_is_not_lost(workspace, submit_slowly, closes):
    await workspace.slack.command("U0LEAD", CHANNEL, "/quorate urgent")
    typed = {"title": "Flood", "text": "That we dry the hall.", "reason": "It is flooded.", "amount": "900"}
    expected = "Not finished" if closes else "without a vote?"
    await submit_slowly("Note.docx", make_word(), expected, who="U0LEAD", closes=closes, **typed)
    assert closes or workspace.slack.view("U0LEAD")["close"] == "Cancel"


async def test_a_refusal_or_a_preview_for_a_closed_window_is_reported(workspace, submit_slowly):
    await workspace.slack.command(SECRETARY, CHANNEL, "/quorate earlier")
    data = save({"Decisions": [HEAD, ["Falls classes", "12 May 2026", 12.5, "Ann"]]})
    await submit_slowly("before.xlsx", data, "Not finished", closes=True)
    await workspace.slack.command(SECRETARY, CHANNEL, "/quorate letterhead")
    await submit_slowly("own.docx", letterhead("Board", "{{papr}}"), "Did you mean", closes=True)
