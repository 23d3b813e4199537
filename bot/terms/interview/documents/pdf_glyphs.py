"""Collect a PDF page's characters and marks as pdfminer draws them, and arrange them into lines of text.

Lines are collected so that crossed-out text can be left out. The few instructions and encodings that pdfminer gets
wrong are corrected here.
"""

import io
import logging
import math
from collections import defaultdict
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from itertools import pairwise
from statistics import median
from typing import Any

from pdfminer.pdfdevice import PDFDevice
from pdfminer.pdfdocument import PDFDocument
from pdfminer.pdffont import PDFFont, PDFType3Font, PDFUnicodeNotDefined
from pdfminer.pdfinterp import PDFPageInterpreter, PDFResourceManager, PDFTextState
from pdfminer.pdfpage import PDFPage
from pdfminer.pdfparser import PDFParser
from pdfminer.pdftypes import PDFStream, int_value, resolve1
from pdfminer.psparser import literal_name
from pdfminer.utils import MATRIX_IDENTITY, apply_matrix_pt, get_bound, mult_matrix

from bot.terms.interview.documents.paragraphs import (
    CROSSED_BOX,
    EMPTY_BOX,
    PDF_ENCODINGS,
    has_words,
    raise_digits,
    read_symbols,
    squeeze,
)

Point = tuple[float, float]
ANGLED = 4
"""The `turn` of text that is neither level nor at a right angle."""
_MAX_SKEW = 0.1
_MAX_LINE_THICKNESS, _MIN_BOX_SIDE, _MAX_BOX_SIDE, _CORNERS = 2.0, 6.0, 18.0, 4
_MAX_LETTER_SPACING, _MIN_SPACED_OUT = 0.2, 4
"""Some programs part two words with a letter spacing above this share of the font size. More letters are one word."""
_INVISIBLE_MODES = {3, 7}
_SPACE = ord(" ")

_COMMENTS = {"/Text", "/FreeText", "/Caret", "/Highlight", "/Ink", "/Line", "/Stamp", "/Redact"}
_LOWEST_STRIKE, _HIGHEST_STRIKE, _MAX_OVERSHOOT = 0.12, 0.55, 1.5
"""Shares of the font size. An underline is below the baseline, and a table's border runs on past the text."""
_MAX_SIZE, _FIELD_SIZE, _MAX_FIELD_DEPTH = 72, 10.0, 10
_HIDDEN, _PUSH_BUTTON = 1 << 1, 1 << 16

# These distances are shares of the font size.
_MIN_WORD_GAP, _MIN_SPACE, _MAX_JUSTIFIED_GAP, _MAX_OVERLAP = 0.15, 0.03, 2.0, 0.6
_SAME_LINE, _MIN_RAISE, _MAX_RAISED_SIZE, _OVERPRINT = 0.55, 0.2, 0.9, 0.1
_COLUMN_SPACES, _MIN_JUSTIFIED_GAPS, _MAX_COLUMN = 4, 4, 1_000
_CELLS_PER_CHARACTER = 1.25
"""A finer grid leaves room for a run of narrow letters, so that the next column still lines up."""


logging.getLogger("pdfminer").setLevel(logging.ERROR)  # It warns of harmless faults, which would fill a terminal.


@dataclass(slots=True)
class Glyph:
    """A character, placed as if the page were turned so that it reads from left to right."""

    text: str
    left: float
    right: float
    baseline: float
    size: float
    space: float
    """The width of a space in its font."""
    turn: int = 0
    """Quarter turns anticlockwise, or `ANGLED`."""
    is_invisible: bool = False


@dataclass(slots=True)
class Drawing:
    glyphs: list[Glyph] = field(default_factory=list)
    lines: list[tuple[Point, Point]] = field(default_factory=list)
    boxes: list[Point] = field(default_factory=list)
    """The centre of each outline that has the size and shape of a tick box."""
    pictures: list[int] = field(default_factory=list)
    """The number of pixels in each."""
    shapes: int = 0
    has_unreadable_text: bool = False


def read_drawings(data: bytes) -> Iterator[Drawing]:
    """Yield each page in its own coordinates, which its annotations use too."""
    fonts = _Fonts()
    for page in PDFPage.create_pages(PDFDocument(PDFParser(io.BytesIO(data)))):
        device = _Device(fonts)
        _Interpreter(fonts, device).render_contents(page.resources, page.contents)
        yield device.drawing


class _Typeface:
    def __init__(self, font: PDFFont, spec: Mapping[str, object]) -> None:
        self.font, self.name = font, literal_name(resolve1(spec.get("BaseFont", "")))
        self._characters: dict[int, tuple[str, float]] = {}
        encoding = resolve1(spec.get("Encoding", self.name))
        if isinstance(encoding, dict):
            encoding = encoding.get("BaseEncoding", self.name)
        self._corrections = {} if "ToUnicode" in spec else PDF_ENCODINGS.get(literal_name(encoding), {})
        # A Type 3 font chooses its own units, so only its widths show how large it is.
        widths = [width * font.hscale for width in font.widths.values() if isinstance(width, int | float) and width > 0]
        self.scale = median(widths) * 2 if isinstance(font, PDFType3Font) and widths else 1.0
        # A font that holds only the characters in use can have its space at any code.
        characters = (self.look_up(code) for code in (_SPACE, *font.widths) if isinstance(code, int))
        space = next((width for text, width in characters if text == " "), 0)
        self.space = min(max(space / self.scale, 0.25), 0.6)

    def look_up(self, code: int) -> tuple[str, float]:
        """Return a character code's text, and its width at size 1."""
        if code not in self._characters:
            try:
                text = self._corrections.get(code) or self.font.to_unichr(code)
            except PDFUnicodeNotDefined:
                text = "\ufffd"
            self._characters[code] = read_symbols(text, self.name), self.font.char_width(code)
        return self._characters[code]


class _Fonts(PDFResourceManager):
    """Keeps a typeface for each font that can be read. One that can't loses only its own text."""

    def __init__(self) -> None:
        super().__init__()
        self.typefaces: dict[PDFFont | None, _Typeface] = {}

    def get_font(self, objid: object, spec: Mapping[str, object]) -> PDFFont:
        try:
            font = super().get_font(objid, spec)
            # pdfminer asks with an empty `spec` for a font that the page does not define.
            if spec and font not in self.typefaces:
                self.typefaces[font] = _Typeface(font, spec)
        except AssertionError, AttributeError, LookupError, TypeError, ValueError:
            return super().get_font(None, {})
        return font


class _Interpreter(PDFPageInterpreter):
    """Corrects the instructions for which pdfminer would misplace text, or drop it silently."""

    device: _Device

    def do_TJ(self, seq: Any) -> None:  # noqa: N802  pdfminer names a method after its instruction
        if self.textstate.font in self.device.typefaces and isinstance(seq, list):
            super().do_TJ(seq)
        else:
            self.device.drawing.has_unreadable_text = True

    def do__w(self, aw: Any, ac: Any, s: Any) -> None:
        self.do_T_a()  # The instruction `"` starts a new line.
        super().do__w(aw, ac, s)

    def do_Do(self, xobjid_arg: Any) -> None:  # noqa: N802
        super().do_Do(xobjid_arg)
        self.device.set_ctm(self.ctm)  # Otherwise a form's matrix applies to the rest of the page.


class _Device(PDFDevice):
    def __init__(self, fonts: _Fonts) -> None:
        super().__init__(fonts)
        self.typefaces, self.drawing = fonts.typefaces, Drawing()

    def render_string(self, textstate: PDFTextState, seq: Any, *_colours: Any) -> None:
        """Place each character. pdfminer's own method loses the letter spacing after a string, and is slower."""
        if not textstate.fontsize:
            return
        typeface, is_invisible = self.typefaces[textstate.font], textstate.render in _INVISIBLE_MODES
        width, (start, _) = textstate.fontsize * textstate.scaling / 100, textstate.linematrix
        matrix = mult_matrix(textstate.matrix, self.ctm or MATRIX_IDENTITY)
        a, b, c, d, x, y = mult_matrix((width, 0, 0, textstate.fontsize, start, textstate.rise), matrix)
        quarters = math.atan2(b, a) / (math.pi / 2)
        turn = round(quarters) % 4 if abs(quarters - round(quarters)) < _MAX_SKEW else ANGLED
        (x, y), (across, up) = turn_point((x, y), turn), turn_point((a, b), turn)
        size = abs(a * d - b * c) / (math.hypot(a, b) or 1) * typeface.scale
        letter = textstate.charspace / textstate.fontsize
        word = 0 if typeface.font.is_multibyte() else textstate.wordspace / textstate.fontsize
        position, space = 0.0, typeface.space * size
        for item in seq:
            if not isinstance(item, bytes):
                position -= item / 1000 if isinstance(item, int | float) else 0
                continue
            codes = list(typeface.font.decode(item))
            is_spaced_out = letter < 1 and (len(codes) >= _MIN_SPACED_OUT or is_invisible)
            overhang = letter if letter <= _MAX_LETTER_SPACING or is_spaced_out else 0
            for code in codes:
                text, advance = typeface.look_up(code)
                left, right = x + position * across, x + (position + advance + overhang) * across
                if size:
                    glyph = Glyph(text, left, right, y + position * up, size, space, turn, is_invisible)
                    self.drawing.glyphs.append(glyph)
                position += advance + letter + (word if code == _SPACE else 0)
        textstate.linematrix = (start + position * width, 0)

    def render_image(self, _name: str, stream: PDFStream) -> None:
        self.drawing.pictures.append(int_value(stream.get("Width", 0)) * int_value(stream.get("Height", 0)))

    def paint_path(self, _state: Any, stroke: bool, _fill: bool, _evenodd: bool, path: Any) -> None:  # noqa: FBT001
        shapes: list[list[Point]] = []
        for operator, *operands in path:
            if operator == "m":
                shapes.append([])
            if shapes and operands:
                shapes[-1].append(apply_matrix_pt(self.ctm or MATRIX_IDENTITY, (operands[-2], operands[-1])))
        for points in shapes:
            self._add_shape(points, is_outline=stroke)

    def _add_shape(self, points: list[Point], *, is_outline: bool) -> None:
        """A line may be drawn as a stroke or as a thin rectangle."""
        self.drawing.shapes += 1
        left, bottom, right, top = get_bound(points)
        x, y, (short, long) = (left + right) / 2, (bottom + top) / 2, sorted((right - left, top - bottom))
        if short <= _MAX_LINE_THICKNESS:
            if long > short * 2:
                is_level = right - left > top - bottom
                self.drawing.lines.append(((left, y), (right, y)) if is_level else ((x, bottom), (x, top)))
        elif is_outline and len(points) >= _CORNERS and max(_MIN_BOX_SIDE, long - 1) <= short <= _MAX_BOX_SIDE:
            self.drawing.boxes.append((x, y))


def get_entry(parent: Any, *keys: str) -> Any:
    """Follow keys through dictionaries and references, or return None."""
    for key in keys:
        parent = parent[key] if isinstance(parent, dict) and key in parent else None
    return parent


def turn_point(point: Point, turn: int) -> Point:
    """Return where a point is when the page is turned to make text with this `turn` level."""
    x, y = point
    return ((x, y), (y, -x), (-x, -y), (-y, x), (x, y))[turn]


def apply_marks(drawing: Drawing, annotations: list[Any], turn: int) -> set[str]:
    """Blank the glyphs that are crossed out, add a form's answers, and return the codes of the caveats."""
    rows: dict[int, list[Glyph]] = defaultdict(list)
    for glyph in drawing.glyphs:
        if glyph.turn == turn:
            rows[round(glyph.baseline)].append(glyph)
    codes = _add_annotations(drawing, annotations, turn)
    reach = min(_MAX_SIZE, round(max((glyph.size for row in rows.values() for glyph in row), default=0)))

    def list_below(height: float) -> Iterator[Glyph]:
        return (glyph for row in range(round(height) - reach, round(height) + 1) for glyph in rows.get(row, ()))

    for start, end in drawing.lines:
        (left, height), (right, other) = sorted((turn_point(start, turn), turn_point(end, turn)))
        if height == other:
            codes |= _strike(list_below(height), left, right, height)
    if any(has_words(glyph.text) for box in drawing.boxes for glyph in list_below(turn_point(box, turn)[1])):
        codes.add("drawn-boxes")
    return codes


def _add_annotations(drawing: Drawing, annotations: list[Any], turn: int) -> set[str]:
    codes = set()
    for annotation in annotations:
        kind = get_entry(annotation, "/Subtype")
        if kind == "/StrikeOut":
            drawing.lines += _list_strikes(annotation, turn)
        elif kind == "/Widget" and (answer := _read_field(annotation, turn)):
            drawing.glyphs.append(answer)
            codes.add("fields")
        if kind in _COMMENTS or kind == "/StrikeOut":
            codes.add("comments")
    return codes


def _strike(glyphs: Iterator[Glyph], left: float, right: float, height: float) -> set[str]:
    crossed = [
        glyph
        for glyph in glyphs
        if left <= (glyph.left + glyph.right) / 2 <= right
        and _LOWEST_STRIKE <= (height - glyph.baseline) / glyph.size <= _HIGHEST_STRIKE
    ]
    text = "".join(glyph.text for glyph in crossed)
    if not text.strip():
        return set()
    overshoot = max(min(glyph.left for glyph in crossed) - left, right - max(glyph.right for glyph in crossed))
    if overshoot > _MAX_OVERSHOOT * crossed[0].size:
        return {"maybe-struck"} if has_words(text) else set()
    for glyph in crossed:
        # A blank glyph keeps its place, so that the gap is not taken for a column. Spaces at the ends still part words.
        if not (glyph.text.isspace() and glyph is crossed[-1]):
            glyph.text = ""
    return {"struck-pages"}


def _list_strikes(annotation: Any, turn: int) -> Iterator[tuple[Point, Point]]:
    """A reviewer's strike-out gives four corners for each line of text that it covers."""
    numbers = _get_numbers(annotation, "/QuadPoints")
    areas = [numbers[start : start + 8] for start in range(0, len(numbers) - 7, 8)]
    for area in areas or filter(None, [_get_numbers(annotation, "/Rect")]):
        left, bottom, right, top = _find_bounds(area, turn)
        middle = (bottom + top) / 2
        yield turn_point((left, middle), -turn % 4), turn_point((right, middle), -turn % 4)


def _read_field(widget: Any, turn: int) -> Glyph | None:
    kind, value, area = _inherit(widget, "/FT"), _inherit(widget, "/V"), _get_numbers(widget, "/Rect")
    if not area or (get_entry(widget, "/F") or 0) & _HIDDEN or (_inherit(widget, "/Ff") or 0) & _PUSH_BUTTON:
        return None
    if kind == "/Btn":
        text = EMPTY_BOX if (get_entry(widget, "/AS") or value or "/Off") == "/Off" else CROSSED_BOX
    else:
        labels = {each[0]: each[-1] for each in _inherit(widget, "/Opt") or () if isinstance(each, list) and each}
        answers = value if isinstance(value, list) else [value]
        text = squeeze(", ".join(str(labels.get(each, each)) for each in answers if isinstance(each, str)))
    left, bottom, right, top = _find_bounds(area, turn)
    baseline = max((bottom + top) / 2, top - _FIELD_SIZE) - _FIELD_SIZE / 3
    return Glyph(text, left, right, baseline, _FIELD_SIZE, _FIELD_SIZE / 4, turn) if text else None


def _inherit(field: Any, key: str) -> Any:
    for _ in range(_MAX_FIELD_DEPTH):
        if (value := get_entry(field, key)) is not None:
            return value
        field = get_entry(field, "/Parent")
    return None


def _get_numbers(annotation: Any, key: str) -> list[float]:
    values = get_entry(annotation, key)
    numbers = [float(each) for each in values if isinstance(each, (int, float))] if isinstance(values, list) else []
    return numbers if len(numbers) > 1 else []


def _find_bounds(numbers: list[float], turn: int) -> tuple[float, float, float, float]:
    xs, ys = zip(*(turn_point(point, turn) for point in zip(numbers[::2], numbers[1::2], strict=False)), strict=True)
    return min(xs), min(ys), max(xs), max(ys)


@dataclass(slots=True)
class _Word:
    text: str
    left: float
    right: float
    first: Glyph


def lay_out(glyphs: list[Glyph]) -> str:
    """Return the text as it is placed on the page."""
    lines: list[list[_Word]] = []
    above = None
    for run in sorted(_find_runs(glyphs), key=lambda run: -_find_largest(run).baseline):
        glyph = _find_largest(run)
        if above is None or above.baseline - glyph.baseline > _SAME_LINE * max(above.size, glyph.size):
            lines.append([])
            above = glyph
        above = glyph if glyph.size > above.size else above
        lines[-1] += run
    words = [word for line in lines for word in line if word.text]
    if not words:
        return ""
    margin = min(word.left for line in lines for word in line)
    cell = median((word.right - word.left) / len(word.text) for word in words) / _CELLS_PER_CHARACTER
    texts, above = [], None
    for line in lines:
        glyph = _find_largest(line)
        if above and above.baseline - glyph.baseline >= glyph.size * 2:
            texts.append("")
        if text := _write_line(sorted(line, key=lambda word: word.left), margin, max(cell, 0.1)):
            texts.append(text)
        above = glyph
    return "\n".join(texts)


def list_in_order(glyphs: list[Glyph]) -> str:
    """Return the text in the order in which it is drawn, which is usually one column after another."""
    lines = (" ".join(word.text for word in run if word.text) for run in _find_runs(glyphs))
    return "\n".join(filter(None, lines))


def _find_runs(glyphs: list[Glyph]) -> list[list[_Word]]:
    """Group glyphs into words, and words that are drawn one after another along a line into runs."""
    runs: list[list[_Word]] = []
    last, is_spaced = None, False
    for glyph in glyphs:
        if glyph.text.isspace():
            is_spaced = True
            continue
        size = max(last.size, glyph.size) if last else 0
        gap = (glyph.left - last.right) / size if last else 0
        if last is None or abs(glyph.baseline - last.baseline) > _SAME_LINE * size or gap < -_MAX_OVERLAP:
            runs.append([_Word(glyph.text, glyph.left, glyph.right, glyph)])
        elif glyph.text == last.text and abs(glyph.left - last.left) < min(_OVERPRINT * size, last.right - last.left):
            continue
        elif gap > _MIN_WORD_GAP or (is_spaced and abs(gap) > _MIN_SPACE):
            runs[-1].append(_Word(glyph.text, glyph.left, glyph.right, glyph))
        else:
            _extend(runs[-1][-1], glyph.text, glyph.right, glyph)
        last, is_spaced = glyph, False
    return runs


def _extend(word: _Word, text: str, right: float, glyph: Glyph) -> None:
    first = word.first
    is_raised = glyph.baseline - first.baseline > _MIN_RAISE * first.size and glyph.size < _MAX_RAISED_SIZE * first.size
    word.text += raise_digits(text) if is_raised else text
    word.right = max(word.right, right)


def _find_largest(words: list[_Word]) -> Glyph:
    return max((word.first for word in words), key=lambda glyph: glyph.size)


def _join_parts(parts: list[_Word]) -> list[_Word]:
    """Join a word whose parts were drawn separately, and drop one that was drawn again to look bold."""
    words = parts[:1]
    for part in parts[1:]:
        last, size = words[-1], part.first.size
        if part.text == last.text and part.left - last.left < _OVERPRINT * size:
            continue
        if abs(part.left - last.right) <= _MIN_SPACE * size:
            _extend(last, part.text, part.right, part.first)
        else:
            words.append(part)
    return words


def _write_line(parts: list[_Word], margin: float, cell: float) -> str:
    words = _join_parts(parts)
    gaps = [word.left - before.right for before, word in pairwise(words)]
    # Justified text stretches every gap alike. Only a gap wider than the usual one is a tab or a column.
    usual = median(gaps) * 1.2 if len(gaps) >= _MIN_JUSTIFIED_GAPS else 0
    text = " " * min(int((words[0].left - margin) / cell), _MAX_COLUMN)
    for word, gap in zip(words, [0, *gaps], strict=True):
        if word.text and text.strip():
            is_usual = gap <= min(usual, _MAX_JUSTIFIED_GAP * word.first.size)
            spaces = 1 if is_usual else max(1, round(gap / word.first.space))
            if spaces >= _COLUMN_SPACES:
                spaces = max(_COLUMN_SPACES, min(int((word.left - margin) / cell), _MAX_COLUMN) - len(text))
            text += " " * spaces
        text += word.text
    return text.rstrip()
