"""Details on "Run meeting" and the Agenda page: presenters, matters arising and a change to an agreed agenda."""

from dataclasses import replace

from bot.services.console.steps import Stage
from bot.views.meetings import pages
from tests.support.views.meetings.consoles import screen
from tests.support.views.meetings.meeting_briefs import HELD, SAY, brief, closed


def test_a_presenter_is_mentioned_and_the_quorum_is_bold():
    meeting = brief()
    items = tuple(replace(entry, item=replace(entry.item, presenter="U0GP")) for entry in meeting.items)
    blocks = screen(replace(meeting, items=items), Stage.DISCUSSION)["blocks"]
    small_print = [block["elements"][0] for block in blocks if block["type"] == "context"]
    assert [(text["type"], text["text"]) for text in small_print if "U0GP" in text["text"]] == [("mrkdwn", "<@U0GP>")]
    assert "*Quorate, " in small_print[0]["text"]


def test_the_minutes_step_has_the_corrections_and_the_open_actions():
    action = replace(closed().actions[0], words="Count the beds")
    shown = str(screen(brief(), Stage.MINUTES, open_actions=(action,), corrections_made=2))
    assert "2 corrections have been made" in shown
    assert "Count the beds" in shown
    assert "No corrections have been made" in str(screen(brief(), Stage.MINUTES))


def test_an_agreed_agenda_with_a_late_item_is_not_a_draft():
    meeting = replace(brief(), agenda_waits=("lead",))
    shown = str(pages.agenda(replace(meeting, sitting=replace(meeting.sitting, agenda_agreed_at=HELD)), SAY))
    assert "Agenda agreed, with a change to be agreed by" in shown
