"""Check an uploaded paper's type by its content, and join PDFs into a pack. Call these functions in a thread.

Pillow is not used for images. It would replace about 25 lines, and not the check of HEIC.
"""

import codecs
import io
import re
import struct
import subprocess
import sys
import zlib
from collections.abc import Callable, Mapping
from pathlib import Path
from zipfile import ZipFile

OPEN_DOCUMENT_TYPES = {
    "odt": "application/vnd.oasis.opendocument.text",
    "ods": "application/vnd.oasis.opendocument.spreadsheet",
    "odp": "application/vnd.oasis.opendocument.presentation",
}
_MAX_MANIFEST_BYTES = 1024 * 1024
_MACRO = re.compile(r"(?:^|/)(?:Basic/[^/]+/(?!script-lb\.xml$)[^/]+|Scripts/.*[^/])$")
"""A library's index is left out, because it is saved even when the library has no macros."""
_PNG = b"\x89PNG\r\n\x1a\n"
_JPEG, _JPEG_END = b"\xff\xd8\xff", b"\xff\xd9"
_JPEG_FRAMES, _JPEG_SCAN = frozenset(range(0xC0, 0xD0)) - {0xC4, 0xC8, 0xCC}, 0xDA
_JPEG_SEGMENT = re.compile(rb"\xff{1,64}([^\xff])(..)", re.DOTALL)
_HEIC_BRANDS = frozenset({b"heic", b"heix", b"heim", b"heis", b"hevc", b"hevx"})
_MAX_PARTS = 100_000
"""More segments, chunks or boxes than any real picture has. It limits the time that a check can take."""
_CONTROL = re.compile("[\x00-\x08\x0e-\x19\x1b-\x1f]")
_OTHER_TEXT = re.compile(r"\s*(?:<(?:!doctype|html|\?xml|svg|script|table)\b|%PDF-|\{\\rtf)", re.IGNORECASE)

MAX_MEGABYTES = 10
MAX_BYTES = MAX_MEGABYTES * 1024 * 1024
CHECK_SECONDS, JOIN_SECONDS = 30, 90
_MAIN_PARTS = {"docx": b"wordprocessingml.document", "xlsx": b"spreadsheetml.sheet", "pptx": b"ml.presentation"}
_OLE, _OLE_ENCRYPTED = b"\xd0\xcf\x11\xe0", "EncryptedPackage".encode("utf-16-le")


# Check the content of photographs and CSV files, and of OpenDocument files once they are opened as zips.
# Each check returns what is wrong, as `UnfitPaperError` names it, or None. No picture is decoded.


def check_open_document(ending: str, archive: ZipFile) -> str | None:
    """Raises `KeyError` if a part that every such file has is missing."""
    with archive.open("mimetype") as part:
        kind = part.read(100).strip()
    with archive.open("META-INF/manifest.xml") as part:
        manifest = part.read(_MAX_MANIFEST_BYTES)
    if kind != OPEN_DOCUMENT_TYPES[ending].encode():
        return "content"
    if b"encryption-data" in manifest:
        return "password"
    if any(map(_MACRO.search, archive.namelist())):
        return "macros"
    return None if "content.xml" in archive.namelist() else "content"


def _check_picture(data: bytes) -> str | None:
    """Phones and web pages often save one type of picture under another's name, and viewers open it all the same."""
    if data.startswith(_JPEG):
        is_whole = _is_whole_jpeg(data)
    elif data.startswith(_PNG):
        is_whole = _is_whole_png(data)
    elif data[4:8] == b"ftyp" and _HEIC_BRANDS.intersection(re.findall(b"(?s).{4}", data[8:64])):
        is_whole = _is_whole_heic(data)
    else:
        return "not-photo"
    return None if is_whole else "damaged-photo"


def _is_whole_jpeg(data: bytes) -> bool:
    """Follow the segments to the picture, which must have an end. Phones add more data after that."""
    place, has_frame = 2, False
    for _ in range(_MAX_PARTS):
        if (segment := _JPEG_SEGMENT.match(data, place)) is None:
            break
        if segment[1][0] == _JPEG_SCAN:
            return has_frame and data.find(_JPEG_END, segment.end()) > 0
        has_frame |= segment[1][0] in _JPEG_FRAMES
        place = segment.start(2) + int.from_bytes(segment[2])
    return False


def _is_whole_png(data: bytes) -> bool:
    place, kinds = len(_PNG), set()
    for _ in range(_MAX_PARTS):
        end = place + 8 + int.from_bytes(data[place : place + 4])
        if data[end : end + 4] != struct.pack(">I", zlib.crc32(data[place + 4 : end])):
            break
        kinds.add(data[place + 4 : place + 8])
        if b"IEND" in kinds:
            return {b"IHDR", b"IDAT"} <= kinds
        place = end + 4
    return False


def _is_whole_heic(data: bytes) -> bool:
    """Follow the boxes until the description and the picture have both been passed."""
    place, kinds = 0, set()
    for _ in range(_MAX_PARTS):
        size = int.from_bytes(data[place : place + 4])
        size = int.from_bytes(data[place + 8 : place + 16]) if size == 1 else size or len(data) - place
        if size < len(b"sizekind") or place + size > len(data):
            break
        kinds.add(data[place + 4 : place + 8])
        if {b"meta", b"mdat"} <= kinds:
            return True
        place += size
    return False


def _check_csv(data: bytes) -> str | None:
    """Take any text, because spreadsheets save CSV in many encodings and with many separators."""
    is_wide = data.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE))
    text = data.decode("utf-16" if is_wide else "utf-8-sig", errors="replace")
    return "not-csv" if not text.strip() or _CONTROL.search(text) or _OTHER_TEXT.match(text) else None


CHECKS: Mapping[str, Callable[[bytes], str | None]] = {
    "csv": _check_csv,
    **dict.fromkeys(("jpg", "jpeg", "png", "heic"), _check_picture),
}
"""The check for each ending of a file that is neither a PDF nor a zip."""


# Checks an uploaded paper's type by its content, and joins PDFs into a pack. Call these functions in a thread.
# PDFs are read in a separate process with a timeout, so that a large or malformed one cannot slow down votes.


ENDINGS = ("pdf", *_MAIN_PARTS, *OPEN_DOCUMENT_TYPES, *CHECKS)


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
