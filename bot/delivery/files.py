"""Writes a document to a file in one language, and records its issue. An unchanged document gives the same file."""

import asyncio
import hashlib
from collections.abc import Callable, Collection
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cached_property, partial
from typing import TYPE_CHECKING, cast

from bot.documents.model import Paper
from bot.documents.model.kept import alike, packed, unpacked
from bot.documents.writers import ending, written
from bot.documents.writers.uploads import UnfitPaperError, check_paper, join_pdfs
from bot.rules.facts.findings import Finding
from bot.services.agenda.papers import NotePackGaps, note_pack_gaps
from bot.services.briefs.documents import Document
from bot.services.briefs.editions import NoticeBrief
from bot.services.briefs.meeting import MeetingBrief
from bot.services.briefs.papers import ReportBrief, UploadQuery, upload_data
from bot.services.briefs.stored_minutes import ALTERED, FileBrief, FileQuery, read_file_data
from bot.services.checks.visibility import Readers
from bot.services.documents.downloads import (
    HoldQuery,
    IssuedQuery,
    IssueFile,
    issue_file,
    issued_before,
    require_no_hold,
)
from bot.services.documents.letterheads import LetterheadQuery, letterhead_file
from bot.services.registers.financial_log import FinancialLog
from bot.services.registers.scope import Asked
from bot.services.shared_writes.files import ORIGINAL
from bot.text import words
from bot.views.components.page_links import can_serve_pages, get_home_path
from bot.views.papers.downloads import DOCUMENTS, drawn, file_name
lazy from bot.documents.writers.pdf import has_missing_letters
lazy from bot.evidence.bundle import BundleQuery, bundled

if TYPE_CHECKING:
    from bot.documents.model import Book
    from bot.documents.writers import Form
    from bot.services.briefs.documents import DocumentBrief
    from storage.facts import Act
    from storage.store import Store


class AlteredFileError(LookupError):
    """A file of minutes is missing, or doesn't match its logged hash."""


@dataclass(frozen=True, kw_only=True)
class MadeFile:
    """A generated file. `document` is the document tree that it was written from."""

    name: str
    form: str
    language: str
    document: Paper | Book
    data: bytes
    has_missing_letters: bool = False
    """Whether it is a PDF with letters that no installed font can show."""
    pdfs_left_out: int = 0
    """How many uploaded PDFs a pack lists for separate download, although it would normally contain them."""
    not_copied: tuple[str, ...] = ()
    not_joined: tuple[str, ...] = ()
    """The IDs of the PDFs that were meant for a pack but failed, as in `NotePackGaps`."""

    @cached_property
    def sha256(self) -> str:
        return hashlib.sha256(self.data).hexdigest()


async def make_file(
    store: Store, act: Act, brief: DocumentBrief, language: str, form: str, *, site: str = ""
) -> MadeFile:
    """Render a document to a file, or raise FrozenError during a hold. Writing is slow, so it runs in a thread.

    `site` is for links to uploaded papers.
    """
    await store.read(require_no_hold, HoldQuery(act=act, body=brief.body.id))
    if brief.document is Document.PAPER:
        return await _read_upload(store, act, brief, language)
    if form == ORIGINAL:
        return await _make_minutes_file(store, act, brief, language)
    if brief.document is Document.EVIDENCE:
        return await _make_evidence_file(store, act, brief, language)
    query = IssuedQuery(act=act, body=brief.body.id, document=brief.document.value, about=brief.day, language=language)
    issued = await store.read(issued_before, query)
    letterhead = await store.read(letterhead_file, LetterheadQuery(act=act, body=brief.body.id))
    link = ""
    if isinstance(brief.about, MeetingBrief) and can_serve_pages(site):
        link = f"{site}{get_home_path(act.team)}meeting/{brief.about.meeting.id}"
    write = partial(_write_file, brief, language, form, issued, letterhead, link=link)
    if brief.document is not Document.PACK or form != "pdf" or act.via == "mail":
        return await asyncio.to_thread(write, joined=())
    total = sum(paper.upload.ending == "pdf" for paper in brief.uploads)

    def write_pack(pdfs: dict[str, bytes]) -> MadeFile:
        file = _write_with_pdfs(write, pdfs)
        file = replace(file, pdfs_left_out=total - len(pdfs) + len(file.not_copied) + len(file.not_joined))
        _ = file.sha256  # Hashing 50 MB later, on the event loop, would hold up votes.
        return file

    return await asyncio.to_thread(write_pack, await _read_pdfs(store, act, brief))


async def _read_upload(store: Store, act: Act, brief: DocumentBrief, language: str) -> MadeFile:
    upload, wording = brief.uploads[0].upload, words(language)
    _require_may_send(act, brief)
    if (data := await store.read(upload_data, UploadQuery(act=act, upload=upload.id))) is None:
        raise LookupError("the paper has just been erased")
    name = file_name(brief, wording, upload.ending)
    return MadeFile(name=name, form=ORIGINAL, language=language, document=drawn(brief, wording), data=data)


def _require_may_send(act: Act, brief: DocumentBrief) -> None:
    is_emailed = act.via == "mail" and brief.readers is Readers.MEMBERS
    if is_emailed and (brief.is_confidential or not brief.body.attaches_files):
        raise ValueError("an upload is emailed only if it is open, and its committee has asked for that")


def can_make(brief: DocumentBrief, form: str) -> bool:
    """Return False for a file of minutes that was erased, suspended or dropped after it was requested."""
    return form != ORIGINAL or brief.document is Document.PAPER or brief.minutes_file is not None


async def _make_minutes_file(store: Store, act: Act, brief: DocumentBrief, language: str) -> MadeFile:
    """Return the secretary's own file, or its public copy. The text that is stored with its issue is the note."""
    file, wording = brief.minutes_file, words(language)
    if file is None or file.upload is None:
        raise LookupError("the reader may not have the file")
    _require_may_send(act, brief)
    name, data = (
        file_name(brief, wording, file.upload.ending, is_original=True),
        await read_minutes_file(store, act, file),
    )
    return MadeFile(name=name, form=ORIGINAL, language=language, document=drawn(brief, wording), data=data)


async def read_minutes_file(store: Store, act: Act, file: FileBrief) -> bytes:
    """Return a file of minutes, or raise `AlteredFileError`."""
    if (data := await store.read(read_file_data, FileQuery(act=act, file=file))) is None:
        raise AlteredFileError(words().finding(Finding(code=ALTERED, met=False, reading="state"), None))
    return data


async def _read_pdfs(store: Store, act: Act, brief: DocumentBrief) -> dict[str, bytes]:
    """Return the PDFs that go into a pack, by ID and in the pack's order."""
    pdfs = {}
    for paper in sorted(brief.uploads, key=lambda paper: not paper.is_open):
        if paper.is_in_pack and (data := await store.read(upload_data, UploadQuery(act=act, upload=paper.upload.id))):
            pdfs[paper.upload.id] = data
    return pdfs


def _write_with_pdfs(write: Callable[..., MadeFile], pdfs: dict[str, bytes]) -> MadeFile:
    """Write a file with these PDFs in it. If that fails, it lists those that can't be copied instead, or else all."""
    if not pdfs:
        return write(joined=())
    with suppress(UnfitPaperError):
        file = write(joined=pdfs)
        return replace(file, data=join_pdfs(file.data, list(pdfs.values())))
    checks = {ident: _can_copy(data) for ident, data in pdfs.items()}
    readable = {} if all(checks.values()) else {ident: data for ident, data in pdfs.items() if checks[ident]}
    file = _write_with_pdfs(write, readable)
    unfit = tuple(ident for ident in pdfs if checks[ident] is False)
    others = tuple(ident for ident in pdfs if ident not in readable and ident not in unfit)
    return replace(file, not_copied=file.not_copied + unfit, not_joined=file.not_joined + others)


def _can_copy(data: bytes) -> bool | None:
    """Return whether a PDF can go into a pack, or None if the check failed, as it can on a busy host."""
    try:
        return check_paper("pdf", data) > 0
    except UnfitPaperError:
        return None


async def _make_evidence_file(store: Store, act: Act, brief: DocumentBrief, language: str) -> MadeFile:
    """Bundle the body's current record as a zip. Its `document` is only the covering text, which is what is stored."""
    wording = words(language)
    data = await store.read(bundled, BundleQuery(act=act, body=brief.body.id))
    name = file_name(brief, wording, "zip")
    return MadeFile(name=name, form="zip", language=language, document=drawn(brief, wording), data=data)


async def issue(store: Store, act: Act, brief: DocumentBrief, file: MadeFile, person: str = "") -> None:
    """Record that a file is being issued. `person` is the recipient."""
    command = IssueFile(
        act=act, body=brief.body.id, document=brief.document.value, about=brief.day, language=file.language,
        form=file.form, tree=packed(file.document), sha256=file.sha256, person=person,
    )  # fmt: skip
    await store.run(issue_file, command)
    if file.pdfs_left_out and isinstance(brief.about, MeetingBrief):
        gaps = {"not_copied": file.not_copied, "not_joined": file.not_joined}
        await store.run(
            note_pack_gaps, NotePackGaps(act=replace(act, request=""), meeting=brief.about.meeting.id, **gaps)
        )


def _write_file(
    brief: DocumentBrief,
    language: str,
    form: str,
    issued: tuple[str, ...],
    letterhead: bytes | None,
    *,
    joined: Collection[str],
    link: str,
) -> MadeFile:
    wording = words(language)
    document = drawn(brief, wording, joined, link)
    document = next((earlier for earlier in map(unpacked, issued) if alike(earlier, document)), document)
    name = file_name(brief, wording, ending(document, cast("Form", form)))
    data = written(document, cast("Form", form), letterhead)
    file = MadeFile(name=name, form=form, language=language, document=document, data=data)
    if form == "pdf" and isinstance(document, Paper):
        return replace(file, has_missing_letters=has_missing_letters(document))
    return file


def command_for(brief: DocumentBrief, language: str, form: str) -> str:
    """Return the command that writes the same file on the app's host."""
    if brief.document is Document.EVIDENCE:
        return f"quorate export --body {brief.body.key}"
    flags = _subject_flags(brief)
    flags += [f"--language {language}"] if language != "en" else []
    flags += [f"--form {form}"] if form != DOCUMENTS[brief.document].forms[0] else []
    return " ".join([f"quorate file {brief.document} --body {brief.body.key}", *flags])


def _subject_flags(brief: DocumentBrief) -> list[str]:
    """Return the `quorate file` flags that select the document's meeting, decision or dates."""
    about = brief.about
    if isinstance(about, NoticeBrief):
        return [f"--decision {about.decision.decision.ref}"]
    if isinstance(about, MeetingBrief):
        return [f"--meeting {brief.day}"]
    if isinstance(about, ReportBrief | Asked):
        return []
    if isinstance(about, FinancialLog):
        return [f"--from {about.asked.since}"]
    days = {"--from": about.asked.since, "--until": about.asked.until}
    return [f"{flag} {day}" for flag, day in days.items() if day is not None]
