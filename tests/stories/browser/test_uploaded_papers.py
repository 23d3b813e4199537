"""An uploaded paper on the page: from the form to the pack, and then removed and erased."""

import pytest
from playwright.async_api import expect

from tests.stories.steps import MESSAGES
from tests.support.simulated import list_dms
from tests.support.stories.window import PICTURES
from tests.support.writers.uploaded import make_word

pytestmark = pytest.mark.browser


def list_files(demo):
    """Return the names of the files in the secretary's messages that Slack still has."""
    sent = [file for message in list_dms(demo.slack, "U0SECRETARY") for file in message.get("files", ())]
    return [file["name"] for file in sent if file["id"] in demo.slack.stage.files]


async def test_a_paper_is_uploaded_downloaded_removed_and_erased(demo, visit):
    async def press(action, shows):
        await window.tap(window.dialog, action)
        await expect(window.dialog).to_contain_text(shows)

    PICTURES.mkdir(exist_ok=True)
    window = await visit("U0SECRETARY")
    await window.type("/quorate agenda")
    await press("agenda.add", "Add item")
    await window.fill(title="Staffing", confidential="It names staff")
    await window.send()
    await press("agenda.paper", "up to 10 MB")
    await window.fill(item="Staffing", title="Winter rota")
    file = {"name": "rota.docx", "mimeType": "application/octet-stream", "buffer": make_word()}
    await window.field("file").locator("input").set_input_files([file])
    await window.picture("paper-form")
    await window.send()
    await press("papers.show", "Winter rota")
    await window.picture("papers")
    for action in ("papers.get", "papers.pack", "papers.pack-both"):
        await press(action, "on its way")
    await demo.until(lambda: len(list_files(demo)) >= 3, "three files")
    assert any(name.endswith("-confidential.docx") for name in list_files(demo))
    await window.dialog.locator('[data-action-id="papers.remove"]').click()
    await window.page.locator("[data-role=confirm]").click()
    await expect(window.dialog).to_contain_text("Paper removed")
    await window.dialog.locator("[data-role=close]").click()
    await expect(window.dialog).not_to_contain_text("Paper removed")
    await window.close()

    await window.type("/quorate erase")
    await press("papers.erase", "Preview")
    await window.fill(paper="Winter rota")
    await window.send()
    await expect(window.dialog).to_contain_text("You can’t undo it")
    await window.fill(reason="It names a patient")
    await window.picture("paper-erasure")
    await window.send()
    await window.sees("Erased.")
    await window.go(MESSAGES)
    await window.sees("Agenda and papers")
    await demo.until(lambda: not any(name.endswith(".docx") for name in list_files(demo)), "the paper’s recall")
