"""Validates a committee's Word letterhead and fills its {{placeholders}}."""

import io
import re
import zipfile
import zlib
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from difflib import get_close_matches
from typing import TYPE_CHECKING, Any, Literal

lazy from bot.documents.writers.letterhead_content import open_without_history

if TYPE_CHECKING:
    from docx.document import Document

Code = Literal[
    "not-word", "macros", "too-big", "too-big-unpacked", "too-much-text", "no-place", "unknown-name", "place-inside"
]
SMALL = ("body", "title", "meeting", "status")
"""The placeholders for short text. They may appear anywhere, including headers and footers."""
SECTIONS = ("head", "short", "present", "items", "actions", "money", "next", "approval", "proof")
"""The placeholders for a paper's sections, for a committee that wants them in its own order."""
WHOLE = "paper"
PLACE = re.compile(r"\{\{\s*+((?>(?:\s*+[^{}\s]++)*))\s*+\}\}")
MAX_BYTES, MAX_UNPACKED_BYTES = 5_000_000, 50_000_000
MAX_XML_BYTES, MAX_PARTS = 2_000_000, 500
"""Text and formatting take far more time and memory than pictures. Word's own styles are under 1 MB."""
_MAX_PROBLEMS = 20
W = "{http://schemas.openxmlformats.org/wordprocessingml/2006/main}"
R = "{http://schemas.openxmlformats.org/officeDocument/2006/relationships}"


@dataclass(frozen=True, slots=True, kw_only=True)
class Problem:
    """A reason for rejecting a letterhead, as a code and its facts. The wording is in the catalogues."""

    code: Code
    facts: Mapping[str, str | int] = field(default_factory=dict)


def check_size(size: int) -> list[Problem]:
    """Return the problem with a file of `size` bytes, if it is too large to be a letterhead."""
    return [Problem(code="too-big", facts={"bytes": size, "most": MAX_BYTES})] if size > MAX_BYTES else []


def unfit(file: bytes) -> list[Problem]:
    """Return the reasons why this file cannot be used as a letterhead. An empty list means that it can."""
    if problems := check_size(len(file)):
        return problems
    try:
        with zipfile.ZipFile(io.BytesIO(file)) as packed:
            parts = packed.infolist()
    except zipfile.BadZipFile, ValueError, NotImplementedError:
        return [Problem(code="not-word")]
    if len(parts) > MAX_PARTS or any(
        part.compress_type not in {zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED} for part in parts
    ):
        return [Problem(code="not-word")]
    size, names = sum(part.file_size for part in parts), [part.filename.lower() for part in parts]
    if size > MAX_UNPACKED_BYTES:
        return [Problem(code="too-big-unpacked", facts={"bytes": size, "most": MAX_UNPACKED_BYTES})]
    xml_size = sum(part.file_size for part in parts if part.filename.lower().endswith((".xml", ".rels")))
    if xml_size > MAX_XML_BYTES:
        return [Problem(code="too-much-text", facts={"bytes": xml_size, "most": MAX_XML_BYTES})]
    if any(name.endswith(("vbaproject.bin", "vbadata.xml")) for name in names):
        return [Problem(code="macros")]
    doc = _try_open(file)
    return [Problem(code="not-word")] if doc is None else _check_placeholders(doc)


def _try_open(file: bytes) -> Document | None:
    try:
        doc = open_without_history(file)
        _ = doc.styles, doc.sections[0], doc.settings
    except (
        ValueError,
        KeyError,
        IndexError,
        AttributeError,
        SyntaxError,
        EOFError,
        RuntimeError,
        zipfile.BadZipFile,
        zlib.error,
    ):
        return None
    return doc


def _check_placeholders(doc: Document) -> list[Problem]:
    names = (*SMALL, WHOLE, *SECTIONS)
    problems: list[Problem] = []
    placed = False
    for root in roots(doc):
        for paragraph in root.iter(f"{W}p"):
            words = text(paragraph)
            for name in (raw.lower() for raw in PLACE.findall(words)):
                if len(problems) == _MAX_PROBLEMS:
                    return problems
                if name not in names:
                    near = get_close_matches(name[:100], names, n=1, cutoff=0)
                    problems.append(
                        Problem(code="unknown-name", facts={"name": name, "nearest": near[0] if near else WHOLE})
                    )
                elif name not in SMALL and place_of(paragraph) != name:
                    problems.append(Problem(code="place-inside", facts={"name": name}))
                placed |= name not in SMALL
    return problems if placed or problems else [Problem(code="no-place")]


def roots(doc: Document) -> Iterator[Any]:
    """Yield the XML root of the document's main text, then of each header and footer."""
    yield doc.element.body
    for link in list(doc.part.rels.values()):
        if not link.is_external and link.reltype.endswith(("/header", "/footer")):
            yield link.target_part.element


def texts(paragraph: Any) -> list[Any]:
    """Return a paragraph's own text elements, excluding those of any text box anchored to it."""
    return [node for node in paragraph.iter(f"{W}t") if next(node.iterancestors(f"{W}p")) is paragraph]


def text(paragraph: Any) -> str:
    return "".join(node.text or "" for node in texts(paragraph))


def place_of(paragraph: Any) -> str:
    """Return the section placeholder that is this paragraph's only content, or "" if there is none.

    A paragraph inside a table or text box never counts.
    """
    alone = PLACE.fullmatch(text(paragraph).strip())
    inside = paragraph.getparent().tag != f"{W}body"
    return "" if not alone or inside or alone[1].lower() in SMALL else alone[1].lower()


def fill(doc: Document, said: Mapping[str, str]) -> set[str]:
    """Replace the placeholders named in `said`, and return the names that were found in the main text."""
    in_main_text: set[str] = set()
    for at, root in enumerate(roots(doc)):
        for paragraph in root.iter(f"{W}p"):
            pieces = texts(paragraph)
            words = text(paragraph)
            for match in reversed(list(PLACE.finditer(words))):
                name = match[1].lower()
                if name in said:
                    _replace_range(pieces, match.start(), match.end(), said[name])
                    in_main_text |= {name} if at == 0 else set()
    return in_main_text


def _replace_range(texts: list[Any], start: int, end: int, words: str) -> None:
    """Replace a range of text that Word may have split across runs. The new text takes the first run's style."""
    at = 0
    for node in texts:
        piece = node.text or ""
        first, last = max(start - at, 0), min(end - at, len(piece))
        if first < last:
            node.text = piece[:first] + words + piece[last:]
            node.set("{http://www.w3.org/XML/1998/namespace}space", "preserve")
            words = ""
        at += len(piece)


def cut_off(doc: Document) -> None:
    """Remove external resources that Word would fetch on opening the file. Hyperlinks are kept.

    Word 2010's second style list is removed too. It would lack our styles, and Word repairs inconsistent files.
    """
    for name in [name for name, link in doc.part.rels.items() if link.reltype.endswith("/stylesWithEffects")]:
        doc.part.rels.pop(name)
    for part in list(doc.part.package.iter_parts()):
        root = getattr(part, "element", None)
        for name, link in list(part.rels.items()):
            if root is None and link.is_external:
                part.rels.pop(name)
            elif link.is_external and not link.reltype.endswith("/hyperlink"):
                _remove_references(root, name)
                part.rels.pop(name)


def _remove_references(root: Any, name: str) -> None:
    for node in list(root.iter()):
        for attribute in [key for key, value in node.attrib.items() if key.startswith(R) and value == name]:
            del node.attrib[attribute]
            if node.tag == f"{W}attachedTemplate":
                node.getparent().remove(node)
