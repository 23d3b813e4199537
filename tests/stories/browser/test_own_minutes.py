"""A secretary's own minutes on the page: from the upload to the public copy."""

from datetime import datetime

from bot.handlers.meetings import minutes
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from storage.facts import Act
from tests.support.outside.pages import run
from tests.support.stories.meetings.running import LEAD, SECRETARY, console
from tests.support.stories.papers.own_minutes import hold_meeting, start_next_meeting
from tests.support.stories.text_window import expect
from tests.support.stories.window import PICTURES
from tests.support.writers.uploaded import make_pdf


async def make_confidential(demo, meeting):
    items = await run(demo, lambda tx: tx.items(meeting))
    item = next(item.id for item in items if item.title == "Flu clinics")
    act = Act(team=demo.slack.world.team_id, person=LEAD)
    await demo.demo.bot.store.run(keep_confidential, KeepConfidential(act=act, item=item, reason="Legal advice"))


async def download_each(window):
    """Get her file and Quorate's note, and then her file from the next meeting's papers."""
    routes = ("minutes minutes.download", "minutes minutes.note", "agenda papers.show papers.minutes")
    for command, *actions in map(str.split, routes):
        await window.close_all()
        await window.type(f"/quorate {command}")
        for action in actions:
            await window.tap(window.dialog, action)
        await expect(window.dialog).to_contain_text("on its way")


async def test_the_secretarys_own_minutes_are_sent_kept_approved_and_given_a_public_copy(demo, visit, monkeypatch):
    async def press(action, shows):
        await window.tap(window.dialog, action)
        await expect(window.dialog).to_contain_text(shows)

    async def upload():
        await press("minutes.own", "Your minutes")
        file = {"name": "November.pdf", "mimeType": "application/pdf", "buffer": make_pdf("The minutes")}
        await window.upload("file", [file])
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

    monkeypatch.setattr(minutes, "WAIT_SECONDS", 0)  # Reading a PDF can take longer than Slack waits.
    PICTURES.mkdir(exist_ok=True)
    demo.now = datetime.fromisoformat((await demo.move(seconds=1))["now"])
    await hold_meeting(demo)
    window = await visit(SECRETARY)
    await reopen()
    meeting = demo.slack.view(SECRETARY)["private_metadata"]
    await upload()
    await press("minutes.own", "What has changed?")
    await window.tap(window.dialog, "minutes.drop-file")
    await window.confirm()
    await expect(window.dialog).to_contain_text("Draft sent to every member")
    await reopen()
    await upload()
    await expect(window.dialog).to_contain_text("The minutes are a file: November")
    await window.picture("own-minutes")
    await download_each(window)

    await make_confidential(demo, meeting)
    await reopen()
    await press("minutes.keep-file", "The file must leave out")
    await window.tick("confirmed")
    await window.send()
    await expect(window.dialog).to_contain_text("The file has been kept")

    await (await start_next_meeting(demo, LEAD)).submit(minutes="approved")
    await reopen()
    await press("minutes.public-copy", "Leave this empty to use the approved file")
    await window.tick("confirmed")
    await window.picture("public-copy")
    await window.send()
    await expect(window.dialog).to_contain_text("The public copy has been saved")
    await reopen()
    await press("minutes.public-copy", "The file must leave out")
    await press("minutes.remove-copy", "has been removed")
