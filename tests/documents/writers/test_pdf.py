"""A PDF is tagged for screen readers, and has the same look on each machine."""

import io
import re

import pikepdf
import pytest

from bot.documents.model import Para, Run, Table
from bot.documents.writers import pdf
from tests.support.writers.examples import SHORT, WELSH, long_minutes, paper, rows, run


def opened(told):
    return pikepdf.open(io.BytesIO(pdf.write(told)))


def tags(told):
    """The names of what a screen reader meets, in its order."""
    file = opened(told)  # what is read from it lives as long as it does
    return _tags(file.Root.StructTreeRoot.K)


def _tags(element):
    if isinstance(element, pikepdf.Array):
        return [name for one in element for name in _tags(one)]
    if not isinstance(element, pikepdf.Dictionary):
        return []
    own = [str(element.S)[1:]] if "/S" in element else []
    return own + (_tags(element.K) if "/K" in element else [])


@pytest.mark.parametrize("told", [SHORT, WELSH])
def test_it_says_its_language_its_title_and_that_it_is_accessible(told):
    file = opened(told)
    assert str(file.Root.Lang) == told.lang
    with file.open_metadata() as facts:
        assert facts["dc:title"] == f"{told.title}: {told.subtitle}"
        assert facts["pdfuaid:part"] == "1"
    assert file.Root.ViewerPreferences.DisplayDocTitle
    assert str(file.docinfo["/CreationDate"]).startswith("D:20270118091200")


def test_headings_and_header_rows_are_tagged_in_their_order():
    met = tags(SHORT)
    assert [one for one in met if re.fullmatch(r"Title|H\d", one)] == ["Title", "H1", "H1", "H1", "H2", "H1", "H1"]
    tables = [one for one in SHORT.parts if isinstance(one, Table)]
    assert met.count("TH") == sum(len(one.columns) for one in tables)
    assert met.count("TD") == sum(len(one.columns) * len(one.rows) for one in tables)


def test_only_the_fonts_of_the_package_are_used():
    fonts = {str(one.BaseFont) for page in opened(SHORT).pages for one in page.Resources.Font.values()}
    assert {one.partition("+")[2] for one in fonts} == {"LiberationSans", "LiberationSans-Bold"}


def test_the_ids_of_people_are_not_in_it():
    assert b"U0SECRET" not in pdf.write(paper(Para(runs=(Run(words="Carys", person="U0SECRET"),))))


def test_a_long_paper_has_a_list_of_contents():
    assert "TOC" in tags(long_minutes())
    assert "TOC" not in tags(SHORT)


def test_a_cell_and_a_result_that_are_higher_than_a_page_go_on_on_the_next():
    endless = "What was said goes on and on. " * 400
    table = Table(about="x", columns=("a", "b"), widths=(70, 30), rows=rows((endless, "b")))
    assert len(opened(paper(table)).pages) > 4
    assert len(opened(paper(Para(runs=run(endless), look="decision"))).pages) > 3


def test_letters_of_other_scripts_use_a_system_font_or_are_reported():
    named = paper(Para(runs=run("\N{ARABIC LETTER MEEM}\N{ARABIC LETTER HAH}")))
    unusual = paper(Para(runs=run("Wei \U00030000")))
    assert not pdf.has_missing_letters(SHORT)
    assert pdf.has_missing_letters(unusual)
    assert opened(unusual).pages
    fonts = {str(font.BaseFont) for page in opened(named).pages for font in page.Resources.Font.values()}
    assert any("Liberation" not in font for font in fonts) != pdf.has_missing_letters(named)
