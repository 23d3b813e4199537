from datetime import timedelta

from bot.rules.facts.findings import Refusal
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.agenda.papers import UploadPaper, upload_paper
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.participants.confidentiality import decision_told
from tests.support.services.alternates.naming import answer, name
from tests.support.services.meeting_world import LEAD, look, matters
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, PEOPLE, SECRETARY

DENTIST, SECRET = PEOPLE["dental"], {"title": "Okapi", "confidential": "A tender"}


async def cover(world, person=COLLEAGUE, **scope):
    world.now += timedelta(minutes=1)
    accepted(await answer(world, await name(world, person, **scope), person))
    world.now += timedelta(minutes=1)


async def reads_vote(world, decision, person=COLLEAGUE):
    return await world.look(lambda tx: decision_told(tx, stored := tx.decision(decision), person) is stored)


async def make_confidential(world, meeting):
    """Move a meeting's first item to Part II with a paper, and return its ID."""
    item = (await matters(world, meeting))[0].id
    accepted(await world.do(keep_confidential, KeepConfidential, LEAD, item=item, reason="A tender"))
    paper = {"title": "Bids", "ending": "pdf", "data": b"%PDF-1.7", "pages": 1}
    accepted(await world.do(upload_paper, UploadPaper, SECRETARY, item=item, **paper))
    return item


async def reads_item(world, item_id, person=COLLEAGUE):
    """Return whether a person reads an item. The agenda and the download of its paper must agree."""
    item = await world.look(lambda tx: tx.item(item_id))
    about = f"{item.meeting} {item.id} {item.uploads}"
    paper = await world.ask(document, DocumentQuery, person, document=Document.PAPER, about=about)
    is_shown = item.title in repr(await look(world, item.meeting, person))
    assert is_shown is not isinstance(paper, Refusal)
    return is_shown
