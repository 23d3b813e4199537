"""Read a PDF into paragraphs, and report what is doubtful about each page."""

from __future__ import annotations

import io
import re
from collections import Counter, defaultdict

from pypdf import PageObject, PdfReader

from bot.interview.document import Caveat
from bot.interview.documents.limits import MAX_CHARACTERS, MAX_PAGES, UnreadableDocumentError
from bot.interview.documents.lines import join_lines
from bot.interview.documents.margins import remove_margins
from bot.interview.documents.paragraphs import Paragraph, clean_characters, squeeze
from bot.interview.documents.pdf_drawing import ANGLED, Drawing, get_entry, read_drawings
from bot.interview.documents.pdf_layout import has_two_columns, read_page
from bot.interview.documents.pdf_marks import apply_marks
from bot.interview.documents.pdf_text import lay_out, list_in_order

_MIN_SCAN_LETTERS = 100
"""A page with a picture and fewer letters than this may be a scan with a stamp."""
_MIN_PICTURE_PIXELS = 500_000
"""A smaller picture is taken for a logo."""
_MIN_OUTLINED_SHAPES, _MIN_WIDTH = 20, 60
_MIN_DOUBTFUL_LINES = 2
"""Too few lines side by side to be sure of two columns, but enough for a warning."""
_UNREADABLE = re.compile(r"[\ufffd\ue000-\uefff\x00-\x08\x0e-\x1f]")
_BALLOON = re.compile(r"(?:^|  )(?:Deleted|Formatted|Comment(?:ed)? \[\w+\]|Moved (?:up|down) \[\d+\]):", re.MULTILINE)
"""How Word prints a tracked change or a comment in the margin."""
_WITHOUT_PAGES = {"comments", "pictures", "hidden"}


def read_pdf(data: bytes) -> tuple[list[Paragraph], list[Caveat], int]:
    reader = PdfReader(io.BytesIO(data))
    if reader.is_encrypted and not reader.decrypt(""):  # A file that only restricts editing has an empty password.
        raise UnreadableDocumentError("encrypted")
    if len(reader.pages) > MAX_PAGES:
        raise UnreadableDocumentError("pages")
    texts, marked, letters = [], defaultdict(list), 0
    for number, (page, drawing) in enumerate(zip(reader.pages, read_drawings(data), strict=True), 1):
        text, codes = _read_page(page, drawing)
        letters += _count_letters(text)
        if letters > MAX_CHARACTERS:
            raise UnreadableDocumentError("characters")
        # A soft hyphen in a PDF is drawn, and some fonts use it for every hyphen.
        texts.append(clean_characters(text.replace("\xad", "-")).splitlines())
        for code in codes:
            marked[code].append(number)
    _check_has_text(marked, len(texts), letters)
    pages, caveats = remove_margins(texts)
    lines: list[Paragraph] = []
    for number, page_lines in enumerate(pages, 1):
        paragraphs, has_table = read_page(page_lines)
        lines += paragraphs
        if has_table:
            marked["columns"].append(number)
    caveats += [
        Caveat(code=code, facts={} if code in _WITHOUT_PAGES else {"pages": _list_pages(sorted(set(numbers)))})
        for code, numbers in marked.items()
        if code != "scan"
    ]
    width = max([_MIN_WIDTH, *(len(squeeze(line)) for page_lines in pages for line in page_lines)])
    return join_lines(lines, width=width), caveats, len(texts)


def _check_has_text(marked: dict[str, list[int]], pages: int, letters: int) -> None:
    if (
        len(marked.get("blank-pages", ())) + len(marked.get("garbled", ())) >= pages
        and letters < _MIN_SCAN_LETTERS * pages
    ):
        raise UnreadableDocumentError(next((code for code in ("garbled", "scan") if code in marked), "empty"))


def _read_page(page: PageObject, drawing: Drawing) -> tuple[str, set[str]]:
    """Return a page's text, and the codes of what is doubtful about it."""
    text, codes = _extract(page, drawing)
    if unreadable := len(_UNREADABLE.findall(text)):
        codes.add("garbled")
        text = text if unreadable * 10 < _count_letters(text) else ""
    if _BALLOON.search(text):
        codes.add("balloons")
    if _count_letters(text) < (_MIN_SCAN_LETTERS if drawing.pictures else 1) and codes <= {"comments"}:
        is_drawn = drawing.pictures or drawing.shapes >= _MIN_OUTLINED_SHAPES
        codes |= {"blank-pages", "scan"} if is_drawn else {"blank-pages"}
    elif any(pixels >= _MIN_PICTURE_PIXELS for pixels in drawing.pictures):
        codes.add("pictures")
    return text, codes


def _extract(page: PageObject, drawing: Drawing) -> tuple[str, set[str]]:
    codes = {"garbled"} if drawing.has_unreadable_text else set()
    # Invisible text over a picture or outlines is what they say, as in a searchable scan.
    visible = [glyph for glyph in drawing.glyphs if not glyph.is_invisible or glyph.text.isspace()]
    if not drawing.pictures and len(drawing.glyphs) > len(visible) > len(drawing.glyphs) / 2:
        drawing.glyphs = visible
        codes.add("hidden")
    counts = Counter(glyph.turn for glyph in drawing.glyphs if glyph.text.strip())
    turns = [turn for turn, _ in counts.most_common() if turn != ANGLED] or [0]
    annotations = get_entry(page, "/Annots")
    resolved = [each.get_object() for each in annotations] if isinstance(annotations, list) else []
    codes |= apply_marks(drawing, resolved, turns[0])
    # Beside upright text, sideways text is a stamp or a label. A sideways page may still have an upright part.
    turns = [0] if turns[0] == 0 else turns
    if counts.keys() - turns:
        codes.add("rotated")
    texts = []
    for turn in turns:
        glyphs = [glyph for glyph in drawing.glyphs if glyph.turn == turn]
        text = lay_out(glyphs)
        if has_two_columns(text.splitlines(), min_lines=_MIN_DOUBTFUL_LINES):
            codes.add("columns")
        texts.append(list_in_order(glyphs) if has_two_columns(text.splitlines()) else text)
    return "\n\n".join(texts), codes


def _count_letters(text: str) -> int:
    return sum(map(str.isalnum, text))


def _list_pages(numbers: list[int]) -> str:
    """Write pages as "2, 5–9"."""
    starts = [number for number in numbers if number - 1 not in numbers]
    ends = [number for number in numbers if number + 1 not in numbers]
    return ", ".join(str(start) if start == end else f"{start}–{end}" for start, end in zip(starts, ends, strict=True))
