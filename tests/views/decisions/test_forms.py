"""The forms ask one thing a field, say what sending them does, and never offer what could only be refused."""

import dataclasses
from datetime import datetime

import pytest

from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Channel
from bot.rules.schema.calendar import OpenFor
from bot.services.decisions.costs import infer_type
from bot.text import words
from bot.views.components.form import MORE
from bot.views.decisions import opening
from bot.views.votes import forms, proposals
from tests.support.views import briefs as b
from tests.support.views import every
from tests.support.views.reading import read
from tests.views.decisions.helpers.forms import SAY, _opening


def _field(view, name):
    return next(block for block in view["blocks"] if block.get("block_id") == name)


def _names(view):
    return [block["block_id"] for block in view["blocks"] if block["type"] == "input"]


def test_a_decision_is_opened_by_answering_plain_questions():
    view = opening.opening([_opening()], SAY)
    assert view["callback_id"] == "decision.open"
    assert view["private_metadata"] == "B0"
    assert _names(view) == ["title", "text", "amount", "class", "date", "time", "papers"]
    assert read([_field(view, "class")])[:4] == [
        "Type of decision",
        "( ) Ordinary – more than half of the members",
        "( ) Financial – three quarters of the members, and a signatory",
        "( ) Agreed in the plan (IMTP) – ratified at the next meeting, and a signatory",
    ]
    assert _field(view, "date")["hint"]["text"] == "Earliest: Tue 1 Dec, 5pm"


def test_day_and_time_are_filled_in_already_by_the_readers_clock_and_stay_as_they_are_changed():
    def shown(zone, entered=None):
        view = opening.opening([_opening(usual=b.CLOSES, zone=zone)], SAY, entered)
        return _field(view, "date")["element"].get("initial_date"), _field(view, "time")["element"].get("initial_time")

    assert shown("Europe/London") == ("2026-12-01", "17:00")
    assert shown("Europe/Paris") == ("2026-12-01", "18:00")
    assert shown("Europe/London", {"date": "2026-12-04", "time": ""}) == ("2026-12-04", None)


def test_class_date_and_time_are_answered_while_the_form_is_open():
    view = opening.opening([_opening()], SAY)
    at_once = {block["element"]["action_id"] for block in view["blocks"] if block.get("dispatch_action")}
    assert at_once == {"open.class", "open.date", "open.time"}


def test_several_bodies_are_a_choice_and_the_first_that_may_be_opened_in_is_chosen():
    barred = _opening(body=b.body(id="B1", name="Another"), may_open=every.NO_VOTE)
    view = opening.opening([barred, _opening()], SAY)
    assert _field(view, "body")["element"]["initial_option"]["value"] == "B0"


def test_what_was_entered_stands_there_again_with_what_is_wrong_beneath_its_field():
    entered = {"title": "Clinic", "class": "planned", "date": "2026-11-20", "time": "17:00", "plan_line": "2.1"}
    past = Finding(code="deadline-past", met=False, facts={"now": b.OPENED.isoformat()})
    view = opening.opening([_opening()], SAY, entered=entered, errors={"date": past})
    assert _field(view, "title")["element"]["initial_value"] == "Clinic"
    assert _field(view, "plan_line")["element"]["initial_value"] == "2.1"
    said = read(view["blocks"])
    assert said[said.index("Closes") + 2] == "Choose a deadline in the future."


@pytest.mark.parametrize(
    ("day", "said"),
    [("2026-12-25", True), ("2026-12-26", False), ("2026-12-28", True), ("9999-12-25", False), ("", False)],
)
def test_a_last_day_for_votes_that_is_a_bank_holiday_is_called_one(day, said):
    view = opening.opening([_opening()], SAY, entered={"date": day})
    assert ("is a public holiday." in str(view["blocks"])) is said


def test_the_hint_of_a_chosen_class_is_the_clause_itself():
    view = opening.opening([_opening()], SAY, entered={"class": "financial"})
    assert _field(view, "class")["hint"]["text"] == (
        "Your terms of reference say: “decisions where there is a financial implication”"
    )


def test_somebody_who_may_not_open_a_decision_gets_the_clause_and_no_form():
    facts = {"by": "gp", "channel": "remote", "who": ("chair",)}
    barred = Finding(code="may-not-open", clause="3.2.6", met=False, facts=facts)
    view = opening.opening([_opening(may_open=barred)], SAY)
    assert "submit" not in view
    assert read(view["blocks"]) == [
        "Nothing was recorded. Only the Lead can start a vote between meetings (clause 3.2.6)."
    ]
    form = proposals.proposing(_opening(may_open=barred, proposes=True), SAY)
    assert read(form["blocks"])[1] == "The Lead will decide whether to start this vote."


def _with_types(**changes):
    """Return the cluster with only these types of decision, each a change to the named shipped type."""
    terms = b.terms()
    classes = {name: dataclasses.replace(terms.classes[base], id=name) for name, base in changes.items()}
    return dataclasses.replace(terms, classes=classes)


@pytest.mark.parametrize(
    ("types", "inferred", "is_asked"),
    [
        ({"plain": "ordinary"}, ("plain", "plain"), None),
        ({"plain": "ordinary", "money": "financial"}, ("plain", "money"), None),
        ({"plan": "planned", "plain": "ordinary", "money": "financial"}, ("plain", "money"), "optional"),
        ({"plan": "planned", "plain": "ordinary"}, ("plain", "plain"), "optional"),
        ({"plain": "ordinary", "small": "financial", "large": "financial"}, ("", ""), "required"),
        ({"plain": "ordinary", "policy": "ordinary", "money": "financial"}, ("", ""), "required"),
    ],
)
def test_the_cost_chooses_the_type_only_where_the_rules_leave_no_doubt(types, inferred, is_asked):
    terms = _with_types(**types)
    assert {infer_type(terms, Channel.REMOTE, cost) for cost in ("", " ", "0")} == {inferred[0]}
    assert {infer_type(terms, Channel.REMOTE, cost) for cost in ("450", "0.01", "lots")} == {inferred[1]}
    view = opening.opening([_opening(terms=terms)], SAY)
    asked = "class" in _names(view) and ("optional" if _field(view, "class")["optional"] else "required")
    assert (asked or None) == is_asked


def test_rarely_used_fields_wait_behind_a_button_unless_one_has_a_value():
    several = [_opening(), _opening(body=b.body(id="B1", name="Another"))]
    assert _names(opening.opening(several, SAY)) == ["body", "title", "text", "amount", "class", "date", "time"]
    for entered in ({MORE: "yes"}, {"confidential": "It names staff"}):
        assert _names(opening.opening(several, SAY, entered))[7:] == [
            "papers",
            "confidential",
            "plan_line",
            "project",
        ]


@pytest.mark.parametrize(
    ("earliest", "preset"),
    [("10:30", ("2026-12-01", "11:00")), ("10:31", ("2026-12-01", "12:00")), ("23:10", ("2026-12-02", "00:30"))],
)
def test_an_urgent_vote_closes_at_the_first_full_hour_that_leaves_time_to_type(earliest, preset):
    brief = _opening(earliest=datetime.fromisoformat(f"2026-12-01T{earliest}+00:00"))
    assert tuple(opening.preset_earliest_close(brief).values()) == preset


@pytest.mark.parametrize(
    ("period", "offered"),
    [
        (OpenFor(at_least_hours=1), ["1", "3", "chosen"]),
        (OpenFor(at_least_hours=2), ["3", "chosen"]),
        (OpenFor(at_least_hours=1, at_most_hours=2), ["1", "chosen"]),
        (OpenFor(at_least_days=1, days="working"), []),
    ],
)
def test_an_urgent_vote_offers_only_the_hours_that_the_terms_allow(period, offered):
    channels = dict(b.terms().channels)
    channels[Channel.REMOTE] = channels[Channel.REMOTE].model_copy(update={"open_for": period})
    brief = _opening(terms=dataclasses.replace(b.terms(), channels=channels))
    view = opening.opening([brief], words(), opening.preset_urgent_close(brief))
    fields = {block["block_id"]: block["element"] for block in view["blocks"] if block["type"] == "input"}
    assert [option["value"] for option in fields.get("hours", {}).get("options", ())] == offered
    assert ("date" in fields) is (not offered)


@pytest.mark.parametrize(("ratified", "callback"), [(True, "ratification.ratified"), (False, "ratification.refused")])
def test_a_ratification_says_what_is_being_recorded(ratified, callback):
    view = forms.ratify(b.closed(), SAY, ratified=ratified)
    assert view["callback_id"] == callback
    assert "You can’t undo this." in read(view["blocks"])[0]
    assert _names(view) == ["note"]


def test_who_was_at_a_meeting_is_asked_where_no_record_says_so():
    view = forms.ratify(b.closed(), SAY, ratified=True, asked=b.asked())
    assert _names(view) == ["present", "against", "abstained", "note"]
    assert [_field(view, name)["optional"] for name in _names(view)] == [False, True, True, True]
    there = _field(view, "present")["element"]
    assert "initial_options" not in there
    assert "dental" not in [one["value"] for one in there["options"]]
    assert "Not counted because of an interest: Dental Collaborative Lead." in read(view["blocks"])[-2]
    assert _names(forms.ratify(b.closed(), SAY, ratified=False, asked=b.asked())) == ["present", "note"]


def test_too_few_to_ratify_are_told_so_before_they_fill_anything_in():
    short = Finding(code="quorum-heads", clause="3.1.1", met=False, facts={"present": 5, "needed": 6})
    view = forms.ratify(b.closed(), SAY, ratified=True, asked=dataclasses.replace(b.asked(noted=True), short=short))
    assert "submit" not in view
    said = " ".join(read(view["blocks"]))
    assert "5 took part" in said
    assert "leave it for the next meeting" in said


def test_where_the_record_says_who_was_there_the_form_can_be_sent_off_as_it_is():
    view = forms.ratify(b.closed(), SAY, ratified=True, asked=b.asked(noted=True))
    assert _names(view) == ["against", "abstained", "note"]
    assert "9 of 11 members were present." in read(view["blocks"])[-2]
    assert all(_field(view, name)["optional"] for name in _names(view))
    assert _names(forms.ratify(b.closed(), SAY, ratified=False, asked=b.asked(noted=True))) == ["note"]


def test_nobody_is_offered_to_decide_alone_what_the_plan_has_agreed():
    view = opening.opening([_opening()], SAY, {"class": "ordinary"}, form_of="urgent")
    assert [one["value"] for one in _field(view, "class")["element"]["options"]] == ["ordinary", "financial"]


def test_an_error_names_seats_by_their_titles():
    finding = Finding(code="vote-unclear", clause="3.2.6", met=False, facts={"seats": ("gp",)})
    view = forms.ratify(b.closed(), SAY, ratified=True, asked=b.asked())
    said = forms.field_errors({"against": finding}, view, SAY, b.terms())["against"]
    assert said.startswith("Check the votes of General Practice Collaborative Lead. ")


def test_errors_stand_at_their_fields_and_those_without_one_at_the_first():
    view = opening.opening([_opening()], SAY)
    errors = {
        "amount": Finding(code="amount-not-a-number", met=False, facts={"typed": "12 50"}),
        "body": Finding(code="channel-not-allowed", clause="5", met=False, facts={"channel": "remote"}),
    }
    assert forms.field_errors(errors, view, SAY) == {
        "amount": "Enter an amount like 12,500 or 1,234.50, in pounds. Quorate can’t read “12 50”.",
        "title": "Take it to the next meeting. The rules do not allow votes between meetings (clause 5).",
    }


def test_whoever_records_a_vote_that_does_not_suffice_is_told_what_to_do_instead():
    view = forms.ratify(b.closed(), SAY, ratified=True, asked=b.asked())
    short = Finding(code="majority", clause="3.2.4", met=False, facts={"for": 6, "needed": 9, "of": 11, "unit": "seat"})
    unclear = Finding(code="vote-unclear", met=False, facts={"seats": ("gp",)})
    what_then = "That is not enough to ratify. If the meeting refused, choose “Not ratified”."
    told = [forms.field_errors({"against": one}, view, SAY, b.terms())["against"] for one in (short, unclear)]
    assert [what_then in said for said in told] == [True, False]


def test_what_the_form_says_already_of_a_date_is_not_said_twice():
    early = Finding(code="closes-in-the-past", met=False, facts={"closes_at": "2026-12-01T17:00:00+00:00"})
    view = opening.opening([_opening()], SAY, errors={"date": early})
    assert forms.field_errors({"date": early}, view, SAY) == {"date": "Change this first."}
    view = opening.opening([_opening()], SAY)
    assert forms.field_errors({"date": early}, view, SAY)["date"].startswith("Choose a deadline in the future")
