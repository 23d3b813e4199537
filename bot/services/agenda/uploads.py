"""Store uploaded papers, and add them to agenda items or remove them."""

from __future__ import annotations

import hashlib
from dataclasses import dataclass, field
from functools import partial
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding, Refusal
from bot.services.agenda.pack_contents import alert_secretaries, find_left_out
from bot.services.agenda.paper_changes import note_paper_change
from bot.services.agenda.papers import PaperAdded, load_item_for_papers
from bot.services.agenda.upload_readers import can_read_upload
from bot.services.common.fields import TITLE_LIMIT, FieldErrors, check_words, clean_text, wrong_fields
from storage.facts import Act
from storage.facts.proposals import Proposal
from storage.facts.uploads import Upload

if TYPE_CHECKING:
    from storage.facts import AgendaItem
    from storage.transaction import Transaction

MAX_UPLOADS = 10
"""The most papers that can be uploaded for one item or vote."""
GONE = Refusal(finding=Finding(code="no-such-paper", met=False, reading="state"))


@dataclass(frozen=True, slots=True, kw_only=True)
class CheckedFile:
    """A file that has been checked as one of the type `ending`. `pages` is as in `Upload`."""

    title: str
    ending: str
    data: bytes = field(repr=False)
    pages: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class UploadPaper:
    """`data` has already been checked as a file of the type `ending`. `pages` is as in `Upload`."""

    act: Act
    item: str
    title: str
    ending: str
    data: bytes = field(repr=False)
    pages: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class RemovePaper:
    act: Act
    item: str
    paper: str


def save_upload(
    tx: Transaction, body: str, file: CheckedFile, *, meeting: str = "", item: str = ""
) -> tuple[Upload, dict[str, str]]:
    """Store a file, and return it with the data that the caller must log."""
    upload = Upload(
        team=tx.team, id=tx.new_id(), body=body, meeting=meeting, item=item,
        title=file.title, mark=tx.text(file.title), ending=file.ending, size=len(file.data), pages=file.pages,
        added_at=tx.now(),
    )  # fmt: skip
    tx.add_upload(upload, file.data)
    data = {"upload": upload.id, "title": upload.mark, "form": upload.ending}
    data["sha256"] = hashlib.sha256(file.data).hexdigest()
    return upload, data


def store_upload(tx: Transaction, body: str, file: CheckedFile, item: AgendaItem | None = None) -> Upload:
    """Store a paper for an agenda item, or else for a vote, and log its hash."""
    upload, data = save_upload(tx, body, file, meeting=item.meeting if item else "", item=item.id if item else "")
    if item is None:
        tx.log(body, "slack:decision:paper-uploaded", data)
    else:
        tx.log(body, "slack:agenda:paper-uploaded", {"item": item.id, **data})
    return upload


def upload_paper(tx: Transaction, command: UploadPaper) -> PaperAdded | Refusal | FieldErrors:
    """Store a paper for an item, and log its hash. The item's proposer or the secretariat can do this."""
    if isinstance(loaded := load_item_for_papers(tx, command.item), Refusal):
        return loaded
    (meeting, item), title = loaded, clean_text(command.title)
    is_full = len(item.uploads.split()) >= MAX_UPLOADS
    errors = {
        "title": check_words(title, name="title", limit=TITLE_LIMIT),
        "file": Finding(code="papers-too-many", met=False, reading="entry") if is_full else None,
    }
    if (error := wrong_fields(errors)) is not None:
        return error
    before = find_left_out(tx, item.meeting)
    file = CheckedFile(title=title, ending=command.ending, data=command.data, pages=command.pages)
    upload = store_upload(tx, item.body, file, item)
    tx.update_item(item.id, uploads=f"{item.uploads} {upload.id}".strip())
    note_paper_change(tx, meeting, item)
    left_out = {ident: why for ident, why in find_left_out(tx, item.meeting).items() if ident not in before}
    why = left_out.pop(upload.id, None)
    alert_secretaries(tx, meeting, {upload.id: why} if why else {}, but=tx.act.person)  # The form tells its sender.
    alert_secretaries(tx, meeting, left_out)
    return PaperAdded(item=item.id, meeting=item.meeting, left_out=why.value if why else "")


def remove_paper(tx: Transaction, command: RemovePaper) -> PaperAdded | Refusal:
    """Take an uploaded paper off an item that has not been taken. It stays in the record until it is erased."""
    if isinstance(loaded := load_item_for_papers(tx, command.item), Refusal):
        return loaded
    (meeting, item), upload = loaded, tx.upload(command.paper)
    if upload is None or upload.id not in item.uploads.split() or not can_read_upload(tx, upload, tx.act.person):
        return GONE
    detach_upload(tx, item, upload)
    tx.log(item.body, "slack:agenda:paper-removed", {"item": item.id, "upload": upload.id})
    note_paper_change(tx, meeting, item, withdrawn=1)
    return PaperAdded(item=item.id, meeting=item.meeting)


def detach_upload(tx: Transaction, item: AgendaItem, upload: Upload) -> None:
    tx.update_item(item.id, uploads=" ".join(ident for ident in item.uploads.split() if ident != upload.id))


def detach_from_votes(tx: Transaction, upload: Upload) -> None:
    """Take a paper off every vote and proposal that has it."""
    for decision in filter(None, map(tx.decision, tx.decisions_with_upload(upload))):
        tx.update_decision(decision.id, uploads=drop_upload(decision.uploads, upload.id))
    for proposal in filter(None, map(partial(tx.get, Proposal), tx.proposals_with_upload(upload))):
        tx.update(Proposal, proposal.id, uploads=drop_upload(proposal.uploads, upload.id))


def drop_upload(uploads: str | None, upload: str) -> str | None:
    return " ".join(ident for ident in (uploads or "").split() if ident != upload) or None
