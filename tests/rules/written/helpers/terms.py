from pathlib import Path

import pytest

from bot.rules.terms.reading import read_terms
from bot.terms.strict_yaml import ReadingError
from tests.support.rules.terms_text import parse_terms

TERMS = Path(__file__).parents[4] / "bot/terms"


def text_of(name):
    return (TERMS / f"{name}.yaml").read_text("utf-8")


def problems(name, old, new):
    text = text_of(name)
    assert old in text
    with pytest.raises(ReadingError) as caught:
        parse_terms(text.replace(old, new, 1), name="own.yaml")
    return "\n".join(caught.value.lines())


def load_terms_raw(name, fill):
    from bot.terms.reading import read_terms_document

    return read_terms(read_terms_document(name).data, fill)
