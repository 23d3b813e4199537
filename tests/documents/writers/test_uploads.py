"""An uploaded file is checked by its content, and only what a PDF draws goes into a pack."""

import io
from zipfile import ZipFile

import pikepdf
import pytest
from pikepdf import Array, Dictionary, Encryption, Name
from pypdf import PdfReader, PdfWriter

from bot.documents.writers import MEDIA
from bot.documents.writers.pack import count_pages, join
from bot.documents.writers.uploads import ENDINGS, MAX_BYTES, UnfitPaperError, check_paper
from bot.text import words
from tests.support.writers.uploaded import make_open_document, make_pdf, make_picture, make_word

pytestmark = pytest.mark.e2e
WORD, JPEG, PNG = make_word(), make_picture("JPEG"), make_picture("PNG")
WITH_THUMBNAIL = make_picture("JPEG", comment=b"\xff\xd8 a thumbnail \xff\xd9")
HEIC = b"\0\0\0\x18ftypmif1\0\0\0\0mif1heic" + b"\0\0\0\x0cmeta\0\0\0\0" + b"\0\0\0\x0cmdatdata"
TABLE = "Payee,Amount\r\nCafé Môn,£12.50\r\n"


def with_macros(data):
    with ZipFile(buffer := io.BytesIO(data), "a") as archive:
        archive.writestr("word/vbaProject.bin", b"x")
    return buffer.getvalue()


def make_pack():
    writer = PdfWriter()
    for size in (595, 10, 595):
        writer.add_blank_page(size, size)
    writer.write(out := io.BytesIO())
    return out.getvalue()


@pytest.mark.parametrize(
    ("ending", "data", "why"),
    [
        ("html", b"<html>", "type"),
        ("pdf", b"", "content"),
        ("pdf", WORD, "content"),
        ("xlsx", WORD, "content"),
        ("docx", b"<html>", "content"),
        ("docx", WORD[:2000], "damaged"),
        ("docx", with_macros(WORD), "macros"),
        ("docx", b"\xd0\xcf\x11\xe0" + "EncryptedPackage".encode("utf-16-le"), "password"),
        ("odt", WORD, "content"),
        ("ods", make_open_document("text"), "content"),
        ("odt", make_open_document()[:150], "damaged"),
        ("odt", make_open_document(manifest="<manifest:encryption-data/>"), "password"),
        ("odt", make_open_document(more=("Basic/Standard/Module1.xml",)), "macros"),
        ("odt", make_open_document(more=("Scripts/python/pay.py",)), "macros"),
        ("csv", b" \r\n", "not-csv"),
        ("csv", WORD, "not-csv"),
        ("csv", b"\xef\xbb\xbf<!DOCTYPE html><p>Sign in", "not-csv"),
        ("jpg", b"", "not-photo"),
        ("png", b"<svg/>", "not-photo"),
        ("heic", HEIC.replace(b"heic", b"mp42"), "not-photo"),
        ("jpg", JPEG[:-1], "damaged-photo"),
        ("jpg", JPEG[:100], "damaged-photo"),
        ("jpg", WITH_THUMBNAIL[:-500], "damaged-photo"),
        ("png", PNG[:-1], "damaged-photo"),
        ("png", PNG[:100] + bytes([PNG[100] ^ 1]) + PNG[101:], "damaged-photo"),
        ("heic", HEIC[:-1], "damaged-photo"),
        ("pdf", b"%PDF-1.7\nnothing more", "damaged"),
        (
            "pdf",
            make_pdf("Locked", encryption=Encryption(user="open", owner="edit"), compress_streams=True),
            "password",
        ),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_an_unfit_file_is_refused_with_its_reason(ending, data, why):
    with pytest.raises(UnfitPaperError, match=f"^{why}$"):
        check_paper(ending, data)
    assert words().has(f"upload-unfit-{why}")


@pytest.mark.parametrize(
    ("ending", "data"),
    [
        ("jpg", JPEG),
        ("jpeg", make_picture("JPEG", progressive=True)),
        ("jpg", WITH_THUMBNAIL + b"a phone's video"),
        ("jpg", PNG),
        ("png", PNG),
        ("heic", HEIC),
        ("odt", make_open_document(more=("Basic/script-lc.xml", "Basic/Standard/script-lb.xml"))),
        ("ods", make_open_document("spreadsheet")),
        ("odp", make_open_document("presentation")),
        *(("csv", TABLE.encode(encoding)) for encoding in ("utf-8", "utf-8-sig", "cp1252", "utf-16")),
        ("csv", b"<5 years;2\n"),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_a_photograph_a_csv_file_or_an_open_document_is_taken_and_stays_out_of_the_pack(ending, data):
    assert check_paper(ending, data) == 0


@pytest.mark.parametrize("ending", ENDINGS)
def test_every_kind_of_paper_can_be_named_and_downloaded(ending):
    assert ending in MEDIA
    assert words().has(f"upload-type-{ending}")


def test_the_size_limit_is_exact():
    assert check_paper("docx", b"PK".ljust(MAX_BYTES - len(WORD)) + WORD) == 0
    with pytest.raises(UnfitPaperError, match="size"):
        check_paper("docx", b"PK".ljust(MAX_BYTES - len(WORD) + 1) + WORD)


def test_a_pdf_that_only_forbids_editing_is_joined():
    paper = make_pdf("Budget", encryption=Encryption(user="", owner="edit"), compress_streams=True)
    assert count_pages(paper) == 1
    assert [page.extract_text() for page in PdfReader(io.BytesIO(join(make_pack(), paper))).pages] == ["", "Budget", ""]


@pytest.mark.filterwarnings("ignore:This document has 1 form widget")
def test_scripts_actions_and_embedded_files_stay_out_and_a_filled_field_stays_in():
    pdf = pikepdf.open(io.BytesIO(make_pdf("One", "Two")))
    script = pdf.make_indirect(Dictionary(S=Name.JavaScript, JS="HIDDEN script"))
    file = Dictionary(Type=Name.Filespec, F="HIDDEN.exe", EF=Dictionary(F=pdf.make_stream(b"HIDDEN file")))
    drawn = pdf.make_stream(b"% filled in", Subtype=Name.Form, BBox=[0, 0, 9, 9], AF=Array([file]))
    pdf.Root.OpenAction, page, box = script, pdf.pages[0], [0, 0, 9, 9]
    page.AA, page.AF = Dictionary(O=script), Array([file])
    page.Resources.XObject = Dictionary(X=drawn)
    page.Annots = Array(
        [
            Dictionary(Subtype=Name.Link, Rect=box, A=Dictionary(S=Name.Launch, F="HIDDEN.exe")),
            Dictionary(Subtype=Name.FileAttachment, Rect=box, FS=file),
            Dictionary(Subtype=Name.Widget, Rect=box, AA=Dictionary(K=script), AP=Dictionary(N=drawn)),
        ]
    )
    pdf.save(out := io.BytesIO(), compress_streams=False)
    assert out.getvalue().count(b"HIDDEN") > 3
    joined = join(make_pack(), out.getvalue())
    assert b"HIDDEN" not in joined
    pack = pikepdf.open(io.BytesIO(joined))
    (stamp,) = pack.pages[1].Annots
    assert (len(pack.pages), stamp.Subtype, stamp.AP.N.read_bytes()) == (4, Name.Stamp, b"% filled in")
    assert "/A" in pack.pages[1].Resources.Font


def test_a_pdf_with_a_hidden_layer_is_not_joined_because_the_pack_would_show_it():
    pdf = pikepdf.open(io.BytesIO(make_pdf("One")))
    layer = pdf.make_indirect(Dictionary(Type=Name.OCG, Name="Notes"))
    pdf.Root.OCProperties = Dictionary(OCGs=[layer], D=Dictionary(OFF=[layer]))
    pdf.save(out := io.BytesIO())
    assert count_pages(out.getvalue()) == 0
