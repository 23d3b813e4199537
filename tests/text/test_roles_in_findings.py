"""A sentence about a role gives its title, even where the name of its holder is known."""

import pytest

from bot.rules.facts.findings import Finding
from bot.text import words
from bot.text.catalogue import languages
from tests.support.views.handed_in import terms

FACTS = {"seat": "dental", "seats": ("dental",), "vacant_in": "base"}
ABOUT_A_ROLE = [
    "seat-left",
    "predecessor-has-voted",
    "several-seats",
    "one-person-one-vote",
    "presider-not-there",
    "alternate-at-the-meeting",
    "doubled",
]


def render(code, language):
    return words(language).naming({"dental": "Priya Raman"}).finding(Finding(code=code, facts=FACTS), terms())


@pytest.mark.parametrize("language", languages())
@pytest.mark.parametrize("code", ABOUT_A_ROLE)
def test_a_sentence_about_a_role_gives_its_title(code, language):
    assert {"en": "Dental Collaborative Lead", "cy": "Cydweithredol Deintyddol"}[language] in render(code, language)
    assert "Priya" not in render(code, language)


def test_a_sentence_about_a_member_gives_their_name():
    assert render("principal-has-voted", "en").startswith("Priya Raman has already voted")
