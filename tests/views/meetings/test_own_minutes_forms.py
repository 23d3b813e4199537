"""The lists of what a secretary's own file must leave out."""

from dataclasses import replace

import pytest

from bot.text import words
from bot.views.minutes import own_minutes
from tests.support.views.meetings.own_minutes_briefs import PRIVATE, with_file


def test_a_confidential_item_is_cited_by_the_number_on_the_agenda():
    brief = with_file("Flu")
    _, first = brief.agenda[0]
    private = replace(first, item=replace(first.item, label="8.", confidential="Staffing"))
    brief = replace(brief, items=(private,))
    assert "confidential item 8'" in str(own_minutes.render_upload_form(brief, PRIVATE, words()))


@pytest.mark.parametrize(
    ("people", "expected"), [(("U1",), "who is not a member"), (("U1", "U2"), "who are not members")]
)
def test_the_names_to_leave_out_agree_in_number(people, expected):
    view = own_minutes.render_public_copy_form(
        with_file("Flu"), replace(PRIVATE, unnamed=people), words(), reads_files=True
    )
    assert expected in str(view)
