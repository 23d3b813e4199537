"""Makes the file of a document in one language, the same one again as long as nothing changed, and has it kept."""

from __future__ import annotations

import asyncio
import hashlib
from dataclasses import dataclass
from functools import cached_property
from typing import TYPE_CHECKING, cast

from bot.papers.kept import alike, packed, unpacked
from bot.services.read_models.documents import Document
from bot.services.read_models.issuing import IssuedQuery, IssueFile, issue_file, issued_before
from bot.services.read_models.letterheads import LetterheadQuery, letterhead_file
from bot.services.read_models.meeting import MeetingBrief
from bot.services.read_models.outside import NoticeBrief
from bot.services.read_models.report import ReportBrief
from bot.services.registers.asked import Asked
from bot.services.registers.financial_log import FinancialLog
from bot.text import words
from bot.views.papers.documents import DOCUMENTS, drawn, file_name
from bot.writers import ending, written

if TYPE_CHECKING:
    from bot.papers import Book, Paper
    from bot.services.read_models.documents import DocumentBrief
    from bot.writers import Form
    from storage.facts import Act
    from storage.store import Store


@dataclass(frozen=True, kw_only=True)
class MadeFile:
    """`document`: the tree from which it was written."""

    name: str
    form: str
    language: str
    document: Paper | Book
    data: bytes

    @cached_property
    def sha256(self) -> str:
        """Of its bytes (hex)."""
        return hashlib.sha256(self.data).hexdigest()


async def make_file(store: Store, act: Act, brief: DocumentBrief, language: str, form: str) -> MadeFile:
    """The document as a file; written in a thread, for it takes a while."""
    if brief.document is Document.EVIDENCE:
        return await _evidence(store, act, brief, language)
    query = IssuedQuery(act=act, body=brief.body.id, document=brief.document.value, about=brief.day, language=language)
    before = await store.read(issued_before, query)
    own = await store.read(letterhead_file, LetterheadQuery(act=act, body=brief.body.id)) if form == "word" else None
    return await asyncio.to_thread(_made, brief, language, form, before, own)


async def _evidence(store: Store, act: Act, brief: DocumentBrief, language: str) -> MadeFile:
    """The record as it now is; what is kept of it are the words that are said with it."""
    from bot.evidence.bundle import BundleQuery, bundled  # noqa: PLC0415  few ever ask for it

    said = words(language)
    data = await store.read(bundled, BundleQuery(act=act, body=brief.body.id))
    name = file_name(brief, said, "zip")
    return MadeFile(name=name, form="zip", language=language, document=drawn(brief, said), data=data)


async def issue(store: Store, act: Act, brief: DocumentBrief, file: MadeFile, person: str = "") -> None:
    """Have it kept that the file goes out. `person`: who gets it."""
    command = IssueFile(
        act=act, body=brief.body.id, document=brief.document.value, about=brief.day, language=file.language,
        form=file.form, tree=packed(file.document), sha256=file.sha256, person=person,
    )  # fmt: skip
    await store.run(issue_file, command)


def _made(brief: DocumentBrief, language: str, form: str, before: tuple[str, ...], own: bytes | None) -> MadeFile:
    said = words(language)
    document = drawn(brief, said)
    document = next((one for one in map(unpacked, before) if alike(one, document)), document)
    name = file_name(brief, said, ending(document, cast("Form", form)))
    data = written(document, cast("Form", form), own)
    return MadeFile(name=name, form=form, language=language, document=document, data=data)


def command_for(brief: DocumentBrief, language: str, form: str) -> str:
    """What writes the same file on the computer on which the program runs."""
    if brief.document is Document.EVIDENCE:
        return f"quorate export --body {brief.body.key}"
    more = _which(brief)
    more += [f"--language {language}"] if language != "en" else []
    more += [f"--form {form}"] if form != DOCUMENTS[brief.document].forms[0] else []
    return " ".join([f"quorate file {brief.document} --body {brief.body.key}", *more])


def _which(brief: DocumentBrief) -> list[str]:
    """The meeting, the decision or the days that it is about, as `quorate file` takes them."""
    about = brief.about
    if isinstance(about, NoticeBrief):
        return [f"--decision {about.decision.ref}"]
    if isinstance(about, MeetingBrief):
        return [f"--meeting {brief.day}"]
    if isinstance(about, ReportBrief | Asked):
        return []
    if isinstance(about, FinancialLog):
        return [f"--from {about.asked.since}"]
    days = {"--from": about.asked.since, "--until": about.asked.until}
    return [f"{flag} {day}" for flag, day in days.items() if day is not None]
