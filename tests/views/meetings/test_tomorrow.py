"""The day before a meeting: one message with its time, place and agenda, and the question about conflicts."""

import dataclasses

import pytest

from bot.demo.simulator.blocks.surfaces import check_message
from bot.text import words
from bot.views.messages import AT_MEETINGS, render
from storage.facts import PresenceState
from tests.support.views.meetings.around_briefs import with_around
from tests.support.views.meetings.meeting_briefs import SAY, called, closed, presences, reader
from tests.support.views.reading import buttons, read

TOMORROW = AT_MEETINGS["meeting-tomorrow"]


def acts(message):
    return [one["action_id"] for one in buttons(message.blocks)]


def mine(state=None, **around):
    """The meeting of a member who has said that of whether they come, or nothing."""
    said = () if state is None else (dataclasses.replace(presences()[0], person="U0GP", seat="gp", state=state),)
    return dataclasses.replace(
        with_around(called(), **around), reader=reader(person="U0GP", seats=("gp",)), presences=said
    )


def test_it_says_what_where_and_on_what_and_asks_about_conflicts_and_whether_one_comes():
    told = TOMORROW(mine(absent={}), {}, SAY)
    check_message(told.blocks)
    said = read(told.blocks)
    assert said[0] == "Meeting reminder"
    assert "Venue: Winter pressures" in said
    assert "- For ratification: Winter pressures (cluster-2026-3)" in said
    assert "- Declarations of interest" in said
    assert "Do you have an interest in anything on the agenda?" in said
    assert acts(told) == [
        *("meeting.nothing-to-declare", "item.conflict"),
        *("agenda.show", "away.open", "meeting.come"),
    ]
    assert told.text.startswith("Meeting reminder: Rhydfelin Cluster")


def test_whoever_has_answered_is_not_asked_again():
    told = TOMORROW(mine(PresenceState.EXPECTED, absent={}, mine=()), {}, SAY)
    assert acts(told) == ["away.open", "agenda.show"]
    assert "You’re attending." in read(told.blocks)
    assert "an interest" not in " ".join(read(told.blocks))


def test_whoever_has_sent_apologies_can_take_them_back_and_is_asked_nothing():
    away = {"gp": with_around(called()).around.absent["lead"]}
    told = TOMORROW(mine(PresenceState.APOLOGIES, absent=away), {}, SAY)
    assert acts(told) == ["meeting.come", "agenda.show"]
    assert "I’ll be there" in [one["text"]["text"] for one in buttons(told.blocks)]
    assert "interest" not in " ".join(read(told.blocks))


@pytest.mark.parametrize("language", ["en", "cy"])
def test_once_the_meeting_is_over_it_asks_nothing(language):
    assert TOMORROW(closed(), {}, words(language)) is None
    told = render("meeting-tomorrow", closed(), {}, (words(language),), again=True)
    assert acts(told) == []
    assert words(language).say("meeting-state-closed") in told.text
