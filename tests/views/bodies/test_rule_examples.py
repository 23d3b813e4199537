"""The worked examples say whose votes they leave out."""

from types import SimpleNamespace

import pytest

from bot.text import words
from bot.views.bodies.activation import render_author_examples
from tests.support.rules.editing.editing import change, read, start_own


@pytest.mark.parametrize(("tie", "is_said"), [("only-vote", True), ("casting", False)])
def test_the_examples_say_when_the_person_in_the_chair_is_left_out(tie, is_said):
    terms = read(change(start_own(), "majority", tie=tie))
    brief = SimpleNamespace(terms=terms, replaced=None, draft=SimpleNamespace(is_interviewed=False, source=""))
    assert ("leave out the person in the chair" in str(render_author_examples(brief, words("en"))[0])) is is_said
