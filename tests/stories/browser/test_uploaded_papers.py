"""An uploaded paper on the page: from the form to the pack, and then removed and erased."""

from tests.stories.steps import MESSAGES
from tests.support.simulated import list_dms
from tests.support.stories.text_window import expect
from tests.support.stories.window import PICTURES
from tests.support.writers.uploaded import make_word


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
    await press("agenda.add-items", "Add items")
    await window.fill(titles="\n".join(("Declarations of interest", *(f"Plot {number}" for number in range(20)))))
    await window.send()
    await window.fill(part_two=("None",))
    await window.send()
    await press("agenda.add", "Add item")
    await window.fill(title="Staffing", confidential="It names staff")
    await window.send()
    await press("agenda.paper", "up to 10 MB")
    await press("agenda.papers-page~later", "Staffing")
    file = {"name": "Winter rota.docx", "mimeType": "application/octet-stream", "buffer": make_word()}
    await window.upload(demo.slack.view("U0SECRETARY")["blocks"][-1]["block_id"], [file])
    await window.picture("paper-form")
    await window.send()
    await press("papers.show", "Winter rota")
    await window.picture("papers")
    for action in ("papers.get", "papers.pack", "papers.pack-both"):
        await press(action, "on its way")
    await demo.until(lambda: len(list_files(demo)) >= 4, "four files")
    assert any(name.endswith("-confidential.docx") for name in list_files(demo))
    await window.tap(window.dialog, "papers.remove")
    await window.confirm()
    await expect(window.dialog).to_contain_text("Paper removed")
    await window.back()
    await expect(window.dialog).not_to_contain_text("Paper removed")
    await window.close()

    await demo.move(seconds=60, settle=True)  # A file that is still being sent would be recalled only later.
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
