from bot.services.agenda.papers import CheckedFile
from bot.services.briefs.papers import VotePapersQuery, read_vote_papers
from bot.services.conflicts.declaring_and_ruling import DeclareConflict, declare_conflict
from tests.support.services.agenda.uploads import download
from tests.support.services.world import (
    ATTENDING,
    PEOPLE,
)
from tests.support.writers.uploaded import make_pdf

LEAD, GP, DENTIST, ATTENDEE = PEOPLE["lead"], PEOPLE["gp"], PEOPLE["dental"], next(iter(ATTENDING.values()))
QUOTE = CheckedFile(title="Quote", ending="pdf", data=make_pdf("Twelve thousand"), pages=1)


async def list_papers(world, subject, person=LEAD):
    """Return each paper's ID by its title."""
    vote = await world.ask(read_vote_papers, VotePapersQuery, person, subject=subject)
    return {paper.upload.title: paper.upload.id for paper in vote.papers} if vote else {}


async def list_readers(world, subject, people):
    """Return those who can download the quote, and check that no one else is shown its title."""
    paper, readers = (await list_papers(world, subject))["Quote"], set()
    for person in people:
        file = await download(world, person, f"{subject} {paper}")
        assert (file is not None) is ("Quote" in await list_papers(world, subject, person))
        readers |= {person} if file and file.data == QUOTE.data else set()
    return readers


async def declare(world, decision, person):
    return await world.do(declare_conflict, DeclareConflict, person, decision=decision, kind="personal", nature="Kin")


def fill_in(world, **changes):
    facts = {"title": "Wound clinic", "text": "That we fund it.", "decision_class": "financial", "amount": "£900"}
    return {"body": world.body, **facts, **changes}
