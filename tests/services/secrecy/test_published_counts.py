"""A notice for outsiders gives the totals of a count without names, and no one's vote."""

from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.checks.visibility import Readers
from bot.text import words
from bot.views.papers.downloads import drawn
from tests.support.services.meeting_world import put
from tests.support.services.meetings.proxy_world import instruct, plan, start
from tests.support.services.meetings.unnamed_counts import count
from tests.support.services.secrecy.months import accepted
from tests.support.services.secrecy.outsiders import as_text
from tests.support.services.world import SECRETARY


async def test_the_public_cannot_subtract_the_hands_to_find_a_proxy_vote(world):
    meeting, item, _ = await plan(world)
    accepted(await instruct(world, meeting, {item: "against"}))
    await start(world, meeting, 10)
    motion = accepted(await put(world, meeting, item=item)).decision
    accepted(await count(world, motion, 6, 3, is_complete=True))
    query = {"document": Document.NOTICE, "about": motion, "readers": Readers.PUBLIC}
    notice = drawn(await world.ask(document, DocumentQuery, SECRETARY, **query), words())
    assert "3 against" not in as_text(notice)
    (totals,) = (part.rows[0] for part in notice.parts if hasattr(part, "rows"))
    assert [cell[0].words for cell in totals] == ["6", "4", "0", "1", "0"]  # The fourth is "Did not vote".
