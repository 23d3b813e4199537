"""Collect where each character and line of a PDF page is, as pdfminer follows its drawing instructions."""

from __future__ import annotations

import io
import logging
import math
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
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

from bot.interview.documents.symbols import PDF_ENCODINGS, read_symbols

Point = tuple[float, float]
ANGLED = 4
"""The `turn` of text that is neither level nor at a right angle."""
_MAX_SKEW = 0.1
_MAX_LINE_THICKNESS, _MIN_BOX_SIDE, _MAX_BOX_SIDE, _CORNERS = 2.0, 6.0, 18.0, 4
_MAX_LETTER_SPACING, _MIN_SPACED_OUT = 0.2, 4
"""Some programs part two words with a letter spacing above this share of the font size. More letters are one word."""
_INVISIBLE_MODES = {3, 7}
_SPACE = ord(" ")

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
        except (AssertionError, AttributeError, LookupError, TypeError, ValueError):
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
