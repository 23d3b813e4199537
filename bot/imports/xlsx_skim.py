"""Skim the cells of a sheet with regular expressions, which is several times quicker than parsing them.

The result is used only to refuse a workbook early, never to import it. The XML must be well formed. Anything that a
spreadsheet does not normally write raises `UnusualXmlError`, and the full reader then checks the limits by itself.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from functools import lru_cache

EMPTY_PART = b"<a/>"
_NAMESPACE = "http://schemas.openxmlformats.org/spreadsheetml/2006/main"
_ROOT = re.compile(r"\ufeff?(<\?xml[^>]*>)?\s*<(\w+:|)\w+([^>]*)>")
_ENCODING = re.compile(r"encoding\s*=\s*[\"'](?!utf-8)", re.IGNORECASE)
_UNUSUAL = ("<!", "<?", "xmlns=", "<rPh")
_PHONETIC = re.compile(r"<rPh\b[^<]*+(?:<t\b[^<]*+(?:</t>\s*+)?)?</rPh>")
_TEXT = re.compile(r"<t(?: [^>]*+(?<!/))?>([^<]*)")
_ENTITY = re.compile(r"&(#?\w+);")
_ENTITIES = {"lt": "<", "gt": ">", "quot": '"', "apos": "'", "amp": "&"}
"""The ampersand is last, so that what it leaves is not taken for another entity."""
_ESCAPE = re.compile(r"_x(00[0-9A-Fa-f]{2})_")
_ROW = re.compile(r"<row(?=[\s/>])([^>]*)>")
_ATTRIBUTE = re.compile(r"""([\w:]+)\s*=\s*["']([^"']*)""")
_CELL = re.compile(
    r'<c(?: r="([A-Z]++)\d++"|(?=[\s/>]))([^>]*+)>\s*+(<f\b[^<]*+(?:</f>\s*+)?)?'
    r"(?:<v>([^<]*+)|<is>(?:<t(?: [^>]*+)?>([^<]*+)</t></is>|((?>(?:[^<]++|<(?!/?is\b))*))))?"
)

SkimmedCell = tuple[str, str, str, str, str, str]
"""A cell's column letters, other attributes, formula, value, plain text and formatted text, each as XML or empty."""


class UnusualXmlError(Exception):
    """The XML is written in a way that skimming could misread."""


def decode_part(xml: bytes) -> str:
    """Return the XML inside a part's root element, without namespace prefixes or phonetic guides."""
    text = xml.decode(errors="replace")
    root = _ROOT.match(text)
    if root is None or _ENCODING.search(root[1] or ""):
        raise UnusualXmlError
    if read_attributes(root[3]).get(f"xmlns:{root[2]}".rstrip(":")) != _NAMESPACE:
        raise UnusualXmlError
    text = text[root.end() :].replace("\r\n", "\n")
    if root[2]:
        text = text.replace(f"<{root[2]}", "<").replace(f"</{root[2]}", "</")
    return _PHONETIC.sub("", text)


def skim_strings(xml: bytes) -> list[str]:
    """Return a workbook's shared strings."""
    if xml == EMPTY_PART:
        return []
    text = _check_usual(decode_part(xml))
    text = text.replace("<si/>", "<si></si>")
    # No XML can contain a null character, so it can stand for the end of each string.
    joined = "".join(_TEXT.findall(text.replace("</t></si>", "\0").replace("</si>", "<t>\0")))
    strings = _decode_entities(joined).split("\0")[:-1]
    if len(strings) != text.count("<si"):
        raise UnusualXmlError
    return list(map(decode_escapes, strings)) if "_x" in joined else strings


def skim_rows(xml: bytes) -> Iterator[tuple[dict[str, str], list[SkimmedCell]]]:
    """Yield the attributes and cells of each row of a sheet."""
    rows = decode_part(xml).partition("<sheetData>")[2].partition("</sheetData>")[0]
    pieces = _ROW.split(_check_usual(rows))
    for attributes, cells in zip(pieces[1::2], pieces[2::2], strict=True):
        yield read_attributes(attributes), _CELL.findall(cells)


def remove_rows(xml: bytes) -> bytes:
    """Return a sheet's XML without its rows, so that its merges and links can be parsed quickly."""
    start, end = xml.find(b"sheetData>"), xml.rfind(b"sheetData>")
    return xml[: start + len(b"sheetData>")] + xml[xml.rfind(b"<", 0, end) :] if start < end else xml


def read_attributes(xml: str) -> dict[str, str]:
    return dict(_ATTRIBUTE.findall(xml))


def read_inline(xml: str) -> str:
    return unescape("".join(_TEXT.findall(xml)))


def unescape(text: str) -> str:
    """Replace XML's entities, and then Excel's escapes."""
    return decode_escapes(_decode_entities(text)) if "&" in text or "_x" in text else text


def decode_escapes(text: str) -> str:
    """Replace the escapes, such as `_x000D_`, with which Excel writes control characters."""
    return _ESCAPE.sub(lambda match: chr(int(match[1], 16)), text) if "_x" in text else text


def _decode_entities(text: str) -> str:
    if "&#" in text:
        return _ENTITY.sub(lambda match: _decode_entity(match[1]), text)
    for name, character in _ENTITIES.items():
        text = text.replace(f"&{name};", character)
    return text


@lru_cache(maxsize=1024)
def _decode_entity(name: str) -> str:
    return _ENTITIES.get(name) or chr(int(f"0{name[1:]}", 16) if name.startswith("#x") else int(name[1:]))


def _check_usual(xml: str) -> str:
    if any(mark in xml for mark in _UNUSUAL):
        raise UnusualXmlError
    return xml
