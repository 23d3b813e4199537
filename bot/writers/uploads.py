"""Checks an uploaded paper's type by its content, and joins PDFs into a pack. Call these functions in a thread.

PDFs are read in a separate process with a timeout, so that a large or malformed one cannot slow down votes.
"""

from __future__ import annotations

import io
import subprocess
import sys
from pathlib import Path
from zipfile import ZipFile

from bot.writers.other_papers import CHECKS, OPEN_DOCUMENT_TYPES, check_open_document

MAX_MEGABYTES = 10
MAX_BYTES = MAX_MEGABYTES * 1024 * 1024
CHECK_SECONDS, JOIN_SECONDS = 30, 90
_MAIN_PARTS = {"docx": b"wordprocessingml.document", "xlsx": b"spreadsheetml.sheet", "pptx": b"ml.presentation"}
ENDINGS = ("pdf", *_MAIN_PARTS, *OPEN_DOCUMENT_TYPES, *CHECKS)
_OLE, _OLE_ENCRYPTED = b"\xd0\xcf\x11\xe0", "EncryptedPackage".encode("utf-16-le")


class UnfitPaperError(Exception):
    """`why` is the end of the key of an `upload-unfit-` message, such as `size` or `macros`."""

    def __init__(self, why: str) -> None:
        super().__init__(why)
        self.why = why


def check_paper(ending: str, data: bytes) -> int:
    """Return how many pages the paper adds to a pack, or raise `UnfitPaperError`."""
    if ending not in ENDINGS:
        raise UnfitPaperError("type")
    if len(data) > MAX_BYTES:
        raise UnfitPaperError("size")
    if ending != "pdf":
        if why := CHECKS[ending](data) if ending in CHECKS else _check_office_file(ending, data):
            raise UnfitPaperError(why)
        return 0
    if b"%PDF-" not in data[:1024]:
        raise UnfitPaperError("content")
    if (pages := int(_run(CHECK_SECONDS, data))) < 0:
        raise UnfitPaperError("password")
    return pages


def join_pdfs(pack: bytes, papers: list[bytes]) -> bytes:
    """Put one or more papers in the places that the pack has left for them, or raise `UnfitPaperError`."""
    return _run(JOIN_SECONDS, pack, *papers)


def _check_office_file(ending: str, data: bytes) -> str | None:
    """Return what is wrong with a Microsoft Office or OpenDocument file, or None."""
    if not data.startswith(b"PK"):
        return "password" if data.startswith(_OLE) and _OLE_ENCRYPTED in data else "content"
    check = check_open_document if ending in OPEN_DOCUMENT_TYPES else _check_open_xml
    try:
        with ZipFile(io.BytesIO(data)) as archive:
            return check(ending, archive)
    except KeyError:
        return "content"
    except Exception:  # noqa: BLE001 - a damaged zip raises errors of many unrelated types
        return "damaged"


def _check_open_xml(ending: str, archive: ZipFile) -> str | None:
    with archive.open("[Content_Types].xml") as part:
        types = part.read(MAX_BYTES)
    if b"macroEnabled.main" in types or any(name.lower().endswith("vbaproject.bin") for name in archive.namelist()):
        return "macros"
    return None if _MAIN_PARTS[ending] + b".main+xml" in types else "content"


def _run(seconds: float, *files: bytes) -> bytes:
    with ZipFile(buffer := io.BytesIO(), "w") as archive:
        for number, data in enumerate(files):
            archive.writestr(str(number), data)
    command = [sys.executable, "-P", str(Path(__file__).with_name("pack.py"))]
    try:
        return subprocess.run(command, input=buffer.getvalue(), capture_output=True, timeout=seconds, check=True).stdout  # noqa: S603 - our own program
    except subprocess.SubprocessError as error:
        raise UnfitPaperError("damaged") from error
