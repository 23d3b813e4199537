"""Write a paper as a Word document, in the default style or on a committee's letterhead, with any marking."""

import io
import re
import zipfile
from collections.abc import Callable, Iterable, Mapping
from copy import deepcopy
from dataclasses import dataclass, replace
from datetime import UTC
from functools import cache
from html import escape
from itertools import count, takewhile, zip_longest
from pathlib import Path
from typing import TYPE_CHECKING, Any

import docx
from docx.opc.constants import RELATIONSHIP_TYPE as REL
from docx.opc.packuri import PackURI
from docx.oxml.ns import qn
from docx.oxml.parser import parse_xml
from docx.parts.numbering import NumberingPart

from bot.documents.model import Bullets, Heading, Paper, Para, Part, Run, Table
from bot.documents.model.paper import find_section, mended
from bot.documents.writers import letterhead
from bot.documents.writers.layout import columns, contents_at, fit_to_page, leads_to, said, titles
from bot.documents.writers.letterhead_content import open_without_history
from bot.documents.writers.zipped import packed

if TYPE_CHECKING:
    from docx.document import Document
    from docx.section import Section

STYLES = Path(__file__).with_name("styles.xml")
W = "http://schemas.openxmlformats.org/wordprocessingml/2006/main"
R = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
SPACES = f'xmlns:w="{W}" xmlns:r="{R}"'
PACKAGE = "http://schemas.openxmlformats.org/package/2006"
KIND = "application/vnd.openxmlformats-officedocument.wordprocessingml"
KINDS = {"document": "document.main", "styles": "styles", "settings": "settings"}

DOCUMENT = (
    f'<w:document {SPACES}><w:body><w:sectPr><w:pgSz w:w="11906" w:h="16838"/>'
    '<w:pgMar w:top="1020" w:right="1134" w:bottom="1134" w:left="1134" w:header="567" w:footer="567" w:gutter="0"/>'
    "</w:sectPr></w:body></w:document>"
)
SETTINGS = (  # with an older mode, Word says "Compatibility Mode" above the file
    f'<w:settings {SPACES}><w:zoom w:percent="100"/><w:defaultTabStop w:val="720"/><w:compat>'
    '<w:compatSetting w:name="compatibilityMode" w:uri="http://schemas.microsoft.com/office/word" w:val="15"/>'
    "</w:compat></w:settings>"
)
LISTS = {"bullet": "•", "decimal": "%1."}

EDGE, TINT = "B1B4B6", "EAF1F0"
STYLE = {"lead": "lead", "decision": "decision", "quiet": "quiet", "signature": "signature line"}
POINT = 20
"""Word counts in twentieths of a point."""

EMU = 12_700
"""The number of English Metric Units, Word's unit of length, in a point."""
OWN_FACTS = "/officedocument/2006/relationships/metadata/core-properties"
HUNG = ("w:drawing", "w:pict", "w:object")


@cache
def empty() -> bytes:
    """Return a minimal blank Word file, with no thumbnail, author or application name."""
    rels = "application/vnd.openxmlformats-package.relationships+xml"
    types = "".join(
        f'<Override PartName="/word/{part}.xml" ContentType="{KIND}.{kind}+xml"/>' for part, kind in KINDS.items()
    )
    files = {
        "[Content_Types].xml": f'<Types xmlns="{PACKAGE}/content-types">'
        f'<Default Extension="rels" ContentType="{rels}"/>{types}</Types>',
        "_rels/.rels": _render_relationships(officeDocument="word/document.xml"),
        "word/_rels/document.xml.rels": _render_relationships(styles="styles.xml", settings="settings.xml"),
        "word/document.xml": DOCUMENT,
        "word/styles.xml": STYLES.read_text(encoding="utf-8"),
        "word/settings.xml": SETTINGS,
    }
    return packed({name: words.encode() for name, words in files.items()})


def _render_relationships(**to: str) -> str:
    links = (
        f'<Relationship Id="rId{at}" Type="{R}/{kind}" Target="{to[kind]}"/>' for at, kind in enumerate(to, start=1)
    )
    return f'<Relationships xmlns="{PACKAGE}/relationships">{"".join(links)}</Relationships>'


def styles(doc: Document) -> dict[str, str]:
    """Add the styles that the document lacks, in its own font and colours, and map style names to their IDs."""
    root: Any = doc.styles.element
    ids = {_get_style_name(node): str(node.get(qn("w:styleId"))) for node in root.iter(qn("w:style"))}
    taken = {ident.lower() for ident in ids.values()}
    for style in parse_xml(STYLES.read_bytes()).findall(qn("w:style")):
        name, style_id = _get_style_name(style), str(style.get(qn("w:styleId")))
        if name not in ids:
            ids[name] = f"Paper{style_id}" if style_id.lower() in taken else style_id
            style.set(qn("w:styleId"), ids[name])
            root.append(_adapt_style(style, ids))
    return ids


def _get_style_name(style: Any) -> str:
    """Return a style's name in lower case. Word always names built-in styles in English, but capitals vary."""
    return str(style.find(qn("w:name")).get(qn("w:val"))).lower()


def _adapt_style(style: Any, ids: dict[str, str]) -> Any:
    for node in [*style.iter(qn("w:rFonts")), *style.iter(qn("w:color"))]:
        node.getparent().remove(node)
    for node in style.iter(qn("w:left")):
        if node.get(qn("w:color")):
            node.set(qn("w:color"), "auto")
    for node in [*style.iter(qn("w:basedOn")), *style.iter(qn("w:next"))]:
        node.set(qn("w:val"), ids["default paragraph font" if style.get(qn("w:type")) == "character" else "normal"])
    return style


class Lists:
    """Creates bulleted and numbered lists in a Word document. Each numbered list starts at 1."""

    def __init__(self, doc: Document) -> None:
        self.root = _ensure_numbering(doc)
        self.kinds: dict[str, int] = {}
        self.numbers = count(self._find_next_id("num"))

    def begun(self, *, numbered: bool) -> int:
        """Start a new list and return its numbering ID."""
        kind = "decimal" if numbered else "bullet"
        if kind not in self.kinds:
            self.kinds[kind] = self._define_list(kind)
        number = next(self.numbers)
        again = '<w:lvlOverride w:ilvl="0"><w:startOverride w:val="1"/></w:lvlOverride>'
        self.root.append(
            parse_xml(
                f'<w:num {SPACES} w:numId="{number}"><w:abstractNumId w:val="{self.kinds[kind]}"/>{again}</w:num>'
            )
        )
        return number

    def _define_list(self, kind: str) -> int:
        number = self._find_next_id("abstractNum")
        definition = parse_xml(
            f'<w:abstractNum {SPACES} w:abstractNumId="{number}"><w:multiLevelType w:val="singleLevel"/>'
            f'<w:lvl w:ilvl="0"><w:start w:val="1"/><w:numFmt w:val="{kind}"/><w:lvlText w:val="{LISTS[kind]}"/>'
            '<w:lvlJc w:val="left"/><w:pPr><w:ind w:left="400" w:hanging="300"/></w:pPr></w:lvl></w:abstractNum>'
        )
        self.root.insert(len(self.root.findall(qn("w:abstractNum"))), definition)
        return number

    def _find_next_id(self, tag: str) -> int:
        return 1 + max((int(node.get(qn(f"w:{tag}Id"))) for node in self.root.findall(qn(f"w:{tag}"))), default=0)


def _ensure_numbering(doc: Document) -> Any:
    """Return the root of the document's numbering part. It is created if missing, which python-docx cannot do."""
    if not any(link.reltype == REL.NUMBERING for link in doc.part.rels.values()):
        part = NumberingPart.load(
            PackURI("/word/numbering.xml"),
            f"{KIND}.numbering+xml",
            f"<w:numbering {SPACES}/>".encode(),
            doc.part.package,
        )
        doc.part.relate_to(part, REL.NUMBERING)
    return doc.part.numbering_part.element


@dataclass(frozen=True, kw_only=True, slots=True)
class Parts:
    """Renders paper parts for one Word document.

    `ids` maps style names to IDs, `width` is the text width in points, and `titles` has the headings for the table of
    contents. `link` returns the relationship ID for a URL, and `begun` returns the ID of a new list.
    """

    ids: Mapping[str, str]
    width: float
    link: Callable[[str], str]
    begun: Callable[..., int]
    titles: tuple[Heading, ...] = ()

    def written(self, parts: tuple[Part, ...]) -> str:
        """Render parts as XML. Adjacent tables get a paragraph between them, or Word would merge them."""
        out, parts = [], tuple(fit_to_page(part, self.width) for part in parts)
        before: Part | None = None
        for part, after in zip_longest(parts, parts[1:]):
            if isinstance(before, Table) and isinstance(part, Table | Bullets if before.is_pasted else Table):
                out.append(self.line("cell", ""))
            out.append(self._render_part(part, before, after))
            before = part
        if isinstance(before, Table):
            out.append(self.line("cell", ""))
        return "".join(out)

    def line(self, style: str, runs: str, more: str = "") -> str:
        """Render a paragraph in the named style. `more` is XML for extra paragraph properties."""
        return f'<w:p><w:pPr><w:pStyle w:val="{self.ids[style]}"/>{more}</w:pPr>{runs}</w:p>'

    def say(self, runs: tuple[Run, ...]) -> str:
        """Render runs as XML."""
        return "".join(map(self._render_run, runs))

    def contents(self, name: str) -> str:
        """Render a linked table of contents. It has no page numbers, as Word would ask each reader to update them."""
        lines = (
            self.line(
                f"toc {min(title.level, 2)}",
                f'<w:hyperlink w:anchor="_part{at}">{words(said(title.runs))}</w:hyperlink>',
            )
            for at, title in enumerate(self.titles)
        )
        return self.line("heading 1", words(name)) + "".join(lines)

    def _render_part(self, part: Part, before: Part | None, after: Part | None) -> str:
        stays = "<w:keepNext/>" if leads_to(part, after) else ""
        match part:
            case Heading():
                return self.line(
                    f"heading {part.level}", self._render_heading(part), "<w:pageBreakBefore/>" if part.new_page else ""
                )
            case Para():
                return self._render_para(part, stays, after_table=isinstance(before, Table))
            case Bullets():
                number = self.begun(numbered=part.numbered)
                list_ = f'<w:numPr><w:ilvl w:val="0"/><w:numId w:val="{number}"/></w:numPr>'
                style = "list number" if part.numbered else "list bullet"
                return "".join(self.line(style, self.say(item), stays + list_) for item in part.items)
            case Table():
                return self._render_table(part, stays=bool(stays))

    def _render_heading(self, heading: Heading) -> str:
        runs = self.say(heading.runs)
        at = next((at for at, title in enumerate(self.titles) if title is heading), None)
        if at is None:
            return runs
        return f'<w:bookmarkStart w:id="{at}" w:name="_part{at}"/>{runs}<w:bookmarkEnd w:id="{at}"/>'

    def _render_para(self, part: Para, extra: str, *, after_table: bool) -> str:
        runs = self.say(part.runs)
        if part.look == "signature":
            end = round(self.width * POINT)
            extra += f'<w:tabs><w:tab w:val="right" w:leader="underscore" w:pos="{end}"/></w:tabs>'
            runs += f"{words(' ')}<w:r><w:tab/></w:r>"
        if after_table:
            extra += '<w:spacing w:before="200"/>'
        return self.line(STYLE.get(part.look, "normal"), runs, extra)

    def _render_table(self, table: Table, *, stays: bool) -> str:
        """Render a table. Its header row repeats on each page, and no row is split across pages."""
        widths = [round(width * POINT) for width in columns(table, self.width)]
        about = escape(table.about)
        edges = "".join(
            f'<w:{side} w:val="single" w:sz="4" w:space="0" w:color="{EDGE}"/>' for side in ("top", "bottom", "insideH")
        )
        inset = "".join(
            f'<w:{side} w:w="{wide}" w:type="dxa"/>'
            for side, wide in (("top", 45), ("left", 100), ("bottom", 45), ("right", 100))
        )
        grid = "".join(f'<w:gridCol w:w="{width}"/>' for width in widths)
        head = tuple((Run(words=name, bold=True),) for name in table.columns)
        rows = [self._render_row(table, head, widths, head=True, stays=True)] if table.has_headings else []
        rows += (
            self._render_row(table, row, widths, head=False, stays=stays and row is table.rows[-1])
            for row in table.rows
        )
        caption = "" if table.is_pasted else f'<w:tblCaption w:val="{about}"/><w:tblDescription w:val="{about}"/>'
        return (
            f'<w:tbl><w:tblPr><w:tblW w:w="{sum(widths)}" w:type="dxa"/><w:tblBorders>{edges}</w:tblBorders>'
            f'<w:tblLayout w:type="fixed"/><w:tblCellMar>{inset}</w:tblCellMar>'
            '<w:tblLook w:val="0620" w:firstRow="1" w:lastRow="0" w:firstColumn="0" w:lastColumn="0" w:noHBand="1" '
            'w:noVBand="1"/>'
            f"{caption}</w:tblPr><w:tblGrid>{grid}</w:tblGrid>{''.join(rows)}</w:tbl>"
        )

    def _render_row(
        self, table: Table, row: tuple[tuple[Run, ...], ...], widths: list[int], *, head: bool, stays: bool
    ) -> str:
        shade = f'<w:shd w:val="clear" w:color="auto" w:fill="{TINT}"/>' if head else ""
        cells = (
            f'<w:tc><w:tcPr><w:tcW w:w="{wide}" w:type="dxa"/>{shade}</w:tcPr>'
            + self.line(
                "cell",
                self.say(cell),
                ("<w:keepNext/>" if stays else "") + ('<w:jc w:val="right"/>' if place in table.figures else ""),
            )
            + "</w:tc>"
            for place, (cell, wide) in enumerate(zip(row, widths, strict=True))
        )
        # Word cuts off a row that is taller than the page, unless it may be split.
        is_tall = table.is_pasted and any(
            len(said(cell)) > wide / POINT * 2 for cell, wide in zip(row, widths, strict=True)
        )
        whole = "" if is_tall else "<w:cantSplit/>"
        return f"<w:tr><w:trPr>{whole}{'<w:tblHeader/>' if head else ''}</w:trPr>{''.join(cells)}</w:tr>"

    def _render_run(self, run: Run) -> str:
        look = f'<w:rStyle w:val="{self.ids["hyperlink"]}"/>' if run.link else ""
        look += "<w:b/>" if run.bold else ""
        look += f'<w:lang w:val="{escape(run.lang)}"/>' if run.lang else ""
        written = words(run.words, look)
        return f'<w:hyperlink r:id="{self.link(run.link)}">{written}</w:hyperlink>' if run.link else written


def words(text: str, look: str = "") -> str:
    """Render text as one Word run, with its line breaks and tabs. `look` is XML for the run's properties."""
    pieces = (
        {"\n": "<w:br/>", "\t": "<w:tab/>"}.get(bit) or f'<w:t xml:space="preserve">{escape(bit, quote=False)}</w:t>'
        for bit in re.split("([\n\t])", text)
        if bit
    )
    return f"<w:r>{f'<w:rPr>{look}</w:rPr>' if look else ''}{''.join(pieces)}</w:r>"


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
