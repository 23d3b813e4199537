"""The panel from which everybody at a meeting reads where it stands."""

import dataclasses
from datetime import timedelta

import pytest

from bot.views.meetings import pages as meeting_pages
from bot.views.messages import AT_MEETINGS
from bot.views.minutes import minutes
from storage.facts import PresenceState
from tests.support.views.meetings.meeting_briefs import SAY, THERE, brief, called, closed, quorum, reader
from tests.support.views.reading import buttons, read


def test_no_colon_follows_a_question_in_a_notification():
    message = AT_MEETINGS["stand-down-asked"](dataclasses.replace(called(), reader=None), {}, SAY)
    assert message.text.startswith("Do you agree to cancel this meeting? Rhydfelin Cluster")


def test_the_panel_of_a_write_up_says_that_nothing_is_happening_now():
    live = brief()
    written_up = dataclasses.replace(live, now=live.now + timedelta(days=3))
    said = read(AT_MEETINGS["meeting-panel"](written_up, {}, SAY).blocks)
    assert said[1] == "Being recorded: Winter pressures"
    assert any(line.startswith("- Winter pressures – being recorded.") for line in said)


def test_the_panel_says_who_is_there_the_quorum_the_vote_and_the_agenda():
    said = read(AT_MEETINGS["meeting-panel"](brief(), {}, SAY).blocks)
    assert said[:4] == [
        "Rhydfelin Cluster meeting, Thu 3 Dec 2026, 2pm",
        "Now: Winter pressures",
        "A vote is open on “Winter pressures” (cluster-2026-3): 3 votes so far.",
        "Quorate: 6 present, 6 needed.",
    ]
    assert "In the chair: @U0DENTAL" in said
    assert "Present as deputy: @U0ALTERNATE1 (Medicines Management representative)" in said
    assert "- Declarations of interest" in said
    assert any(line.startswith("- Winter pressures – now.") for line in said)


def test_without_a_quorum_the_panel_says_what_is_missing_and_that_the_meeting_may_go_on():
    said = " ".join(read(AT_MEETINGS["meeting-panel"](brief(quorum=quorum(THERE[1:])), {}, SAY).blocks))
    assert "Not quorate: 5 present, 6 needed." in said
    assert "The quorum needs Cluster Lead or their deputy" in said
    assert "You can discuss items but not decide them (clause 5.2)." in said


def test_those_who_do_not_run_the_meeting_get_no_buttons_for_it():
    """Whoever brought an item can keep it among the members."""
    mine = [one["action_id"] for one in buttons(meeting_pages.agenda(brief(), SAY)["blocks"])]
    assert {"agenda.agree", "meeting.run", "meeting.invite"} <= set(mine)
    other = reader(may_run=False, sets_agenda=False, stands_down=False, invites=False)
    theirs = [one["action_id"] for one in buttons(meeting_pages.agenda(brief(reader=other), SAY)["blocks"])]
    assert theirs == ["agenda.add", "file.ask", "agenda.confidential"]


@pytest.mark.parametrize(
    "shown",
    [
        lambda: AT_MEETINGS["meeting-panel"](brief(), {}, SAY).blocks,
        lambda: AT_MEETINGS["agenda"](brief(), {}, SAY).blocks,
        lambda: meeting_pages.agenda(brief(), SAY)["blocks"],
    ],
    ids=["panel", "agenda", "agenda page"],
)
def test_who_was_invited_for_an_item_stands_under_it(shown):
    assert " ".join(read(shown())).count("Invited for this item: @U0OPTOMETRY and @U0AHP") == 1


def test_the_minutes_name_only_the_invited_people_who_came():
    came = dataclasses.replace(closed().presences[0], seat="", person="U0AHP", state=PresenceState.ATTENDING)
    said = read(minutes.minutes(dataclasses.replace(closed(), presences=(came,)), SAY)["blocks"])
    assert {"In attendance: @U0AHP (for item 2)", "Invited for this item: @U0AHP."} <= set(said)


def test_a_screen_reader_hears_which_meeting_each_button_is_about():
    held = dataclasses.replace(called().meeting, held_at=called().meeting.held_at + timedelta(days=30))
    message = meeting_pages.meetings((called(), dataclasses.replace(called(), meeting=held)), SAY)
    spoken = [one.get("accessibility_label", one["text"]["text"]) for one in buttons(message.blocks)]
    assert len(set(spoken)) == len(spoken)
