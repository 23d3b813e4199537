"""Build small Word files and PDFs, and summarise what is read from them."""

import io
from zipfile import ZIP_DEFLATED, ZipFile

from pypdf import PdfWriter
from pypdf.generic import (
    ArrayObject,
    DecodedStreamObject,
    DictionaryObject,
    NameObject,
    NumberObject,
    RectangleObject,
    TextStringObject,
)

NAMESPACES = (
    'xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main" '
    'xmlns:mc="http://schemas.openxmlformats.org/markup-compatibility/2006" '
    'xmlns:a="http://schemas.openxmlformats.org/drawingml/2006/main"'
)
RELATIONSHIP = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"


def outline(document):
    """Return each sentence after its clause number, with # before a heading."""
    return [f"{each.clause} {'#' * each.is_heading}{each.text}".strip() for each in document.sentences]


def caveats(document):
    return {caveat.code: caveat.facts for caveat in document.caveats}


def zipped(parts):
    with ZipFile(buffer := io.BytesIO(), "w", ZIP_DEFLATED) as archive:
        for name, content in parts.items():
            archive.writestr(name, content)
    return buffer.getvalue()


def relationships(**targets):
    entries = (
        f'<Relationship Id="{kind}" Type="{RELATIONSHIP}/{kind}" Target="{path}"/>' for kind, path in targets.items()
    )
    return f'<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships">{"".join(entries)}</Relationships>'


def word(*blocks, **parts):
    """`parts` are the contents of other parts by kind, such as `styles` or `numbering`."""
    return zipped(
        {
            "_rels/.rels": relationships(officeDocument="word/document.xml"),
            "word/document.xml": f"<w:document {NAMESPACES}><w:body>{''.join(blocks)}</w:body></w:document>",
            "word/_rels/document.xml.rels": relationships(**{kind: f"{kind}.xml" for kind in parts}),
            **{f"word/{kind}.xml": f"<w:{kind} {NAMESPACES}>{xml}</w:{kind}>" for kind, xml in parts.items()},
        }
    )


def run(text, properties=""):
    return f'<w:r><w:rPr>{properties}</w:rPr><w:t xml:space="preserve">{text}</w:t></w:r>'


def paragraph(*contents, properties=""):
    runs = (content if content.startswith("<") else run(content) for content in contents)
    return f"<w:p><w:pPr>{properties}</w:pPr>{''.join(runs)}</w:p>"


def table(*rows):
    def cell(content):
        return f"<w:tc>{content if content.startswith('<') else paragraph(content)}</w:tc>"

    return f"<w:tbl>{''.join('<w:tr>' + ''.join(map(cell, row)) + '</w:tr>' for row in rows)}</w:tbl>"


def draw(x, y, text, turn="1 0 0 1"):
    escaped = text.replace("(", r"\(").replace(")", r"\)")
    return f"BT /F 10 Tf {turn} {x} {y} Tm ({escaped}) Tj ET\n"


def page(*lines):
    """Draw lines from the top of a page. A line is a text, or a dict of texts by their distance from the left."""
    rows = ({60: line} if isinstance(line, str) else line for line in lines)
    return "".join(draw(x, 800 - 12 * index, text) for index, row in enumerate(rows) for x, text in row.items() if text)


def _dictionary(**entries):
    return DictionaryObject(
        {NameObject(f"/{key}"): NameObject(value) if type(value) is str else value for key, value in entries.items()}
    )


def annotation(kind, area, answer=None, **entries):
    answers = {} if answer is None else {"V": TextStringObject(answer)}
    return _dictionary(Subtype=kind, Rect=RectangleObject(area), **answers, **entries)


def _stream(content, **entries):
    stream = DecodedStreamObject()
    stream.set_data(content.encode("cp1252"))
    stream.update(_dictionary(**entries))
    return stream


def pdf(*pages, form="", password=None, annotations=()):
    """A page that has "/Picture Do" shows a picture, and one that has "/Form Do" shows `form`.

    The font `/M` is Courier, whose letters are all 0.6 of its size wide.
    """
    writer = PdfWriter()
    fonts = _dictionary(
        F=_dictionary(Type="/Font", Subtype="/Type1", BaseFont="/Helvetica", Encoding="/WinAnsiEncoding"),
        M=_dictionary(Type="/Font", Subtype="/Type1", BaseFont="/Courier", Encoding="/WinAnsiEncoding"),
        W=_dictionary(Type="/Font", Subtype="/TrueType", BaseFont="/AB+Wingdings-Regular", Encoding="/WinAnsiEncoding"),
        Z=_dictionary(Type="/Font", Subtype="/Type1", BaseFont="/ZapfDingbats"),
        Broken=_dictionary(Type="/Font", Subtype="/Type0"),
    )
    fonts = writer._add_object(_dictionary(**{name[1:]: writer._add_object(font) for name, font in fonts.items()}))
    for content in pages:
        objects, size = {}, NumberObject(1)
        if "/Picture Do" in content:
            objects["Picture"] = _stream("x", Subtype="/Image", Width=size, Height=size)
        if "/Form Do" in content:
            box = RectangleObject((0, 0, 595, 842))
            objects["Form"] = _stream(form, Subtype="/Form", BBox=box, Resources=_dictionary(Font=fonts))
        added = writer.add_blank_page(595, 842)
        references = {name: writer._add_object(each) for name, each in objects.items()}
        added[NameObject("/Resources")] = _dictionary(Font=fonts, XObject=_dictionary(**references))
        added[NameObject("/Contents")] = writer._add_object(_stream(content))
        added[NameObject("/Annots")] = ArrayObject(annotations)
    if password is not None:
        writer.encrypt(password, "owner", algorithm="AES-256")
    writer.write(buffer := io.BytesIO())
    return buffer.getvalue()
