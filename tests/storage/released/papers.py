"""Real documents, issued the way the outbox issues them, so that their stored trees can be read back."""

import io

import docx

from bot.delivery.files import issue, make_file
from bot.documents.writers.word import empty
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.documents.downloads import AskFile, ask_file
from bot.services.documents.letterheads import KeepLetterhead, keep_letterhead
from tests.support.services.world import SECRETARY


def letterhead():
    template, file = docx.Document(io.BytesIO(empty())), io.BytesIO()
    template.add_paragraph("Sample letterhead")
    template.add_paragraph("{{paper}}")
    template.save(file)
    return file.getvalue()


async def issue_document(world, kind, form, language="en", about=""):
    brief = await world.ask(document, DocumentQuery, SECRETARY, document=kind, body=world.body, about=about)
    file = await make_file(world.store, world.act(SECRETARY, ""), brief, language, form)
    await issue(world.store, world.act(SECRETARY), brief, file, SECRETARY)


async def issue_documents(world, meeting, decision):
    """Keep a letterhead, and issue documents that between them use every class of a stored tree."""
    await world.do(keep_letterhead, KeepLetterhead, SECRETARY, body=world.body, name="papur.docx", data=letterhead())
    await issue_document(world, Document.MINUTES, "word", "cy", about=meeting)
    for kind in (Document.AGENDA, Document.PACK, Document.MINUTES, Document.NOTE):
        await issue_document(world, kind, "page", about=meeting)
    await issue_document(world, Document.NOTICE, "page", about=decision)
    await issue_document(world, Document.REPORT, "page")
    for kind in (Document.LOG, Document.REGISTERS):
        await issue_document(world, kind, "workbook")


async def request_file(world):
    query = DocumentQuery(act=world.act(SECRETARY, ""), document=Document.DECISIONS, body=world.body)
    await world.do(ask_file, AskFile, SECRETARY, query=query, forms=("workbook",))
