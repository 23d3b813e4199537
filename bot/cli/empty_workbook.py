"""Creates the empty workbooks in which committees list their records from before Quorate."""

from __future__ import annotations

from typing import TYPE_CHECKING, TextIO

from bot.cli.adopt_checks import find_body_order
from bot.cli.database import COULD_NOT
from bot.cli.output import stage_files
from bot.clock import Clock
from bot.rules.parsing.currencies import STERLING, list_currencies
from bot.terms.reading import read_terms_data
from bot.terms.strict_yaml import ReadingError
from bot.text import words
from bot.views.papers.books import name_currency
from bot.views.papers.earlier import empty_workbook
from bot.writers.workbook import write

if TYPE_CHECKING:
    from collections.abc import Iterable
    from pathlib import Path

    from bot.cli.adopt_form import BodyEntry

LANGUAGES = {"cy": ("cy",), "both": ("cy", "en")}


def write_workbooks(bodies: Iterable[BodyEntry], beside: Path, out: TextIO, err: TextIO) -> int:
    """Create each committee's empty workbook in its language, keeping any file that already exists.

    Return 0, or 2 if no committee names a workbook.
    """
    named = [entry for entry in bodies if entry.earlier]
    for body in named:
        path = beside / str(body.earlier)
        if path.exists():
            print(words().say("adopt-there", key=str(path)), file=out)
            continue
        currency = _read_currency(body, beside)
        languages = [words(language).in_currency(currency) for language in LANGUAGES.get(body.language, ("en",))]
        book = name_currency(
            empty_workbook(body.name, languages, Clock().now(), find_body_order(body, beside)), currency
        )
        with stage_files(path.parent) as staging:
            (staging / path.name).write_bytes(write(book))
        print(words().say("adopt-workbook", file=str(path)), file=out)
    if not named:
        print(words().say("adopt-workbook-unnamed"), file=err)
    return 0 if named else COULD_NOT


def _read_currency(body: BodyEntry, beside: Path) -> str:
    """The terms may not have been written yet. If they turn out to have another currency, the import notices."""
    try:
        currency = read_terms_data(body.terms, relative_to=beside).get("currency")
    except ReadingError:
        return STERLING
    return currency if isinstance(currency, str) and currency in list_currencies() else STERLING
