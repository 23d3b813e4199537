"""A meeting with an open item and two confidential ones, whose minutes are sent and approved as the handlers do it."""

from dataclasses import dataclass

from bot.documents.model.kept import said_in
from bot.handlers.core.meeting_answers import approve_and_store, send_and_store
from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Ruling
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.checks.visibility import Readers
from bot.services.conflicts.declaring_and_ruling import DeclareOnItem, RuleOnItem, declare_on_item, rule_on_item
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.minutes.actions import AddAction, add_action
from bot.services.minutes.corrections import AmendNotes, amend_notes
from bot.services.minutes.minutes import ApproveMinutes, MinutesApproved, MinutesSent, SendMinutes
from bot.text import words
from bot.views.papers.downloads import drawn
from tests.support.services.meeting_world import LEAD, SEVEN, attended, close, gathered, matters, put
from tests.support.services.world import MEETING, PEOPLE, SECRETARY

GP, DENTIST, NURSE = PEOPLE["gp"], PEOPLE["dental"], PEOPLE["nursing"]
OPEN_NOTE, DISPUTE_NOTE, STAFFING_NOTE = "The hall is free.", "Hafan Care wants more.", "Two posts will go."
NATURE = "trustee of the hall"


@dataclass
class Held:
    meeting: str
    open_item: str
    action: str
    decision: str
    interest: str


async def hold_meeting(world, *, confidential=True, after_start=None):
    """The GP is ruled out of the second item, and the dentist has an interest in the first."""
    meeting = await gathered(world, matters="Flu clinics\nContract dispute\nStaffing")
    if after_start:
        await after_start(meeting)
    items = [item.id for item in await matters(world, meeting)]
    for item in items[1:] if confidential else ():
        await world.do(keep_confidential, KeepConfidential, LEAD, item=item, reason="Commercially sensitive")
    declared = []
    for person, item, nature, ruling in (
        (DENTIST, items[0], NATURE, Ruling.SPEAK),
        (GP, items[1], "director of the supplier", Ruling.WITHDRAW),
    ):
        declared.append(
            await world.do(declare_on_item, DeclareOnItem, person, item=item, kind="personal", nature=nature)
        )
        await world.do(rule_on_item, RuleOnItem, LEAD, conflict=declared[-1].conflict, ruling=ruling)
    decision = (await put(world, meeting, item=items[0])).decision
    await world.votes(decision, ("lead", *(seat for seat in SEVEN if seat != "dental")))
    await close(world, decision)
    facts = {"meeting": meeting, "owner": NURSE, "due": "2026-12-05"}
    action = await world.do(add_action, AddAction, LEAD, words="Book the hall", item=items[0], **facts)
    await world.do(add_action, AddAction, LEAD, words="Ring the solicitor", item=items[1], **facts)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    notes = dict(zip(items, (OPEN_NOTE, DISPUTE_NOTE, STAFFING_NOTE), strict=True))
    await world.do(amend_notes, AmendNotes, SECRETARY, meeting=meeting, notes=notes)
    (entry,) = await world.look(lambda tx: tx.item_conflicts(meeting, items[0]))
    return Held(meeting, items[0], action.action, decision, entry.interest or entry.id)


async def send(world, held, service=send_and_store):
    assert isinstance(await world.do(service, SendMinutes, SECRETARY, meeting=held.meeting), MinutesSent)


async def begin_next_meeting(world):
    world.now = MEETING
    following = (await world.look(lambda tx: tx.meetings(world.body)))[-1].id
    await world.do(begin, Begin, LEAD, meeting=following)
    await attended(world, following)
    return following


async def approve(world, held, service=approve_and_store):
    following = await begin_next_meeting(world)
    assert isinstance(await world.do(service, ApproveMinutes, LEAD, meeting=held.meeting), MinutesApproved)
    return following


async def approved_meeting(world):
    held = await hold_meeting(world)
    await send(world, held)
    await approve(world, held)
    return held


async def read(world, held, person="", language="en", **more):
    """Return the minutes that a person gets, or the refusal. An empty `person` is the command line or the site."""
    query = {"document": Document.MINUTES, "about": held.meeting, "owed": not person}
    brief = await world.ask(document, DocumentQuery, person, **query, **more)
    return brief if isinstance(brief, Refusal) else drawn(brief, words(language))


async def text(world, held, person="", **more):
    return said_in(await read(world, held, person, **more))


async def read_every_edition(world, held):
    readers = {
        "part one": {"person": SECRETARY},
        "both parts": {"person": SECRETARY, "part_two": True},
        "ruled out": {"person": GP, "part_two": True},
        "outside": {"readers": Readers.OUTSIDE},
        "public": {"readers": Readers.PUBLIC},
    }
    return {
        (name, language): await read(world, held, language=language, **reader)
        for name, reader in readers.items()
        for language in ("en", "cy")
    }


async def change(world, work):
    """Run `work(tx)` in a transaction of its own."""

    @dataclass
    class Command:
        act: object

    return await world.store.run(lambda tx, _: work(tx), Command(world.act(SECRETARY, "")))
