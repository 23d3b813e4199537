"""The worked example of the pages is the one in the files, and its files are the page that a committee wrote."""

import re

from tests.docs.example import HERE
from tests.support.docs.pages import PAGES, ROOT, blocks, no, text_of

TUTORIAL = ROOT / "docs/terms/writing.md"


def test_what_the_pages_quote_stands_in_the_files():
    files = "".join(path.read_text("utf-8") for path in HERE.glob("*.yaml"))
    quoted = [block for page in PAGES for block in blocks(page, "yaml")]
    assert quoted
    no([block for block in quoted if block.said not in files], "Quote it as it stands in tests/rules/example:")


def test_the_sentences_that_the_tutorial_quotes_stand_on_the_page():
    page = " ".join((HERE / "prose.md").read_text("utf-8").split())
    quoted = re.findall(r"^> \d\\\. (.*)$", text_of(TUTORIAL), re.MULTILINE)
    assert len(quoted) == 2
    assert all(one in page for one in quoted)


def test_every_sentence_under_a_rule_of_the_example_stands_on_the_page():
    page = " ".join((HERE / "prose.md").read_text("utf-8").split())
    terms = (HERE / "allotments.yaml").read_text("utf-8").split("readings:", 1)[1].split("# 1 ", 1)[1]
    said = [one.strip('"') for one in re.findall(r'words: ("[^"]*"|[^,}\n]*(?:, [^,}\n:]*)*(?=[,}\n]))', terms)]
    assert len(said) > 10
    assert [one for one in said if one.split(",")[0].strip('"') not in page] == []


def test_the_draft_differs_from_the_terms_in_the_one_line_that_is_mended():
    draft = (HERE / "allotments-draft.yaml").read_text("utf-8").splitlines()
    terms = (HERE / "allotments.yaml").read_text("utf-8").splitlines()
    differing = [(old.strip(), new.strip()) for old, new in zip(draft, terms, strict=True) if old != new]
    assert differing == [
        ("rule: {count: for, at_least: 1/2, of: votes_cast}", "rule: {count: for, more_than: 1/2, of: votes_cast}")
    ]
