"""Minutes, summaries and explanations don't take a plan, or a gap in the record, for what happened."""

from dataclasses import replace

import pytest

from bot.rules.facts.record import Ruling
from bot.services.briefs.items import ItemBrief
from bot.services.checks.visibility import WITHHELD
from bot.text import words
from bot.views.minutes.minutes import over
from bot.views.papers.minutes import minutes, note
from bot.views.votes.explanation import render_modal
from storage.facts import InError, ItemState, MinutesState, SittingState
from tests.support.views import briefs
from tests.support.views.handed_in import vary
from tests.support.views.meetings import meeting_briefs as at
from tests.support.views.papers.reading import lines
from tests.support.views.reading import read

EN = words("en")


def close_with(*items):
    return replace(at.closed(), items=tuple(ItemBrief(item=item, put=()) for item in items), actions=())


def read_minutes(brief):
    return list(lines(minutes(brief, EN)))


def explain(brief):
    return "\n".join(read(render_modal(brief, EN)["blocks"]))


def test_the_minutes_do_not_deny_a_next_meeting_that_is_only_in_the_notes():
    text = read_minutes(close_with(at.item("I1", note="Date of next meeting: 28 June")))
    assert [line for line in text if "of next meeting" in line] == ["Date of next meeting: 28 June"]
    assert "To be confirmed." not in text


@pytest.mark.parametrize(("confidential", "scope"), [(None, "."), ("Staffing", " in Part I")])
def test_nothing_denies_a_decision_or_action_that_is_only_in_the_notes(confidential, scope):
    noted = at.item("I1", note="Agreed that Huw will buy a £20 kettle.", state=ItemState.DONE)
    brief = close_with(noted, at.item("I2", confidential=confidential))
    text = "\n".join(read_minutes(brief))
    assert "No actions" not in text
    assert f"No spending decisions were recorded{scope}" in text
    assert f"No decisions were recorded{scope}" in over(brief, {}, EN).text


def test_a_presenter_is_known_only_from_the_agenda():
    presenter = at.closed().attendance.stays[0].person
    text = "\n".join(read_minutes(close_with(at.item("I1", presenter=presenter, state=ItemState.DONE))))
    assert "The agenda named" in text
    assert "presented" not in text


def test_a_cancellation_promises_no_reason_if_it_has_none():
    sitting = replace(at.SITTING, state=SittingState.STOOD_DOWN, reason="")
    assert read_minutes(at.brief(sitting=sitting))[0] == "This meeting was cancelled."


def test_a_note_that_is_downloaded_after_approval_is_not_dated_at_the_close():
    paper = note(at.closed(state=MinutesState.APPROVED), EN)
    assert paper.status == "From the record of the meeting"
    assert "This note records the decisions only." in list(lines(paper))


def test_a_note_does_not_deny_decisions_that_its_reader_may_not_see():
    brief = close_with(at.item("I1", confidential="Staffing"), at.item("I2", own=WITHHELD, confidential="Legal"))
    text = list(lines(note(brief, EN)))
    assert "This item is left out of your copy." in text
    assert "No decisions were recorded." not in text


@pytest.mark.parametrize(
    ("ruling", "in_error", "expected"),
    [
        (Ruling.WITHDRAW, None, "chose to withdraw."),
        (Ruling.TAKE_PART, None, "chose to speak and vote."),
        (Ruling.TAKE_PART, InError.AGREED, "withdrew the declaration"),
    ],
)
def test_a_members_own_choice_is_not_a_ruling(ruling, in_error, expected):
    conflict = briefs.conflict(ruling=ruling)
    text = explain(
        briefs.closed(conflicts=(vary(conflict, ruled_by=conflict.declaration.declared_by, in_error=in_error),))
    )
    assert expected in text
    assert "ruled that" not in text
