"""A marking is at the top of every page that it applies to, and a marked heading starts a new page."""

import io
import re
from datetime import UTC, datetime

import docx
import pikepdf
import pytest

from bot.documents.model import Heading, Paper, Para, Run
from bot.documents.model.kept import packed, unpacked
from bot.documents.writers import page, pdf, plain, word

FRONT, BACK = "INCLUDES PART II", "MEMBERS ONLY"
PAPER = Paper(
    title="Minutes",
    subtitle="Thursday",
    body="Planning Group",
    status="Draft",
    lang="en-GB",
    foot="Planning Group",
    page_of="{page} of {pages}",
    at=datetime(2027, 1, 14, tzinfo=UTC),
    marking=FRONT,
    parts=(
        Heading(level=1, runs=(Run(words="Business"),), section="items"),
        *[Para(runs=(Run(words="Open words."),))] * 45,
        Heading(level=1, runs=(Run(words="Part II"),), marking=BACK),
        *[Para(runs=(Run(words="Private words."),))] * 45,
    ),
)


def _read(sheet: pikepdf.Page) -> str:
    """Return the text on a page, by way of each font's table of characters."""
    letters: dict[int, str] = {}
    text = ""
    for operands, operator in pikepdf.parse_content_stream(sheet, "Tf TJ Tj"):
        if str(operator) == "Tf":
            table = sheet.Resources.Font[operands[0]].ToUnicode.read_bytes().decode()
            letters = {int(code, 16): chr(int(char, 16)) for code, char in re.findall(r"<(\w{4})> <(\w{4})>", table)}
            continue
        pieces = operands[0] if str(operator) == "TJ" else operands
        codes = b"".join(bytes(piece) for piece in pieces if isinstance(piece, pikepdf.String))
        text += "".join(letters.get(int.from_bytes(codes[at : at + 2]), "") for at in range(0, len(codes), 2))
    return text


def test_each_pdf_page_has_the_marking_of_its_part() -> None:
    with pikepdf.open(io.BytesIO(pdf.write(PAPER))) as file:
        pages = [_read(sheet) for sheet in file.pages]
    found = [(FRONT in text, "Open words" in text, BACK in text, "Private words" in text) for text in pages]
    assert found == [(True, True, False, False)] * 2 + [(False, False, True, True)] * 2


def _letterhead(place: str) -> bytes:
    doc = docx.Document()
    doc.settings.odd_and_even_pages_header_footer = True
    doc.sections[0].different_first_page_header_footer = True
    doc.sections[0].first_page_header.paragraphs[0].text = "Our crest"
    doc.add_paragraph(place)
    doc.add_paragraph("Our closing line")
    out = io.BytesIO()
    doc.save(out)
    return out.getvalue()


@pytest.mark.parametrize("place", ["", "{{paper}}", "{{items}}"])
def test_part_two_is_a_word_section_with_its_own_header(place: str) -> None:
    doc = docx.Document(io.BytesIO(word.write(PAPER, _letterhead(place) if place else None)))
    first, second = doc.sections
    assert [line.text for line in first.header.paragraphs] == [FRONT]
    assert [line.text for line in second.header.paragraphs] == [BACK]
    assert [line.text for line in second.iter_inner_content()] == ["Part II", *["Private words."] * 45]
    assert second.start_type == docx.enum.section.WD_SECTION.NEW_PAGE
    if place:
        assert [line.text for line in first.first_page_header.paragraphs] == ["Our crest", FRONT]
        assert [line.text for line in second.even_page_header.paragraphs] == [BACK]
        assert not second.different_first_page_header_footer


def test_markings_are_in_the_page_the_plain_text_and_the_stored_tree() -> None:
    for text in (page.write(PAPER), plain.write(PAPER)):
        assert text.index(FRONT) < text.index("Open words") < text.index(BACK) < text.index("Private words")
    assert unpacked(packed(PAPER)) == PAPER
