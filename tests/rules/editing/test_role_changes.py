"""What becomes of offices, tasks and the quorum when roles change."""

from dataclasses import replace

import pytest

from bot.rules.editing.edit import list_questions
from bot.rules.editing.questions import UnfitAnswerError
from bot.rules.editing.quorum import rename_roles
from bot.rules.editing.roles import ask_again
from tests.rules.editing.sections import cite, vary_own
from tests.support.rules.editing.editing import change, get_answers, load, read, refuse, start_own


def test_roles_that_are_unanswered_are_asked_for_before_the_officers():
    written = vary_own(unanswered=["members.voters"])
    assert get_answers(written, "members") == {"voters": "", "voteless": "", "attendees": "", "clause": ""}


def test_the_voting_roles_cannot_be_cleared():
    assert refuse(start_own(), "members", voters="") == ("voters", "unanswered")


def test_a_member_who_was_added_in_a_blank_can_be_vice_chair():
    written = replace(load("cluster"), fill={"other_members": "Paramedic"})
    before = read(written)
    after = read(change(written, "members", vice_chair=before.seats[-1].id))
    assert after.seat(after.vice_chair).title == "Paramedic"
    assert after.seat_ids == before.seat_ids


def test_a_removed_role_no_longer_shares_a_task():
    written = vary_own(
        seats=[*start_own().data["seats"], {"id": "warden", "title": "Warden"}],
        duties=[{"name": "minutes", "also": ["warden", "chair"], "due": {"days_after": 7}}],
    )
    (duty,) = change(written, "members", voters="Chair\n7 x Member").data["duties"]
    assert duty["also"] == ["chair"]


def test_a_list_with_no_clear_chair_offers_its_own_single_roles():
    roles = "President\nConvener\n7 x Member"
    with pytest.raises(UnfitAnswerError) as raised:
        change(start_own(), "members", voters=roles)
    first = list_questions(start_own(), "members")
    again = {question.name: question for question in ask_again(first, raised.value.facts)}
    chair, vice_chair = again.pop("new-chair"), again.pop("new-vice-chair")
    assert list(again.values()) == [question for question in first if question.name not in ("chair", "vice-chair")]
    assert (chair.value, [chair.titles[name] for name in chair.options]) == ("", ["President", "Convener"])
    assert (vice_chair.value, vice_chair.options) == ("no", (*chair.options, "no"))
    terms = read(change(start_own(), "members", voters=roles, chair=chair.options[1]))
    assert terms.seat(terms.chair).title == "Convener"


def test_an_organisation_whose_last_role_has_gone_is_not_offered_for_the_quorum():
    written = start_own(voters="Chair / North\n3 x Nurse / North\nDoctor / South")
    written = change(written, "members", voters="Chair / North\n3 x Nurse / North")
    needs = next(question for question in list_questions(written, "quorum") if question.name == "needs")
    assert [name for name in needs.options if name.startswith("organisation:")] == ["organisation:north"]


def test_roles_are_renamed_in_a_copy_of_the_quorum():
    def build_quorum(*roles):
        return {"to_meet": cite(all=[{"count": "present", "at_least": 1, "who": {"seats": list(roles)}}])}

    quorum = build_quorum("chair", "bursar")
    assert rename_roles(quorum, {"bursar": "treasurer"}) == build_quorum("chair", "treasurer")
    assert quorum == build_quorum("chair", "bursar")
