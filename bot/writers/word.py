"""Writes a paper as a Word document, in the default style or on a committee's letterhead."""

from __future__ import annotations

import io
import re
import zipfile
from dataclasses import replace
from datetime import UTC
from itertools import takewhile
from typing import TYPE_CHECKING, Any

import docx
from docx.opc.constants import RELATIONSHIP_TYPE as REL
from docx.oxml.ns import qn
from docx.oxml.parser import parse_xml

from bot.papers import Paper, Para, Part
from bot.papers.awkward import mended
from bot.papers.paper import find_section
from bot.writers import letterhead
from bot.writers.letterhead_content import open_without_history
from bot.writers.room import contents_at, titles
from bot.writers.word_base import SPACES, Lists, empty, styles
from bot.writers.word_marking import append_marked, is_marked, mark_pages
from bot.writers.word_parts import POINT, Parts, words
from bot.writers.zipped import packed

if TYPE_CHECKING:
    from docx.document import Document

EMU = 12_700
"""The number of English Metric Units, Word's unit of length, in a point."""
OWN_FACTS = "/officedocument/2006/relationships/metadata/core-properties"
HUNG = ("w:drawing", "w:pict", "w:object")


def write(paper: Paper, own: bytes | None = None) -> bytes:
    """Write a Word file. `own` is a letterhead that has passed `letterhead.unfit`.

    Raises ValueError if the letterhead has no placeholder for the paper.
    """
    paper = mended(paper)
    doc = open_without_history(own) if own else docx.Document(io.BytesIO(empty()))
    _facts(doc, paper)
    parts = Parts(
        ids=styles(doc), width=_measure_width(doc), begun=Lists(doc).begun, titles=titles(paper),
        link=lambda address: doc.part.relate_to(address, REL.HYPERLINK, is_external=True),
    )  # fmt: skip
    start = next((at for at, part in enumerate(paper.parts) if is_marked(part)), len(paper.parts))
    unmarked = replace(paper, parts=paper.parts[:start])
    if own:
        _fill_letterhead(doc, unmarked, parts)
    else:
        doc.element.body[-1].addprevious(mark := parse_xml(f"<w:p {SPACES}/>"))
        _replace_paragraph(mark, _render_head(paper, parts, set()) + _render_body(unmarked, parts))
        _add_footer(doc, paper, parts)
    mark_pages(doc, paper.marking, parts)
    append_marked(doc, paper.parts[start:], parts)
    out = io.BytesIO()
    doc.save(out)
    with zipfile.ZipFile(out) as archive:
        return packed({name: archive.read(name) for name in archive.namelist()})


def _facts(doc: Document, paper: Paper) -> None:
    """Set the document's properties and language, which screen readers and file managers use."""
    of_file = doc.part.package.rels
    for name in [name for name, link in of_file.items() if link.reltype.endswith(OWN_FACTS)]:
        of_file.pop(name)  # LibreOffice names this part differently, and Word rejects a file with two
    core = doc.core_properties
    core.title = f"{paper.title}: {paper.subtitle}"[:255] if paper.subtitle else paper.title[:255]
    core.subject, core.language = paper.status[:255], paper.lang
    core.author = core.last_modified_by = paper.body[:255]
    core.comments = core.keywords = core.category = ""
    core.revision = 1
    core.created = core.modified = paper.at.astimezone(UTC).replace(tzinfo=None)
    for node in doc.styles.element.iter(qn("w:lang")):
        node.set(qn("w:val"), paper.lang)


def _measure_width(doc: Document) -> float:
    """Return the width between the margins in points, or the default if the page size is implausible."""
    page = doc.sections[0]
    room = (page.page_width or 0) - (page.left_margin or 0) - (page.right_margin or 0)
    return room / EMU if room > 100 * EMU else 481.8


def _render_head(paper: Paper, parts: Parts, own: set[str]) -> str:
    """Render the committee, title, subtitle and status, except those in `own`, which the letterhead shows."""
    lines = {
        "body": ("masthead", paper.body), "title": ("title", paper.title), "meeting": ("subtitle", paper.subtitle),
        "status": ("status", paper.status),
    }  # fmt: skip
    return "".join(parts.line(style, words(text)) for name, (style, text) in lines.items() if text and name not in own)


def _render_body(paper: Paper, parts: Parts) -> str:
    """Render all of a paper's parts, with a table of contents if it has one."""
    if not parts.titles:
        return parts.written(paper.parts)
    at = contents_at(paper.parts)
    return parts.written(paper.parts[:at]) + parts.contents(paper.contents) + parts.written(paper.parts[at:])


def _replace_paragraph(place: Any, written: str) -> None:
    """Replace a paragraph with XML. A logo anchored to it stays above, and a section break stays below."""
    new = list(parse_xml(f"<w:body {SPACES}>{written}</w:body>"))
    for node in new:
        place.addprevious(node)
    ends, hung = (next(place.iter(*map(qn, tags)), None) is not None for tags in (("w:sectPr",), HUNG))
    if not ends and not hung:
        place.getparent().remove(place)
        return
    for node in letterhead.texts(place):
        node.text = ""
    if new and not ends:
        new[0].addprevious(place)


def _fill_letterhead(doc: Document, paper: Paper, parts: Parts) -> None:
    """Fill a letterhead's placeholders. Sections without one are left out, unless that would leave nothing."""
    letterhead.cut_off(doc)
    places = {name: node for node in doc.element.body.iter(qn("w:p")) if (name := letterhead.place_of(node))}
    if not places:
        raise ValueError("This Word file has no place for a paper")
    small = {"body": paper.body, "title": paper.title, "meeting": paper.subtitle, "status": paper.status}
    head = _render_head(paper, parts, letterhead.fill(doc, small) | {"body"})
    by_section = sections(paper.parts)
    whole = letterhead.WHOLE if letterhead.WHOLE in places or by_section.keys() & places.keys() else next(iter(places))
    if whole not in places and "head" not in places:  # A note on the status is never left out.
        head += parts.written(tuple(takewhile(lambda part: getattr(part, "look", "") == "note", paper.parts)))
    for at, (name, place) in enumerate(places.items()):
        xml = _render_body(paper, parts) if name == whole else parts.written(by_section.get(name, ()))
        _replace_paragraph(place, (head if at == 0 else "") + xml)


def sections(parts: tuple[Part, ...]) -> dict[str, tuple[Part, ...]]:
    """Group a paper's parts by section name. `head` precedes the first heading, and `proof` is the small print."""
    groups: dict[str, list[Part]] = {}
    name = "head"
    for part in parts:
        if (section := find_section(part)) is not None:
            name = section
        groups.setdefault("proof" if isinstance(part, Para) and part.look == "quiet" else name, []).append(part)
    return {name: tuple(group) for name, group in groups.items() if name}


def _add_footer(doc: Document, paper: Paper, parts: Parts) -> None:
    foot = doc.sections[0].footer.paragraphs[0].part.element.find(qn("w:p"))  # no API for page fields
    fields = {"{page}": "PAGE", "{pages}": "NUMPAGES"}
    pages = (
        f'<w:fldSimple w:instr="{fields[bit]}">{words("1")}</w:fldSimple>' if bit in fields else words(bit)
        for bit in re.split("({pages?})", paper.page_of)
    )
    tab = f'<w:tabs><w:tab w:val="right" w:pos="{round(parts.width * POINT)}"/></w:tabs>'
    _replace_paragraph(foot, parts.line("quiet", words(f"{paper.foot}\t") + "".join(pages), tab))
