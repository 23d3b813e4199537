"""Read a PDF into paragraphs, with its tables and columns, and report what is doubtful about each page."""

import io
import re
from collections import Counter, defaultdict
from dataclasses import dataclass, replace

from pypdf import PageObject, PdfReader

from bot.terms.interview.documents.lines import Row, is_unfinished, join_lines, read_table, remove_margins
from bot.terms.interview.documents.paragraphs import (
    MAX_CHARACTERS,
    MAX_PAGES,
    Paragraph,
    UnreadableDocumentError,
    clean_characters,
    ends_sentence,
    has_words,
    is_title,
    split_marker,
    squeeze,
)
from bot.terms.interview.documents.pdf_glyphs import (
    ANGLED,
    Drawing,
    apply_marks,
    get_entry,
    lay_out,
    list_in_order,
    read_drawings,
)
from bot.terms.interview.state import Caveat

_PIECE = re.compile(r"\S+(?: {1,3}\S+)*")
_TOLERANCE, _MAX_LABEL_WORDS, _MIN_COLUMN_LINES, _MIN_COLUMN_WORDS = 3, 8, 4, 3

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


@dataclass(frozen=True, slots=True)
class _Line:
    pieces: list[tuple[int, str]]
    """The texts that wide spaces separate, each with its position. A marker stays with its text."""
    follows_gap: bool


def has_two_columns(lines: list[str], min_lines: int = _MIN_COLUMN_LINES) -> bool:
    """Tell whether the page has two columns of prose, which must not be read across."""
    split = (pieces for pieces in map(_split_pieces, lines) if len(pieces) > 1)
    side_by_side = sum(
        left[0].islower() and len(left.split()) >= _MIN_COLUMN_WORDS and position - start - len(left) > _TOLERANCE * 2
        for (start, left), (position, _), *_ in split
    )
    return side_by_side >= min_lines


def read_page(texts: list[str]) -> tuple[list[Paragraph], bool]:
    """Return the page's lines, with its tables already read, and whether a table had cells of several lines."""
    lines = [
        _Line(_split_pieces(text), follows_gap=index > 0 and not texts[index - 1].strip())
        for index, text in enumerate(texts)
        if text.strip()
    ]
    paragraphs: list[Paragraph] = []
    index, has_wrapped_cells = 0, False
    while index < len(lines):
        columns, end = _find_table(lines, index)
        if columns:
            rows = _group_rows(lines[index:end], columns)
            has_wrapped_cells |= len(rows) < end - index
            widths = [
                max((len(line.text) for cell in column for line in cell), default=0)
                for column in zip(*rows, strict=True)
            ]
            table = [[join_lines(cell, width=width) for cell, width in zip(row, widths, strict=True)] for row in rows]
            paragraphs += [replace(paragraph, follows_gap=True) for paragraph in read_table(table)]
        else:
            line = lines[index]
            text = "   ".join(text for _, text in line.pieces)
            paragraphs.append(Paragraph(text, indent=line.pieces[0][0], follows_gap=line.follows_gap))
        index = end
    return paragraphs, has_wrapped_cells


def _split_pieces(line: str) -> list[tuple[int, str]]:
    pieces: list[tuple[int, str]] = []
    for piece in _PIECE.finditer(line):
        previous = pieces[-1][1] if pieces else ""
        if previous and (
            not split_marker(f"{previous}\t.")[1][:-1]
            or not has_words(previous)
            or (previous.isdigit() and len(pieces) == 1)
        ):
            pieces[-1] = (pieces[-1][0], f"{previous}   {piece[0]}")
        else:
            pieces.append((piece.start(), piece[0]))
    return pieces


def _find_table(lines: list[_Line], start: int) -> tuple[list[int], int]:
    """Return the positions of the columns of a table that starts here, if one does, and the line after it."""
    pieces = lines[start].pieces
    label = split_marker(pieces[0][1])[1].lstrip("0123456789 ")
    if (
        len(pieces) == 1
        or not is_title(label, _MAX_LABEL_WORDS)
        or pieces[1][1][0].islower()
        or pieces[-1][1].isdigit()
    ):
        return [], start + 1
    columns, end, aligned = [position for position, _ in pieces], start + 1, 0
    for index in range(start + 1, len(lines)):
        (position, text), *others = lines[index].pieces
        if position < columns[1] - _TOLERANCE and position + len(text) >= columns[1]:
            break
        is_aligned = any(abs(at - column) <= _TOLERANCE for at, _ in lines[index].pieces for column in columns[1:])
        aligned += is_aligned
        if others or position >= columns[1] - _TOLERANCE or (end == index and _is_rest_of_label(lines[index])):
            end = index + 1
    return (columns, end) if aligned else ([], start + 1)


def _is_rest_of_label(line: _Line) -> bool:
    return not line.follows_gap and not split_marker(line.pieces[0][1])[0] and not ends_sentence(line.pieces[0][1])


def _group_rows(lines: list[_Line], columns: list[int]) -> list[Row]:
    rows: list[Row] = []
    above: dict[int, str] = {}
    for line in lines:
        cells: dict[int, str] = {}
        for position, text in line.pieces:
            column = max(0, sum(start - _TOLERANCE <= position for start in columns) - 1)
            cells[column] = squeeze(f"{cells.get(column, '')} {text}")
        if not rows or _starts_row(line, cells, above):
            rows.append([[] for _ in columns])
        for column, text in cells.items():
            rows[-1][column].append(Paragraph(text, follows_gap=line.follows_gap))
        above = cells
    return rows


def _starts_row(line: _Line, cells: dict[int, str], above: dict[int, str]) -> bool:
    if 0 not in cells:
        return False
    if line.follows_gap or 0 not in above or split_marker(cells[0])[0]:
        return True
    is_wrapped = any(text[0].islower() for text in cells.values()) or any(map(is_unfinished, above.values()))
    return len(cells) > 1 and not is_wrapped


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
