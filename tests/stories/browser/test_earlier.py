"""What a body had before Quorate, handed in on the page: from the workbook to the register."""

import io
from datetime import UTC, datetime

from openpyxl import load_workbook

from bot.documents.writers.workbook import write
from bot.text import words
from bot.views.papers.workbooks import empty_workbook
from tests.support.stories.text_window import expect
from tests.support.stories.window import PICTURES

EXCEL = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"


def filled(*rows, unit=""):
    book = load_workbook(io.BytesIO(write(empty_workbook("Cluster", (words(),), datetime.now(UTC)))))
    book["Decisions"]["E3"] = f"Amount{unit}"
    for row in rows:
        book["Decisions"].append(row)
    written = io.BytesIO()
    book.save(written)
    return {"name": "before.xlsx", "mimeType": EXCEL, "buffer": written.getvalue()}


async def test_the_secretary_takes_in_what_the_body_had_before(demo, visit):
    PICTURES.mkdir(exist_ok=True)
    window = await visit("U0SECRETARY")
    await window.type("/quorate earlier")
    await expect(window.dialog).to_contain_text("Import decisions, minutes")
    await window.upload("file", [filled(["Open on Saturdays", "some day"])])
    await window.send()
    await expect(window.dialog).to_contain_text("Decisions, row 5: Write “some day” as a date")
    await window.picture("earlier-doubt")
    await window.upload("file", [filled(["Open on Saturdays", "3 March 2026", "Agreed"])])
    await window.send()
    await expect(window.dialog).to_contain_text("Decisions: 1 row.")
    await window.picture("earlier-preview")
    await window.send()
    await window.sees("1 row imported and marked as recorded before Quorate.")
    await window.type("/quorate decisions")
    await window.sees("Recorded before Quorate", "“Open on Saturdays”: Agreed.")
    await window.picture("earlier-register")
    await window.type("/quorate earlier")
    corrected = filled(["Open on Saturdays", "3 March 2026", "Agreed", None, 12.5, "Ask Mair"], unit=" (£000)")
    await window.upload("file", [corrected])
    await window.send()
    await window.pick(window.dialog, "Thousands of pounds: 12.5 means £12,500")
    await window.picture("earlier-question")
    await window.send()
    await expect(window.dialog).to_contain_text("Amount: was empty, now £12,500.")
    await window.picture("earlier-correction")
    await window.send()
    await window.sees("1 earlier record corrected.")
    await window.go("general")
    await window.type("/quorate earlier")
    await window.tap_first(window.dialog, "earlier.ask")
    await expect(window.dialog).to_contain_text("Import decisions, minutes")
