"""Calls of the first release into the rules, and its constants. These tests also pass on that release."""

from dataclasses import fields, replace
from datetime import date, timedelta
from functools import partial

import pytest
from pydantic import BaseModel, ConfigDict, Field, ValidationError

from tests.released.old import old
from tests.support.services.world import FILL, SEATS, terms_data


@pytest.fixture(scope="module")
def terms():
    return old("rules.terms:read_terms")(terms_data(), FILL)


def make_record(votes, **changes):
    """A vote at a meeting of the whole cluster, which 7 votes carry."""
    ballot, choice = old("rules.record:Ballot"), old("rules.record:Choice")
    ballots = [ballot(seat=seat, choice=choice.FOR) for seat in SEATS[:votes]]
    acting = {alternate.seat for alternate in changes.get("alternates", ())}
    alternate = old("rules.record:Capacity").ALTERNATE
    ballots = tuple(replace(b, capacity=alternate) if b.seat in acting else b for b in ballots)
    channel = old("rules.record:Channel").MEETING
    given = {"present": frozenset(SEATS), "ballots": ballots, "presiding": "lead", **changes}
    return old("rules.record:Record")(decision_class="ordinary", channel=channel, **given)


def decide_by_count(record):
    """A stand-in for the engine: 7 votes of seats that are there, and not barred, carry."""
    counted = {b.seat for b in record.ballots} & record.present - record.recused
    counted -= {b.seat for b in record.ballots if b.capacity == "alternate"} - {a.seat for a in record.alternates}
    result = old("rules.findings:Result")
    return old("rules.findings:Outcome")(result=result.CARRIED if len(counted) >= 7 else result.LOST)


def doubt_alternate():
    return {"alternates": (old("rules.record:Alternate")(seat="gp", unconfirmed=True),)}


@pytest.mark.parametrize(
    ("function", "doubt", "idle", "needed", "waiting"),
    [
        ("unruled:whatever_is_ruled", lambda: {"unruled": frozenset({"gp"})}, "ruling-missing", "ruling-needed", "ruling"),
        ("unconfirmed:whoever_came", lambda: {"unsure": frozenset({"gp"})}, "presence-unconfirmed", "presence-needed", "member"),
        ("unconfirmed:whoever_was_sent", doubt_alternate, "alternates-unconfirmed", "confirmation-needed", "member"),
    ],
)  # fmt: skip
def test_one_kind_of_missing_answer_is_weighed(terms, function, doubt, *, idle, needed, waiting):
    weigh, tries = old(f"rules.{function}"), old("rules.unruled:Tries")
    clear = weigh(terms, make_record(8, **doubt()), decide_by_count, tries=tries.EVERY)
    assert (clear.result, [finding.code for finding in clear.findings]) == ("carried", [idle])
    close = weigh(terms, make_record(7, **doubt()), decide_by_count, tries=tries.EVERY)
    assert (close.result, close.waiting_for, close.findings[0].code) == ("undetermined", {waiting}, needed)
    assert weigh(terms, make_record(8, **doubt()), decide_by_count, tries=tries.NONE).result == "undetermined"


def test_the_ways_in_which_answers_can_go_are_listed(terms):
    record = make_record(7, unruled=frozenset({"gp", "dental"}), unsure=frozenset({"ahp"}), **doubt_alternate())
    ruled = old("rules.unruled:ruled")
    assert [r.recused for r in ruled(record, few=True)] == [set(), {"dental", "gp"}, {"dental"}, {"gp"}]
    assert [r.recused for r in ruled(record, few=False)] == [set(), {"dental", "gp"}]
    assert len(list(ruled(make_record(7), few=True))) == 1
    assert ["ahp" in r.present for r in old("rules.unconfirmed:came_alike")(terms, record)] == [True, False]
    assert [len(r.alternates) for r in old("rules.unconfirmed:sent_alike")(terms, record)] == [1, 0]


def test_more_than_six_missing_answers_are_too_many_to_try(terms):
    six, seven = (make_record(12, unruled=frozenset(SEATS[:count])) for count in (6, 7))
    assert [old("rules.unruled:too_many")(record) for record in (six, seven)] == [False, True]
    tries, tries_of = old("rules.unruled:Tries"), partial(old("rules.unconfirmed:tries_of"), terms)
    assert tries_of(six, decide_by_count) is tries.EVERY
    assert tries_of(seven, decide_by_count) is tries.NONE
    assert tries_of(replace(seven, ballots=()), decide_by_count) is tries.ALIKE


def test_named_days_become_dates():
    days = old("rules.dates:named_days")(["12-24", "02-29"], [2027, 2028])
    assert days == {date(2027, 12, 24), date(2028, 12, 24), date(2028, 2, 29)}
    holidays = old("rules.dates:with_named")({date(2026, 1, 1)}, ["12-24"], date(2026, 6, 1))
    assert holidays == {date(2026, 1, 1), *(date(year, 12, 24) for year in range(2020, 2033))}


def test_a_confirmed_number_must_be_the_proposed_one():
    blank = old("rules.parts:Blank")(name="majority", clause="1", question="?", kind="number", proposed=7, value=8)
    form = old("rules.slots:BlankForm")(name="majority", clause="1", question="?", confirms="ordinary")
    confirmed = old("rules.filling:confirmed")
    assert [problem.path for problem in confirmed(blank, form, 12)] == [("fill", "majority")]
    assert list(confirmed(replace(blank, value=7), form, 12)) == []


class Seat(BaseModel):
    model_config = ConfigDict(extra="forbid")
    title: str = Field(alias="name")


class Body(BaseModel):
    seat: Seat


def test_problems_suggest_the_keys_of_several_forms():
    with pytest.raises(ValidationError) as caught:
        Body(seat={"nam": "Chair"})
    problems_of = old("rules.problems:problems_of")
    for problems in (problems_of(caught.value, [Body, Seat]), problems_of(caught.value, forms=(Seat,))):
        assert [(p.path, p.near) for p in problems] == [(("seat", "name"), ""), (("seat", "nam"), "name")]


def test_an_answer_is_built_from_three_values():
    answer = old("rules.conditions:Answer")(True, ("heads",), None)
    assert (answer.met, answer.weighed, answer.deciding) == (True, ("heads",), None)


@pytest.mark.parametrize("location", ["rules.parts:Terms", "rules.terms:Terms"])
def test_terms_are_built_without_the_later_fields(terms, location):
    later = {"parent_blank", "agreed", "stand_in", "supports", "approval", "guidance", "edition", "casting_among"}
    built = old(location)(**{f.name: getattr(terms, f.name) for f in fields(terms) if f.init and f.name not in later})
    assert isinstance(terms, old(location))
    results = [old("rules.decide:decide")(built, make_record(votes)).result for votes in (6, 7)]
    assert [result == "carried" for result in results] == [False, True]


CONSTANTS = {
    "guest_doors:MAY_NOT": {"missing_scope", "not_allowed_token_type"},
    "services.belonging:OPEN": 200,
    "services.duty_lists:ON_HOME": {"agenda-item", "appoint", "call-meeting", "duty-done", "meeting-cover", "meeting-declare", "minutes-approval", "minutes-copies", "minutes-release", "name-alternate"},
    "services.guests:NEAR": 2,
    "services.homes:OPEN": 50,
    "services.meeting_waits:LAST": 3,
    "services.owed_ground:LOOKED_BACK": timedelta(days=1200),
    "services.owed_outcomes:CLOSED": 100,
    "services.owed_votes:OPEN": 200,
    "services.rosters:EMAIL": 2,
    "services.rosters:HEADINGS": {"place", "seat", "sedd"},
    "services.rosters:PERSON": 1,
    "services.rosters:PLACE": 0,
    "services.signatory_register:LOOKED_THROUGH": 200,
    "services.waits:LIMIT": 100,
    "slack_answers:FAINT": {"fatal_error", "internal_error", "request_timeout", "service_unavailable", "team_added_to_org"},
    "slack_answers:GONE": {"cant_update_message", "edit_window_closed", "message_not_found"},
    "slack_answers:SHUT_OUT": {"account_inactive", "ekm_access_denied", "invalid_auth", "missing_scope", "not_allowed_token_type", "not_authed", "org_login_required", "team_access_not_granted", "token_expired", "token_revoked"},
    "views.digest:WHY": {"chair": "digest-why-chair", "secretariat": "digest-why-secretariat"},
    "views.home:FOUNDING": ("activate", "go-on-setting-up", "go-on-changing"),
    "views.home:OFFERED": ("answer-mandate", "answer-mandate-proxy", "vote-proxy"),
    "views.home:OF_INTERESTS": ("confirm-membership", "confirm-declarations", "declare-first", "rule-on-item"),
    "views.minuted:TEXT": 2900,
    "views.waits:AT_MEETINGS": {"meeting-agenda": ("agenda.show", "button-agenda"), "meeting-stand-down": ("meeting.agree-stand-down", "button-agree-stand-down"), "meeting-alternate": ("alternate.sent", "button-alternate-sent"), "meeting-deputy": ("alternate.sent", "button-alternate-sent"), "meeting-begin": ("meeting.run", "button-run"), "meeting-run": ("meeting.run", "button-run"), "meeting-minutes": ("minutes.send", "button-send-minutes"), "action": ("action.done", "button-done")},
    "views.waits:NATURE": 500,
    "views.waits:TITLE": 150,
}  # fmt: skip


def test_constants_keep_their_values():
    assert {location: old(location) for location in CONSTANTS} == CONSTANTS
