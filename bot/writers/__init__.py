"""Turn a `bot.papers` document into a file: Word, PDF, HTML, email, Excel, CSV or JSON.

Writers know file formats and nothing about committees. Each format's libraries are imported on first use.
"""

from __future__ import annotations

from importlib import import_module
from typing import Literal, get_args

from bot.papers import Book, Paper

Form = Literal["word", "pdf", "page", "workbook", "csv", "json"]
ENDINGS: dict[Form, str] = {
    "word": "docx", "pdf": "pdf", "page": "html", "workbook": "xlsx", "csv": "csv", "json": "json",
}  # fmt: skip
MEDIA = {
    "docx": "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
    "pdf": "application/pdf",
    "html": "text/html; charset=utf-8",
    "xlsx": "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
    "csv": "text/csv; charset=utf-8",
    "json": "application/json",
    "zip": "application/zip",
}
"""By the ending."""
OF_PAPER: tuple[Form, ...] = ("word", "pdf", "page")
OF_BOOK: tuple[Form, ...] = ("workbook", "csv", "json")


def written(document: Paper | Book, form: Form, own: bytes | None = None) -> bytes:
    """The document as a file. `own`: the body's letterhead. A PDF takes only its logo.

    Work for a thread: typst and the reading of Word files take their time. ValueError for a form that the document
    does not have.
    """
    if isinstance(document, Paper) and form in OF_PAPER:
        write = import_module(f"bot.writers.{form}").write
        made: bytes | str = write(document) if form == "page" else write(document, own)
    elif isinstance(document, Book) and form in OF_BOOK:
        module, name = {
            "workbook": ("workbook", "write"),
            "csv": ("tables", "comma_separated"),
            "json": ("tables", "exact"),
        }[form]
        made = getattr(import_module(f"bot.writers.{module}"), name)(document)
    else:
        raise ValueError(f"A {type(document).__name__.lower()} has no {form} form: {get_args(Form)}")
    return made.encode() if isinstance(made, str) else made


def ending(document: Paper | Book, form: Form) -> str:
    """Of the file's name: several tables as CSV come as a zip."""
    return "zip" if form == "csv" and isinstance(document, Book) and len(document.csv_sheets) != 1 else ENDINGS[form]
