"""List the uploaded papers that a reader may have, and read their bytes."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.services.agenda.pack_contents import LeftOut, find_left_out
from bot.services.agenda.upload_readers import can_read_upload, list_item_uploads
from bot.services.people.confidence import can_read_item
from bot.services.people.meeting_facts import MeetingQuery
from bot.services.read_models.meeting import MeetingBrief, meeting_brief
from storage.facts import Act

if TYPE_CHECKING:
    from storage.facts.uploads import Upload
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class ItemPaper:
    """An uploaded paper under one item, vote or proposal. `is_open` means that it is not confidential."""

    item: str
    upload: Upload
    is_open: bool
    left_out: LeftOut | None = None

    @property
    def is_in_pack(self) -> bool:
        return bool(self.upload.pages) and self.left_out is None


@dataclass(frozen=True, slots=True, kw_only=True)
class UploadQuery:
    act: Act
    upload: str


def list_uploads(tx: Transaction, brief: MeetingBrief, person: str) -> tuple[ItemPaper, ...]:
    """Return the papers that `person` may read, of the items in a brief that was made for them."""
    papers, left_out = list[ItemPaper](), find_left_out(tx, brief.meeting.id)
    for entry in brief.items:
        listed = {paper.upload.id for paper in papers}  # Two versions of a vote can share a paper.
        idents = [ident for ident in list_item_uploads(entry.item, entry.about) if ident not in listed]
        is_listed = idents and entry.item.state != "not-taken" and not entry.is_withheld
        if not is_listed or not can_read_item(tx, entry.item, person):
            continue
        for upload in filter(None, map(tx.upload, idents)):
            is_open = entry.confidential is None and can_read_upload(tx, upload, "")
            if can_read_upload(tx, upload, person):
                papers.append(
                    ItemPaper(item=entry.item.id, upload=upload, is_open=is_open, left_out=left_out.get(upload.id))
                )
    return tuple(papers)


def meeting_uploads(tx: Transaction, query: MeetingQuery) -> tuple[MeetingBrief, tuple[ItemPaper, ...]] | None:
    """Return a meeting and its uploaded papers as the acting user may see them, or None if they may not."""
    brief = meeting_brief(tx, query)
    return None if brief is None else (brief, list_uploads(tx, brief, query.act.person))


def upload_data(tx: Transaction, query: UploadQuery) -> bytes | None:
    """Return a paper's bytes without checking permissions, or None if it has been erased."""
    return tx.upload_data(query.upload)
