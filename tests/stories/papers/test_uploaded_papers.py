"""The secretary uploads a paper in Slack, and a member gets it by message or by a private link."""

import re

import aiohttp
import pytest

from bot.handlers.meetings import papers
from tests.support.simulated import hand_in, list_dms
from tests.support.stories.console import Console
from tests.support.stories.papers.uploaded_papers import MEMBER, SECRETARY, open_form, submit, wait_for
from tests.support.stories.workspace import CHANNEL, open_prepared_workspace
from tests.support.writers.uploaded import make_filled_form, make_pdf, make_picture, make_word

WORD = make_word()


@pytest.fixture
async def workspace(tmp_path):
    """Yield a workspace in which the secretary has the form for a paper open."""
    async with open_prepared_workspace(tmp_path) as opened:
        await open_form(opened.slack)
        yield opened


@pytest.mark.parametrize(("ending", "data"), [("docx", WORD), ("jpg", make_picture("JPEG"))], ids=["word", "photo"])
async def test_the_form_states_its_limits_and_a_member_gets_the_paper_from_home(workspace, ending, data):
    slack = workspace.slack
    assert "up to 10 MB" in str(slack.view(SECRETARY))
    assert "Choose a file, or" in (await submit(slack)).errors["file"]
    assert "not both" in (await submit(slack, "a.docx", WORD, "https://example.org/a")).errors["file"]
    await submit(slack, f"Winter Rota.{ending.upper()}", data)
    await wait_for(workspace, "Paper added")

    await slack.home(MEMBER)
    await slack.press_view(MEMBER, "agenda.show", home=True)
    await slack.press_view(MEMBER, "papers.show")
    await slack.press_view(MEMBER, "papers.get")
    message = await workspace.until(
        lambda: next((m for m in list_dms(slack, MEMBER) if m.get("files")), None), "the paper"
    )
    (file,) = message["files"]
    assert (file["name"].endswith(f"-winter-rota.{ending}"), slack.stage.files[file["id"]].data) == (True, data)


async def test_a_slow_check_shows_a_notice_and_then_its_refusal(workspace, monkeypatch):
    monkeypatch.setattr(papers, "WAIT_SECONDS", 0)
    await submit(workspace.slack, "rota.pdf", b"%PDF-1.7 cut short")
    await wait_for(workspace, "The paper was not added")
    assert "can’t read this file" in str(workspace.slack.view(SECRETARY))


async def test_a_filled_form_is_said_to_be_out_of_the_pack_when_added_and_when_the_pack_comes(workspace):
    slack = workspace.slack
    await submit(slack, "grant.pdf", make_filled_form())
    await wait_for(workspace, "Paper added, but it is not in the pack")
    await slack.command(SECRETARY, CHANNEL, "/quorate agenda")
    await slack.press_view(SECRETARY, "papers.show")
    await wait_for(workspace, "Not in the pack")
    await slack.press_view(SECRETARY, "papers.pack")
    await workspace.told(SECRETARY, "1 PDF is not in this pack")


async def test_a_pack_that_can_only_come_as_text_does_not_claim_to_hold_the_paper(workspace, monkeypatch):
    slack = workspace.slack
    await submit(slack, "rota.pdf", make_pdf("Rota"))
    await wait_for(workspace, "Paper added")
    monkeypatch.setattr(workspace.demo.bot.delivery.uploads, "site", "")
    slack.weather.add(method="files.getUploadURLExternal", kind="error", code="file_type_not_allowed")
    await slack.command(SECRETARY, CHANNEL, "/quorate agenda")
    await slack.press_view(SECRETARY, "papers.show")
    await slack.press_view(SECRETARY, "papers.pack")
    assert "next page" not in str(await workspace.told(SECRETARY, "Winter rota (PDF, download"))


async def test_the_private_link_serves_a_download_and_ends_when_the_paper_is_removed(workspace):
    slack, pdf = workspace.slack, make_pdf("Rota")
    await submit(slack, "rota.pdf", pdf)
    await wait_for(workspace, "Paper added")
    slack.weather.add(method="files.getUploadURLExternal", kind="error", code="file_type_not_allowed")
    await slack.command(SECRETARY, CHANNEL, "/quorate agenda")
    await slack.press_view(SECRETARY, "papers.show")
    await slack.press_view(SECRETARY, "papers.get")
    address = re.search(r"http://[^']+/en-original", str(await workspace.told(SECRETARY, "private link")))[0]
    async with aiohttp.ClientSession() as session:
        response = await session.get(address)
        assert await response.read() == pdf
        assert re.fullmatch(r'attachment; filename="[a-z0-9-]+\.pdf"', response.headers["Content-Disposition"])
        assert response.headers["X-Content-Type-Options"] == "nosniff"
        await slack.press_view(SECRETARY, "papers.remove")
        assert (await session.get(address)).status == 404


async def test_one_form_names_a_damaged_file_and_keeps_the_others(workspace, monkeypatch):
    monkeypatch.setattr(papers, "WAIT_SECONDS", 30)
    screen = Console(workspace.slack, SECRETARY, CHANNEL)
    await workspace.slack.close(SECRETARY)
    await screen.press("agenda.paper")
    assert "Choose a file for at least one item" in await screen.try_submit()
    files = [hand_in(workspace.slack, *file) for file in (("Broken.docx", WORD[:200]), ("Rota.docx", WORD))]
    await workspace.slack.submit(SECRETARY, {screen.view["blocks"][-1]["block_id"]: files})
    assert ("1 paper added." in screen.text, "Broken.docx" in screen.text, "Rota" in screen.text) == (True, True, False)
    await workspace.slack.command(MEMBER, CHANNEL, "/quorate agenda")
    listed = await Console(workspace.slack, MEMBER, CHANNEL).press("papers.show")
    assert ("Rota" in listed, "Broken" in listed) == (True, False)
