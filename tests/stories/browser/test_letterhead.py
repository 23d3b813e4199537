"""A body's own Word file on the page: from the list of its members to the latest paper in it."""

from tests.stories.steps import MESSAGES
from tests.support.stories.text_window import expect
from tests.support.stories.window import PICTURES
from tests.support.writers.letterheads import letterhead as made

WORD = "application/vnd.openxmlformats-officedocument.wordprocessingml.document"


async def test_the_secretary_hands_in_a_letterhead_and_sees_a_paper_in_it(demo, visit):
    PICTURES.mkdir(exist_ok=True)
    window = await visit("U0SECRETARY")
    await window.type("/quorate letterhead")
    await expect(window.dialog).to_contain_text("Put {{paper}} on its own line")
    await window.close()
    await window.type("/quorate members")
    members = await window.sees("Members of")
    await window.tap(members, "letterhead.ask")
    file = {"name": "board.docx", "mimeType": WORD, "buffer": made("Cwm Taf Board", "{{paper}}")}
    await window.upload("file", [file])
    await window.picture("letterhead-form")
    await window.send()
    await window.sees("now use “board.docx”")
    await window.picture("letterhead-given")
    await window.go(MESSAGES)
    await window.sees(".docx")
