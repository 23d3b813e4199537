"""A member without Slack downloads an uploaded paper and the pack from the web page."""

import io

import pytest
from pypdf import PdfReader

from tests.support.outside.pages import run
from tests.support.outside.phone import Phone
from tests.support.stories.papers.uploaded_papers import open_form, submit, wait_for
from tests.support.stories.workspace import open_prepared_workspace
from tests.support.writers.uploaded import make_pdf


@pytest.fixture
async def workspace(tmp_path):
    async with open_prepared_workspace(tmp_path, with_email=True) as opened:
        await open_form(opened.slack)
        yield opened


async def test_a_paper_and_the_pack_are_downloads_on_the_page_and_are_not_emailed(workspace):
    pdf, phone = make_pdf("The rota"), Phone(workspace)
    await submit(workspace.slack, "rota.pdf", pdf)
    await wait_for(workspace, "Paper added")
    await phone.sign_in()
    await phone.press("Agenda")
    papers = await phone.press("Papers")
    paper = await phone.press("Download")
    assert (paper.body, paper.headers["Content-Disposition"].split(";")[0]) == (pdf, "attachment")
    pack = await phone.press("Download the pack", page=papers)
    assert "Page 3 of 4\nThe rota" in [page.extract_text() for page in PdfReader(io.BytesIO(pack.body)).pages]
    meeting = await run(workspace, lambda tx: tx.meetings_at_hand(tx.body_by_key("cluster").id)[0].id)
    await phone.open(f"meeting/{meeting}")  # The pack links here.
    assert (await phone.press("Papers")).text == papers.text
    parts = (part for letter in workspace.demo.mailbox.letters for part in letter.walk())
    assert not [part for part in parts if b"The rota" in (part.get_payload(decode=True) or b"")]
