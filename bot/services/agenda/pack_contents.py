"""Decides which uploaded PDFs a meeting's pack leaves out. The pack, Papers and the secretary's alert all ask here."""

from __future__ import annotations

from dataclasses import dataclass
from enum import StrEnum
from typing import TYPE_CHECKING

from bot.services.agenda.order import is_listed
from bot.services.agenda.upload_readers import can_read_upload, list_item_uploads
from bot.services.people.at_meeting import load_meeting
from bot.services.people.meeting_messages import tell_at
from bot.services.people.on_decision import SECRETARIAT
from storage.facts import ItemState, SittingState

if TYPE_CHECKING:
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import Act
    from storage.transaction import Transaction

MAX_JOINED_BYTES = 50 * 2**20
"""The total size of the PDFs that go into one pack. The pack lists any others."""


class LeftOut(StrEnum):
    """Why a PDF is not in the pack."""

    NOT_COPIED = "not-copied"
    NO_ROOM = "no-room"
    NOT_JOINED = "not-joined"
    """A fault kept it out of one copy of the pack. The next copy may have it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class NotePackGaps:
    """The IDs of the PDFs that failed while a pack was made: those that can never be copied, and any others."""

    act: Act
    meeting: str
    not_copied: tuple[str, ...] = ()
    not_joined: tuple[str, ...] = ()


def find_left_out(tx: Transaction, meeting: str) -> dict[str, LeftOut]:
    """Return why each PDF is not in the pack, by ID. The answer is the same for every reader.

    Room goes to the earliest uploads, so a new paper displaces none that members have. Confidential papers get what
    is left, so that Part I says nothing about them.
    """
    items = (item for item in tx.items(meeting) if item.state != ItemState.NOT_TAKEN)
    item_of = {
        ident: item
        for item in items
        for ident in list_item_uploads(item, tx.decision(item.decision) if item.decision else None)
    }
    papers = [(item_of[upload.id], upload) for upload in filter(None, map(tx.upload, item_of))]
    papers.sort(key=lambda paper: (not is_listed(paper[0]), not can_read_upload(tx, paper[1], ""), paper[1].added_at))
    left_out, room = {}, MAX_JOINED_BYTES
    for upload in (upload for _, upload in papers if upload.ending == "pdf"):
        if not upload.pages:
            left_out[upload.id] = LeftOut.NOT_COPIED
        elif upload.size > room:
            left_out[upload.id] = LeftOut.NO_ROOM
        else:
            room -= upload.size
    return left_out


def note_pack_gaps(tx: Transaction, command: NotePackGaps) -> None:
    """Record what making a pack has shown, and tell the secretary of any PDF that they may not know is left out.

    An earlier version accepted PDFs that can't be copied, and a paper can lose its room when an item joins the agenda.
    """
    if (meeting := load_meeting(tx, command.meeting)) is None:
        return
    for upload in filter(None, map(tx.upload, command.not_copied)):
        if upload.pages:
            tx.update_upload(upload.id, pages=0)
            alert_secretaries(tx, meeting, {upload.id: LeftOut.NOT_COPIED})
    left_out = find_left_out(tx, command.meeting)
    alert_secretaries(tx, meeting, {ident: why for ident, why in left_out.items() if why is LeftOut.NO_ROOM})
    alert_secretaries(tx, meeting, dict.fromkeys(command.not_joined, LeftOut.NOT_JOINED))


def alert_secretaries(tx: Transaction, meeting: MeetingFacts, left_out: dict[str, LeftOut], but: str = "") -> None:
    """Tell each secretary once about each of these PDFs that they may read. Faults are reported once a meeting."""
    if meeting.sitting.state not in (SittingState.CALLED, SittingState.SITTING):
        return
    for upload in filter(None, map(tx.upload, left_out)):
        why = left_out[upload.id]
        about = f"{meeting.meeting.id}:{why}" + ("" if why is LeftOut.NOT_JOINED else f":{upload.id}")
        for person in tx.officers(meeting.body.id, SECRETARIAT):
            if person != but and can_read_upload(tx, upload, person):
                tell_at(tx, "paper-not-in-pack", meeting, person, about, left_out=why.value)
