"""The lines of the form for roles."""

import pytest

from bot.rules.editing.edit import list_questions
from bot.rules.lint.run import lint
from tests.support.rules.editing.editing import change, get_answers, load, read, refuse, start_own


@pytest.mark.parametrize("line", ["6 x Trustee", "6 X Trustee", "6x Trustee", "• 6 x Trustee", "- 6 × Trustee"])
def test_a_count_is_read_whatever_its_case_or_bullet(line):
    written = change(load("charity"), "members", voters=f"• Chair\n{line}")
    assert get_answers(written, "members")["voters"] == "Chair\n6 x Trustee"


@pytest.mark.parametrize(
    "line",
    ["6 Trustees", "Six Trustees", "Trustee x 6", "Trustees (6)", "Up to 6 trustees", "Trustees: 6", "6xTrustee"],
)
def test_any_other_count_is_asked_about(line):
    assert refuse(load("charity"), "members", voters=f"Chair\n{line}") == ("voters", "role-count")


@pytest.mark.parametrize(
    ("line", "title"), [("Year 6 Rep", "Year 6 Rep"), ("6th Form Rep", "6th Form Rep"), ("1 x 111 Lead", "111 Lead")]
)
def test_a_title_can_have_a_number_in_it(line, title):
    terms = read(change(load("charity"), "members", voters=f"Chair\n7 x Trustee\n{line}"))
    assert [seat.title for seat in terms.seats[8:]] == [title]


@pytest.mark.parametrize("lines", ["5000 x Member", "4000 x Member\n4004 x Fellow", "80000 x Member"])
def test_too_many_roles_are_refused_in_plain_words(lines):
    assert refuse(start_own(), "members", voters=f"Chair\n{lines}") == ("voters", "too-many-roles")


def test_one_line_must_be_the_chair():
    assert refuse(load("nothing"), "members", voters="9 x Company Seat\n4 x Community Seat") == ("voters", "no-chair")


@pytest.mark.parametrize("start", ["nothing", "charity"])
def test_a_new_role_called_vice_chair_has_that_office(start):
    terms = read(change(load(start), "members", voters="Chair\nVice Chair\nVice President\n7 x Trustee"))
    assert (terms.chair, terms.vice_chair) == ("chair", "vice-chair")


def test_a_vice_chair_who_was_refused_the_office_is_not_given_it_again():
    written = change(change(load("council"), "members", vice_chair="no"), "members", attendees="Clerk\nWarden")
    assert read(written).vice_chair is None


def test_roles_with_one_title_are_offered_with_their_organisations():
    written = start_own(voters="Chair\nRepresentative / Practice A\nRepresentative / Practice B\nManager / Practice A")
    chair = next(question for question in list_questions(written, "members") if question.name == "chair")
    assert list(chair.titles.values()) == [
        "Chair",
        "Representative / Practice A",
        "Representative / Practice B",
        "Manager",
    ]


@pytest.mark.parametrize("start", ["nothing", "company", "council"])
def test_a_chair_becomes_a_president_in_one_save(start):
    written = change(load(start), "members", voters="Secretary\nVice President\nPresident\n6 x Director")
    terms = read(written)
    assert (terms.chair, terms.seat("chair").title) == ("chair", "President")
    assert terms.seat(terms.vice_chair).title == "Vice President"
    assert (terms.words["chair"], terms.words["chair-cy"]) == ("President", "Llywydd")
    assert "chair" not in read(change(written, "members", voters="Chair\nVice President\n6 x Director")).words


def test_a_president_beside_the_chair_has_no_office():
    terms = read(change(load("charity"), "members", voters="President\nChair\n6 x Trustee"))
    assert (terms.seat(terms.chair).title, terms.words.get("chair")) == ("Chair", None)


def test_two_titles_that_could_chair_are_asked_about():
    assert refuse(load("charity"), "members", voters="President\nConvener\n6 x Trustee") == ("chair", "officer-removed")


def test_roles_with_one_title_and_different_organisations_need_no_warning():
    written = start_own(voters="Chair\nDelegate / Zoo\nDelegate / Mill\nDelegate / Inn")
    assert "title-twice" not in [remark.kind for remark in lint(written.data)]
