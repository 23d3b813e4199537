import io
from dataclasses import replace

from pypdf import PdfReader

from bot.delivery.files import issue, make_file
from bot.rules.facts.findings import Refusal
from bot.services.agenda.papers import UploadPaper, upload_paper
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.briefs.papers import meeting_uploads
from bot.services.participants.meeting_facts import MeetingQuery
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SECRETARY
from tests.support.writers.uploaded import make_pdf

ROTA = make_pdf("Rota one", "Rota two")


async def upload(world, item, title="Winter rota", data=ROTA, *, ending="pdf", pages=2, by=SECRETARY):
    """Upload a paper, and return the value of its download button."""
    facts = {"item": item, "title": title, "ending": ending, "data": data, "pages": pages}
    accepted(await world.do(upload_paper, UploadPaper, by, **facts))
    stored = await world.look(lambda tx: tx.item(item))
    return f"{stored.meeting} {item} {stored.uploads.split()[-1]}"


async def download(world, person, about, kind=Document.PAPER, form="pdf", *, via="site", **query):
    brief = await world.ask(document, DocumentQuery, person, document=kind, about=about, **query)
    if isinstance(brief, Refusal):
        return None
    act = replace(world.act(person), via=via)
    file = await make_file(world.store, act, brief, "en", form, site="https://quorate.example")
    await issue(world.store, act, brief, file, person)
    return file


async def list_titles(world, person, meeting):
    found = await world.ask(meeting_uploads, MeetingQuery, person, meeting=meeting, reader=person)
    return [paper.upload.title for paper in found[1]] if found else []


def read_pages(file):
    return [" ".join(page.extract_text().split()) for page in PdfReader(io.BytesIO(file.data)).pages]
