"""A secretary's own minutes on the page: from the upload to the public copy."""

from __future__ import annotations

from datetime import datetime

import pytest
from playwright.async_api import expect

from bot.services.agenda.confidences import KeepConfidential, keep_confidential
from storage.facts import Act
from tests.stories.meetings.running import LEAD, SECRETARY, console
from tests.stories.papers.test_own_minutes import hold_meeting, start_next_meeting
from tests.stories.window import PICTURES
from tests.writers.uploaded import make_pdf

pytestmark = pytest.mark.browser


async def make_confidential(demo, meeting):
    act = Act(team=(await demo.demo.store.bodies())[0].team, person=LEAD)
    command = KeepConfidential(act=act, item="", reason="Legal advice")
    items = await demo.demo.store.read(lambda tx, _: tx.items(meeting), command)
    item = next(item.id for item in items if item.title == "Flu clinics")
    await demo.demo.store.run(keep_confidential, KeepConfidential(act=act, item=item, reason="Legal advice"))


async def test_the_secretarys_own_minutes_are_sent_kept_approved_and_given_a_public_copy(demo, visit):
    async def press(action, shows):
        await window.tap(window.dialog, action)
        await expect(window.dialog).to_contain_text(shows)

    async def upload():
        await press("minutes.own", "Your minutes")
        file = {"name": "November.pdf", "mimeType": "application/pdf", "buffer": make_pdf("The minutes")}
        await window.field("file").locator("input").set_input_files([file])
        await window.picture("own-minutes-form")
        await window.send()
        await demo.until(lambda: "Your minutes have been sent" in console(demo, SECRETARY).text, "the confirmation")
        await reopen()

    async def reopen():
        while demo.slack.view(SECRETARY):
            await demo.slack.close(SECRETARY)
        await expect(window.dialog).to_have_count(0)
        await window.type("/quorate minutes")
        await expect(window.dialog).to_be_visible()

    PICTURES.mkdir(exist_ok=True)
    demo.now = datetime.fromisoformat((await demo.move(seconds=1))["now"])
    await hold_meeting(demo)
    window = await visit(SECRETARY)
    await reopen()
    meeting = demo.slack.view(SECRETARY)["private_metadata"]
    await upload()
    await press("minutes.own", "What has changed?")
    await window.dialog.locator('[data-action-id="minutes.drop-file"]').click()
    await window.page.locator("[data-role=confirm]").click()
    await expect(window.dialog).to_contain_text("Draft sent to every member")
    await reopen()
    await upload()
    await expect(window.dialog).to_contain_text("The minutes are a file: November")
    await window.picture("own-minutes")
    await press("minutes.download", "on its way")

    await make_confidential(demo, meeting)
    await reopen()
    await press("minutes.keep-file", "The file must leave out")
    await window.fill(confirmed="The file has nothing from Part II")
    await window.send()
    await expect(window.dialog).to_contain_text("The file has been kept")

    await (await start_next_meeting(demo, LEAD)).submit(minutes="approved")
    await reopen()
    await press("minutes.public-copy", "Leave this empty to use the approved file")
    await window.fill(confirmed="The PDF leaves all of this out")
    await window.picture("public-copy")
    await window.send()
    await expect(window.dialog).to_contain_text("get the public copy")
    await press("minutes.public-copy", "The file must leave out")
    await press("minutes.remove-copy", "has been removed")
