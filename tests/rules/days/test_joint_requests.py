"""Requests that need the support of several members."""

from datetime import date

import pytest

from bot.rules.conduct.meetings import (
    Asked,
    check_named_support,
    enough_ask,
    last_day_to_call,
    may_call_meeting,
    may_stop,
)
from bot.rules.terms.building import MEETING
from tests.support.rules.proof.primitives import rule
from tests.support.rules.proof.small import body, ready

FRIDAY = date(2026, 3, 6)
TWO = {"count": "for", "at_least": 2}


def build_terms(condition=TWO, data=None, **request):
    data = data or body(4)
    data["meetings"]["kinds"]["special"] = {"clause": "5", "called_by": []}
    data["meetings"]["on_request"] = {**rule(condition), "kind": "special", **request}
    return ready(data)


@pytest.mark.parametrize(
    ("asking", "code"),
    [
        ([], "too-few-ask"),
        (["s2"], "too-few-ask"),
        (["s2", "s3"], "in-order"),
        (["s2", "s3", "s4"], "in-order"),
        (["s3", "s4"], "may-not-call"),
    ],
)
def test_a_members_meeting_is_called_by_one_of_enough_who_asked(asking, code):
    asked = Asked(by=asking, on=FRIDAY, today=FRIDAY) if asking else None
    assert may_call_meeting(build_terms(within_days=0), by="s2", kind="special", asked=asked).code == code


def test_no_number_is_asked_for_when_the_wrong_members_ask():
    terms = build_terms({"all": [TWO, {"count": "for", "who": {"office": "chair"}, "at_most": 0}]})
    finding = enough_ask(terms, terms.supports[MEETING], ["s1", "s2"])
    assert (finding.met, finding.facts["needed"]) == (False, 0)


@pytest.mark.parametrize(("asking", "count"), [(["s1", "s2"], 1), (["s1", "s3"], 2)])
def test_an_organisation_with_one_vote_is_one_supporter(asking, count):
    seats = {number: {"organisations": [name]} for number, name in enumerate(("north", "north", "south"), 1)}
    terms = build_terms(data=body(3, seats=seats, ballots={"unit": "organisation"}))
    assert enough_ask(terms, terms.supports[MEETING], asking).facts == {"count": count, "needed": 2}


@pytest.mark.parametrize(
    ("named", "others"), [([], []), (["s1", "s2", "s3"], []), (["s1", "s2"], ["s3"]), (["s1"], ["s2", "s3"])]
)
def test_not_every_supporter_has_to_be_named(named, others):
    terms = build_terms({"count": "for", "at_least": 3})
    assert check_named_support(terms, terms.supports[MEETING], named, others) is None


def test_named_supporters_are_refused_if_the_others_cannot_make_up_the_number():
    terms = build_terms({"count": "for", "at_least": 3})
    finding = check_named_support(terms, terms.supports[MEETING], ["s1"], ["s2"])
    assert (finding.code, finding.facts) == ("too-few-ask", {"count": 1, "needed": 3})


def test_there_is_no_deadline_to_call_a_meeting_unless_the_terms_set_one():
    assert last_day_to_call(ready(body(3)), FRIDAY) is None
    assert last_day_to_call(build_terms(), FRIDAY) is None


def test_a_deadline_in_working_days_skips_weekends_and_holidays():
    terms = build_terms(within_days=2, days="working")
    assert last_day_to_call(terms, FRIDAY, {date(2026, 3, 9)}) == date(2026, 3, 11)


def test_members_cannot_stop_a_vote_unless_the_terms_allow_it():
    finding = may_stop(ready(body(3)), ["s1", "s2", "s3"])
    assert (finding.met, finding.code) == (False, "no-stop")
