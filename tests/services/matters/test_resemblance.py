"""Which titles and texts read like the same business. Each pair is compared in both directions."""

import pytest

from bot.rules.terms.titles import Title
from bot.services.matters.resemblance import Wording

SIMILAR_TITLES = [
    ("Dental van", "DENTAL VAN!"),
    ("Dental van", "The dental van (revised)"),
    ("Dental van", "Purchase of a dental van"),
    ("The dental van (revised)", "Purchase of a dental van"),
    ("Dental van", "Van, dental"),
    ("Dental van", "Dental vans"),
    ("Dental van", "Dentl van"),
    ("Dental van", "Dental vna"),
    ("Dental van", "Mobile dental van for the upper valley schools"),
    ("Falls pilot", "The falls pilot"),
    ("Falls pilot", "Falls prevention pilot, phase 2"),
    ("Lease of Bryn surgery", "Bryn surgery's lease"),
    ("Lease of Bryn surgery", "Leasing Bryn surgeries"),
    ("Lease of Bryn surgery", "Bryn surgery rent"),
    ("Wound-care clinic", "Woundcare clinics"),
    ("Defibrillators", "A defibrilator for the village hall"),
    ("Budget 2027", "Approve the 2027 budget"),
    ("Fan ddeintyddol", "Prynu’r fan ddeintyddol (diwygiedig)"),
    ("Fan ddeintyddol", "Faniau deintyddol"),
    ("Prydles Meddygfa’r Bryn", "Adnewyddu prydles ar feddygfa Bryn"),
    ("Peilot cwympiadau", "Y peilot cwympiadau"),
    ("Tŷ Gwyn", "Ty Gwyn"),
    ("Gardd gymunedol", "Yr ardd gymunedol"),
]
UNRELATED_TITLES = [
    ("Approve the budget for flu clinics", "Approve the budget for staff training"),
    ("Approve the budget", "Approve the budget for staff training"),
    ("Approve the budget for 2026", "Approve the budget for 2027"),
    ("Purchase of a dental van", "Purchase of a vaccine fridge"),
    ("Dental van", "Dental chair"),
    ("Dental van", "Mental health worker"),
    ("Falls pilot", "Physiotherapy pilot"),
    ("Flu clinic", "Wound clinic"),
    ("Annual report", "Annual plan"),
    ("Funding proposal: counselling service 2027", "Funding proposal: podiatry service 2027"),
    ("Any other business", "Any other business"),
    ("Matters arising", "Matters arising"),
    ("Unrhyw fater arall", "Unrhyw fater arall"),
    ("Cymeradwyo’r gyllideb ar gyfer hyfforddiant", "Cymeradwyo’r gyllideb ar gyfer brechlynnau"),
    ("Prynu fan ddeintyddol", "Prynu oergell"),
    ("Van", "Car"),
    ("", ""),
]
VAN = ("Dental van", "That we buy a dental van from Bevan Motors for £6,000.")


def compare(first, second):
    forwards, backwards = Wording(*first).resembles(Wording(*second)), Wording(*second).resembles(Wording(*first))
    assert forwards == backwards
    return forwards


@pytest.mark.parametrize(("first", "second"), SIMILAR_TITLES)
def test_similar_titles(first, second):
    assert compare([first], [second])


@pytest.mark.parametrize(("first", "second"), UNRELATED_TITLES)
def test_unrelated_titles(first, second):
    assert not compare([first], [second])


@pytest.mark.parametrize(
    ("other", "expected"),
    [
        (("Outreach", "That a dental van be hired for schools."), True),
        (("Transport", "That we pay Bevan Motors £5,500 for the van."), True),
        ((Title("Cerbyd", {"en": "The dental van"}), "Ein bod yn prynu cerbyd."), True),
        (("Fridge", "That we buy a vaccine fridge from Cool Ltd for £6,000."), False),
        (("Open day", "That dental staff, nurses, doctors, porters and cleaners visit the ice cream van."), False),
    ],
)
def test_the_text_and_translations_count_too(other, expected):
    assert compare(VAN, other) is expected


@pytest.mark.parametrize(
    ("extra", "expected"), [("red blue", True), ("red blue tall", True), ("red blue tall wide", False)]
)
def test_a_one_word_title_survives_three_extra_words(extra, expected):
    assert compare(["Shed"], [f"{extra} shed"]) is expected


def test_a_formula_without_a_subject_is_not_a_resemblance():
    assert not compare(("Dental van", "That it be approved."), ("Fridge", "That it be approved."))


@pytest.mark.parametrize(
    ("other", "expected"),
    [(("dental VAN.", "Other words"), True), (("Other", VAN[1].upper()), True), (("The dental van", "Other"), False)],
)
def test_identical_ignores_only_case_and_punctuation(other, expected):
    assert Wording(*VAN).is_identical(Wording(*other)) is expected


@pytest.mark.parametrize(
    "verdict", ["No objections", "No observations.", "Noted", "Supported, subject to conditions", "Dim gwrthwynebiad"]
)
def test_a_bare_verdict_is_compared_by_its_item_alone(verdict):
    farm = ("E/40554 Storey extension, Cwmifor Farm", verdict)
    assert not compare(farm, ("E/40544 Tree works at Nantyrhibo", verdict))
    assert compare(farm, ("Cwmifor Farm", verdict))


@pytest.mark.parametrize("text", ["No objections to the kennels", "That we buy a van."])
def test_a_short_text_that_names_its_subject_is_found_under_any_item(text):
    assert compare(("Cwmifor Farm", text), ("Correspondence", text))
