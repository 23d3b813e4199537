"""A paper as a Word document, in our look or in a body's own file."""

from __future__ import annotations

import io
import re
import zipfile
from dataclasses import replace
from datetime import UTC
from typing import TYPE_CHECKING, Any

import docx
from docx.opc.constants import RELATIONSHIP_TYPE as REL
from docx.oxml.ns import qn
from docx.oxml.parser import parse_xml

from bot.papers import Heading, Paper, Para, Part
from bot.papers.awkward import mended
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
"""The format's own unit: so many are a point."""
OWN_FACTS = "/officedocument/2006/relationships/metadata/core-properties"
HUNG = ("w:drawing", "w:pict", "w:object")


def write(paper: Paper, own: bytes | None = None) -> bytes:
    """`own`: a body's file in which `letterhead.unfit` finds nothing; ValueError where it has no place for a paper."""
    paper = mended(paper)
    doc = open_without_history(own) if own else docx.Document(io.BytesIO(empty()))
    _facts(doc, paper)
    parts = Parts(
        ids=styles(doc), width=_width(doc), begun=Lists(doc).begun, titles=titles(paper),
        link=lambda address: doc.part.relate_to(address, REL.HYPERLINK, is_external=True),
    )  # fmt: skip
    start = next((at for at, part in enumerate(paper.parts) if is_marked(part)), len(paper.parts))
    unmarked = replace(paper, parts=paper.parts[:start])
    if own:
        _into(doc, unmarked, parts)
    else:
        doc.element.body[-1].addprevious(mark := parse_xml(f"<w:p {SPACES}/>"))
        _instead(mark, _head(paper, parts, set()) + _whole(unmarked, parts))
        _foot(doc, paper, parts)
    mark_pages(doc, paper.marking, parts)
    append_marked(doc, paper.parts[start:], parts)
    out = io.BytesIO()
    doc.save(out)
    with zipfile.ZipFile(out) as made:
        return packed({one: made.read(one) for one in made.namelist()})


def _facts(doc: Document, paper: Paper) -> None:
    """What a screen reader says first, and what a list of files shows."""
    of_file = doc.part.package.rels
    for name in [name for name, one in of_file.items() if one.reltype.endswith(OWN_FACTS)]:
        of_file.pop(name)  # LibreOffice names its own differently: with a second one, Word calls the file damaged
    core = doc.core_properties
    core.title = f"{paper.title}: {paper.subtitle}"[:255] if paper.subtitle else paper.title[:255]
    core.subject, core.language = paper.status[:255], paper.lang
    core.author = core.last_modified_by = paper.body[:255]
    core.comments = core.keywords = core.category = ""
    core.revision = 1
    core.created = core.modified = paper.at.astimezone(UTC).replace(tzinfo=None)
    for one in doc.styles.element.iter(qn("w:lang")):
        one.set(qn("w:val"), paper.lang)


def _width(doc: Document) -> float:
    """Of the text between its margins, in points; of an odd page, as wide as ours."""
    page = doc.sections[0]
    room = (page.page_width or 0) - (page.left_margin or 0) - (page.right_margin or 0)
    return room / EMU if room > 100 * EMU else 481.8


def _head(paper: Paper, parts: Parts, own: set[str]) -> str:
    """What the paper is. `own`: what the body's file says by itself."""
    lines = {
        "body": ("masthead", paper.body), "title": ("title", paper.title), "meeting": ("subtitle", paper.subtitle),
        "status": ("status", paper.status),
    }  # fmt: skip
    return "".join(parts.line(style, words(it)) for name, (style, it) in lines.items() if it and name not in own)


def _whole(paper: Paper, parts: Parts) -> str:
    """From eight pages on with a list of contents."""
    if not parts.titles:
        return parts.written(paper.parts)
    at = contents_at(paper.parts)
    return parts.written(paper.parts[:at]) + parts.contents(paper.contents) + parts.written(paper.parts[at:])


def _instead(place: Any, written: str) -> None:
    """Put what is written in the place of a paragraph. A logo that hangs on it stays above, a section ends below."""
    new = list(parse_xml(f"<w:body {SPACES}>{written}</w:body>"))
    for one in new:
        place.addprevious(one)
    ends, hung = (next(place.iter(*map(qn, tags)), None) is not None for tags in (("w:sectPr",), HUNG))
    if not ends and not hung:
        place.getparent().remove(place)
        return
    for one in letterhead.texts(place):
        one.text = ""
    if new and not ends:
        new[0].addprevious(place)


def _into(doc: Document, paper: Paper, parts: Parts) -> None:
    """Fill the places of a body's file. What it has no place for is left out, but never all of it."""
    letterhead.cut_off(doc)
    places = {name: one for one in doc.element.body.iter(qn("w:p")) if (name := letterhead.place_of(one))}
    if not places:
        raise ValueError("This Word file has no place for a paper")
    small = {"body": paper.body, "title": paper.title, "meeting": paper.subtitle, "status": paper.status}
    head = _head(paper, parts, letterhead.fill(doc, small) | {"body"})
    there = sections(paper.parts)
    whole = letterhead.WHOLE if letterhead.WHOLE in places or there.keys() & places.keys() else next(iter(places))
    for at, (name, place) in enumerate(places.items()):
        said = _whole(paper, parts) if name == whole else parts.written(there.get(name, ()))
        _instead(place, (head if at == 0 else "") + said)


def sections(parts: tuple[Part, ...]) -> dict[str, tuple[Part, ...]]:
    """The parts of a paper by their names: `head` stands before the first heading, `proof` is the small print."""
    found: dict[str, list[Part]] = {}
    name = "head"
    for part in parts:
        if isinstance(part, Heading) and (part.section or part.level == 1):
            name = part.section
        found.setdefault("proof" if isinstance(part, Para) and part.look == "quiet" else name, []).append(part)
    return {name: tuple(said) for name, said in found.items() if name}


def _foot(doc: Document, paper: Paper, parts: Parts) -> None:
    foot = doc.sections[0].footer.paragraphs[0].part.element.find(qn("w:p"))  # no API for page fields
    fields = {"{page}": "PAGE", "{pages}": "NUMPAGES"}
    pages = (
        f'<w:fldSimple w:instr="{fields[one]}">{words("1")}</w:fldSimple>' if one in fields else words(one)
        for one in re.split("({pages?})", paper.page_of)
    )
    tab = f'<w:tabs><w:tab w:val="right" w:pos="{round(parts.width * POINT)}"/></w:tabs>'
    _instead(foot, parts.line("quiet", words(f"{paper.foot}\t") + "".join(pages), tab))
