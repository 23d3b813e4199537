"""The English catalogue keeps to the glossary, and its labels leave room for Welsh."""

import re

import pytest
from fluent.syntax import ast as ftl

from tests.support.text.glossary import find_banned
from tests.support.text.written import parsed

MAX_LABELS = {"button-": 21, "title-": 19, "submit-": 19}


def list_variants(pattern) -> list[str]:
    """Return a pattern's own words, with each fact as a single "X". Every variant of a choice occurs in some result."""
    results = [""]
    for element in pattern.elements if pattern else ():
        if isinstance(element, ftl.TextElement):
            endings = [element.value]
        elif isinstance(element.expression, ftl.SelectExpression):
            endings = [text for variant in element.expression.variants for text in list_variants(variant.value)]
        else:
            endings = ["X"]
        count = max(len(results), len(endings))
        results = [results[index % len(results)] + endings[index % len(endings)] for index in range(count)]
    return results


def list_sentences():
    for key, entry in parsed("en").items():
        yield from ((key, text) for text in list_variants(entry.value))
        for attribute in entry.attributes:
            yield from ((f"{key}.{attribute.id.name}", text) for text in list_variants(attribute.value))


@pytest.mark.parametrize(
    ("text", "count"),
    [
        ("You belong to no body here yet.", 1),
        ("Whoever presides will open a decision. Please wait.", 3),
        ("Check the terms.", 1),
        ("Check the terms of reference. This is a secret ballot.", 0),
        ("It says “the body shall meet”. Type /quorate duties.", 0),
    ],
)
def test_banned_phrases_are_recognised(text, count):
    assert len(find_banned(text)) == count


def test_no_sentence_has_a_banned_phrase():
    assert [f"{key}: {advice}" for key, text in list_sentences() for advice in find_banned(text)] == []


def test_quorate_never_speaks_as_i_or_we():
    """Buttons and options may, because there the reader is speaking."""
    speaking = re.compile(r"\b(?:I|[Ww]e) (?:will|write|sent|send|do not know|could not|cannot)\b|\bon our side\b")
    assert [key for key, text in list_sentences() if speaking.search(text) and text.endswith(".")] == []


def test_labels_leave_room_for_welsh():
    too_long = [
        f"{key}: {text}"
        for key, text in list_sentences()
        for prefix, limit in MAX_LABELS.items()
        if key.startswith(prefix) and "." not in key and len(text) > limit
    ]
    # This one button has to say that the votes go too. It is always alone in its row, or beside a line of text.
    assert too_long == ["button-proxy-withdraw: Withdraw proxy and votes"]
