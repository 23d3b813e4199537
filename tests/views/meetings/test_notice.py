"""The meeting notice, and the layout that all messages about a meeting share."""

from dataclasses import replace

import pytest

from bot.services.console.steps import Stage
from bot.services.meetings.calling import MissingReport
from bot.text import words
from bot.views.meetings import pages
from bot.views.messages import AT_MEETINGS
from storage.facts import MinutesState
from tests.support.views.meetings.around_briefs import with_around
from tests.support.views.meetings.consoles import screen
from tests.support.views.meetings.meeting_briefs import DATA, HELD, TERMS, brief, called, closed, reader
from tests.support.views.reading import buttons, controls, read

SAY = words().at(HELD)
INVITATION = "You’re invited to suggest agenda items."


def render_notice(meeting):
    return AT_MEETINGS["meeting-notice"](meeting, DATA, SAY)


def list_actions(elements):
    return [element["action_id"] for element in elements]


def test_the_notice_leads_with_the_date_and_invites_items():
    notice = render_notice(replace(called("Town hall"), reader=None, names={"U0LEAD": "Carys Llewellyn"}))
    assert read(notice.blocks) == [
        "Additional meeting on Thu 3 Dec, 2pm",
        "Rhydfelin Cluster",
        "Venue: Town hall",
        INVITATION,
        "For discussion",
        "> Town hall",
        "Called by Carys Llewellyn",
    ]
    assert notice.text.startswith("Additional meeting on Thu 3 Dec, 2pm: Rhydfelin Cluster\n")


@pytest.mark.parametrize("recipient", [None, reader()], ids=["channel", "member"])
def test_the_notice_opens_the_shared_forms_for_this_meeting(recipient):
    *visible, menu = controls(render_notice(replace(called(), reader=recipient)).blocks)
    assert [(button["action_id"], button["value"]) for button in visible] == [
        ("away.open", "meeting:M0"),
        ("item.conflict", "M0"),
        ("agenda.add", "M0"),
    ]
    assert [option["value"] for option in menu["options"]] == ["agenda.show|M0", "meeting.come|M0"]


def test_someone_who_is_not_a_member_only_sends_apologies():
    notice = render_notice(replace(called(), reader=reader(person="U0FINANCE", seats=(), adds=False)))
    assert list_actions(buttons(notice.blocks)) == ["meeting.apologies", "agenda.show", "meeting.come"]
    assert INVITATION not in notice.text


def test_once_the_agenda_is_agreed_the_notice_stops_inviting_items():
    notice = render_notice(called(agenda_agreed_at=HELD))
    assert INVITATION not in notice.text
    assert list_actions(controls(notice.blocks)) == ["away.open", "item.conflict", "agenda.show", "menu"]


def test_the_notice_period_is_on_the_agenda_page_instead():
    period = SAY.finding(called().notice, TERMS)
    assert period in read(pages.agenda(called(), SAY)["blocks"])
    assert period not in read(render_notice(replace(called(), reader=None)).blocks)


@pytest.mark.parametrize("has_replied", [False, True])
def test_the_agenda_asks_a_member_about_interests_until_they_reply(has_replied):
    meeting = with_around(called(), mine=() if has_replied else ("lead",))
    blocks = AT_MEETINGS["agenda"](meeting, DATA, SAY).blocks
    assert ("Do you have an interest in any item?" in read(blocks)) is not has_replied
    assert ("meeting.nothing-to-declare" in list_actions(controls(blocks))) is not has_replied


@pytest.mark.parametrize("kind", ["meeting-notice", "meeting-panel", "meeting-moved", "agenda", "minutes-ready"])
def test_a_message_has_at_most_three_buttons_and_a_menu(kind):
    for meeting in (called(), brief(), closed(state=MinutesState.NONE)):
        for recipient in (None, reader()):
            message = AT_MEETINGS[kind](replace(with_around(meeting), reader=recipient), {**DATA, "moving": "V1"}, SAY)
            assert list_actions(controls(message.blocks))[3:] in ([], ["menu"])


def test_an_outstanding_report_is_shown_at_the_meeting():
    report = MissingReport(duty=next(duty for duty in TERMS.duties if duty.title), clause="4.1", since=None)
    meeting = brief(around=replace(brief().around, reports=(report,)))
    assert "Not done yet" in " ".join(read(screen(meeting, Stage.DECLARATIONS)["blocks"]))
