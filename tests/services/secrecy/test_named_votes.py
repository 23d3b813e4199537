"""How each member voted on a confidential decision is shown only to those who may read it."""

import pytest

from bot.rules.facts.record import Choice
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.text import words
from bot.views.papers.downloads import drawn
from tests.services.participation.helpers.leaving import resign
from tests.support.services.secrecy.outsiders import as_text
from tests.support.services.world import ATTENDING, PEOPLE, SEATS


@pytest.mark.parametrize(
    ("reader", "is_named"),
    [(PEOPLE["lead"], True), (PEOPLE["dental"], False), (ATTENDING["finance"], False)],
    ids=["member", "former member", "attendee"],
)
async def test_the_notice_names_the_voters_only_for_a_reader_who_may_see_the_decision(world, reader, is_named):
    decision = await world.opened(confidential="A tender")
    await world.votes(decision, [seat for seat in SEATS if seat != "gp"])
    await world.vote(decision, "gp", Choice.AGAINST)
    await world.close(decision)
    await resign(world, "dental")
    brief = await world.ask(document, DocumentQuery, reader, document=Document.NOTICE, about=decision)
    notice = as_text(drawn(brief, words()))
    assert words().say("decision-notice-votes.about") in notice
    assert (words().say("decision-notice-votes.names") in notice) is is_named
    assert any(seat.voted for seat in (await world.brief(decision, reader)).seats) is is_named
