"""Terms whose settings do not fit together are refused, and the problem points at the setting to change."""

import pytest

from tests.rules.written.club import blank, decision_class, list_problem_paths, rule

TWO_ASK = rule(count="for", at_least=2)


def test_only_a_veto_can_have_a_time_limit():
    signature = {"of_body": "board", "within_days": 7}
    assert list_problem_paths(signature=signature) == ["signature"]
    assert not list_problem_paths(signature=signature | {"veto": True})


def test_a_tie_names_a_group_only_with_a_casting_vote():
    who = {"seats": ["trustee"]}
    assert list_problem_paths(tie={"casting_vote": False, "who": who}) == ["tie"]
    assert not list_problem_paths(tie={"casting_vote": True, "who": who})


@pytest.mark.parametrize("sets", [[], ["for", "for"], ["for", 2], "for+abstain", ["for", "present"]])
def test_sets_counted_together_must_be_distinct_names_of_one_sort(sets):
    classes = [decision_class(vote=rule(count=sets, at_least=2))]
    assert "classes.0.vote.rule.count" in list_problem_paths(classes=classes)


def test_two_sets_of_votes_can_be_counted_together():
    assert not list_problem_paths(classes=[decision_class(vote=rule(count=["for", "abstain"], at_least=2))])


@pytest.mark.parametrize(
    ("key", "units"), [("discussion", ("for_days", "for_hours")), ("not_again", ("months", "days"))]
)
def test_a_period_has_exactly_one_unit(key, units):
    for period in ({}, dict.fromkeys(units, 2)):
        assert f"classes.0.{key}" in list_problem_paths(classes=[decision_class(**{key: period})])
    for unit in units:
        assert not list_problem_paths(classes=[decision_class(**{key: {unit: 2}})])


@pytest.mark.parametrize(("then", "right", "wrong"), [("extended", 3, None), ("again", 3, None), ("neither", None, 3)])
def test_a_missed_quorum_has_days_only_if_voting_continues(then, right, wrong):
    quorum = {"to_meet": rule(count="present", at_least=3)}
    assert list_problem_paths(quorum=quorum | {"missed": {"then": then, "days": wrong}}) == ["quorum.missed"]
    assert not list_problem_paths(quorum=quorum | {"missed": {"then": then, "days": right}})


def test_a_quorum_to_continue_needs_a_quorum_to_start():
    two = rule(count="present", at_least=2)
    assert list_problem_paths(quorum={"none": {}, "to_go_on": two}) == ["quorum.to_go_on"]
    assert not list_problem_paths(quorum={"to_meet": two, "to_go_on": two})


def test_an_office_can_be_kept_apart_only_from_one_that_exists():
    vice = {"office": "vice-chair", "seat": "second", "apart_from": "chair"}
    assert list_problem_paths(offices=[vice]) == ["offices.0.apart_from"]
    assert not list_problem_paths(offices=[vice, {"office": "chair", "seat": "head"}])


def test_a_check_on_spending_needs_a_spending_class():
    unchecked = [{"id": "funder", "words": "The funder must agree.", "applies": "spending"}]
    assert list_problem_paths(unchecked=unchecked) == ["unchecked.0.applies"]
    assert not list_problem_paths(unchecked=unchecked, classes=[decision_class(financial=True)])


@pytest.mark.parametrize(
    ("code", "paths"), [("EUR", []), ("JPY", ["currency"]), ("KWD", ["currency"]), ("ZZZ", ["currency"])]
)
def test_the_currency_must_have_two_decimal_places(code, paths):
    assert list_problem_paths(currency=code) == paths


@pytest.mark.parametrize("first", ["appeal", "unknown"])
def test_a_class_can_follow_only_another_class(first):
    classes = [decision_class(), decision_class("appeal", only_after=first)]
    assert list_problem_paths(classes=classes) == ["classes.1.only_after"]


@pytest.mark.parametrize("notice", [{"days": 7}, {"clear_days": 6}, {"hours": 7 * 24}])
@pytest.mark.parametrize(("longest", "paths"), [(6, ["meetings.kinds.annual.at_most_days"]), (7, []), (8, [])])
def test_the_longest_notice_cannot_be_less_than_the_notice_needed(notice, longest, paths):
    annual = {"called_by": ["chair"], "at_most_days": longest, **notice}
    assert list_problem_paths(meetings={"kinds": {"annual": annual}}) == paths


def test_the_blank_for_the_parent_must_exist():
    assert list_problem_paths(parent_blank="owner") == ["parent_blank"]
    assert not list_problem_paths(parent_blank="owner", blanks=[blank("owner", "text")])


def test_the_blank_for_when_the_terms_were_agreed_must_be_a_date():
    assert list_problem_paths(agreed="signed", blanks=[blank("signed", "text")]) == ["agreed"]
    assert not list_problem_paths(agreed="signed", blanks=[blank("signed", "date")])


def test_the_blank_for_more_members_must_take_names():
    more = {"blank": "others"}
    assert list_problem_paths(more_members=more, blanks=[blank("others", "text")]) == ["more_members.blank"]
    assert not list_problem_paths(more_members=more, blanks=[blank("others", "names")])


def test_a_choice_needs_answers_and_no_other_blank_has_them():
    answers = [{"name": "yes", "title": "Yes"}]
    assert list_problem_paths(blanks=[blank("point", "choice")]) == ["blanks.0.answers"]
    assert list_problem_paths(blanks=[blank("point", "text", answers=answers)]) == ["blanks.0.answers"]
    assert not list_problem_paths(blanks=[blank("point", "choice", answers=answers)])


def test_a_chairs_action_cannot_need_a_seconder():
    urgent = {"allowed": True, "opened_by": ["chair"], "alone": True, "seconded": TWO_ASK}
    assert list_problem_paths(channels={"urgent": urgent}) == ["channels.urgent.seconded"]


def test_only_a_vote_between_meetings_can_be_stopped():
    settings = {"allowed": True, "opened_by": ["member"], "stopped": TWO_ASK}
    assert list_problem_paths(channels={"meeting": settings, "remote": settings}) == ["channels.meeting.stopped"]


@pytest.mark.parametrize(("kind", "paths"), [("special", []), ("annual", ["meetings.on_request.kind"])])
def test_members_can_request_only_a_type_of_meeting_that_exists(kind, paths):
    meetings = {"kinds": {"special": {"called_by": ["chair"]}}, "on_request": TWO_ASK | {"kind": kind}}
    assert list_problem_paths(meetings=meetings) == paths


@pytest.mark.parametrize(("base", "paths"), [("eligible", []), ("votes_cast", ["classes.0.seconded.rule.of"])])
def test_seconders_are_a_share_of_the_members_and_not_of_the_votes(base, paths):
    assert list_problem_paths(classes=[decision_class(seconded=rule(count="for", at_least="1/4", of=base))]) == paths
