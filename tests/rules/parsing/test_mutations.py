"""An organisation that somebody declared is found in Welsh words, and among several in one field."""

import pytest

from bot.rules.parsing.text import changed_names
from bot.rules.terms.interests import concerns


@pytest.mark.parametrize(
    ("organisation", "said", "found"),
    [
        ("Clwb Rygbi Rhydfelin", "Grant i Glwb Rygbi Rhydfelin", True),
        ("Canolfan Glan-yr-afon", "Llogi ystafell yng Nghanolfan Glan-yr-afon", True),
        ("Prifysgol Cwm", "gyda Phrifysgol Cwm", True),
        ("Gofal Cwm", "Cytundeb i Ofal Cwm", True),
        ("Llyfrgell Cwm", "rhent o Lyfrgell Cwm", True),
        ("Meddygfa", "Grant i Feddygfa am flwyddyn", True),
        ("Ysgol Bryn", "Grant i’r cyngor a’i hysgol Bryn", True),
        ("N/A", "Lease (n/a this year)", False),
        ("Mind", "I find that we find more", False),
        ("Chwarae Teg", "i Hwarae Teg", False),
        ("Maddocks Eyecare, Bevan Dental", "Buy lenses from Maddocks Eyecare", True),
        ("Maddocks Eyecare, Bevan Dental", "Bevan Dental rents a room", True),
        ("Maddocks Eyecare; Boots", "Boots supplies it", True),
        ("Boots, Specsavers", "Lenses from Specsavers", True),
        ("Acme Care, Cardiff", "A room in Cardiff", False),
        ("Acme Care, Cardiff", "A room at Acme Care", True),
        ("none", "None of the clinics is open.", False),
        ("Dim", "Dim ond un clinig", False),
    ],
)
def test_a_declared_organisation_is_found_and_no_other(organisation, said, found):
    assert concerns(organisation, [said], {}) is found


def test_each_letter_changes_as_it_does_in_welsh():
    assert changed_names("tref") == ("dref", "nhref", "thref")
    assert changed_names("rhyl") == ("ryl",)
    assert changed_names("theatr") == changed_names("afan") == ()
