"""Whatever people type, each kind of file comes out whole, and twice the same."""

import subprocess
import sys

import pytest
from hypothesis import HealthCheck, given, seed, settings
from hypothesis import strategies as st

from bot.documents.model import Book, Bullets, Chart, Column, Heading, Para, Run, Sheet, Table
from bot.documents.writers import OF_BOOK, OF_PAPER, ending, letter, plain, written
from tests.support.writers.examples import AT, BOOK, NASTY, SHORT, paper, run
from tests.support.writers.letterheads import letterhead

OWN = letterhead("{{title}} {{status}}", "{{paper}}")


def full(words):
    """The same words in each place where a paper has some."""
    said = run(words)
    return paper(
        Para(runs=said, look="lead"), Heading(level=2, runs=said), Heading(level=2, runs=said), Bullets(items=(said, said), numbered=True),
        Para(runs=(*said, Run(words=words, bold=True, lang="cy-GB", link=words))),
        Table(about=words, columns=(words, words), widths=(90, 10), rows=((said, said), (said, ()))),
        Para(runs=said, look="decision"), Para(runs=said, look="signature"), Para(runs=said, look="quiet"),
        title=words, subtitle=words, body=words, status=words, foot=words, page_of=words, contents=words,
    )  # fmt: skip


def book(words):
    columns = (
        Column(key="a", heading=words, width=10), Column(key="b", heading=words, width=10, kind="plain"), Column(key="c", heading="n", width=5, kind="money"),
    )  # fmt: skip
    chart = Chart(title=words, about=words, label="a", values=("c",))
    filled = Sheet(
        key="s",
        name=words,
        title=words,
        said=words,
        columns=columns,
        rows=((words, words, 1), (words, None, -5)),
        chart=chart,
    )
    none = Sheet(key="t", name=words, title=words, said=words, columns=columns, rows=())
    return Book(title=words, body=words, lang="en-GB", at=AT, sheets=(filled, none))


@pytest.mark.e2e
@pytest.mark.filterwarnings("error")
@pytest.mark.parametrize("words", NASTY, ids=range(len(NASTY)))
def test_no_words_refuse_a_file(words):
    for form in OF_PAPER:
        assert written(full(words), form) == written(full(words), form)
    assert written(full(words), "word", OWN) == written(full(words), "word", OWN)
    for form in OF_BOOK:
        assert written(book(words), form) == written(book(words), form)
    sent = [
        letter.write(sender="a@example.org", recipient="b@example.org", subject=words, body=body, at=AT, message_id="1@example.org", name=words)
        for body in (full(words), full(words), words)
    ]  # fmt: skip
    assert sent[0].as_bytes() == sent[1].as_bytes()
    assert sent[2]["To"] == "b@example.org"


@seed(20270114)
@settings(max_examples=40, deadline=None, suppress_health_check=list(HealthCheck), database=None)
@given(st.text(st.characters(codec=None), max_size=60))
def test_no_text_at_all_refuses_a_file(words):
    for form in OF_PAPER:
        assert written(full(words), form)
    for form in OF_BOOK:
        assert written(book(words), form)
    assert plain.write(full(words))


def test_a_paper_without_parts_and_a_book_without_rows_are_files_too():
    assert all(written(paper(), form) for form in OF_PAPER)


def test_a_form_that_a_document_does_not_have_is_refused():
    for document, form in ((SHORT, "csv"), (BOOK, "pdf")):
        with pytest.raises(ValueError, match=form):
            written(document, form)


def test_several_tables_as_csv_are_a_zip():
    one = Book(title="x", body="x", lang="en-GB", at=AT, sheets=BOOK.sheets[:1])
    assert [ending(one, "csv"), ending(BOOK, "csv"), ending(BOOK, "workbook"), ending(SHORT, "word")] == [
        "csv",
        "zip",
        "xlsx",
        "docx",
    ]
    assert written(BOOK, "csv").startswith(b"PK")


def test_what_a_kind_of_file_needs_is_loaded_when_it_is_asked_for():
    code = "import sys, bot.documents.writers; print([one for one in ('docx', 'lxml', 'typst', 'xlsxwriter') if one in sys.modules])"
    done = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True)
    assert done.stdout.strip() == "[]"
