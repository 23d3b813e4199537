"""What a new list of roles asks, keeps and refuses ("Renaming or removing a role" in docs/terms/your-rules.md)."""

from copy import deepcopy

from bot.rules.editing.edit import Written, ask_about_names, list_questions
from tests.support.rules.editing.editing import change, load, read, refuse, start_own


def require_treasurers_vote():
    data = deepcopy(start_own(voters="Chair\nTreasurer\nGardener").data)
    data["classes"][0]["vote"]["rule"] = {"count": "for", "who": {"seats": ["treasurer"]}, "at_least": 1}
    return Written(data=data)


def test_a_first_list_renames_nothing():
    assert ask_about_names(load("nothing"), {"voters": "President\nBursar"}, has_people=True) == []


def test_a_list_that_cannot_be_saved_is_refused_without_questions():
    voters = "President\n6 Trustees"
    assert ask_about_names(start_own(), {"voters": voters}, has_people=True) == []
    field, _ = refuse(start_own(), "members", voters=voters)
    assert field == "voters"


def test_only_a_title_that_something_depends_on_is_asked_about():
    questions = ask_about_names(require_treasurers_vote(), {"voters": "Chair\nBursar\nWarden"}, has_people=False)
    assert [question.about for question in questions] == ["Treasurer"]


def test_a_role_that_a_majority_names_cannot_be_removed():
    assert refuse(require_treasurers_vote(), "members", voters="Chair\nGardener") == ("voters", "named-in-rule")


def test_roles_that_share_a_title_are_kept_when_one_organisation_is_renamed():
    before = start_own(voters="Chair\nDelegate / Zoo\nDelegate / Mill")
    terms = read(change(before, "members", voters="Chair\nDelegate / Mill\nDelegate / Park"))
    assert terms.seat_ids == read(before).seat_ids
    assert terms.organisations[terms.seat("delegate").organisation] == "Park"


def test_an_organisation_with_no_members_is_not_offered_for_the_quorum():
    data = deepcopy(start_own(voters="Chair / Zoo\n2 x Delegate / Mill").data)
    data["organisations"].append({"id": "auditors", "title": "Auditors"})
    questions = {question.name: question for question in list_questions(Written(data=data), "quorum")}
    assert "Mill" in questions["needs"].titles.values()
    assert "Auditors" not in questions["needs"].titles.values()
