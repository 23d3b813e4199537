"""The signatory of a motion gets the papers of its agenda item."""

import pytest

from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.agenda.papers import can_read_upload
from bot.services.meetings.running import CloseMeeting, close_meeting
from tests.support.services.agenda.uploads import download, upload
from tests.support.services.decisions.vote_papers import list_papers
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import LEAD, called, close, matters, put
from tests.support.services.meetings.proxy_world import OTHERS, start, write
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, GUEST, SIGNATORY


@pytest.mark.parametrize("is_confidential", [False, True])
async def test_a_request_to_sign_offers_the_papers_of_the_item_and_its_heading(world, is_confidential):
    meeting = await called(world, matters="Estates\nRoof\nParking")
    heading, item, other = (item.id for item in await matters(world, meeting))
    await write(world, lambda tx: tx.update_item(item, heading=heading))
    for ident, title in ((heading, "Survey"), (item, "Quote"), (other, "Map")):
        await upload(world, ident, title)
    for ident in (heading, other) if is_confidential else ():
        accepted(await world.do(keep_confidential, KeepConfidential, LEAD, item=ident, reason="Tender"))
    await start(world, meeting, 10)
    motion = accepted(await put(world, meeting, item=item, decision_class="financial", amount="900")).decision
    await world.votes(motion, ("lead", *OTHERS))
    await close(world, motion)
    accepted(await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True))

    assert "decision.papers" in await Inbox(world, "signature-request").actions(SIGNATORY)
    papers = await list_papers(world, motion, SIGNATORY)
    assert list(papers) == ["Quote", "Survey"]
    for person in (SIGNATORY, GUEST, COLLEAGUE):
        assert bool(await download(world, person, f"{motion} {papers['Survey']}")) == (person == SIGNATORY)
    can_read_other = await world.look(lambda tx: can_read_upload(tx, tx.upload(tx.item(other).uploads), SIGNATORY))
    assert can_read_other is not is_confidential
