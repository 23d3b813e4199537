"""Names and addresses in cells: who is nobody, who is two, and what Outlook puts around them."""

import pytest

from bot.imports.people import addresses_in, apart, is_nobody, readings

ANN, BOB = ("Ann Lee", "ann@example.org"), ("Bob Ray", "bob@example.org")


@pytest.mark.parametrize(
    "cell",
    ["", "-", "–", "?", "Vacant", "VACANT (election in May)", "Vacant - election in May", "Gwag", "TBC", "tbc.", "N/A"],
)
def test_a_vacant_seat_is_vacant_in_whatever_words(cell):
    assert is_nobody(cell)


@pytest.mark.parametrize("cell", ["Vacanti", "Carys Llewellyn", "Neb Jones", "Huw Bevan (vacant from May)"])
def test_somebody_is_not_nobody(cell):
    assert not is_nobody(cell)


@pytest.mark.parametrize(
    "text",
    [
        "Ann Lee <ann@example.org>; Bob Ray <bob@example.org>",
        "Ann Lee <ann@example.org>, Bob Ray <bob@example.org>;",
        "Ann Lee (ann@example.org) / Bob Ray (bob@example.org)",
        '"Ann Lee" <mailto:ann@example.org|ann@example.org>\nBob Ray bob@example.org',
        "Ann Lee ann@example.org<mailto:ann@example.org>; Bob Ray [bob@example.org]",
    ],
)
def test_of_two_people_in_a_line_of_an_e_mail_none_is_lost(text):
    assert addresses_in(text) == ((ANN, BOB), "")


def test_a_name_without_an_address_is_left_over():
    assert addresses_in("Ann Lee <ann@example.org>; Bob Ray") == ((ANN,), "Bob Ray")
    assert addresses_in("Bob Ray") == ((), "Bob Ray")


@pytest.mark.parametrize("cell", ["Tomos Vaughan / Callum Reid", "Tomos Vaughan & Callum Reid", "Tomos Vaughan a Callum Reid", "Tomos Vaughan, Callum Reid", "Tomos Vaughan and Callum Reid"])  # fmt: skip
def test_two_names_in_a_cell_are_two(cell):
    assert apart(cell) == ("Tomos Vaughan", "Callum Reid")


def test_a_surname_before_its_comma_is_one_name():
    assert apart("Llewellyn, Carys") == ("Llewellyn, Carys",)
    assert "Carys Llewellyn" in readings("Llewellyn, Carys")


@pytest.mark.parametrize("cell", ["Huw Bevan (he/him)", "Huw Bevan he/him", "Huw Bevan (fe/ei)", "Huw Bevan MBE", "Huw Bevan (acting)"])  # fmt: skip
def test_what_says_nothing_of_who_it_is_is_left_off(cell):
    assert readings(cell)[-1] == "Huw Bevan"
