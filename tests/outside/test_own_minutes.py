"""A member without Slack downloads the secretary's own minutes from the web page."""

import re
from datetime import datetime

from bot.handlers.meetings import minutes
from tests.support.outside.phone import HUW, Phone
from tests.support.stories.meetings.running import SECRETARY
from tests.support.stories.papers.own_minutes import WORD, hold_meeting, submit
from tests.support.stories.workspace import open_prepared_workspace, text_of


async def test_the_file_and_its_note_are_downloads_on_the_page_and_are_not_emailed(tmp_path, monkeypatch):
    monkeypatch.setattr(minutes, "WAIT_SECONDS", 30)
    async with open_prepared_workspace(tmp_path, with_email=True) as workspace:
        workspace.now = datetime.fromisoformat((await workspace.move(seconds=1))["now"])
        await hold_meeting(workspace)
        await workspace.answer(SECRETARY, "Check and send the draft minutes", "minutes.own")
        await submit(workspace, "minutes.docx", WORD)
        letter = await workspace.emailed(HUW, "Check the draft minutes")
        assert not list(letter.iter_attachments())

        phone = Phone(workspace)
        page = await phone.sign_in(re.search(r"http\S+/me/\S+", text_of(letter))[0])
        assert (await phone.press("Download minutes")).body == WORD
        assert (await phone.press("Quorate’s note", page=page)).body.startswith(b"%PDF")
