"""The registry of downloadable documents, with their renderers, file formats and file names."""

from __future__ import annotations

import re
import unicodedata
from dataclasses import dataclass
from functools import partial
from typing import TYPE_CHECKING, Any, Literal

from bot.exports import for_export
from bot.papers import Book, Paper
from bot.services.read_models.documents import OF_REGISTERS, Document
from bot.services.read_models.meeting import MeetingBrief
from bot.services.read_models.outside import NoticeBrief
from bot.services.registers.evidence import EvidenceBrief
from bot.services.registers.financial_log import FinancialLog
from bot.services.registers.registers import Registers
from bot.text import own
from bot.views.papers import agenda, minutes
from bot.views.papers.books import name_currency
from bot.views.papers.corrected import list_redrafts
from bot.views.papers.earlier import earlier_workbook
from bot.views.papers.evidence import evidence
from bot.views.papers.financial_log import financial_log
from bot.views.papers.head import paper_of
from bot.views.papers.notice import notice
from bot.views.papers.registers import registers
from bot.views.papers.report import report
from bot.views.papers.runs import NAME
from bot.views.papers.stored_minutes import current_minutes
from bot.views.papers.verification import add_verification_code
from storage.facts import MinutesState

if TYPE_CHECKING:
    from collections.abc import Callable, Collection, Mapping

    from bot.services.read_models.documents import DocumentBrief
    from bot.services.registers.asked import Asked
    from bot.text import Words

Form = Literal["word", "pdf", "workbook", "csv", "json", "zip"]
MAX_TITLE = 80
OF_WORDS: tuple[Form, ...] = ("word", "pdf")
OF_TABLES: tuple[Form, ...] = ("workbook", "csv", "json")


@dataclass(frozen=True, slots=True)
class Kind:
    """A document type: `draw` renders its content, and `forms` lists its file formats, the default first."""

    draw: Callable[[Any, Words], Paper | Book]
    forms: tuple[Form, ...] = OF_WORDS


DOCUMENTS: Mapping[Document, Kind] = {
    Document.AGENDA: Kind(agenda.agenda),
    Document.PACK: Kind(agenda.pack),
    Document.MINUTES: Kind(current_minutes),
    Document.NOTE: Kind(minutes.note),
    Document.NOTICE: Kind(notice),
    Document.REPORT: Kind(report),
    Document.LOG: Kind(financial_log, OF_TABLES),
    **dict.fromkeys(OF_REGISTERS, Kind(registers, OF_TABLES)),
    Document.EARLIER: Kind(earlier_workbook, ("workbook",)),
    Document.EVIDENCE: Kind(evidence, ("zip",)),
}


def drawn(brief: DocumentBrief, words: Words, joined: Collection[str] = (), link: str = "") -> Paper | Book:
    """Render the requested document in one language.

    A text document gets a verification code, except stored approved minutes, which must not change. `joined` and `link`
    are as in `agenda.Uploaded`.
    """
    uploaded = agenda.Uploaded(brief.uploads, joined, link)
    render: Callable[[Any, Words], Paper | Book]
    match brief.document:
        case Document.PAPER:
            render = _describe_upload
        case Document.PACK if brief.enclosures or brief.uploads:
            render = partial(agenda.pack, enclosures=brief.enclosures, uploaded=uploaded)
        case Document.AGENDA if brief.uploads:
            render = partial(agenda.agenda, uploaded=uploaded)
        case _:
            render = DOCUMENTS[brief.document].draw
    about: Any = brief.about  # Each document has its own type of data.
    document = render(about, words.in_currency(brief.currency))
    if isinstance(document, Book):
        document = name_currency(document, brief.currency)
    stored = brief.about.stored if isinstance(brief.about, MeetingBrief) else None
    is_fixed = brief.document is Document.MINUTES and stored is not None and stored.is_approved
    return (
        add_verification_code(document, brief.checked, words)
        if isinstance(document, Paper) and not is_fixed
        else document
    )


def _describe_upload(about: MeetingBrief | Asked, words: Words) -> Paper:
    """Return the text that is stored when a paper is issued. It omits the title, so that erasure leaves no trace."""
    if isinstance(about, MeetingBrief):
        return paper_of(about, "paper", "", [], words)
    title, body, lang = words.say("document-paper"), own(about.body.name, NAME), f"{words.language}-GB"
    return Paper(title=title, subtitle="", body=body, status="", lang=lang, foot="", page_of="", at=about.now, parts=())


def file_name(brief: DocumentBrief, words: Words, ending: str, *, is_original: bool = False) -> str:
    """Return an ASCII file name such as `cluster-2027-01-14-minutes.docx`, in the document's language.

    `is_original` names a secretary's own file of minutes, instead of the note that goes with it.
    """
    words = for_export(words)
    paper = brief.uploads[0] if brief.document is Document.PAPER and brief.uploads else None
    label = words.say(f"file-{brief.document}")
    if brief.document is Document.MINUTES and isinstance(brief.about, MeetingBrief):
        draft = brief.about.sitting.minutes is MinutesState.DRAFT
        label += f"-{words.say('file-draft', number=len(list_redrafts(brief.about)) + 1)}" if draft else ""
        label += f"-{words.say('download-name-revised')}" if draft and brief.about.has_outdated_draft else ""
        label += f"-{words.say('file-note')}" if brief.about.file is not None and not is_original else ""
    if paper is not None:
        label += f"-{paper.upload.title[:MAX_TITLE] if paper.is_open else paper.upload.id}"
        label += "" if paper.is_open else f"-{words.say('download-name-confidential')}"
    elif is_original and (file := brief.minutes_file) is not None:
        label += f"-{words.say('download-name-confidential')}" if file.is_suspended else ""
    elif brief.part_two:
        label += f"-{words.say('download-name-both-parts')}"
    elif isinstance(brief.about, MeetingBrief) and brief.about.part_two:
        label += f"-{words.say('download-name-part-one')}"
    elif isinstance(brief.about, FinancialLog | Registers | NoticeBrief) and brief.about.is_confidential:
        label += f"-{words.say('download-name-confidential')}"
    elif isinstance(brief.about, EvidenceBrief) and brief.about.is_confidential:
        label = f"{words.say('download-name-confidential')}-{label}"  # Scripts look for `*-evidence.zip`.
    plain = unicodedata.normalize("NFKD", f"{brief.body.key}-{brief.day}-{label}").encode("ascii", "ignore").decode()
    return f"{re.sub(r'[^a-z0-9]+', '-', plain.lower()).strip('-')}.{ending}"
