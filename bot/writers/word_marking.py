"""Put a marking, such as "Confidential", at the top of the pages of a Word document."""

from __future__ import annotations

from copy import deepcopy
from typing import TYPE_CHECKING

from docx.oxml.ns import qn
from docx.oxml.parser import parse_xml

from bot.papers import Heading
from bot.writers.word_base import SPACES
from bot.writers.word_parts import words

if TYPE_CHECKING:
    from collections.abc import Iterable

    from docx.document import Document
    from docx.section import Section

    from bot.papers import Part
    from bot.writers.word_parts import Parts


def is_marked(part: Part) -> bool:
    """Return whether the part is a heading that starts a run of marked pages."""
    return isinstance(part, Heading) and bool(part.marking)


def mark_pages(doc: Document, marking: str, writer: Parts) -> None:
    """Add the marking to every header in use, below whatever a letterhead already has there."""
    if marking:
        _mark_headers(doc, doc.sections, marking, writer)


def append_marked(doc: Document, parts: tuple[Part, ...], writer: Parts) -> None:
    """Append parts that begin with a marked heading. Each such heading starts a section with a header of its own.

    They go at the very end, so that a letterhead can neither leave them out nor put them on unmarked pages.
    """
    starts = [(at, part.marking) for at, part in enumerate(parts) if isinstance(part, Heading) and part.marking]
    for index, (start, marking) in enumerate(starts):
        end = starts[index + 1][0] if index + 1 < len(starts) else len(parts)
        _start_section(doc)
        for element in list(parse_xml(f"<w:body {SPACES}>{writer.written(parts[start:end])}</w:body>")):
            doc.element.body[-1].addprevious(element)
        _mark_headers(doc, [doc.sections[-1]], marking, writer)


def _start_section(doc: Document) -> None:
    """End the last section here. The new one starts on a new page, keeps the footer and has empty headers."""
    last = doc.element.body[-1]
    ending = parse_xml(f"<w:p {SPACES}><w:pPr/></w:p>")
    ending[0].append(deepcopy(last))
    last.addprevious(ending)
    for element in [child for child in last if child.tag in map(qn, ("w:headerReference", "w:titlePg", "w:type"))]:
        last.remove(element)
    section = doc.sections[-1]
    section.header.is_linked_to_previous = False
    if doc.settings.odd_and_even_pages_header_footer:
        section.even_page_header.is_linked_to_previous = False


def _mark_headers(doc: Document, sections: Iterable[Section], marking: str, writer: Parts) -> None:
    headers = []
    for section in sections:
        headers.append(section.header)
        if section.different_first_page_header_footer:
            headers.append(section.first_page_header)
        if doc.settings.odd_and_even_pages_header_footer:
            headers.append(section.even_page_header)
    line = writer.line("masthead", words(marking), '<w:jc w:val="center"/>')
    # Sections can share a header, which must be marked only once.
    for part in dict.fromkeys(header.part for header in headers):
        root = part.element
        if len(root) == 1 and root[0].tag == qn("w:p") and all(child.tag == qn("w:pPr") for child in root[0]):
            root.remove(root[0])
        root.append(parse_xml(f"<w:hdr {SPACES}>{line}</w:hdr>")[0])
