"""The cluster model's words tell which kinds of contractor a payment or an entry in the register concerns."""

import pytest

from bot.rules.terms.differences import Change, changes
from bot.rules.terms.interests import find_mentioned, find_registered
from bot.rules.terms.reading import read_terms
from bot.terms.reading import read_terms_data

DATA = read_terms_data("cluster")
TERMS = read_terms(DATA, {})


@pytest.mark.parametrize(
    ("text", "roles"),
    [
        ("To pay the cluster's GP practices to run weekend flu clinics", "gp"),
        ("To pay practices for a six-month pilot of home assessments", "gp"),
        ("£500 per practice, for each GP’s time", "gp"),
        ("Blood pressure checks in PHARMACIES", "pharmacy"),
        ("Extra sessions at dental practices", "dental"),
        ("Dental and optical practices, and GPs", "dental gp optometry"),
        ("Grants to all independent contractors", "dental gp optometry pharmacy"),
        ("Talu £4,000 i feddygfeydd y clwstwr", "gp"),
        ("Taliad i bractisau deintyddol", "dental"),
        ("Cefnogi fferyllfeydd ac optegwyr", "optometry pharmacy"),
        ("A guide to good practice, at 50 p a copy. PS: see the accidental damage", ""),
        ("Hire the health centre for a talk on hip surgery", ""),
    ],
)
def test_a_payment_mentions_the_contractors_whose_words_it_uses(text, roles):
    assert sorted(find_mentioned(TERMS.contractors, ["A title", text])) == roles.split()


@pytest.mark.parametrize(
    ("organisation", "nature", "roles"),
    [
        ("Bryn Surgery", "Partner", "gp"),
        ("The Riverside Partnership", "GP partner", "gp"),
        ("", "My husband is a dentist", "dental"),
        ("Meddygfa Teifi", "Partner", "gp"),
        ("Smile Dental Practice", "Practice owner", "dental"),
        ("Age Connects", "Trustee, advising on good practice", ""),
    ],
)
def test_an_entry_names_a_business_by_its_organisation_or_its_description(organisation, nature, roles):
    assert sorted(find_registered(TERMS.contractors, organisation, nature)) == roles.split()


def test_terms_without_the_words_match_nothing_and_are_told_of_the_change():
    earlier = read_terms({key: value for key, value in DATA.items() if key != "contractors"}, {})
    assert not find_mentioned(earlier.contractors, ["GP practices"])
    assert changes(earlier, TERMS) == (Change("part", "", "contractors"),)
