"""Build Word letterheads as Word saves them, with text split across runs and custom styles."""

import io
import zipfile

import docx
from docx.shared import Cm, Pt


def letterhead(*paragraphs, header="{{bo|dy}}", footer="{{sta|tus}}, {{meeting}}", narrow=False, table=""):
    """Return a Word file as bytes. A `|` in any text marks where the paragraph is split into two runs."""
    doc = docx.Document()
    doc.styles["Normal"].font.name, doc.styles["Normal"].font.size = "Georgia", Pt(11)
    section = doc.sections[0]
    if narrow:
        section.left_margin, section.right_margin = Cm(5), Cm(4)
    for words, where in ((header, section.header), (footer, section.footer)):
        for piece in words.split("|"):
            where.paragraphs[0].add_run(piece)
    for words in paragraphs:
        paragraph = doc.add_paragraph()
        for piece in words.split("|"):
            paragraph.add_run(piece)
    if table:
        doc.add_table(1, 1).cell(0, 0).text = table
    out = io.BytesIO()
    doc.save(out)
    return out.getvalue()


def changed(file, add=(), replace=()):
    """Return a copy of a Word file with parts added to its package, or with text replaced in a part."""
    out = io.BytesIO()
    with zipfile.ZipFile(io.BytesIO(file)) as old, zipfile.ZipFile(out, "w", zipfile.ZIP_DEFLATED) as new:
        for name in old.namelist():
            data = old.read(name)
            for part, before, after in replace:
                if part == name:
                    assert before.encode() in data
                    data = data.replace(before.encode(), after.encode(), 1)
            new.writestr(name, data)
        for name, data in add:
            new.writestr(name, data)
    return out.getvalue()
