"""A list that is pasted is its lines; the agenda numbers them itself."""

import pytest

from bot.rules.parsing.text import lines_typed


@pytest.mark.parametrize(
    "pasted",
    [
        "1.\tApologies\n2.\tWound care",
        "• Apologies\n• Wound care",
        "a) Apologies\n\nb) Wound care",
        "1 Apologies\n2 Wound care",
        "i. Apologies\nii. Wound care",
        "A. Apologies\nB. Wound care",
        "I. Apologies\nII. Wound care",
        "1 - Apologies\n2 - Wound care",
        "\uf0b7\tApologies\n\uf0b7\tWound care",
        "o\tApologies\no\tWound care",
    ],
)
def test_the_marks_of_a_list_are_no_part_of_a_matter(pasted):
    assert lines_typed(pasted) == ["Apologies", "Wound care"]


def test_numbers_that_belong_to_a_matter_stay():
    said = [
        "2 new clinics",
        "3.10 is amended",
        "-5 degrees",
        "1 nurse",
        "A. Desai reports",
        "10 - 12 Park Street",
        "o Gaerdydd",
    ]
    assert lines_typed("\n".join(said)) == said
    assert lines_typed("1 new clinic") == ["1 new clinic"]
