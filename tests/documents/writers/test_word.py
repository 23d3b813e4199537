"""A Word file holds what a reader needs: headings, header rows, language, title; and nothing else."""

import io
import zipfile

import docx
import pytest
from docx.oxml.ns import qn

from bot.documents.model import Bullets, Heading, Para, Run, Table
from bot.documents.writers import word
from tests.support.writers.examples import AT, SHORT, WELSH, long_minutes, paper, rows, run


def opened(*args):
    return docx.Document(io.BytesIO(word.write(*args)))


def headings(doc):
    return [(one.style.name, one.text) for one in doc.paragraphs if one.style.name.startswith("Heading")]


def cells(table):
    return [[cell.text for cell in row.cells] for row in table.rows]


def test_title_and_headings_come_in_their_order():
    doc = opened(SHORT)
    assert [one.text for one in doc.paragraphs[:4]] == [SHORT.body, SHORT.title, SHORT.subtitle, SHORT.status]
    assert doc.paragraphs[1].style.name == "Title"
    assert headings(doc) == [
        ("Heading 1", "In short"), ("Heading 1", "Who was there"), ("Heading 1", "Items"),
        ("Heading 2", "1. Mouth care in care homes"), ("Heading 1", "Actions"), ("Heading 1", "Approval"),
    ]  # fmt: skip


def test_a_table_has_a_header_row_that_is_repeated_and_a_description():
    for table, told in zip(opened(SHORT).tables, [one for one in SHORT.parts if isinstance(one, Table)], strict=True):
        assert cells(table)[0] == list(told.columns)
        marks = [row._tr.trPr.find(qn("w:tblHeader")) is not None for row in table.rows]
        assert marks == [True] + [False] * len(told.rows)
        assert all(row._tr.trPr.find(qn("w:cantSplit")) is not None for row in table.rows)
        assert table._tbl.tblPr.find(qn("w:tblDescription")).get(qn("w:val")) == told.about


@pytest.mark.parametrize("told", [SHORT, WELSH])
def test_it_says_its_language_its_title_and_its_time(told):
    doc = opened(told)
    core = doc.core_properties
    assert (core.language, core.title) == (told.lang, f"{told.title}: {told.subtitle}")
    assert (core.author, core.modified.replace(tzinfo=None)) == (told.body, AT.replace(tzinfo=None))
    assert doc.styles.element.find(f".//{qn('w:lang')}").get(qn("w:val")) == told.lang


def test_words_in_another_language_are_marked():
    marked = [(one.text, one._r.find(f".//{qn('w:lang')}")) for one in opened(SHORT).paragraphs[4].runs]
    assert [(words, lang is not None and lang.get(qn("w:val"))) for words, lang in marked] == [
        ("You can ask for corrections until 21 January 2027. ", False),
        ("Mae’r cofnodion hyn ar gael yn Gymraeg.", "cy-GB"),
    ]


def test_its_hidden_parts_hold_nothing_that_the_paper_does_not_say():
    person = Para(runs=(Run(words="Carys", person="U0SECRET"),))
    with zipfile.ZipFile(io.BytesIO(word.write(paper(person)))) as packed:
        assert sorted(packed.namelist()) == [
            "[Content_Types].xml", "_rels/.rels", "docProps/core.xml", "word/_rels/document.xml.rels", "word/document.xml",
            "word/footer1.xml", "word/numbering.xml", "word/settings.xml", "word/styles.xml",
        ]  # fmt: skip
        whole = b"".join(map(packed.read, packed.namelist()))
    assert b"U0SECRET" not in whole
    assert b"python-docx" not in whole


def test_only_addresses_that_can_be_followed_become_links():
    links = (
        "https://example.org/a?b=1&c=2",
        "mailto:a@example.org",
        "javascript:alert(1)",
        "file:///etc/passwd",
        "https://a b",
    )
    doc = opened(paper(*(Para(runs=run(f"to {one}", link=one)) for one in links)))
    targets = {one.target_ref for one in doc.part.rels.values() if one.is_external}
    assert targets == set(links[:2])
    assert [one.text for one in doc.paragraphs[4:]] == [f"to {one}" for one in links]


def test_each_numbered_list_begins_with_one():
    lists = (
        Bullets(items=(run("a"), run("b")), numbered=True),
        Para(runs=run("then")),
        Bullets(items=(run("c"),), numbered=True),
    )
    found = [one._p.pPr.numPr.numId.val for one in opened(paper(*lists)).paragraphs if one._p.pPr.numPr is not None]
    assert found[0] == found[1] != found[2]


def test_two_tables_stay_two():
    table = Table(about="x", columns=("a",), widths=(100,), rows=rows(("1",)))
    body = [one.tag for one in opened(paper(table, table)).element.body]
    assert body[4:] == [qn("w:tbl"), qn("w:p"), qn("w:tbl"), qn("w:p"), qn("w:sectPr")]


def test_a_long_paper_has_a_list_that_leads_to_each_heading():
    doc = opened(long_minutes())
    links = [one.get(qn("w:anchor")) for one in doc.element.body.iter(qn("w:hyperlink"))]
    marks = [one.get(qn("w:name")) for one in doc.element.body.iter(qn("w:bookmarkStart"))]
    assert len(links) == 65
    assert links == marks
    assert "Contents" in [text for _, text in headings(doc)][:2]
    assert "Contents" not in [text for _, text in headings(opened(SHORT))]


def test_no_heading_is_empty_and_none_skips_a_level():
    given = [(2, "deep"), (1, " \x00"), (2, "deeper"), (1, "chapter"), (2, "below")]
    doc = opened(paper(*(Heading(level=level, runs=run(words)) for level, words in given)))
    assert headings(doc) == [
        ("Heading 1", "deep"),
        ("Heading 2", "deeper"),
        ("Heading 1", "chapter"),
        ("Heading 2", "below"),
    ]
