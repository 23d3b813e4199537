"""Calls into the Edit agenda screen, which is now part of the Agenda page."""

from bot.text import words
from tests.released.old import old
from tests.support.views.meetings.meeting_briefs import called


def test_the_old_editor_is_the_agenda_page():
    assert old("views.meetings.edit_agenda:edit_agenda")(called(), words())["callback_id"] == "page.agenda"
    assert old("views.meetings.papers:papers_buttons")(called(), words()) == []
