"""A paper's pages look the same in the pack as on their own, dot for dot, or the paper is not joined."""

import io
import re
from datetime import UTC, datetime
from functools import cache

import pikepdf
import pypdfium2
import pytest
from pikepdf import Array, Dictionary, Name
from PIL import ImageChops

from bot.documents.model import Heading, Paper, Para, Run
from bot.documents.writers import written
from bot.documents.writers.pack import count_pages, join
from tests.support.writers.uploaded import make_pdf

pytestmark = [pytest.mark.e2e, pytest.mark.filterwarnings("ignore:This document has . form widget")]
BOX, RED = [70, 600, 270, 640], [1, 0, 0]
QUAD = {"QuadPoints": [70, 640, 270, 640, 70, 600, 270, 600], "C": RED}
SHAPE = {"C": RED, "IC": [0, 0, 1], "BS": Dictionary(W=3), "CA": 0.5}
COMMENTS = {
    "Text": {"Contents": "Check this", "C": RED},
    **dict.fromkeys(("Highlight", "Underline", "Squiggly", "StrikeOut"), QUAD),
    **dict.fromkeys(("Square", "Circle"), SHAPE),
    "Ink": {"InkList": [[80, 610, 150, 630, 260, 610]], **SHAPE},
    "Line": {"L": [80, 610, 260, 630], "LE": [Name.OpenArrow, Name.Circle], **SHAPE},
    **{kind: {"Vertices": [80, 610, 150, 630, 260, 610], **SHAPE} for kind in ("Polygon", "PolyLine")},
    "Caret": {"C": RED},
    "Stamp": {"Name": Name.Draft},
    "Link": {"Border": [0, 0, 2], "C": RED},
}
DRAWN_BY_PDFIUM = {"Text", "Highlight", "Underline", "Squiggly", "StrikeOut", "Square", "Circle", "Ink"}
FIELDS = {
    "text": {"FT": Name.Tx, "V": "4,750"},
    "list": {"FT": Name.Ch, "V": "Yes", "Opt": ["Yes", "No"]},
    "menu": {"FT": Name.Ch, "Ff": 1 << 17, "V": "Yes", "Opt": ["Yes", "No"]},
    "button": {"FT": Name.Btn, "Ff": 1 << 16, "MK": Dictionary(CA="Send")},
    "tick": {"FT": Name.Btn, "V": Name.Yes},
    "radio": {"FT": Name.Btn, "Ff": 1 << 15, "V": Name.A},
    "signature": {"FT": Name.Sig, "V": Dictionary(Name="Mair")},
}
HELVETICA = Dictionary(Type=Name.Font, Subtype=Name.Type1, BaseFont=Name.Helvetica)


@cache
def make_pack(pages=1):
    parts = (Heading(level=1, runs=(Run(words="Item"),)), Para(runs=(Run(words="It follows."),), pages_after=pages))
    texts = {"title": "Pack", "subtitle": "", "body": "", "status": "", "foot": "", "page_of": "Page {page} of {pages}"}
    return written(Paper(**texts, lang="en-GB", at=datetime(2026, 1, 1, tzinfo=UTC), parts=parts), "pdf")


def render(data, number):
    with pypdfium2.PdfDocument(data) as document:
        document.init_forms()
        # PDFium always smooths the text of a form field for an LCD, so other text must match.
        return document[number].render(optimize_mode="lcd").to_pil().convert("RGB")


def assert_same(paper):
    """Compare a one-page paper with its page in the pack, and find that page's number in a strip beneath it."""
    assert count_pages(paper) == 1
    pack = join(make_pack(), paper)
    original, joined = render(paper, 0), render(pack, 1)
    assert joined.width == original.width
    assert ImageChops.difference(original, joined.crop((0, 0, *original.size))).getbbox() is None
    strip = joined.crop((0, original.height + 2, *joined.size))
    left, top, right, bottom = ImageChops.invert(strip).getbbox()
    assert strip.width / 2 < left < right < strip.width
    assert 0 < top < bottom < strip.height
    assert right - left > 3 * (bottom - top)
    with pypdfium2.PdfDocument(pack) as document:
        assert len(document) == 2
        assert "Page 2 of 2" in document[1].get_textpage().get_text_range()


def is_marked(paper):
    return render(paper, 0).tobytes() != render(make_pdf("Grant"), 0).tobytes()


def edit(change):
    pdf = pikepdf.open(io.BytesIO(make_pdf("Grant")))
    change(pdf, pdf.pages[0])
    pdf.save(out := io.BytesIO())
    return out.getvalue()


def annotate(kind, drawing=None, *, redraw=False, **entries):
    """Return a paper with one annotation. `drawing` is its stored appearance, which a tick box has for one state."""

    def change(pdf, page):
        fonts = Dictionary(Font=Dictionary(F=HELVETICA))
        note = pdf.make_indirect(Dictionary(**{"Subtype": Name(f"/{kind}"), "Rect": BOX, "F": 4, **entries}))
        if drawing is not None:
            normal = pdf.make_stream(drawing, Subtype=Name.Form, BBox=[0, 0, 200, 40], Resources=fonts)
            if isinstance(state := entries.get("V"), Name):
                normal, note.AS = Dictionary({str(state): normal}), entries.get("AS", state)
            note.AP = Dictionary(N=normal)
        page.Annots = Array([note])
        if kind == "Widget":
            note.T = "answer"
            pdf.Root.AcroForm = Dictionary(Fields=[note], DR=fonts, DA="/F 12 Tf 0 g", NeedAppearances=redraw)

    return edit(change)


WORDS = b"BT /F 14 Tf 5 12 Td (4,750) Tj ET"


@pytest.mark.parametrize("kind", [*COMMENTS, "FreeText", "Watermark", "PrinterMark", "TrapNet"])
def test_a_comment_with_a_stored_appearance_looks_the_same(kind):
    paper = annotate(kind, WORDS, **COMMENTS.get(kind, {}))
    assert is_marked(paper)
    assert_same(paper)


@pytest.mark.parametrize("kind", COMMENTS)
def test_a_comment_that_the_viewer_draws_looks_the_same(kind):
    paper = annotate(kind, **COMMENTS[kind])
    assert is_marked(paper) or kind not in DRAWN_BY_PDFIUM
    assert_same(paper)
    # Other viewers draw more kinds than this one, from the same entries.
    with pikepdf.open(io.BytesIO(paper)) as before, pikepdf.open(io.BytesIO(join(make_pack(), paper))) as after:
        assert after.pages[1].Annots[0].unparse(resolved=True) == before.pages[0].Annots[0].unparse(resolved=True)


@pytest.mark.parametrize("field", FIELDS)
def test_a_form_field_is_joined_only_with_a_stored_appearance(field):
    paper = annotate("Widget", WORDS, **FIELDS[field])
    assert is_marked(paper)
    assert_same(paper)
    assert count_pages(annotate("Widget", **FIELDS[field])) == 0
    assert count_pages(annotate("Widget", WORDS, redraw=True, **FIELDS[field])) == (field == "signature")


@pytest.mark.parametrize(
    "paper",
    [
        annotate("Widget", FT=Name.Tx),
        annotate("Widget", FT=Name.Sig),
        annotate("Widget", b"", FT=Name.Tx, V=""),
        annotate("Widget", F=2, **FIELDS["text"]),
        annotate("Square", WORDS, F=2),
        annotate("Square", WORDS, F=32),
        annotate("Popup", Open=False),
    ],
    ids=["empty", "unsigned", "cleared", "hidden field", "hidden comment", "printed only", "closed note"],
)
def test_what_shows_nothing_keeps_no_paper_out(paper):
    assert not is_marked(paper)
    assert_same(paper)


def test_an_unticked_box_stays_unticked():
    paper = annotate("Widget", WORDS, AS=Name.Off, **FIELDS["tick"])
    assert count_pages(paper) == 1
    assert render(join(make_pack(), paper), 1) == render(join(make_pack(), make_pdf("Grant")), 1)


def add_layer(usage=None, **membership):
    def change(pdf, page):
        layer = pdf.make_indirect(Dictionary(Type=Name.OCG, Name="Notes", Usage=Dictionary(usage or {})))
        pdf.Root.OCProperties = Dictionary(OCGs=[layer], D=Dictionary(ON=[layer]))
        page.Resources.Properties = Dictionary(L=Dictionary(Type=Name.OCMD, OCGs=[layer], **membership))
        page.contents_add(b"/OC /L BDC 70 600 200 40 re f EMC")

    return edit(change)


NOT_COPIED = {
    "LibreOffice's form": annotate("Widget", b"/Tx BMC EMC", redraw=True, **FIELDS["text"]),
    "an answer that was never drawn": annotate("Widget", b"/Tx BMC EMC", **FIELDS["text"]),
    "an inherited answer": annotate("Widget", Parent=Dictionary(**FIELDS["text"])),
    "an empty field's border": annotate("Widget", FT=Name.Tx, MK=Dictionary(BC=RED)),
    "free text that is not drawn": annotate("FreeText", Contents="Agreed", DA="/F 12 Tf"),
    "a field without a form": annotate("Widget", WORDS, **FIELDS["text"]).replace(b"/AcroForm", b"/NoneForm"),
    "a zero byte for a space": make_pdf("Grant").replace(b"/Helvetica /", b"/Helvetica\0/"),
    "an open note": annotate("Popup", Open=True),
    "a reply": annotate("Text", WORDS, IRT=Dictionary(Subtype=Name.Text)),
    "a comment that runs off the page": annotate("Square", WORDS, Rect=[70, -20, 270, 20]),
    "a layer that is only printed": add_layer({"/View": Dictionary(ViewState=Name.OFF)}),
    "a layer that is never printed": add_layer({"/Print": Dictionary(PrintState=Name.OFF)}),
    "what a visible layer hides": add_layer(P=Name.AllOff),
    **{
        kind: annotate(kind, WORDS)
        for kind in ("FileAttachment", "Sound", "Movie", "Screen", "RichMedia", "3D", "Redact", "Projection", "New")
    },
}


@pytest.mark.parametrize("name", NOT_COPIED)
def test_a_paper_that_might_look_different_is_not_joined(name):
    assert count_pages(NOT_COPIED[name]) == 0


def test_a_visible_layer_looks_the_same():
    assert is_marked(add_layer())
    assert_same(add_layer())


@pytest.mark.parametrize("turn", [0, 90, 180, 270, -90])
def test_the_number_covers_nothing_and_uncovers_nothing_on_a_turned_and_cropped_page(turn):
    def change(_pdf, page):
        page.Rotate, page.CropBox = turn, [560, 740, 50, 60]
        page.contents_add(b"Q 0.8 1 0.8 rg 0 0 612 792 re f q 2 0 0 2 9 9 cm 0 g", prepend=True)

    assert_same(edit(change))


def test_a_blank_page_is_numbered():
    def change(_pdf, page):
        del page.Contents, page.Resources

    assert_same(edit(change))


def test_pages_that_share_their_resources_get_their_own_numbers_even_in_a_second_pack():
    pdf = pikepdf.open(io.BytesIO(make_pdf("One", "Two")))
    pdf.pages[0].Resources = pdf.pages[1].Resources = pdf.make_indirect(pdf.pages[0].Resources)
    pdf.save(out := io.BytesIO())
    with pypdfium2.PdfDocument(join(make_pack(3), join(make_pack(2), out.getvalue()))) as document:
        texts = [sorted(re.findall(r"One|Two|Page . of .", page.get_textpage().get_text_range())) for page in document]
    assert texts[2:] == [["One", "Page 2 of 3", "Page 3 of 4"], ["Page 3 of 3", "Page 4 of 4", "Two"]]
