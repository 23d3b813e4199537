from dataclasses import replace

from bot.delivery.files import can_make, issue, make_file
from bot.handlers.core.meeting_answers import use_own_and_store
from bot.rules.facts.findings import Refusal
from bot.services.agenda.papers import CheckedFile
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.documents import minutes
from bot.services.documents.downloads import AskFile, ask_file
from bot.services.documents.own_minutes import AddPublicCopy, UseOwnMinutes, add_public_copy
from bot.services.participants.meeting_facts import MeetingQuery
from bot.services.shared_writes.files import ORIGINAL
from tests.services.minutes.stored_world import (
    NURSE,
)
from tests.support.services.world import SECRETARY
from tests.support.writers.uploaded import make_pdf, make_word

WORD = CheckedFile(title="November minutes", ending="docx", data=make_word("As the clerk wrote them"))
PDF = CheckedFile(title="Second try", ending="pdf", data=make_pdf("Corrected by the clerk"), pages=1)
PUBLIC = CheckedFile(title="For the site", ending="pdf", data=make_pdf("Fit for anyone"), pages=1)


async def read_contents(world, held):
    return await world.ask(minutes.read_contents, MeetingQuery, SECRETARY, meeting=held.meeting, reader=SECRETARY)


async def tick(world, held, *, is_public=False):
    return (await read_contents(world, held))[1].name_confirmation(is_public=is_public)


async def upload(world, held, file=WORD, by=SECRETARY, **facts):
    facts = {"confirmed": await tick(world, held), "summary": "Tidied", **facts}
    return await world.do(use_own_and_store, UseOwnMinutes, by, meeting=held.meeting, file=file, **facts)


async def add_copy(world, held, file=PUBLIC, **facts):
    facts = {"confirmed": await tick(world, held, is_public=True), **facts}
    return await world.do(add_public_copy, AddPublicCopy, SECRETARY, meeting=held.meeting, file=file, **facts)


async def download(world, held, person=NURSE, via="site", **query):
    """Return the bytes of the uploaded file that this reader gets, or None."""
    facts = {"document": Document.MINUTES, "about": held.meeting, "owed": not person}
    brief = await world.ask(document, DocumentQuery, person, **facts, **query)
    if isinstance(brief, Refusal) or not can_make(brief, ORIGINAL):
        return None
    act = replace(world.act(person), via=via)
    file = await make_file(world.store, act, brief, "en", ORIGINAL)
    await issue(world.store, act, brief, file, person)
    return file.data


async def ask(world, held, person=NURSE, *, part_two=False, **facts):
    query = DocumentQuery(act=world.act(person), document=Document.MINUTES, about=held.meeting, part_two=part_two)
    return await world.do(ask_file, AskFile, person, query=query, forms=("pdf",), **facts)
