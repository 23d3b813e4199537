"""A meeting's notice, panel, forms, agenda and minutes: what they say, and that Slack takes every one of them."""

import dataclasses

import pytest

from bot.demo.simulator.blocks.surfaces import check_message, check_view
from bot.services.briefs.items import ItemBrief
from bot.views.console.forms import render_agenda
from bot.views.meetings import forms as meeting_forms
from bot.views.meetings import guests as inviting
from bot.views.messages import AT_MEETINGS
from bot.views.minutes import minutes
from bot.views.minutes.corrections import note_fields
from bot.views.papers.minutes import note
from bot.views.votes import forms
from storage.facts import ItemState, MinutesState
from tests.support.views import briefs as b
from tests.support.views.meetings.meeting_briefs import (
    DATA,
    SAY,
    brief,
    called,
    calling,
    closed,
    item,
    reader,
)
from tests.support.views.meetings.meetings import messages, views
from tests.support.views.papers.reading import lines
from tests.support.views.reading import buttons, read
from tests.support.views.safe import HOSTILE, _no_harm


@pytest.mark.e2e
@pytest.mark.parametrize("own", HOSTILE, ids=lambda own: ascii(own[:20]))
def test_slack_takes_every_message_and_view_whatever_people_write(own):
    for name, message in messages(own):
        check_message(message.blocks)
        assert message.text.strip(), name
        _no_harm(name, message.blocks, message.text)
    for name, view in views(own):
        check_view(view, kind=view["type"])
        _no_harm(name, view["blocks"])


def test_the_form_says_the_sum_of_the_notice_and_the_earliest_day():
    said = " ".join(read(meeting_forms.calling(calling(), SAY)["blocks"]))
    assert (
        "This meets the 7 clear days’ notice required. "
        "The earliest date was Wednesday 2 December 2026 (Quorate’s reading of clause 5.1)." in said
    )
    said = " ".join(read(meeting_forms.calling(calling(notice=None), SAY)["blocks"]))
    assert "Earliest date, if notice goes out now: Wed 2 Dec 2026" in said


def test_whoever_is_invited_learns_when_where_on_what_and_that_they_do_not_vote():
    mine = dataclasses.replace(called(), reader=reader(person="U0OPTOMETRY", seats=()))
    told = AT_MEETINGS["invited"](mine, {**DATA, "item": "I2"}, SAY)
    said = " ".join(read(told.blocks))
    for words_ in (
        "Invited by @U0LEAD",
        "Winter pressures",
        "Papers: Winter pressures",
        "You can speak, but not vote or count towards the quorum.",
    ):
        assert words_ in said
    assert "Thu 3 Dec 2026, 2pm" in told.text
    assert [one["action_id"] for one in buttons(told.blocks)] == ["agenda.show", "meeting.apologies", "meeting.come"]
    held = AT_MEETINGS["invited"](dataclasses.replace(brief(), reader=mine.reader), {**DATA, "item": "I2"}, SAY)
    assert [one["action_id"] for one in buttons(held.blocks)] == ["agenda.show", "meeting.here", "meeting.apologies"]
    over = AT_MEETINGS["invited"](brief(), {**DATA, "item": "I3"}, SAY)
    assert "This item was completed." in " ".join(read(over.blocks))
    assert buttons(over.blocks) == []


def test_the_invitation_form_offers_the_items_still_to_be_taken_and_starts_with_the_one_being_taken():
    field = inviting.inviting(brief(), SAY)["blocks"][2]["element"]
    assert [one["value"] for one in field["options"]] == ["whole", "I1", "I2", "I4", "I5", "I6"]
    assert field["initial_option"]["value"] == "I2"


def test_the_minutes_hold_items_decisions_money_actions_and_corrections():
    said = read(minutes.minutes(closed(), SAY)["blocks"])
    assert "First draft, subject to approval" in said
    resolved = said.index("RESOLVED: Winter pressures")
    assert said[resolved + 1] == "Total cost: £500."
    assert "RESOLVED: Winter pressures (cluster-2026-3)" in lines(note(closed(), SAY))
    assert "- Winter pressures – @U0DENTAL – 5\u00a0Dec\u00a02026 – Open" in said
    assert "- @U0DENTAL: Winter pressures. Not yet answered." in said
    assert "Not reached at this meeting." in said


@pytest.mark.parametrize(("state", "headline"), [("stood-down", "Meeting cancelled"), ("closed", "Meeting closed")])
def test_no_one_is_asked_to_agree_the_agenda_of_a_meeting_that_is_over(state, headline):
    over = dataclasses.replace(closed(), sitting=dataclasses.replace(closed().sitting, state=state))
    asked = AT_MEETINGS["agenda-asked"](over, {}, SAY)
    assert asked.text.startswith(headline)
    assert "agenda.agree" not in str(asked.blocks)


def test_an_item_that_was_left_off_the_agenda_is_shown_only_if_it_had_been_sent_in_part_one():
    removed, sent_at = {"state": ItemState.NOT_TAKEN, "left_off_by": "U0LEAD"}, brief().now
    items = (
        item("I7", own="Parking", notified_at=sent_at, **removed),
        item("I8", own="Secret draft", **removed),
        item("I9", own="Secret late item", late=True, **removed),
        item("I10", own="Secret Part II item", notified_at=sent_at, confidential="Staffing", **removed),
    )
    off = tuple(ItemBrief(item=entry, put=()) for entry in items)
    held, over = (dataclasses.replace(at, items=(*at.items, *off)) for at in (brief(), closed()))
    for shown in (AT_MEETINGS["meeting-panel"](held, {}, SAY).blocks, render_agenda(held, SAY)["blocks"]):
        assert "- Parking – left off the agenda by @U0LEAD" in read(shown)
        assert "Secret" not in str(shown)
    assert "Secret" not in AT_MEETINGS["meeting-panel"](held, {}, SAY).text
    assert note_fields(over, SAY) == note_fields(closed(), SAY)
    kept = read(minutes.minutes(over, SAY)["blocks"])
    assert [line for line in kept if "Parking" in line or "Secret" in line] == [
        "Left off the agenda by @U0LEAD: Parking."
    ]
    asked = AT_MEETINGS["agenda-asked"](held, {**DATA, "item": "I7"}, SAY)
    assert "This item was left off the agenda by @U0LEAD." in " ".join(read(asked.blocks))


@pytest.mark.parametrize("state", ["none", "draft", "approved"])
def test_minutes_are_sent_and_corrected_until_they_are_approved_which_is_done_at_the_next_meeting(state):
    shown = [one["action_id"] for one in buttons(minutes.minutes(closed(state=MinutesState(state)), SAY)["blocks"])]
    wanted = {
        "none": ["minutes.word", "minutes.own", "minutes.send", "correct.open", "minutes.correct", "file.ask"],
        "draft": ["minutes.word", "minutes.own", "correct.open", "minutes.correct", "file.ask"],
        "approved": ["file.ask", "minutes.release"],
    }
    assert shown == [*wanted[state], "agenda.confidential"]


@pytest.mark.parametrize(
    ("minutes_", "said"),
    [(30, "30 minutes"), (60, "1 hour"), (90, "1 hour and 30 minutes"), (120, "2 hours")],
)
def test_how_long_it_is_called_for_stands_in_the_notice_and_to_whom_it_is_moved_or_who_is_invited(minutes_, said):
    at = called()
    lasting = dataclasses.replace(
        at, sitting=dataclasses.replace(at.sitting, lasts=minutes_), reader=reader(person="U0AHP")
    )
    for kind, data in (("meeting-notice", DATA), ("invited", {**DATA, "item": "I2"})):
        assert f"Length: {said}" in read(AT_MEETINGS[kind](lasting, data, SAY).blocks), kind
        assert "Length" not in " ".join(read(AT_MEETINGS[kind](at, data, SAY).blocks)), kind


def test_the_form_that_ratifies_warns_while_declarations_are_outstanding():
    at = brief()
    assert "Take declarations" not in str(forms.ratify(b.closed(), SAY, ratified=True, at=at))
    wanting = brief(around=dataclasses.replace(at.around, undeclared=("lead", "gp")))
    view = forms.ratify(b.closed(), SAY, ratified=True, at=wanting)
    assert "declared" not in [block.get("block_id") for block in view["blocks"]]
    text = " ".join(read(view["blocks"]))
    assert "(clause 3.2.7). No declaration from: Cluster Lead and General Practice" in text
