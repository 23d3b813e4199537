"""Builds the blank Word file for a paper, and adds the styles and lists that a letterhead lacks."""

from __future__ import annotations

from functools import cache
from itertools import count
from pathlib import Path
from typing import TYPE_CHECKING, Any

from docx.opc.constants import RELATIONSHIP_TYPE as REL
from docx.opc.packuri import PackURI
from docx.oxml.ns import qn
from docx.oxml.parser import parse_xml
from docx.parts.numbering import NumberingPart

from bot.writers.zipped import packed

if TYPE_CHECKING:
    from docx.document import Document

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
