"""Which of the files in Slack a marking recalls, and what Slack is told of a confidential notice."""

from datetime import timedelta

from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.shared_writes.files import FILE, PROGRESS, RECALL
from bot.text import words
from bot.views.papers.downloads import drawn, title_of
from tests.support.services.meeting_world import LEAD, called, gathered, matters
from tests.support.services.running.own_terms import where
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import Query
from tests.support.services.write_up_world import MEMBERS, enter_motion


async def send(world, name, document, about=""):
    """Store a file's message as 0.7.0 left it once it had been delivered."""
    key, data = f"file:{name}:U{name}", {"document": document, "about": about, PROGRESS: {"files": [{"id": name}]}}
    await world.do(lambda tx, _: tx.post(FILE, body=world.body, to=f"U{name}", key=key, data=data), Query, LEAD)
    world.now += timedelta(seconds=1)
    while messages := await world.store.claim(200, world.now, 30):
        for message in messages:
            await world.store.mark_sent(message, "D1", "1.0")


async def test_only_the_files_that_may_show_the_item_are_recalled_and_only_once(either):
    world = either
    await where(world)
    await send(world, "OldRegister", "decisions")
    earlier = await called(world, date="2026-12-02", matters="Car park")
    meeting = await gathered(world, MEMBERS)
    later = await called(world, kind="ordinary", date="2027-02-04", matters="")
    item = (await matters(world, meeting))[0].id
    motion, other = await enter_motion(world, meeting, title="Zebra"), await enter_motion(world, meeting, 1)
    kept = {"Earlier": ("agenda", earlier), "OtherNotice": ("notice", other), "Terms": ("terms",)}
    gone = {"Agenda": ("agenda", meeting), "Pack": ("pack", later), "Notice": ("notice", "talks-2026-1")}
    gone |= {"Unnamed": ("minutes",), "Register": ("decisions",), "Paper": ("paper", f"{meeting} {item} P")}
    for name, subject in (kept | gone).items():
        await send(world, name, *subject)

    for _ in range(2):
        accepted(await world.do(keep_confidential, KeepConfidential, LEAD, item=item, reason="Staffing"))
    assert sorted(file for recall in await world.parcels(RECALL) for file in recall["data"]["files"]) == sorted(gone)

    notice = await world.ask(document, DocumentQuery, LEAD, document=Document.NOTICE, about=motion)
    paper = drawn(notice, words())
    assert "Zebra" in paper.subtitle
    assert title_of(notice, paper).endswith(": talks-2026-1")
