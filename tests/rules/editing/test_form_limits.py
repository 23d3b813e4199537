"""The longest answers and lists that the forms accept."""

import pytest

from tests.rules.editing.sections import build_type, vary_own
from tests.support.rules.editing.editing import change, get_answers, read, refuse, start_own

MAJORITY = {"share": "two-thirds", "base": "voting"}


def test_the_name_of_a_type_can_have_sixty_characters():
    for name in ("n" * 59, "n" * 60):
        assert change(start_own(), "business", name=name, **MAJORITY).data["classes"][-1]["title"] == name
    assert refuse(start_own(), "business", name="n" * 61, **MAJORITY) == ("name", "too-long")


def test_there_can_be_twelve_types_of_business():
    written = vary_own(classes=[build_type("ordinary"), *(build_type(f"type-{at}", special=True) for at in range(10))])
    for name in ("Eleventh", "Twelfth"):
        written = change(written, "business", name=name, **MAJORITY)
    assert refuse(written, "business", name="Thirteenth", **MAJORITY) == ("name", "too-many-rules")
    assert read(change(written, "business:type-0", name="Leases")).classes["type-0"].title == "Leases"


def test_a_rule_to_confirm_can_have_a_thousand_characters():
    for words in ("w" * 999, "w" * 1000):
        assert read(change(start_own(), "confirmed", words=words, applies="every")).unchecked[0].words == words
    assert refuse(start_own(), "confirmed", words="w" * 1001, applies="every") == ("words", "too-long")


def test_there_can_be_thirty_rules_to_confirm():
    written = vary_own(unchecked=[{"id": f"rule-{at}", "words": f"Rule {at}.", "applies": "every"} for at in range(28)])
    for count in (29, 30):
        written = change(written, "confirmed", words=f"Rule {count}.", applies="every")
        assert len(read(written).unchecked) == count
    assert refuse(written, "confirmed", words="Rule 31.", applies="every") == ("words", "too-many-rules")


def test_a_clause_number_can_have_twenty_characters():
    for clause in ("1" * 19, "1" * 20):
        assert read(change(start_own(), "majority", tie="casting", clause=clause)).tie.clause == clause
    assert refuse(start_own(), "majority", tie="casting", clause="1" * 21) == ("clause", "too-long")


def test_a_role_can_have_a_line_of_150_characters():
    for title in ("R" * 149, "R" * 150):
        assert read(change(start_own(), "members", voters=f"Chair\n{title}")).seats[1].title == title
    assert refuse(start_own(), "members", voters="Chair\n" + "R" * 151) == ("voters", "role-unreadable")


def test_a_role_needs_at_least_one_member():
    assert refuse(start_own(), "members", voters="Chair\n0 x Member") == ("voters", "role-unreadable")


@pytest.mark.parametrize(("length", "is_asked"), [(2999, True), (3000, True), (3001, False)])
def test_a_list_over_three_thousand_characters_is_left_off_the_form(length, is_asked):
    lines = "".join(f"Adviser {at}".ljust(69, "a") + "\n" for at in range(43))[:length].splitlines()
    written = vary_own(attendees=[{"id": f"adviser-{at}", "title": line} for at, line in enumerate(lines)])
    assert ("attendees" in get_answers(written, "members")) is is_asked
