"""The note that goes with a secretary's own minutes."""

from dataclasses import replace

import pytest

from bot.documents.model.kept import said_in
from bot.text import words
from bot.views.papers.minutes import build_note
from tests.support.views.meetings import meeting_briefs


@pytest.mark.parametrize("is_known", [False, True])
def test_the_next_meeting_is_given_only_if_quorate_has_it(is_known):
    brief = meeting_briefs.closed()
    brief = replace(brief, minuted=replace(brief.minuted, next=brief.meeting if is_known else None))
    text = said_in(build_note(brief, "0" * 64, words("en")))
    assert ("Date of next meeting" in text) is is_known
    assert "To be confirmed." not in text
    assert "Signed" in text
