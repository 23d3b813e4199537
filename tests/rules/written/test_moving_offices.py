"""An office can move to another seat, while every seat keeps its ID and its meaning."""

import pytest

from bot.rules.terms.offices import (
    assign_offices,
    find_office_seat,
    has_distinct_roles,
    map_attached_offices,
    may_move_to,
)
from bot.rules.terms.reading import read_terms
from tests.rules.written.club import OFFICERS, blank, club, rule, trustees

TREASURER = {"id": "treasurer", "title": "Treasurer"}
STAFF = {"id": "staff", "title": "Staff member", "classes": ["staff"]}
CHOSEN_CHAIR = {"blanks": [blank("chosen", "seat")], "offices": [{"office": "chair", "seat": {"blank": "chosen"}}]}


def quorum_of(*roles):
    return {"to_meet": rule(count="present", at_least=1, who={"seats": roles})}


@pytest.mark.parametrize(
    ("place", "seat"),
    [
        ("seat:trustee-2", "trustee-2"),
        ("office:chair", "head"),
        ("office:vice-chair", "second"),
        ("attendee:clerk", ""),
        ("attendee:chair", ""),
    ],
)
def test_a_place_names_a_seat_directly_or_by_its_office(place, seat):
    assert find_office_seat(club(), place) == seat


def test_a_title_alone_does_not_make_a_role_distinct():
    assert not has_distinct_roles(club(seats=[*OFFICERS, TREASURER]))
    assert has_distinct_roles(club(seats=[*OFFICERS, TREASURER], quorum=quorum_of("treasurer")))
    assert has_distinct_roles(club(seats=[*OFFICERS, STAFF]))


def test_an_office_is_attached_if_its_role_has_another_title_and_roles_differ():
    offices = [{"office": "chair", "seat": "head"}, {"office": "vice-chair", "seat": "treasurer"}]
    assert map_attached_offices(club(seats=[*OFFICERS, TREASURER], offices=offices)) == {}
    assert map_attached_offices(club(seats=[*OFFICERS, TREASURER, STAFF], offices=offices)) == {
        "vice-chair": "treasurer"
    }


def test_an_office_that_fills_a_blank_is_always_attached():
    assert map_attached_offices(club({"chosen": "head"}, **CHOSEN_CHAIR)) == {"chair": "head"}


@pytest.mark.parametrize(
    ("seat", "is_allowed"), [("head", True), ("trustee-2", True), ("staff", False), ("treasurer", False)]
)
def test_a_trustee_cannot_move_to_a_seat_that_counts_as_something_else(seat, is_allowed):
    terms = club(seats=[*OFFICERS, TREASURER, STAFF, trustees(2)], quorum=quorum_of("treasurer"))
    assert may_move_to(terms, "trustee-1", seat) is is_allowed


def test_the_chair_can_return_to_an_ordinary_seat_that_a_rule_names():
    assert may_move_to(club(quorum=quorum_of("trustee")), "head", "trustee-1")


def test_an_office_that_fills_a_blank_moves_by_changing_the_answer():
    data, fill = assign_offices(club({"chosen": "trustee-1"}, **CHOSEN_CHAIR), {"chair": "trustee-3"})
    assert fill == {"chosen": "trustee-3"}
    assert data["offices"] == CHOSEN_CHAIR["offices"]


def test_the_chairs_checks_and_tasks_follow_the_office():
    owners = ("head", "second")
    before = club(
        unchecked=[{"id": seat, "words": "The funder must agree.", "confirmed_by": seat} for seat in owners],
        duties=[{"name": seat, "title": "Report", "owner": seat, "due": {"every_years": 1}} for seat in owners],
    )
    after = read_terms(*assign_offices(before, {"chair": "trustee-2"}))
    assert [check.confirmed_by for check in after.unchecked] == ["trustee-2", "second"]
    assert [duty.owner for duty in after.duties] == ["trustee-2", "second"]


@pytest.mark.parametrize("number", [2, 3, 4, 5])
def test_two_trustees_take_office_and_still_count_as_trustees(number):
    before = club(seats=[*OFFICERS, trustees(number)], quorum=quorum_of("trustee"))
    after = read_terms(*assign_offices(before, {"chair": "trustee-2", "vice-chair": "trustee-1"}))
    assert (after.chair, after.vice_chair) == ("trustee-2", "trustee-1")
    assert after.seat_by_id.keys() == before.seat_by_id.keys()
    assert after.quorum_to_meet.condition.among == {f"trustee-{copy}" for copy in range(1, number + 1)}


def test_both_offices_can_move_to_a_role_whose_first_seat_has_no_number():
    before = club(seats=[*OFFICERS, trustees(4, first_unnumbered=True)])
    after = read_terms(*assign_offices(before, {"chair": "trustee", "vice-chair": "trustee-2"}))
    assert (after.chair, after.vice_chair) == ("trustee", "trustee-2")
    assert after.seat_by_id.keys() == before.seat_by_id.keys()


def test_agreeing_the_agenda_and_hearing_of_a_task_follow_the_office():
    duty = {"name": "report", "title": "Report", "owner": "head", "due": {"every_years": 1}}
    before = club(
        meetings={"kinds": {"ordinary": {"called_by": ["chair"]}}, "agenda": {"with_seats": ["second"]}},
        duties=[duty | {"also": ["second"], "to": "second"}],
    )
    data, _ = assign_offices(before, {"vice-chair": "trustee-2"})
    assert data["meetings"]["agenda"]["with_seats"] == ["trustee-2"]
    assert data["duties"] == [duty | {"also": ["trustee-2"], "to": "trustee-2"}]
