"""When terms change, the differences are listed and the answers that still fit are kept."""

import pytest

from bot.rules.terms.differences import Change, changes
from bot.rules.terms.reading import fitting, proposed
from tests.rules.written.club import OFFICERS, blank, club, club_data, trustees


@pytest.mark.parametrize(
    ("number", "expected"),
    [(3, [Change("seat-fewer", "2", "1 x Trustee")]), (4, []), (6, [Change("seat-more", "2", "2 x Trustee")])],
)
def test_a_change_in_a_roles_number_gives_the_difference(number, expected):
    assert list(changes(club(), club(seats=[*OFFICERS, trustees(number)]))) == expected


def test_a_new_attendee_is_listed_under_the_clause_on_attendance():
    assert changes(club(), club(attendees=[{"id": "clerk", "title": "Clerk"}])) == (
        Change("attendee-new", "3", "Clerk"),
    )


def test_seats_keep_their_numbers_after_one_is_removed():
    terms = club(seats=[trustees(3, first_unnumbered=True, skipped_numbers=[2])], offices=[])
    assert {seat.id: seat.number for seat in terms.seats} == {"trustee": 1, "trustee-3": 3, "trustee-4": 4}


def test_terms_that_cannot_be_read_propose_no_numbers():
    data = club_data(blanks=[blank("size", "number", confirms="members")])
    assert proposed(data, {}) == {"size": 6}
    assert proposed(data | {"seats": []}, {}) == {}


@pytest.mark.parametrize(("limit", "kept"), [(4, {"limit": 4}), (5, {"limit": 5}), (6, {})])
def test_an_answer_is_kept_only_if_it_is_still_asked_for_and_valid(limit, kept):
    data = club_data(blanks=[blank("venue", "text"), blank("limit", "number", at_most=5)])
    assert fitting(data, {"venue": "Hall", "limit": limit, "motto": "Onward"}) == {"venue": "Hall", **kept}


def test_no_answer_fits_terms_that_cannot_be_read():
    assert fitting({}, {"venue": "Hall"}) == {}
