"""Read a Word file into paragraphs, with its automatic numbers, as it would look with tracked changes accepted.

python-docx drops automatic numbers and tracked insertions, and docx2python keeps crossed-out text, so neither is used.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from xml.etree.ElementTree import Element, SubElement, fromstring

from bot.imports.xlsx import Package
from bot.terms.interview.documents.lines import join_lines, make_margins_caveat, read_table
from bot.terms.interview.documents.paragraphs import (
    BOXES,
    BULLET,
    CROSSED_BOX,
    EMPTY_BOX,
    MAX_CHARACTERS,
    TICKS,
    Paragraph,
    UnreadableDocumentError,
    clean_characters,
    has_words,
    raise_digits,
    read_symbols,
    squeeze,
)
from bot.terms.interview.state import Caveat

_MAX_INHERITANCE, _BODY_LEVEL = 20, 9

_LEVELS, _MAX_PATTERN_LENGTH, _MAX_SPELLED = 9, 200, 400
_ROMAN = ((100, "c"), (90, "xc"), (50, "l"), (40, "xl"), (10, "x"), (9, "ix"), (5, "v"), (4, "iv"), (1, "i"))

_USUAL_MAIN_PART = "word/document.xml"

_REMOVED = {"del", "moveFrom"}
MAX_DEPTH = 256
"""Levels of XML elements. The time to read a part grows with the square of its depth."""
_SKIPPED = {*_REMOVED, "pPr", "rPr", "sdtPr", "Fallback", "rt"}
"""`Fallback` repeats a text box for older programs."""
_CHARACTERS = {"tab": "\t", "ptab": "\t", "br": "\n", "cr": "\n", "noBreakHyphen": "-"}
_CAVEAT_TAGS = {
    "tracked": {*_REMOVED, "ins", "moveTo", "cellDel", "numberingChange"},
    "comments": {"commentReference"},
    "pictures": {"blip", "imagedata", "OLEObject", "altChunk", "relIds", "chart", "subDoc"},
    "symbols": {"oMath"},
}
_SYMBOLS = {"F0B3": "≥", "F0A3": "≤", "F025": "%", "F02B": "+", "F02D": "-", "F03C": "<", "F03E": ">"}


def get_value(element: Element | None, path: str) -> str | None:
    """Return the `val` of a descendant, "" if it has none, or None if there is no such descendant."""
    child = None if element is None else element.find(path)
    return None if child is None else child.get("val", "")


def get_number(element: Element | None, path: str, default: int) -> int:
    value = get_value(element, path) or ""
    return int(value) if re.fullmatch(r"[0-9]{1,6}", value) else default


def get_font(element: Element | None) -> str:
    """Return the font that a run or a list's level names for itself."""
    fonts = None if element is None else element.find("rPr/rFonts")
    return "" if fonts is None else fonts.get("ascii", "")


class Styles:
    def __init__(self, root: Element) -> None:
        self._styles = {style.get("styleId", ""): style for style in root.iter("style")}
        self._chains: dict[str | None, list[Element]] = {}

    def get_chain(self, style_id: str | None) -> list[Element]:
        """Return a style and those that it is based on, nearest first."""
        if style_id not in self._chains:
            chain: list[Element] = []
            parent = style_id
            while parent in self._styles and len(chain) < _MAX_INHERITANCE:
                chain.append(self._styles[parent])
                parent = get_value(chain[-1], "basedOn")
            self._chains[style_id] = chain
        return self._chains[style_id]

    def get_paragraph_chain(self, paragraph: Element) -> list[Element]:
        return self.get_chain(get_value(paragraph, "pPr/pStyle"))

    def get_name(self, paragraph: Element) -> str:
        chain = self.get_paragraph_chain(paragraph)
        return ((get_value(chain[0], "name") if chain else get_value(paragraph, "pPr/pStyle")) or "").lower()

    def get_heading_level(self, paragraph: Element) -> int:
        for source in (paragraph, *self.get_paragraph_chain(paragraph)):
            if source.find("pPr/outlineLvl") is not None:
                level = get_number(source, "pPr/outlineLvl", _BODY_LEVEL)
                return level + 1 if level < _BODY_LEVEL else 0
        named = re.fullmatch(r"heading ?([1-9])|title", self.get_name(paragraph))
        return int(named[1] or 1) if named else 0

    def get_switches(self, run: Element, paragraph_chain: list[Element]) -> set[str]:
        """Return the run properties that are on, such as `b`, `vanish` and `superscript`."""
        values: dict[str, str] = {}
        for source in (run, *self.get_chain(get_value(run, "rPr/rStyle")), *paragraph_chain):
            for switch in source.findall("rPr/*"):
                values.setdefault(switch.tag, switch.get("val", ""))
        if values.get("vertAlign") == "superscript":
            values["superscript"] = ""
        return {name for name, value in values.items() if value not in {"0", "false", "off", "none"}}


class Numbering:
    """The counters of every list. Pass it each paragraph once, in order."""

    def __init__(self, root: Element, styles: Styles) -> None:
        self._styles = styles
        self._definitions = {each.get("abstractNumId"): each for each in root.findall("abstractNum")}
        self._lists = {each.get("numId"): each for each in root.findall("num")}
        self._counters: dict[Element, dict[int, int]] = {}
        """Lists that share a definition continue each other's numbers, unless one overrides the start."""
        self._started: set[tuple[Element, int]] = set()

    def count(self, paragraph: Element) -> tuple[str, int]:
        """Return the paragraph's marker, which may be empty, and its level in its list."""
        sources = (paragraph, *self._styles.get_paragraph_chain(paragraph))
        list_id = next((value for each in sources if (value := get_value(each, "pPr/numPr/numId"))), "0")
        instance = self._lists.get(list_id)
        definition = self._find_definition(instance)
        if instance is None or definition is None:
            return "", 0
        levels = {each.get("ilvl"): each for each in (*definition.findall("lvl"), *instance.findall("lvlOverride/lvl"))}
        formats = [levels.get(str(depth)) for depth in range(_LEVELS)]
        depth = _find_depth(sources, formats)
        counters = self._counters.setdefault(definition, {})
        for level in range(depth + 1):
            restart = get_number(instance, f"lvlOverride[@ilvl='{level}']/startOverride", -1)
            start = restart if restart >= 0 else get_number(formats[level], "start", 0)
            if level not in counters or (level == depth and restart >= 0 and (instance, level) not in self._started):
                counters[level] = start
            elif level == depth:
                counters[level] += 1
        self._started.add((instance, depth))
        for level in range(depth + 1, _LEVELS):
            if depth < get_number(formats[level], "lvlRestart", level):
                counters.pop(level, None)
        return _format_marker(formats, depth, counters), depth

    def _find_definition(self, instance: Element | None) -> Element | None:
        definition = self._definitions.get(get_value(instance, "abstractNumId"))
        if linked := self._styles.get_chain(get_value(definition, "numStyleLink")):
            instance = self._lists.get(get_value(linked[0], "pPr/numPr/numId"))
            return self._definitions.get(get_value(instance, "abstractNumId"))
        return definition


def _find_depth(sources: tuple[Element, ...], formats: list[Element | None]) -> int:
    """The level is given by the paragraph or a style, or else the list names the style that belongs to each level."""
    linked = {get_value(each, "pStyle") or "": depth for depth, each in enumerate(formats)}
    for source in sources:
        if (style_id := source.get("styleId")) and style_id in linked:
            return linked[style_id]
        if source.find("pPr/numPr/ilvl") is not None:
            return min(get_number(source, "pPr/numPr/ilvl", 0), _LEVELS - 1)
    return 0


def _format_marker(formats: list[Element | None], depth: int, counters: dict[int, int]) -> str:
    if get_value(formats[depth], "numFmt") == "bullet":
        symbol = read_symbols(get_value(formats[depth], "lvlText") or "", get_font(formats[depth]))
        return symbol if symbol in {*BOXES, *TICKS} else BULLET
    is_legal = get_value(formats[depth], "isLgl") in {"", "1", "true", "on"}

    def spell(place: re.Match[str]) -> str:
        level = int(place[1]) - 1
        style = get_value(formats[level], "numFmt") or "decimal"
        return _spell(counters.get(level, 1), "decimal" if is_legal and style != "decimalZero" else style)

    pattern = (get_value(formats[depth], "lvlText") or "")[:_MAX_PATTERN_LENGTH]
    marker = clean_characters(re.sub(r"%([1-9])", spell, pattern)).strip()
    return marker if has_words(marker) or not marker else BULLET


def _spell(number: int, style: str) -> str:
    if style in {"none", "bullet"}:
        return ""
    if not 0 < number < _MAX_SPELLED or not style.endswith(("Letter", "Roman")):
        return f"{number:02}" if style == "decimalZero" else str(number)
    text = ""
    if style.endswith("Letter"):
        repeats, letter = divmod(number - 1, 26)
        text = chr(ord("a") + letter) * (repeats + 1)
    else:
        for value, letters in _ROMAN:
            repeats, number = divmod(number, value)
            text += letters * repeats
    return text.upper() if style.startswith("upper") else text


class WordPackage:
    """Elements and attributes lose their namespaces, which differ between ordinary and "strict" files."""

    def __init__(self, data: bytes) -> None:
        self._package = Package(data)
        main = next(iter(self._find_paths("", "officeDocument")), _USUAL_MAIN_PART)
        if main not in self._package:
            raise UnreadableDocumentError(
                "damaged" if main.startswith("word/") and "_rels/.rels" in self._package else "type"
            )
        if not main.startswith("word/"):
            raise UnreadableDocumentError("type")
        self.document = self._parse(main)
        self._related = list(self._package.relationships(main).values())

    def read_parts(self, *kinds: str) -> Element:
        """Return the contents of every part of these kinds, such as `styles` or `header`, under one element."""
        root = Element("parts")
        for path in dict.fromkeys(path for kind, path in self._related if kind.rpartition("/")[2] in kinds):
            if path in self._package:
                root.extend(self._parse(path))
        return root

    def _find_paths(self, source: str, kind: str) -> list[str]:
        return [path for name, path in self._package.relationships(source).values() if name.endswith(f"/{kind}")]

    def _parse(self, path: str) -> Element:
        root = fromstring(self._package.read(path))  # noqa: S314 - `Package.read` refuses entity declarations
        _check_depth(root)
        for element in root.iter():
            element.tag = element.tag.rpartition("}")[2]
            if element.attrib:
                element.attrib = {name.rpartition("}")[2]: value for name, value in element.attrib.items()}
        return root


def _check_depth(root: Element) -> None:
    level = [root]
    for _ in range(MAX_DEPTH):
        level = [child for parent in level for child in parent]
    if level:
        raise UnreadableDocumentError("complex")


def read_word(data: bytes) -> tuple[list[Paragraph], list[Caveat]]:
    package = WordPackage(data)
    reader = _Reader(package)
    paragraphs = join_lines(reader.read_blocks(package.document))
    tags = {element.tag for element in package.document.iter()}
    codes = [code for code, names in _CAVEAT_TAGS.items() if tags & names] + sorted(reader.caveats)
    if "pictures" in codes and not any(has_words(paragraph.text) for paragraph in paragraphs):
        raise UnreadableDocumentError("scan")
    margins = [squeeze(each.text) for each in reader.read_blocks(package.read_parts("header", "footer"))]
    return paragraphs, [*(Caveat(code=code) for code in codes), *make_margins_caveat(margins)]


@dataclass
class _Content:
    """What the runs of one paragraph hold."""

    runs: list[tuple[str, bool]] = field(default_factory=list)
    """Each text, and whether it is bold or underlined."""
    notes: list[str] = field(default_factory=list)
    boxes: list[Element] = field(default_factory=list)


class _Reader:
    def __init__(self, package: WordPackage) -> None:
        self.caveats: set[str] = set()
        self._styles = Styles(package.read_parts("styles"))
        self._numbering = Numbering(package.read_parts("numbering"), self._styles)
        self._notes = {(note.tag, note.get("id")): note for note in package.read_parts("footnotes", "endnotes")}
        self._fields: list[bool] = []
        """For each open field, whether its instruction has ended and its visible result begun."""
        self._length = 0

    def read_blocks(self, parent: Element) -> list[Paragraph]:
        paragraphs: list[Paragraph] = []
        content = _Content()
        for block in _find(parent, "p", "tbl"):
            if block.tag == "tbl":
                paragraphs += self._finish(Element("p"), content) + self._read_table(block)
            else:
                self._read_runs(block, content)
                if self._is_mark_removed(block, content):
                    continue  # What is left of the paragraph joins the next.
                paragraphs += self._finish(block, content)
            content = _Content()
        return paragraphs + self._finish(Element("p"), content)

    def _is_mark_removed(self, paragraph: Element, content: _Content) -> bool:
        properties = paragraph.find("pPr")
        chain = self._styles.get_paragraph_chain(paragraph)
        switches = self._styles.get_switches(Element("pPr") if properties is None else properties, chain)
        return bool(switches & _REMOVED) or ("vanish" in switches and not content.runs)

    def _read_table(self, table: Element) -> list[Paragraph]:
        rows = (row for row in _find(table, "tr") if row.find("trPr/del") is None)
        cells = ([cell for cell in _find(row, "tc") if cell.find("tcPr/cellDel") is None] for row in rows)
        return read_table([[join_lines(self.read_blocks(cell)) for cell in row] for row in cells])

    def _read_runs(self, paragraph: Element, content: _Content) -> None:
        chain = self._styles.get_paragraph_chain(paragraph)
        for run in _find_runs(paragraph):
            text, switches = self._read_text(run), self._styles.get_switches(run, chain)
            if switches & _REMOVED:
                continue
            if switches & {"vanish", "strike", "dstrike"}:
                if text.strip():
                    self.caveats.add("hidden" if "vanish" in switches else "struck")
                continue
            if text:
                text = raise_digits(text) if "superscript" in switches else text
                if BULLET in text and run.find("sym") is not None and any(each.strip() for each, _ in content.runs):
                    self.caveats.add("symbols")
                content.runs.append((text, bool(switches & {"b", "u"})))
            for child in _find(run, "txbxContent", "footnoteReference", "endnoteReference"):
                if child.tag == "txbxContent":
                    content.boxes.append(child)
                elif (
                    note := self._notes.pop((child.tag.removesuffix("Reference"), child.get("id")), None)
                ) is not None:
                    content.notes += [each.text for each in self.read_blocks(note)]
                    self.caveats.add("notes")

    def _read_text(self, run: Element) -> str:
        parts = []
        for child in run:
            if child.tag == "fldChar":
                kind = child.get("fldCharType")
                self._fields[len(self._fields) - (kind != "begin") :] = [] if kind == "end" else [kind == "separate"]
                parts.append(_read_form_field(child))
            elif child.tag == "t" and all(self._fields):
                parts.append(read_symbols(re.sub(r"[\r\n]", " ", child.text or ""), get_font(run)))
            elif child.tag == "sym":
                parts.append(_read_symbol(child))
            else:
                parts.append(_CHARACTERS.get(child.tag, ""))
        self._length += sum(map(len, parts))
        if self._length > MAX_CHARACTERS * 2:
            raise UnreadableDocumentError("characters")
        return "".join(parts)

    def _finish(self, element: Element, content: _Content) -> list[Paragraph]:
        """Return a paragraph for each line that a manual line break makes, and then those of any text boxes."""
        self._fields.clear()  # A field that is never closed must not hide the rest of the document.
        marker, depth = self._numbering.count(element)
        lines = _split_lines(content.runs)
        if lines and marker in {*BOXES, *TICKS}:
            marker, lines[0] = BULLET, replace(lines[0], text=f"{marker} {lines[0].text}")
        if (
            lines
            and re.fullmatch(r"(?:toc|contents) ?\d", self._styles.get_name(element))
            and lines[-1].text[-1].isdigit()
        ):
            self.caveats.add("contents")
            return []
        if lines:
            heading_level = self._styles.get_heading_level(element)
            lines[0] = replace(lines[0], marker=marker, indent=depth, heading_level=heading_level, follows_gap=True)
            lines[-1] = replace(lines[-1], notes=tuple(content.notes))
        else:
            lines = [Paragraph(note) for note in content.notes] or (
                [Paragraph("", marker)] if has_words(marker) else []
            )
        return lines + [paragraph for box in content.boxes for paragraph in self.read_blocks(box)]


def _find(parent: Element, *tags: str) -> Iterator[Element]:
    """Yield the outermost descendants with these tags, looking inside links, insertions and content controls."""
    for child in parent:
        if child.tag in tags:
            yield child
        elif child.tag not in _SKIPPED:
            yield from _find(child, *tags)


def _find_runs(parent: Element) -> Iterator[Element]:
    """Yield the runs, and one for the bar of each fraction, so that two thirds is not read as 23."""
    for child in _find(parent, "r", "den"):
        if child.tag == "den":
            bar = Element("r")
            SubElement(bar, "t").text = "/"
            runs = list(_find_runs(child))
            yield from [bar, *runs] if runs else []
        else:
            yield child


def _read_form_field(start: Element) -> str:
    """A tick box or drop-down list stores its answer in its settings, and not as text."""
    if (box := start.find("ffData/checkBox")) is not None:
        value = get_value(box, "checked" if box.find("checked") is not None else "default")
        return EMPTY_BOX if value in {None, "0", "false", "off"} else CROSSED_BOX
    entries = [entry.get("val", "") for entry in start.findall("ffData/ddList/listEntry")]
    chosen = get_number(start, "ffData/ddList/result", get_number(start, "ffData/ddList/default", 0))
    return entries[chosen] if chosen < len(entries) else ""


def _read_symbol(symbol: Element) -> str:
    font, code = symbol.get("font", ""), symbol.get("char", "").upper()
    if font == "Symbol":
        return _SYMBOLS.get(code, BULLET)
    text = read_symbols(chr(int(code, 16)), font) if re.fullmatch(r"[0-9A-F]{1,4}", code) else ""
    return text if text in {*BOXES, *TICKS} else BULLET


def _split_lines(runs: list[tuple[str, bool]]) -> list[Paragraph]:
    texts = "".join(text for text, _ in runs).split("\n")
    plain = "".join("\n" * text.count("\n") if is_bold else text for text, is_bold in runs).split("\n")
    return [
        Paragraph(line, is_bold=not any(map(str.isalpha, rest)), follows_gap=False)
        for text, rest in zip(texts, plain, strict=True)
        if (line := clean_characters(text).strip())
    ]
