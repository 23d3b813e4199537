"""Each language says the same sentences, of the same facts."""

import re

import pytest

from tests.text.helpers.welsh import PLURALS
from tests.text.sentences import sentences

SAME = {
    "button-agenda",
    "correct-cost",
    "correct-cost-is",
    "title-agenda",
    "appoint-person",
    "paper-items",
    "document-agenda",
    "form-word",
    *("upload-type-docx", "upload-type-xlsx", "upload-type-pptx"),
    *(f"upload-type-{ending}" for ending in ("odt", "ods", "odp", "csv", "jpg", "jpeg", "png", "heic")),
    "proposal-amount",
}
"""Agenda, cost and person are Welsh words too."""


@pytest.fixture
def english():
    return sentences("en")


@pytest.fixture
def welsh():
    return sentences("cy")


@pytest.fixture
def both(english, welsh):
    return sorted(english.keys() & welsh.keys())


def test_each_language_has_each_sentence(english, welsh):
    missing = [f"bot/text/cy/ has no {key}" for key in english if key not in welsh]
    missing += [f"bot/text/en/ has no {key}" for key in welsh if key not in english]
    assert not missing, "\n".join(["a sentence is missing", *missing])


def test_each_sentence_asks_for_the_same_facts(english, welsh, both):
    assert {key for key in both if english[key].facts != welsh[key].facts} == set()


def test_each_choice_by_a_word_is_made_in_both(english, welsh, both):
    def by_words(found):
        return {fact: keys - PLURALS for fact, keys in found.choices.items() if keys - PLURALS}

    assert {key for key in both if by_words(english[key]) != by_words(welsh[key])} == set()


def test_no_sentence_was_left_in_english(english, welsh, both):
    same = {key for key in both if english[key].words == welsh[key].words and re.search(r"[a-z]{3}", welsh[key].words)}
    assert {key for key in same if not key.startswith("pattern-")} - SAME == set()
