"""What the terms call by a name of its own is said by that name in each language that they give it in."""

import pytest

from bot.rules.facts.findings import Finding
from bot.rules.terms.reading import read_terms
from bot.terms.reading import read_terms_data
from bot.text import body_words, kind_of_meeting, own, stress, title_of, titles_of, words
from tests.support.views.handed_in import terms

EN, CY = words("en"), words("cy")


@pytest.mark.parametrize(
    ("name", "english", "welsh"),
    [
        ("gp", "General Practice Collaborative Lead", "Arweinydd Cydweithredol Meddygon Teulu"),
        ("finance", "Finance", "Cyllid"),
        ("financial", "Financial", "Ariannol"),
    ],
)
def test_a_seat_a_place_and_a_class_stand_in_a_sentence_in_its_language(name, english, welsh):
    title = title_of(terms(), name)
    for said in (title, own(title), str(title), stress(title)):
        assert english in EN.say("dash", first=said, second="")
        assert welsh in CY.say("dash", first=said, second="")


def test_a_finding_names_an_organisation_in_its_language():
    found = Finding(code="organisation-absent", facts={"organisation": "health-board"})
    assert "Health Board" in EN.finding(found, terms("pcpg"))
    assert "ar ran Bwrdd Iechyd," in CY.finding(found, terms("pcpg"))


def test_what_has_no_other_name_is_called_as_the_terms_call_it():
    data = read_terms_data("cluster")
    plain = read_terms({**data, "titles": {"cy": {"Financial": "Ariannol"}}})
    assert CY.say("seat-recused", seat=title_of(plain, "gp")) == (
        "General Practice Collaborative Lead (gwrthdaro buddiannau)"
    )


def test_somebodys_own_words_stay_as_they_were_written_even_where_a_title_reads_the_same():
    assert CY.say("heading", ref="cluster-2026-3", title=own("Finance")) == "cluster-2026-3: Finance"


def test_a_long_name_is_cut_as_a_long_title_is():
    assert CY.called(own(title_of(terms(), "gp"), 12)) == "Arweinydd…"


@pytest.mark.parametrize(
    ("seats", "listed"),
    [
        (("lead", "third-sector"), "Arweinydd y Clwstwr a Chynrychiolydd y Trydydd Sector"),
        (("third-sector", "lead"), "Cynrychiolydd y Trydydd Sector ac Arweinydd y Clwstwr"),
        (("finance", "head-of-primary-care"), "Cyllid a Phennaeth Gofal Sylfaenol"),
    ],
)
def test_the_last_name_of_a_list_changes_as_welsh_has_it(seats, listed):
    assert CY.listing(titles_of(terms(), seats)) == listed


def test_the_last_name_of_a_choice_changes_as_welsh_has_it():
    one, other = titles_of(terms("pcpg"), ("county-director", "director-of-planning"))
    assert CY.listing((one, other), of_choices=True) == "Cyfarwyddwr Sir / Ardal neu Gyfarwyddwr Cynllunio"


def test_the_word_for_the_chair_is_welsh_beside_them():
    assert CY.say("actor-chair", **body_words(terms())) == "yr Arweinydd"


def test_a_kind_of_meeting_that_only_the_terms_know_has_their_name_for_it():
    data = read_terms_data("cluster")
    meetings = {**data["meetings"], "kinds": {**data["meetings"]["kinds"], "annual": {"called_by": ["chair"]}}}
    own_kind = read_terms({**data, "meetings": meetings, "titles": {"cy": {"annual": "Cyfarfod blynyddol"}}})
    assert [kind_of_meeting(own_kind, "annual", one) for one in (EN, CY)] == ["annual", "Cyfarfod blynyddol"]
    assert kind_of_meeting(own_kind, "ordinary", CY) == "Cyfarfod cyffredin"
