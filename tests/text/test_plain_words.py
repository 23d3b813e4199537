"""Words that nobody says at work stand in no sentence; each language's list is what readers stumbled over."""

import re

import pytest

from bot.text.catalogue import catalogue

STUMBLED_OVER = {
    "en": (r"\banew\b", r"\bwhoever presides\b", r"(?<!\bis )\bno more\b", r"\bbesides\b"),
    "cy": ("pwy bynnag sy’n llywyddu", r"\by cau\b", "eilydd(?! y cynnig)", "gweithle", r"yn y fan a’r lle"),
}
TYPED = ("problem-", "lint-")
"""What is read by whoever writes terms in a file."""


@pytest.mark.parametrize("language", sorted(STUMBLED_OVER))
def test_no_sentence_has_a_word_that_readers_stumble_over(language):
    words = re.compile("|".join(STUMBLED_OVER[language]), re.IGNORECASE)
    found = [
        f"{name}: {' '.join(met[0] for met in words.finditer(said))}"
        for name, said in catalogue(language).beginning("")
        if not name.startswith(TYPED) and words.search(said)
    ]
    assert not found, "\n".join(["say it as people do:", *found])
