"""Extracts a letterhead's logo, and strips its editing history so that it is not sent out."""

import io
import zipfile
from typing import TYPE_CHECKING, Any

import docx
from docx.image.exceptions import InvalidImageStreamError, UnexpectedEndOfFileError, UnrecognizedImageError
from docx.image.image import Image
from docx.opc.oxml import serialize_part_xml
from docx.oxml.ns import qn
from docx.oxml.parser import parse_xml

if TYPE_CHECKING:
    from docx.document import Document

MAX_LOGO_PIXELS = 16_000_000
_REMOVED = (
    *("del", "moveFrom", "moveFromRangeStart", "moveFromRangeEnd", "moveToRangeStart", "moveToRangeEnd"),
    *("rPrChange", "pPrChange", "sectPrChange", "tblPrChange", "tblPrExChange", "trPrChange", "tcPrChange"),
    *("tblGridChange", "numberingChange", "cellIns", "cellDel", "cellMerge"),
    *("commentRangeStart", "commentRangeEnd", "commentReference", "docVars", "trackRevisions", "dataBinding"),
)
_PRIVATE_PARTS = (
    *("comments", "commentsExtended", "commentsIds", "commentsExtensible", "people"),
    *("customXml", "glossaryDocument", "thumbnail", "custom-properties", "extended-properties"),
)
"""Relationship types of parts that no page shows, and that can hold text or names from an earlier document."""


def open_without_history(file: bytes) -> Document:
    """Open a Word file with its tracked changes accepted, and without comments, hidden text or stored properties."""
    cleaned = io.BytesIO()
    with zipfile.ZipFile(io.BytesIO(file)) as source, zipfile.ZipFile(cleaned, "w") as target:
        for name in dict.fromkeys(source.namelist()):
            with source.open(name) as part:  # without a size, zipfile inflates past what the file declares
                data = part.read(source.getinfo(name).file_size + 1)
            target.writestr(name, _clean_part(data) if name.startswith("word/") and name.endswith(".xml") else data)
    document = docx.Document(cleaned)
    for relationships in (document.part.rels, document.part.package.rels):
        for name in [name for name, link in relationships.items() if link.reltype.split("/")[-1] in _PRIVATE_PARTS]:
            relationships.pop(name)
    return document


def _clean_part(data: bytes) -> bytes:
    root = parse_xml(data)
    unwanted = list(root.iter(*(qn(f"w:{tag}") for tag in _REMOVED)))
    rows = [mark.getparent().getparent() for mark in unwanted if _is_deleted_row(mark)]
    hidden = [mark.getparent().getparent() for mark in root.iter(qn("w:vanish")) if _hides_run(mark)]
    for element in (*rows, *hidden, *unwanted):
        if (parent := element.getparent()) is not None:
            parent.remove(element)
    for insertion in list(root.iter(qn("w:ins"), qn("w:moveTo"))):
        for child in list(insertion):
            insertion.addprevious(child)
        insertion.getparent().remove(insertion)
    return serialize_part_xml(root)


def _is_deleted_row(mark: Any) -> bool:
    return bool(mark.tag == qn("w:del") and mark.getparent().tag == qn("w:trPr"))


def _hides_run(mark: Any) -> bool:
    run = mark.getparent().getparent()
    return run is not None and run.tag == qn("w:r") and mark.get(qn("w:val")) not in ("0", "false", "off")


def find_logo(letterhead: bytes | None) -> Image | None:
    """Return a letterhead's first PNG or JPEG picture, looking in its headers before its text and footers."""
    if not letterhead:
        return None
    main = open_without_history(letterhead).part
    linked = [link for link in main.rels.values() if not link.is_external]
    headers, footers = (
        [link.target_part for link in linked if link.reltype.endswith(end)] for end in ("/header", "/footer")
    )
    for part in (*headers, main, *footers):
        for name in part.element.xpath(".//*[local-name()='blip']/@r:embed | .//*[local-name()='imagedata']/@r:id"):
            link = part.rels.get(name)
            if link is not None and not link.is_external and (image := _read_image(link.target_part.blob)):
                return image
    return None


def _read_image(data: bytes) -> Image | None:
    try:
        image = Image.from_blob(data)
        pixels = image.px_width * image.px_height
    except InvalidImageStreamError, UnexpectedEndOfFileError, UnrecognizedImageError, ValueError, KeyError:
        return None
    return image if image.ext in ("png", "jpg") and 0 < pixels <= MAX_LOGO_PIXELS else None
