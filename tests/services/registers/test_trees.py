"""What every register, log, notice and report says, word for word in both languages, as a person reads it."""

import io

import openpyxl
import pytest

from bot.documents.writers import workbook
from tests.services.registers.written import PLAYS, TREES, played, written
from tests.support.services.registers.a_year import tree


@pytest.mark.parametrize("name", PLAYS)
async def test_each_document_says_what_is_written_down(world, name):
    """What changed is read in the difference; then `python -m tests.services.registers` writes it down."""
    made = await played(world, name)
    for language in ("en", "cy"):
        assert await written(world, made, language) == (TREES / f"{name}-{language}.txt").read_text("utf-8")


@pytest.mark.parametrize("language", ["en", "cy"])
async def test_every_register_prints_on_one_page_across(world, language):
    await played(world, "autumn")
    for name in ("log", "registers"):
        file = workbook.write(await tree(world, name, language=language))
        pages = {sheet.title: sheet.page_setup.fitToWidth or 1 for sheet in openpyxl.load_workbook(io.BytesIO(file))}
        assert pages == dict.fromkeys(pages, 1)
