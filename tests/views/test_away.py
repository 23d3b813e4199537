"""The "I'm away" form shows only what the committee's rules allow, in the committee's own words."""

from dataclasses import replace

import pytest

from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Choice
from bot.services.meetings.absences import AbsenceRecorded
from bot.text import words
from bot.views.people.absences import render_confirmation, render_form
from bot.views.people.mandates import name_both_ways
from tests.support.views import briefs as b
from tests.support.views.away_briefs import MEETING, PERIOD, for_span, for_vote
from tests.support.views.reading import buttons, read

SAY = words().at(b.OPENED)


def list_fields(view):
    return {block["block_id"]: block for block in view["blocks"] if block["type"] == "input"}


def list_options(view, name):
    return [option["value"] for option in list_fields(view)[name]["element"]["options"]]


def test_the_form_for_a_vote():
    view = render_form(replace(for_vote(), last_deputy="U0ALTERNATE1"), SAY)
    assert read(view["blocks"]) == [
        "Rhydfelin Cluster",
        "What will you miss?",
        "( ) Vote: Wound-care clinic – Closes Tue 1 Dec, 5pm",
        "( ) Meeting on Thu 14 Jan – Sends your apologies",
        "( ) A longer period – All votes and meetings between two dates",
        "Who will cover for you?",
        "( ) A deputy – A colleague takes your place and decides how to vote",
        "( ) A proxy – Another member casts your vote for you",
        "( ) No one",
        "Deputy",
        "Choose a colleague who isn’t a voting member.",
        "Your views for the Lead",
        "These don’t count as a vote. All members can read them.",
    ]
    person = list_fields(view)["person"]["element"]
    assert (person["type"], person["initial_user"]) == ("users_select", "U0ALTERNATE1")


@pytest.mark.parametrize(
    ("away", "cover", "fields", "submit"),
    [
        (for_vote(), "deputy", "miss cover person words", "Ask deputy"),
        (for_vote(), "proxy", "miss cover holder instruction words", "Ask proxy"),
        (for_vote(), "none", "miss cover words", "Send views"),
        (for_span(MEETING), "proxy", "miss cover holder words", "Ask proxy"),
        (for_span(MEETING), "none", "miss cover words", "Send apologies"),
        (for_span(PERIOD), "deputy", "miss first last cover person", "Ask deputy"),
        (for_span(PERIOD), "proxy", "miss first last cover holder", "Ask proxy"),
        (for_span(MEETING, terms="pcpg"), "", "miss cover person words", "Ask alternate"),
        (for_span(MEETING, terms="pmg"), "", "miss cover person authority words", "Ask deputy"),
        (for_span(MEETING, seats=("lead",), stand_ins=(("U0GP", "Rhodri"),)), "none", "miss cover chair", "Send apologies"),
    ],
)  # fmt: skip
def test_the_fields_and_the_submit_button_follow_the_choices(away, cover, fields, submit):
    view = render_form(away, SAY, cover)
    assert (list(list_fields(view)), view["submit"]["text"]) == (fields.split(), submit)


def test_only_a_proxy_needs_a_last_day():
    for cover in ("deputy", "proxy", "none"):
        assert list_fields(render_form(for_span(PERIOD), SAY, cover))["last"]["optional"] is (cover != "proxy")


def test_a_proxy_on_a_vote_needs_a_choice_and_none_is_preselected():
    view = render_form(for_vote(), SAY, "proxy")
    assert list_options(view, "instruction") == [*Choice, "free"]
    instruction = list_fields(view)["instruction"]
    assert not instruction["optional"]
    assert "initial_option" not in instruction["element"]


def test_rules_that_require_an_instruction_allow_no_proxy_for_a_period():
    terms = replace(b.terms(), proxies=b.terms().proxies.model_copy(update={"must_be_instructed": True}))
    assert list_options(render_form(for_span(MEETING, terms=terms), SAY, "proxy"), "instruction") == [*Choice]
    period = render_form(for_span(PERIOD, terms=terms), SAY, "proxy")
    assert list_options(period, "cover") == ["deputy", "none"]
    assert "A proxy needs your instruction, so choose a single vote or meeting (clause 3.2.2)." in read(
        period["blocks"]
    )


def test_only_members_who_can_hold_a_proxy_are_offered():
    vote = b.opened(
        reader=b.reader("dental"),
        seats=b.seats(recused=("gp",), vacant=("pharmacy",)),
        proxies=(b.proxy(state=b.OfferState.ACCEPTED),),
        names={"U0LEAD": "Carys Llewellyn"},
    )
    view = render_form(for_vote(vote), SAY, "proxy")
    unable = {"dental", "gp", "pharmacy", "ahp", "development-manager"}
    assert set(list_options(view, "holder")) == {b.person_of(s.id) for s in b.terms().seats if s.id not in unable}
    assert "( ) Carys Llewellyn, Cluster Lead" in read(view["blocks"])


def test_cover_that_is_not_available_is_left_out_with_the_reason():
    no_holder = render_form(replace(for_vote(), holders=()), SAY, "proxy")
    assert "No member can hold your proxy at the moment." in read(no_holder["blocks"])
    no_proxies = render_form(for_span(PERIOD, terms="pcpg"), SAY, "proxy")
    assert any("prox" in line for line in read(no_proxies["blocks"]))
    for view in (no_holder, no_proxies):
        assert list_options(view, "cover") == ["deputy", "none"]
    limit = Finding(code="alternate-too-often", clause="4.2", met=False, facts={"number": 2})
    too_often = render_form(for_span(MEETING, obstacles={"deputy": limit}), SAY)
    assert list_options(too_often, "cover") == ["proxy", "none"]
    assert any("(clause 4.2)" in line for line in read(too_often["blocks"]))


def test_someone_who_is_not_a_member_gets_the_reason_and_no_form():
    view = render_form(for_vote(b.opened(reader=b.reader("finance", attendee="finance", seats=()))), SAY, "deputy")
    assert "submit" not in view
    assert "Only members can ask someone to cover for them." in " ".join(read(view["blocks"]))


def test_the_confirmation_says_that_a_request_is_not_yet_cover():
    asked = AbsenceRecorded(zone="UTC", asked="U0ALTERNATE1", asked_name="Dr Ffion Morris", request="nomination:N1")
    message = render_confirmation(asked, SAY)
    assert read(message.blocks) == ["Request sent to Dr Ffion Morris.", "You’re not covered until Ffion accepts."]
    assert not buttons(message.blocks), "this message cannot be updated when the request is answered"


@pytest.mark.parametrize(("name", "first"), [("Dr Ffion Morris", "Ffion"), ("Dr Pugh", "Dr Pugh"), ("Huw", "Huw")])
def test_a_first_name_is_never_a_title_or_a_bare_surname(name, first):
    assert name_both_ways("U0GP", name) == (name, first)
