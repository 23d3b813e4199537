"""The versions of the decision log and the financial log that a member can forward."""

from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.documents.downloads import OfferQuery, offered
from bot.views.papers.downloads import drawn, file_name
from tests.support.services.meeting_world import LEAD
from tests.support.services.secrecy.barred_chair import GP, call_meeting, carry_vote, hold_meeting, start_vote
from tests.support.services.secrecy.outsiders import ENGLISH, as_text
from tests.support.services.secrecy.played_twice import ZEBRA, play_twice
from tests.support.services.world import ATTENDING, SECRETARY

LOGS = (Document.DECISIONS, Document.LOG)


async def play(world, secrets):
    meeting, item = await call_meeting(world, secrets)
    await carry_vote(world, secrets)
    await hold_meeting(world, secrets, meeting, item)
    files = {}
    for kind in LOGS:
        for part_one in (False, True):
            brief = await world.ask(document, DocumentQuery, GP, document=kind, body=world.body, part_one=part_one)
            files[kind, part_one] = file_name(brief, ENGLISH, "xlsx") + as_text(drawn(brief, ENGLISH))
    return files


async def test_part_one_is_the_same_whatever_the_confidential_words_and_sums(tmp_path, monkeypatch):
    first, second = await play_twice(play, tmp_path, monkeypatch)
    for kind in LOGS:
        assert first[kind, True] == second[kind, True]
        assert "-part-1.xlsx" in first[kind, True]
        assert "Zebra settlement" in first[kind, False]
        assert "-confidential.xlsx" in first[kind, False]


async def list_with_parts(world, person):
    offers = await world.ask(offered, OfferQuery, person, about=f"={world.body}")
    return {offer.document for offer in offers if offer.has_part_two and not offer.about}


async def test_it_is_offered_only_to_someone_whose_copy_would_differ(world):
    await world.opened()
    assert await list_with_parts(world, SECRETARY) == set()
    await call_meeting(world, ZEBRA)
    assert await list_with_parts(world, SECRETARY) == set()
    await start_vote(world, ZEBRA, "appeal", date="2026-12-09")
    assert await list_with_parts(world, SECRETARY) == {Document.DECISIONS}
    await carry_vote(world, ZEBRA)
    assert await list_with_parts(world, SECRETARY) == set(LOGS)
    assert await list_with_parts(world, LEAD) == await list_with_parts(world, ATTENDING["finance"]) == set()
