"""Read a file or pasted text into a `Document`, or raise `UnreadableDocumentError`. Nothing is ever truncated.

The reader quotes faithfully or warns. Tick boxes and raised digits stay in the text, and anything doubtful becomes a
caveat. It does not notice white text, or text hidden under a shape.
"""

import asyncio
import os
import re
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from bot.imports.tables import UnreadableError
from bot.rules.parsing.text import decode_text
from bot.terms.interview.documents.paragraphs import MAX_BYTES, MAX_SECONDS, REFUSALS, UnreadableDocumentError
from bot.terms.interview.documents.structure import build_document
from bot.terms.interview.documents.text import read_paragraphs
from bot.terms.interview.documents.word import read_word
from bot.terms.interview.state import Document
lazy from bot.terms.interview.documents.pdf import read_pdf

__all__ = ["MAX_BYTES", "UnreadableDocumentError", "read_document", "read_in_background", "read_text"]

_OLE = b"\xd0\xcf\x11\xe0"
"""The first bytes of an Office file from before 2007, and of any Office file with a password."""
_OLE_STREAMS = {"EncryptedPackage": "encrypted", "WordDocument": "old-word"}
_PICTURES = (b"\x89PNG", b"\xff\xd8\xff", b"GIF8", b"II*\0", b"MM\0*")
_PDF = re.compile(rb"%PDF-\d")
_MARKUP = re.compile(r"\s*(?:\{\\rtf|<\?xml|<!doctype|<html|%!PS|MIME-Version:)", re.IGNORECASE)
_CONTROL = re.compile(r"[\x00-\x08\x0e-\x19\ufffd]")
_PACKAGE_REFUSALS = {"unpacks-too-large": "unpacked", "too-complex": "complex"}
_WAITERS = ThreadPoolExecutor(max_workers=2, thread_name_prefix="document")
"""Each thread waits for one process, so that a burst of uploads can't take every core or all the memory."""


def read_text(text: str, name: str = "") -> Document:
    """Read plain text or Markdown."""
    return build_document(name, *read_paragraphs(text))


def read_document(data: bytes, name: str) -> Document:
    """Read a file in this process, with no limit on time or memory. Its content decides its type, not its name."""
    _check_file(data)
    is_word = data.startswith(b"PK\x03\x04")
    if not is_word and not _PDF.search(data[:1024]):
        return read_text(_decode(data), name)
    try:
        content = (*read_word(data), 0) if is_word else read_pdf(data)
    except UnreadableDocumentError:
        raise
    except UnreadableError as error:
        raise UnreadableDocumentError(_PACKAGE_REFUSALS.get(error.why, "damaged")) from error
    except (MemoryError, RecursionError) as error:
        raise UnreadableDocumentError("complex") from error
    except Exception as error:  # A damaged zip or PDF raises errors of many unrelated types.
        raise UnreadableDocumentError("damaged") from error
    return build_document(name, *content)


async def read_in_background(data: bytes, name: str) -> Document:
    """Read a file in a separate process, with limits on time and memory, so that it can't hold up votes."""
    _check_file(data)
    document = await asyncio.get_running_loop().run_in_executor(_WAITERS, _run_worker, data)
    return document.model_copy(update={"name": name})


def _run_worker(data: bytes) -> Document:
    command = [sys.executable, "-P", "-m", "bot.terms.interview.documents.worker"]
    path = os.pathsep.join(entry or str(Path.cwd()) for entry in sys.path)
    try:
        answer = subprocess.run(  # noqa: S603 - our own program
            command,
            input=data,
            capture_output=True,
            timeout=MAX_SECONDS,
            check=True,
            env={**os.environ, "PYTHONPATH": path},
        ).stdout.decode()
    except subprocess.SubprocessError as error:
        raise UnreadableDocumentError("complex") from error
    if answer in REFUSALS:
        raise UnreadableDocumentError(answer)
    return Document.model_validate_json(answer)


def _check_file(data: bytes) -> None:
    if len(data) > MAX_BYTES:
        raise UnreadableDocumentError("bytes")
    if data.startswith(_OLE):
        codes = (code for stream, code in _OLE_STREAMS.items() if stream.encode("utf-16-le") in data)
        raise UnreadableDocumentError(next(codes, "type"))
    if data.startswith(_PICTURES) or data[4:12] == b"ftypheic":
        raise UnreadableDocumentError("scan")


def _decode(data: bytes) -> str:
    try:
        text = decode_text(data)
    except UnicodeDecodeError:
        raise UnreadableDocumentError("encoding") from None
    if _MARKUP.match(text) or len(_CONTROL.findall(text)) > len(text) // 100:
        raise UnreadableDocumentError("type")
    return text
