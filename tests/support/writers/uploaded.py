"""Files that people upload as papers."""

import io
from zipfile import ZipFile

import docx
import pikepdf
from pikepdf import Dictionary, Name
from PIL import Image


def make_pdf(*pages: str, **saving) -> bytes:
    """Return a PDF with one line of text on each page, in a font that is named /A."""
    pdf = pikepdf.new()
    font = Dictionary(Type=Name.Font, Subtype=Name.Type1, BaseFont=Name.Helvetica)
    for text in pages:
        page = pdf.add_blank_page()
        page.Resources = Dictionary(Font=Dictionary(A=font))
        page.Contents = pdf.make_stream(f"BT /A 20 Tf 72 700 Td ({text}) Tj ET".encode())
    pdf.save(out := io.BytesIO(), **{"compress_streams": False, **saving})
    return out.getvalue()


def make_filled_form() -> bytes:
    """Return a form whose answer is left for the viewer to draw."""
    pdf = pikepdf.open(io.BytesIO(make_pdf("Amount requested")))
    field = pdf.make_indirect(Dictionary(Subtype=Name.Widget, FT=Name.Tx, T="sum", V="4,750", Rect=[72, 650, 272, 680]))
    pdf.pages[0].Annots, pdf.Root.AcroForm = [field], Dictionary(Fields=[field], NeedAppearances=True)
    pdf.save(out := io.BytesIO())
    return out.getvalue()


def make_word(text: str = "A report") -> bytes:
    document = docx.Document()
    document.add_paragraph(text)
    document.save(out := io.BytesIO())
    return out.getvalue()


def make_picture(form: str, **saving) -> bytes:
    Image.effect_noise((64, 64), 50).convert("RGB").save(out := io.BytesIO(), form, **saving)
    return out.getvalue()


def make_open_document(kind: str = "text", *, manifest: str = "", more: tuple[str, ...] = ()) -> bytes:
    with ZipFile(out := io.BytesIO(), "w") as archive:
        archive.writestr("mimetype", f"application/vnd.oasis.opendocument.{kind}")
        archive.writestr("META-INF/manifest.xml", f"<manifest:manifest>{manifest}</manifest:manifest>")
        for name in ("content.xml", *more):
            archive.writestr(name, "<office:document-content/>")
    return out.getvalue()
