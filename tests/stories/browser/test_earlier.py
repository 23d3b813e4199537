"""What a body had before Quorate, handed in on the page: from the workbook to the register."""

import io
from datetime import UTC, datetime

import pytest
from openpyxl import load_workbook
from playwright.async_api import expect

from bot.documents.writers.workbook import write
from bot.text import words
from bot.views.papers.workbooks import empty_workbook
from tests.support.stories.window import PICTURES

pytestmark = pytest.mark.browser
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
    await window.field("file").locator("input").set_input_files([filled(["Open on Saturdays", "some day"])])
    await window.send()
    await expect(window.dialog).to_contain_text("Decisions, row 5: Write “some day” as a date")
    await window.picture("earlier-doubt")
    await (
        window.field("file").locator("input").set_input_files([filled(["Open on Saturdays", "3 March 2026", "Agreed"])])
    )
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
    await window.field("file").locator("input").set_input_files([corrected])
    await window.send()
    await window.dialog.get_by_text("Thousands of pounds: 12.5 means £12,500").click()
    await window.picture("earlier-question")
    await window.send()
    await expect(window.dialog).to_contain_text("Amount: was empty, now £12,500.")
    await window.picture("earlier-correction")
    await window.send()
    await window.sees("1 earlier record corrected.")
    await window.go("general")
    await window.type("/quorate earlier")
    await window.dialog.locator('[data-action-id="earlier.ask"]').first.click()
    await expect(window.dialog).to_contain_text("Import decisions, minutes")
