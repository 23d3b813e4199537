"""A letterhead gives PDFs and the site their logo, and nothing from its editing goes out with it."""

import io
import zipfile

import docx
import pytest

from bot.documents.writers import written
from bot.documents.writers.letterhead import unfit
from bot.documents.writers.letterhead_content import find_logo
from tests.support.writers.examples import SHORT
from tests.support.writers.letterhead_content import count_pictures, picture, with_pictures
from tests.support.writers.letterheads import changed, letterhead

BY = 'w:id="9" w:author="Okapi Zebra" w:date="2026-01-01T00:00:00Z"'
TRACES = {
    "deletion": f"<w:del {BY}><w:r><w:delText>Okapi settlement</w:delText></w:r></w:del>",
    "move": f"<w:moveFrom {BY}><w:r><w:t>Okapi settlement</w:t></w:r></w:moveFrom>",
    "hidden": "<w:r><w:rPr><w:vanish/></w:rPr><w:t>Okapi settlement</w:t></w:r>",
    "format": f"<w:r><w:rPr><w:rPrChange {BY}><w:rPr/></w:rPrChange></w:rPr></w:r>",
}


def unzipped(file):
    with zipfile.ZipFile(io.BytesIO(file)) as package:
        return b"".join(package.read(name) for name in package.namelist())


@pytest.mark.parametrize("part", ["word/document.xml", "word/header1.xml"])
@pytest.mark.parametrize("trace", TRACES)
def test_tracked_changes_and_hidden_text_do_not_go_out(part, trace):
    inserted = f"<w:ins {BY}><w:r><w:t>Kept words</w:t></w:r></w:ins>"
    own = changed(letterhead("Minutes", "{{paper}}"), replace=[(part, "<w:r>", f"{TRACES[trace]}{inserted}<w:r>")])
    assert unfit(own) == []
    content = unzipped(written(SHORT, "word", own))
    assert b"Okapi" not in content
    assert b"Kept words" in content


def test_comments_and_the_thumbnail_do_not_go_out():
    document = docx.Document(io.BytesIO(letterhead("Minutes", "{{paper}}")))
    document.add_comment(document.paragraphs[0].runs, text="Do not mention Okapi", author="Okapi Zebra")
    document.save(own := io.BytesIO())
    assert b"thumbnail" in unzipped(own.getvalue())
    content = unzipped(written(SHORT, "word", own.getvalue()))
    assert [word for word in (b"Okapi", b"commentReference", b"thumbnail") if word in content] == []


@pytest.mark.parametrize("kind", ["PNG", "JPEG"])
def test_the_picture_in_the_header_is_the_logo_on_a_pdf(kind):
    own = with_pictures(header=picture(kind), body=picture(size=(50, 50)))
    assert find_logo(own).blob == picture(kind)
    assert count_pictures(written(SHORT, "pdf", own)) == 1
    assert count_pictures(written(SHORT, "pdf")) == 0


@pytest.mark.parametrize(
    "data", [None, picture("BMP"), picture()[:60] + b"damaged" + picture()[67:]], ids=["none", "bmp", "damaged"]
)
def test_a_pdf_is_still_written_without_a_usable_logo(data):
    assert count_pictures(written(SHORT, "pdf", with_pictures(body=data))) == 0
