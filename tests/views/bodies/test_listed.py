"""The form in which a pasted list is checked: each doubt with who could be meant, and a table of who sits where."""

import pytest

from bot.rules.terms.reading import read_terms
from bot.text import words
from bot.views.bodies.member_lists import listed
from tests.support.imports.ticks import read_ticked
from tests.support.services.world import FILL, terms_data
from tests.support.views.bodies.listed import FOLK, LIST

TERMS = read_terms(terms_data(), FILL)


def drawn(language="en", **said):
    given = {name.replace("_", "."): answer for name, answer in said.items()}
    return listed("D1", read_ticked(LIST, TERMS, FOLK, given, attends=["Signatory"]), TERMS, words(language))["blocks"]


def asked(blocks):
    return {one["block_id"]: one for one in blocks if one["type"] == "input"}


def test_each_doubt_has_the_people_who_could_be_meant():
    fields = asked(drawn())
    assert fields["person.4"]["element"]["type"] == "users_select", "a list cannot show two of one name apart"
    assert [one["value"] for one in fields["person.5"]["element"]["options"]] == ["U4", "nobody"]
    assert [one["value"] for one in fields["person.6.1"]["element"]["options"]][:2] == ["U5", "U4"]
    first = fields["place.10"]["element"]["options"][1]
    assert first["text"]["text"] == "Dental Collaborative Lead", "what is probably meant comes first"
    assert fields["day.9"]["element"]["type"] == "datepicker"


def test_what_was_answered_stands_there_again():
    assert asked(drawn(person_6_1="U5"))["person.6.1"]["element"]["initial_option"]["value"] == "U5"


@pytest.mark.parametrize(
    ("language", "said"),
    [
        ("en", "Carys Llewellyn, since 1 Apr 2026"),
        ("cy", "Carys Llewellyn, ers 1 Ebrill 2026"),
    ],
)
def test_what_is_certain_stands_in_a_table(language, said):
    cells = [cell["text"] for one in drawn(language) for cell in one.get("fields", ())]
    assert said in cells
    assert "Ann Lee (ann@example.org)" in str(drawn(language))


def test_what_was_not_used_is_said():
    text = str(drawn())
    assert "Skipped, because no role or name was recognised: Members 2026 (row 1); In attendance (row 11)" in text
    assert "Members name their own deputies" in text


def test_a_role_written_partly_as_initials_is_suggested_before_one_that_is_only_spelt_like_it():
    roster = read_ticked("Cluster Lead\tCarys Llewellyn\nGP lead\tTomos Vaughan", TERMS, FOLK, {})
    options = asked(listed("D1", roster, TERMS, words())["blocks"])["place.2"]["element"]["options"]
    assert options[1]["text"]["text"] == "General Practice Collaborative Lead"
