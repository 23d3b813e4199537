"""Reads uploaded PDFs, and puts their pages into a pack.

This module runs as a process of its own, started by `bot.documents.writers.uploads`. It reads a zip of PDFs from
standard input.
"""

import io
import math
import sys
from collections.abc import Iterator, Sequence
from itertools import takewhile
from typing import Any
from zipfile import ZipFile

from pypdf import PageObject, PdfReader, PdfWriter
from pypdf.generic import (
    ArrayObject,
    BooleanObject,
    DictionaryObject,
    NameObject,
    NullObject,
    RectangleObject,
    StreamObject,
)

_Box = tuple[float, float, float, float]
"""Left, bottom, right and top."""

_PAGE_KEYS = {"/Type", "/MediaBox", "/CropBox", "/Rotate", "/UserUnit", "/Resources", "/Contents", "/Group"}
_STAMP_KEYS = ("/Rect", "/F", "/OC")
_MARKUP_KEYS = (
    *(*_STAMP_KEYS, "/Subtype", "/Contents", "/RC", "/T", "/Subj", "/M", "/Name", "/Open", "/IT", "/Rotate"),
    *("/C", "/IC", "/CA", "/ca", "/BM", "/Border", "/BS", "/BE", "/RD", "/DA", "/DS", "/Q", "/Sy"),
    *("/QuadPoints", "/InkList", "/Vertices", "/Path", "/L", "/LE", "/LL", "/LLE", "/LLO", "/Cap", "/CP", "/CO", "/CL"),
)
"""What a viewer needs to draw a comment or a link's border, and to show the comment's text."""
_MARKUP = {
    *("/Text", "/FreeText", "/Highlight", "/Underline", "/Squiggly", "/StrikeOut", "/Caret", "/Stamp", "/Link"),
    *("/Line", "/Square", "/Circle", "/Polygon", "/PolyLine", "/Ink"),
}
_PRINTED_MARKS = {"/Watermark", "/PrinterMark", "/TrapNet"}
_HIDDEN_FLAG = 2
_ACTIVE_KEYS = {"/A", "/AA", "/AF", "/EF", "/JS", "/Ref", "/OPI", "/Metadata", "/PieceInfo", "/Parent", "/Annots"}
_NAME_TABLES = {"/Font", "/XObject", "/CharProcs", "/ExtGState", "/ColorSpace", "/Pattern", "/Shading", "/Properties"}
"""Dictionaries whose keys are names that the author chose. A font may well be called /A."""
_PLACEHOLDER_POINTS = 20
"""A page narrower than this is one that `paper.typ` left for a paper. A footer for each of its pages follows it."""
_FOOTER_WIDTH, _FOOTER_HEIGHT = 595, 32
_MAX_FIELD_DEPTH = 50


def count_pages(data: bytes) -> int:
    """Copy a PDF as a pack would, and return its number of pages.

    Return 0 if a copy would not show what the original shows, and -1 if it needs a password.
    """
    reader = PdfReader(io.BytesIO(data))
    if reader.is_encrypted and not reader.decrypt(""):
        return -1
    writer, can_copy = PdfWriter(), _can_copy(reader)
    for page in _clean_pages(reader):
        writer.add_page(page)
    if not writer.pages:
        raise ValueError("the PDF has no pages")
    writer.write(io.BytesIO())
    return len(writer.pages) if can_copy else 0


def join(pack: bytes, *papers: bytes) -> bytes:
    """Replace each placeholder in the pack with the pages of the next paper. The pack's bookmarks stay."""
    writer = PdfWriter(clone_from=io.BytesIO(pack))
    own = list(writer.pages)
    places = [index for index, page in enumerate(own) if page.mediabox.width < _PLACEHOLDER_POINTS]
    for place, data in reversed(list(zip(places, papers, strict=True))):
        pages = _clean_pages(PdfReader(io.BytesIO(data)))
        footers = list(takewhile(lambda page: page.mediabox.height == _FOOTER_HEIGHT, own[place + 1 :]))
        for page, footer in zip(pages, footers, strict=bool(footers)):
            _add_footer(page, footer)
        for offset, page in enumerate(pages):
            writer.insert_page(page, place + offset)
        for _ in range(1 + len(footers)):
            writer.remove_page(place + len(pages))
    writer.xmp_metadata = None  # It claims PDF/UA, which the papers' pages do not meet.
    writer.write(out := io.BytesIO())
    return out.getvalue()


def _get(value: Any, *keys: str) -> Any:
    """Follow keys through dictionaries and references. Return None if one is missing or null."""
    for key in keys:
        value = value[key] if isinstance(value, dict) and key in value else None
    return None if isinstance(value, NullObject) else value


def _can_copy(reader: PdfReader) -> bool:
    """Return whether the pages look the same without the rest of their file. If in doubt, they do not."""
    root = reader.root_object
    if "/Collection" in root or "/NeedsRendering" in root or _has_hidden_layers(reader):
        return False
    if _has_misread_names(reader):
        return False
    # Viewers also disagree about fields that belong to no form.
    is_redrawn = "/AcroForm" not in root or _get(root, "/AcroForm", "/NeedAppearances") == BooleanObject(value=True)
    return all(
        _can_copy_annotation(note, is_redrawn=is_redrawn) and not _reaches_footer(note, page)
        for page in reader.pages
        for note in _list_annotations(page)
    )


def _has_misread_names(reader: PdfReader) -> bool:
    """Return whether a name is followed by a zero byte, as AutoCAD writes. pypdf does not take that for a space."""
    resources = ArrayObject(filter(None, (_get(page, "/Resources") for page in reader.pages)))
    return any("\0" in key or (isinstance(part, NameObject) and "\0" in part) for key, part in _walk(resources, set()))


def _has_hidden_layers(reader: PdfReader) -> bool:
    """Return whether anything is hidden on screen or in print. A pack has no layers, so it would show everything."""
    layers = _get(reader.root_object, "/OCProperties")
    if layers is None:
        return False
    if _get(layers, "/D", "/OFF") or _get(layers, "/D", "/BaseState") == "/OFF":
        return True
    return any(
        "/OFF" in (_get(part, "/Usage", "/View", "/ViewState"), _get(part, "/Usage", "/Print", "/PrintState"))
        or _get(part, "/Usage", "/Zoom")
        or (_get(part, "/Type") == "/OCMD" and ("/VE" in part or _get(part, "/P") in ("/AnyOff", "/AllOff")))
        for _, part in _walk(reader.root_object, set())
    )


def _can_copy_annotation(note: DictionaryObject, *, is_redrawn: bool) -> bool:
    """`is_redrawn` is whether the file asks viewers to draw its form fields from their values."""
    kind, is_drawn = _get(note, "/Subtype"), _get_appearance(note) is not None
    if kind == "/Widget":
        return _can_copy_field(note, is_redrawn=is_redrawn)
    if kind == "/Popup":
        return bool(_get(note, "/Open") != BooleanObject(value=True))
    if kind == "/FreeText" or kind in _PRINTED_MARKS:  # Free text that is not yet drawn needs the form's fonts.
        return is_drawn
    return kind in _MARKUP and "/IRT" not in note  # A reply is shown inside the comment that it answers.


def _can_copy_field(widget: DictionaryObject, *, is_redrawn: bool) -> bool:
    """Return whether a field's stored appearance is what a viewer shows. The pack keeps nothing else of it."""
    kind, value, appearance = _get_inherited(widget, "/FT"), _get_inherited(widget, "/V"), _get_appearance(widget)
    if appearance is None:
        if _get(widget, "/AS") == "/Off" and _get(widget, "/AP", "/N") and not is_redrawn:
            return True  # An unticked box need not have an appearance.
        is_decorated = any(_get(widget, "/MK", key) for key in ("/BC", "/BG", "/CA", "/I"))
        return not (value or is_decorated or _get_inherited(widget, "/Opt"))
    if kind == "/Sig":
        return True
    has_text = any(operator in appearance.get_data() for operator in (b"Tj", b"TJ", b"Do"))
    return not is_redrawn and (kind == "/Btn" or has_text or not value)


def _get_inherited(field: Any, key: str) -> Any:
    for _ in range(_MAX_FIELD_DEPTH):
        if (value := _get(field, key)) is not None:
            return value
        field = _get(field, "/Parent")
    return None


def _get_appearance(note: DictionaryObject) -> StreamObject | None:
    """Return the drawing that an annotation has stored for its present state."""
    normal = _get(note, "/AP", "/N")
    appearance = normal if isinstance(normal, StreamObject) else _get(normal, str(_get(note, "/AS")))
    return appearance if isinstance(appearance, StreamObject) else None


def _list_annotations(page: PageObject) -> list[DictionaryObject]:
    notes = (note.get_object() for note in _get(page, "/Annots") or ())
    return [
        note for note in notes if isinstance(note, DictionaryObject) and not int(_get(note, "/F") or 0) & _HIDDEN_FLAG
    ]


def _reaches_footer(note: DictionaryObject, page: PageObject) -> bool:
    """Return whether an annotation runs off the page into the footer, where the part that was cut off would show."""
    if _get(note, "/Subtype") in ("/Popup", "/Link") or _get(note, "/Rect") is None:
        return False
    left, bottom, right, top = _intersect(_read_box(note["/Rect"]), _place_footer(page)[0])
    return min(right - left, top - bottom) > 1


def _clean_pages(reader: PdfReader) -> list[PageObject]:
    """Return the pages with only what is drawn. Comments stay, and form fields and signatures become plain stamps."""
    pages, seen = list(reader.pages), set[int]()
    copies = [ArrayObject(filter(None, map(_copy_annotation, _list_annotations(page)))) for page in pages]
    for page, notes in zip(pages, copies, strict=True):
        for key in set(page) - _PAGE_KEYS:
            del page[key]
        page[NameObject("/Annots")] = notes
        for value in page.values():
            _strip(value, seen)
    return pages


def _copy_annotation(note: DictionaryObject) -> DictionaryObject | None:
    is_markup, appearance = _get(note, "/Subtype") in _MARKUP, _get_appearance(note)
    is_bare_link = _get(note, "/Subtype") == "/Link" and not {"/Border", "/BS", "/C"} & set(note)
    if appearance is None and (is_bare_link or not is_markup):
        return None
    copy = DictionaryObject({NameObject("/Subtype"): NameObject("/Stamp")})
    copy.update(
        {NameObject(key): note.raw_get(key) for key in (_MARKUP_KEYS if is_markup else _STAMP_KEYS) if key in note}
    )
    if appearance is not None:
        copy[NameObject("/AP")] = DictionaryObject({NameObject("/N"): appearance.indirect_reference})
    return copy


def _read_box(corners: Any) -> _Box:
    x1, y1, x2, y2 = (float(number.get_object()) for number in corners[:4])
    return min(x1, x2), min(y1, y2), max(x1, x2), max(y1, y2)


def _intersect(first: _Box, second: _Box) -> _Box:
    return max(first[0], second[0]), max(first[1], second[1]), min(first[2], second[2]), min(first[3], second[3])


def _get_visible_box(page: PageObject) -> _Box:
    media = _read_box(page.mediabox)
    left, bottom, right, top = box = _intersect(media, _read_box(page.cropbox))
    return box if left < right and bottom < top else media


def _place_footer(page: PageObject) -> tuple[_Box, tuple[float, ...]]:
    """Return the strip under a page as its reader sees it, and the matrix that puts a footer at its right-hand end."""
    left, bottom, right, top = _get_visible_box(page)
    scale = min(right - left, top - bottom) / _FOOTER_WIDTH
    width, height = _FOOTER_WIDTH * scale, math.ceil(_FOOTER_HEIGHT * scale)
    match int(_get(page, "/Rotate") or 0) % 360:
        case 90:
            return (right, bottom, right + height, top), (0, scale, -scale, 0, right + height, top - width)
        case 180:
            return (left, top, right, top + height), (-scale, 0, 0, -scale, left + width, top + height)
        case 270:
            return (left - height, bottom, left, top), (0, -scale, scale, 0, left - height, bottom + width)
        case _:
            return (left, bottom - height, right, bottom), (scale, 0, 0, scale, right - width, bottom - height)


def _add_footer(page: PageObject, footer: PageObject) -> None:
    """Lengthen a page to hold its footer, so that the footer covers nothing."""
    (left, bottom, right, top), (strip, matrix) = _get_visible_box(page), _place_footer(page)
    drawing = _make_stream(_get(footer, "/Contents").get_data())
    drawing[NameObject("/Subtype")] = NameObject("/Form")
    drawing[NameObject("/BBox")] = footer.mediabox
    drawing[NameObject("/Resources")] = footer.raw_get("/Resources")
    # Pages can share their resources, so each gets a copy. The name must differ from any in a pack that is uploaded.
    resources, forms = (DictionaryObject(_get(page, "/Resources", *keys) or {}) for keys in ((), ("/XObject",)))
    name = NameObject("/Footer" + "_" * max(map(len, forms), default=0))
    forms[name], resources[NameObject("/XObject")], page[NameObject("/Resources")] = drawing, forms, resources
    # The footer goes first, whatever state the paper leaves behind. The clip keeps anything that was cropped hidden.
    clip = _format((left, bottom, right - left, top - bottom))
    first = _make_stream(f"q {_format(matrix)} cm {name} Do Q {clip} re W n\n".encode())
    contents = _get(page, "/Contents")
    rest = [page.raw_get("/Contents")] if isinstance(contents, StreamObject) else contents or []
    page[NameObject("/Contents")] = ArrayObject([first, *rest])
    whole = min(left, strip[0]), min(bottom, strip[1]), max(right, strip[2]), max(top, strip[3])
    page.mediabox = page.cropbox = RectangleObject(whole)


def _make_stream(data: bytes) -> StreamObject:
    stream = StreamObject()
    stream.set_data(data)
    stream.indirect_reference = None  # The writer gives it one when it copies the page.
    return stream


def _format(numbers: Sequence[float]) -> str:
    return " ".join(f"{number:.5f}" for number in numbers)


def _strip(value: Any, seen: set[int]) -> None:
    """Remove actions and attached files from an object, and from everything that it refers to."""
    for key, part in _walk(value, seen):
        if isinstance(part, dict) and key not in _NAME_TABLES:
            for active in _ACTIVE_KEYS & set(part):
                del part[active]


def _walk(start: Any, seen: set[int]) -> Iterator[tuple[str, Any]]:
    """Yield each value that an object leads to, with its key. Entries that the caller deletes are not followed."""
    waiting = [("", start)]
    while waiting:
        key, value = waiting.pop()
        value = value.get_object()
        if id(value) in seen:
            continue
        yield key, value
        if isinstance(value, dict | list):
            seen.add(id(value))
            waiting += value.items() if isinstance(value, dict) else (("", child) for child in value)


if __name__ == "__main__":
    with ZipFile(io.BytesIO(sys.stdin.buffer.read())) as archive:
        files = [archive.read(name) for name in archive.namelist()]
    if not all(_can_copy(PdfReader(io.BytesIO(paper))) for paper in files[1:]):
        sys.exit("an earlier version accepted a paper that can't be copied")
    sys.stdout.buffer.write(join(*files) if files[1:] else str(count_pages(files[0])).encode())
