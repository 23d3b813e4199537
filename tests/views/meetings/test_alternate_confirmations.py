"""Somebody acts for a member who had not named them: the member is asked, the channel told, and the record says it."""

import dataclasses

import pytest

from bot.services.briefs.meeting_details import Around
from bot.text import words
from bot.views.messages import AT_MEETINGS
from bot.views.minutes.minutes import minutes_blocks
from storage.facts.around_meetings import Sending
from tests.support.views.meetings.meeting_briefs import HELD, brief, closed
from tests.support.views.reading import buttons, read

SAY, CYMRAEG = words(), words("cy")
ASKED = Sending(
    team="T0", id="S1", meeting="M0", seat="medicines", member="U0MEDICINES", person="U0AHP", said_by="U0LEAD", sent=None, at=HELD
)  # fmt: skip


def said(answer=None, made=None):
    """The meeting as it is once the member was asked, and has answered."""
    answered = () if answer is None else (dataclasses.replace(ASKED, id="S2", sent=answer, said_by="U0MEDICINES"),)
    return dataclasses.replace(made or brief(), around=Around(sendings=(ASKED, *answered)))


@pytest.mark.parametrize(("answer", "told"), [(True, "You confirmed that you sent"), (False, "You did not send")])
def test_the_member_is_asked_once(answer, told):
    draw = AT_MEETINGS["alternate-noted"]
    asked = buttons(draw(said(), {"sending": "S1"}, SAY).blocks)
    assert [(one["action_id"], one["value"]) for one in asked] == [
        ("alternate.sent", "S1"),
        ("alternate.not-sent", "S1"),
    ]
    answered = draw(said(answer), {"sending": "S1"}, SAY)
    assert told in answered.text
    assert buttons(answered.blocks) == []


@pytest.mark.parametrize("language", [SAY, CYMRAEG])
def test_the_channel_hears_what_the_member_said_and_the_result_that_follows(language):
    ref = brief().items[2].put[0].decision.ref
    drawn = AT_MEETINGS["alternate-confirmed"](said(False), {"sending": "S2", "settled": [ref]}, language)
    assert ref in drawn.text
    assert "<@U0MEDICINES>" in drawn.text


def test_the_panel_names_whom_no_member_has_confirmed():
    assert "Not yet confirmed by the member" in " ".join(read(AT_MEETINGS["meeting-panel"](said(), {}, SAY).blocks))


@pytest.mark.parametrize(
    ("answer", "is_needed", "is_noted"), [(None, True, True), (None, False, False), (True, True, False)]
)
def test_the_minutes_name_an_unconfirmed_deputy_whom_the_quorum_needs(answer, is_needed, is_noted):
    meeting = closed()
    minuted = dataclasses.replace(meeting.minuted, needs_unconfirmed_deputy=is_needed)
    minutes = " ".join(read(minutes_blocks(said(answer, dataclasses.replace(meeting, minuted=minuted)), SAY)))
    assert ("The quorum depends on" in minutes, "yet to confirm" in minutes) == (is_noted, is_noted)
