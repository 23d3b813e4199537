"""Erased words leave a paper however its layout has split, spaced or shortened them."""

from datetime import UTC, datetime

import pytest

from bot.documents.model import Paper, Para, Run, Table
from bot.documents.model.kept import said_in
from bot.documents.model.paper import list_runs
from bot.services.minutes.stored import Erasure, erase_from_paper


def make_paper(*parts, title="Minutes"):
    facts = dict.fromkeys(("subtitle", "body", "status", "foot", "page_of"), "")
    return Paper(title=title, lang="en-GB", at=datetime(2027, 1, 1, tzinfo=UTC), parts=parts, **facts)


def para(*texts):
    return Para(runs=tuple(Run(words=text) for text in texts))


@pytest.mark.parametrize(
    ("parts", "words", "left"),
    [
        ([para("Mrs ", "Jones of Llan", "dre complained.")], "Jones of Llandre", "Mrs X complained."),
        ([para("Ring 0123 456 now, or 0123 456.")], "0123\n456", "Ring X now, or X."),
        ([para("Agreed: A complaint about Dr…")], "A complaint about Dr Rees and his clinic", "Agreed: X"),
        ([para("The first paragraph."), para("And the second.")], "The first paragraph.\nAnd the second.", "X\nX"),
        ([para("A trustee (NATURE0OFINTEREST) of NATURE")], "NATURE", "A trustee (NATURE0OFINTEREST) of X"),
    ],
)
def test_words_are_erased_and_the_rest_stays(parts, words, left):
    erased = erase_from_paper(make_paper(*parts), Erasure(instead="X", words=words))
    assert "\n".join(said_in(part.runs) for part in erased.parts) == left


def test_words_leave_links_tables_and_the_title():
    link = Run(words="https://example.org/jones", link="https://example.org/jones")
    table = Table(about="jones", columns=("jones",), widths=(100,), rows=(((link,),),))
    erased = erase_from_paper(make_paper(table, title="jones"), Erasure(instead="X", words="jones"))
    assert "jones" not in repr(erased)


def test_a_name_goes_only_as_a_whole_word_and_takes_its_mention_with_it():
    paper = make_paper(Para(runs=(Run(words="Al", person="U1"), Run(words=" spoke. Also, Al left."))))
    erased = erase_from_paper(paper, Erasure(instead="X", person="U1"))
    assert said_in(erased.parts[0].runs) == "X spoke. Also, X left."
    assert not any(run.person for run in list_runs(erased))
