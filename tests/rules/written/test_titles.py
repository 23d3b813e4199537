"""Terms may give the names of what they speak of in another language, without changing what is compared or kept."""

import json

import pytest

from bot.rules.terms.reading import from_canonical, read_terms
from bot.rules.terms.titles import each, names_of, titled
from bot.terms.reading import load_terms, read_terms_data
from bot.terms.strict_yaml import ReadingError
from tests.rules.written.helpers.terms import text_of
from tests.support.rules.terms_text import canonical, parse_terms

SHIPPED = ("cluster", "pcpg", "pmg")


def with_titles(names, language="cy"):
    return read_terms({**read_terms_data("cluster"), "titles": {language: names}})


@pytest.mark.parametrize("name", SHIPPED)
def test_the_shipped_terms_name_everything_in_welsh(name):
    terms = load_terms(name)
    parts = (*terms.seats, *terms.attendees, *terms.classes.values(), *(one for one in terms.duties if one.title))
    titles = {terms.title, *terms.organisations.values(), *(one.title for one in parts)}
    titles |= {answer for blank in terms.blanks for answer in blank.answers.values()}
    titles |= {one.title for one in terms.guidance} | {one.agenda for one in terms.duties if one.agenda}
    titles |= {seat["each"]["title"] for seat in read_terms_data(name)["seats"] if "each" in seat}
    assert titles == terms.titles["cy"].keys()


def test_a_title_that_nothing_bears_is_refused_with_its_line_and_its_near_miss():
    text = text_of("cluster").replace("    Dental Collaborative Lead: ", "    Dentla Collaborative Lead: ")
    with pytest.raises(ReadingError) as caught:
        parse_terms(text, name="own.yaml")
    (line,) = caught.value.lines()
    number = text.splitlines().index(next(one for one in text.splitlines() if "Dentla" in one)) + 1
    assert line.startswith(f"own.yaml:{number}: ")
    assert "is not a known title" in line
    assert "did you mean 'Dental Collaborative Lead'?" in line


def test_a_kind_of_meeting_can_be_named_as_well():
    terms = with_titles({"additional": "Cyfarfod ychwanegol"})
    assert titled(terms, "additional").within("cy") == "Cyfarfod ychwanegol"


def test_a_name_in_another_language_is_neither_compared_nor_written_down():
    title = with_titles({"Cluster Lead": "Arweinydd"}).seat("lead").title
    assert (title, hash(title), json.dumps(title)) == ("Cluster Lead", hash("Cluster Lead"), '"Cluster Lead"')
    assert with_titles({"Cluster Lead": "Arweinydd"}).seats == with_titles({}).seats


def test_terms_that_are_read_back_still_know_their_names():
    again = from_canonical(canonical(load_terms("cluster")))
    assert again.seat("lead").title.within("cy") == "Arweinydd y Clwstwr"


def test_a_change_of_a_title_changes_each_of_its_names_and_of_other_words_only_those():
    title = with_titles({"Cluster Lead": "Arweinydd"}).seat("lead").title
    assert names_of(each(title, str.upper)) == ("CLUSTER LEAD", "ARWEINYDD")
    assert str(title).within("fr") == "Cluster Lead"
    assert names_of(each("Anybody", str.upper)) == ("ANYBODY",)
