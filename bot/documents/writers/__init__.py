"""Turn a `bot.documents.model` document into a file: Word, PDF, HTML, email, Excel, CSV or JSON.

Writers know file formats and nothing about committees. Each format's libraries are imported on first use.
"""

from importlib import import_module
from typing import Literal, get_args

from bot.documents.model import Book, Paper
from bot.documents.writers.uploads import OPEN_DOCUMENT_TYPES

Form = Literal["word", "pdf", "page", "workbook", "csv", "json"]
ENDINGS: dict[Form, str] = {
    "word": "docx", "pdf": "pdf", "page": "html", "workbook": "xlsx", "csv": "csv", "json": "json",
}  # fmt: skip
MEDIA = {
    "docx": "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
    "pdf": "application/pdf",
    "html": "text/html; charset=utf-8",
    "xlsx": "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
    "pptx": "application/vnd.openxmlformats-officedocument.presentationml.presentation",
    "csv": "text/csv; charset=utf-8",
    "json": "application/json",
    "zip": "application/zip",
    **OPEN_DOCUMENT_TYPES,
    "jpg": "image/jpeg",
    "jpeg": "image/jpeg",
    "png": "image/png",
    "heic": "image/heic",
}
"""Media types by file extension."""
OF_PAPER: tuple[Form, ...] = ("word", "pdf", "page")
OF_BOOK: tuple[Form, ...] = ("workbook", "csv", "json")


def written(document: Paper | Book, form: Form, own: bytes | None = None) -> bytes:
    """Write a document in the given format. `own` is the committee's letterhead, of which a PDF uses the logo.

    Call this in a thread, because typst and reading Word files are slow. Raises ValueError for a format that the
    document does not support.
    """
    if isinstance(document, Paper) and form in OF_PAPER:
        write = import_module(f"bot.documents.writers.{form}").write
        content: bytes | str = write(document) if form == "page" else write(document, own)
    elif isinstance(document, Book) and form in OF_BOOK:
        module, name = {
            "workbook": ("workbook", "write"),
            "csv": ("tables", "comma_separated"),
            "json": ("tables", "exact"),
        }[form]
        content = getattr(import_module(f"bot.documents.writers.{module}"), name)(document)
    else:
        raise ValueError(f"A {type(document).__name__.lower()} has no {form} form: {get_args(Form)}")
    return content.encode() if isinstance(content, str) else content


def ending(document: Paper | Book, form: Form) -> str:
    """Return the file extension for a document in this format. Several tables as CSV come as a zip."""
    return "zip" if form == "csv" and isinstance(document, Book) and len(document.csv_sheets) != 1 else ENDINGS[form]
