"""The terms of reference as a member reads them: every clause in its order, with how doubtful words are read."""

from __future__ import annotations

import json

import pytest

from bot.terms.reading import load_terms
from bot.text import words
from bot.views.bodies.written_terms import _place, written_terms
from tests.views.reading import read


def brief_of(terms):
    """What the page asks of a body: its terms, its name, and what it entered of guidance."""
    body = type("Body", (), {"name": "The Body"})
    return type("Brief", (), {"terms": terms, "body": body, "guidance": {}, "may_appoint": False})


def test_clauses_follow_each_other_as_in_the_document():
    clauses = ["version", "3.2.10", "", "3.2.9", "App 1", "3.2", "10", "2"]
    assert sorted(clauses, key=_place) == ["2", "3.2", "3.2.9", "3.2.10", "10", "App 1", "version", ""]


@pytest.mark.parametrize("language", ["en", "cy"])
@pytest.mark.parametrize("name", ["cluster", "pcpg", "pmg"])
def test_each_clause_and_reading_of_the_shipped_terms_is_there(name, language):
    terms = load_terms(name)
    page = written_terms(brief_of(terms), words(language))
    said = json.dumps(page, ensure_ascii=False)
    assert len(page["blocks"]) <= 100
    assert all(f' {clause}: "' in said for clause in terms.clauses)
    assert all(reading.words[:40].replace('"', '\\"') in said for reading in terms.readings.values())


def test_what_the_body_filled_in_stands_under_its_clause():
    fill = {
        "quorum": 8,
        "meeting_day": "Thursday",
        "chair": "director-of-public-health",
        "vice_chair": "county-director",
    }
    said = read(written_terms(brief_of(load_terms("pcpg", fill)), words("en"))["blocks"])
    assert any("A meeting quorum will be 8 of members." in line for line in said)
    assert "- On which day do meetings normally take place? Thursday" in said
    assert "- Which role is the Chair? Director of Public Health" in said
    assert not any("How many?" in line or "XXX" in line for line in said)
    assert not any("Which county?" in line for line in said)
