"""Approved minutes read the same wherever they go, after a budget has moved and an action has become late."""

import asyncio
import io
from dataclasses import dataclass
from datetime import timedelta

import pytest

from bot.cli import publish as publishing
from bot.delivery.files import make_file
from bot.documents.model.kept import said_in
from bot.services.bodies.publishing import SetPublic, set_public
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.checks.visibility import Readers
from bot.services.consequences import open_store
from bot.services.decisions.budgets import EnterBudget, enter_budget
from bot.services.decisions.spending_notices import RecordCommitted, record_committed
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.ratification import Ratify, ratify
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.minutes.actions import AddAction, add_action
from bot.services.minutes.copies import SEND, ReleaseMinutes, release_minutes
from bot.text import words
from bot.views.papers.downloads import drawn
from tests.services.minutes.helpers.letters import carried as deliver_emails
from tests.services.minutes.random_meeting import succeed
from tests.services.minutes.stored_world import NURSE, approve, send
from tests.support.databases import sqlite_url
from tests.support.services.meeting_world import HELD, LEAD, SEVEN, attended, called, close, matters, put
from tests.support.services.minutes.copying import copies, copying
from tests.support.services.minutes.smtp_server import open_post_box
from tests.support.services.world import SEATS, SECRETARY, World, terms_data

LATER_BALANCE = "£112,250"
"""£180,000, less £67,750 agreed at the meeting. The £6,000 agreed between meetings is later refused."""
LATE = words("en").say("due-late")
RECIPIENTS = (("Director of Finance", "finance@council.example"), ("Auditor", "audit@council.example"))


@dataclass
class Spent:
    meeting: str
    earlier_decision: str


@pytest.fixture
async def world(tmp_path, monkeypatch):
    """A cluster that emails its minutes to two people and publishes them. The site is written by the test's clock."""
    terms = terms_data()
    (duty,) = (duty for duty in terms["duties"] if duty["name"] == "minutes")
    duty["to"] = "authorised-officers"
    world = await World.start(sqlite_url(tmp_path))

    def open_with_clock(url):
        store = open_store(url)
        store._clock = lambda _: world.now
        return store

    monkeypatch.setattr("bot.cli.database.open_store", open_with_clock)
    try:
        await world.people()
        succeed(await world.adopt(terms=terms, outside={"authorised-officers": RECIPIENTS}))
        succeed(await world.do(set_public, SetPublic, SECRETARY, body=world.body, public=True))
        yield world
    finally:
        await world.store.stop()


async def spend(world):
    """Agree £6,000 between meetings. Then hold a meeting that spends more, and agrees two actions."""
    year = {"name": "Main fund", "source": "Board", "begins": "2026-04-01", "ends": "2027-03-31"}
    succeed(await world.do(enter_budget, EnterBudget, LEAD, body=world.body, amount="180000", **year))
    earlier = await world.opened(amount="6000")
    await world.votes(earlier, SEATS)
    meeting = await called(world)
    succeed(await world.close(earlier))
    world.now = HELD
    succeed(await world.do(begin, Begin, LEAD, meeting=meeting))
    await attended(world, meeting, SEATS[1:])
    item = (await matters(world, meeting))[0].id
    motion = succeed(await put(world, meeting, item=item, decision_class="financial", amount="67750"))
    await world.votes(motion.decision, SEATS)
    succeed(await close(world, motion.decision))
    # One action is late before the minutes are approved on 10 December, and the other afterwards.
    for task, due in (("Order the vaccine", "2026-12-05"), ("Book the hall", "2026-12-12")):
        succeed(
            await world.do(add_action, AddAction, LEAD, meeting=meeting, item=item, words=task, owner=NURSE, due=due)
        )
    succeed(await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True))
    return Spent(meeting, earlier)


async def load(world, kind, meeting, person=SECRETARY, **more):
    return succeed(await world.ask(document, DocumentQuery, person, document=kind, about=meeting, **more))


async def download(world, brief, form):
    return await make_file(world.store, world.act(SECRETARY, ""), brief, "en", form)


async def read_pack(world, meeting):
    """Return a pack's own text, and the minutes that it encloses."""
    text = said_in(drawn(await load(world, Document.PACK, meeting), words("en")))
    own_text, _, enclosed = text.partition("Approved on")
    return own_text, enclosed.rpartition("Produced from the record")[0]


async def email(world, meeting):
    """Email the minutes to the next person who has no copy, and return the English attachment."""
    succeed(await copies(world, meeting, (await copying(world, meeting)).missing[0].key, way=SEND))
    async with open_post_box() as box:
        await deliver_emails(world, box.url)
    (letter,) = box.letters
    (attachment,) = (part for part in letter.iter_attachments() if part.get_filename().endswith("-minutes.pdf"))
    return attachment.get_content()


async def publish(world, folder):
    url, output = str(world.store._engine.database.url), io.StringIO()
    assert await asyncio.to_thread(publishing.publish, "cluster", folder, database=url, out=output, err=output) == 0
    return {path.relative_to(folder).as_posix(): path.read_bytes() for path in folder.rglob("*") if path.is_file()}


async def collect_copies(world, meeting, next_meeting, folder):
    site = await publish(world, folder)
    return {
        "download": (await download(world, await load(world, Document.MINUTES, meeting), "page")).data,
        "pack": (await read_pack(world, next_meeting))[1].encode(),
        "email": await email(world, meeting),
        **{name: data for name, data in site.items() if "meetings/" in name},
    }


async def test_a_refused_ratification_and_a_late_action_change_no_copy_of_approved_minutes(world, tmp_path):
    spent = await spend(world)
    await send(world, spent)
    next_meeting = await approve(world, spent)
    succeed(await world.do(release_minutes, ReleaseMinutes, SECRETARY, meeting=spent.meeting))
    before = await collect_copies(world, spent.meeting, next_meeting, tmp_path / "before")

    refusal = {"ratified": False, "present": ("lead", *SEVEN), "against": SEVEN, "declared": "Asked."}
    succeed(await world.do(ratify, Ratify, LEAD, decision=spent.earlier_decision, **refusal))
    # The £6,000 is free again once someone records that none of it was spent.
    succeed(await world.do(record_committed, RecordCommitted, LEAD, decision=spent.earlier_decision, amount="0"))
    world.now += timedelta(days=5)
    after = await collect_copies(world, spent.meeting, next_meeting, tmp_path / "after")

    # Both changes show in the documents that describe the present.
    assert LATER_BALANCE in (tmp_path / "after" / "money.html").read_text(encoding="utf-8")
    assert (await read_pack(world, next_meeting))[0].count(LATE) == 2

    assert after.keys() == before.keys()
    assert [name for name in before if after[name] != before[name]] == []
    for_outsiders = await load(world, Document.MINUTES, spent.meeting, "", readers=Readers.OUTSIDE, owed=True)
    emailed = await download(world, for_outsiders, "pdf")
    assert emailed.data == after["email"]
    texts = {name: after[name].decode() for name in ("download", "pack", "meetings/2026-12-03.html")}
    for name, text in {**texts, "email": said_in(emailed.document)}.items():
        assert "£67,750" in text, name
        assert "Book the hall" in text, name
        assert [phrase for phrase in (LATER_BALANCE, LATE, "Already committed") if phrase in text] == [], name
