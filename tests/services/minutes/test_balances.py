"""The minutes say when their balances were taken, because a late write-up's include what was decided since."""

from datetime import timedelta

import pytest

from bot.services.read_models.documents import Document, DocumentQuery, document
from bot.text import words
from bot.views.papers.documents import drawn
from tests.support.services.bodies.budgets import enters
from tests.support.services.meeting_world import HELD
from tests.support.services.world import SECRETARY
from tests.support.services.write_up_world import SPENDING, enter_motion, finish_meeting, start_write_up
from tests.support.views.papers.reading import lines


@pytest.mark.parametrize("days", [0, 1])
async def test_balances_are_dated_if_the_meeting_was_closed_on_a_later_day(world, days):
    meeting = await start_write_up(world, delay=timedelta(days=days, hours=1))
    await enters(world)
    await enter_motion(world, meeting, **SPENDING)
    await finish_meeting(world, meeting)

    asked = {"document": Document.MINUTES, "body": world.body, "about": meeting}
    brief = await world.ask(document, DocumentQuery, SECRETARY, **asked)
    text = " ".join(lines(drawn(brief, words("en")))).replace("\u00a0", " ")
    when = f"{HELD + timedelta(days=1):%-d %B %Y}" if days else "the close of the meeting"
    assert f"These balances are as at {when}" in text
