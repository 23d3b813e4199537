"""Erases a whole uploaded paper. The log keeps its hash, and says who erased it and why."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.papers.kept import said_in, unpacked
from bot.rules.facts.findings import Finding, Refusal
from bot.services.agenda.paper_changes import note_paper_change
from bot.services.agenda.upload_readers import can_read_upload, list_items_with
from bot.services.agenda.uploads import GONE, detach_from_votes, detach_upload
from bot.services.bodies.erasure import WordsErased, check_authority
from bot.services.common.fields import REASON_LIMIT, FieldErrors, check_words, clean_text
from bot.services.common.refusals import refuse_in, refuse_unknown
from bot.services.common.sent_files import recall_erased_paper
from bot.services.decisions.paper_changes import record_changed_papers, tell_of_change
from bot.services.people.at_meeting import load_meeting
from storage.facts import Act, DecisionState
from storage.proof.matching import Phrase

if TYPE_CHECKING:
    from storage.facts import Decision
    from storage.facts.uploads import Upload
    from storage.transaction import Transaction

PAPER_ERASED = "record:paper-erased"


@dataclass(frozen=True, slots=True, kw_only=True)
class ErasePaper:
    """The act has no person when a restore repeats the erasure. `first_by` is then who made it."""

    act: Act
    body: str
    paper: str = ""
    reason: str = ""
    first_by: str = ""


def list_erasable(tx: Transaction, query: ErasePaper) -> tuple[Upload, ...] | Refusal:
    """Return the body's papers that the user may read and erase, newest first."""
    if (body := tx.body(query.body)) is None:
        return refuse_unknown("no-such-body")
    if (bar := check_authority(tx, body)) is not None:
        return Refusal(finding=bar)
    return tuple(upload for upload in reversed(tx.uploads(body.id)) if can_read_upload(tx, upload, tx.act.person))


def erase_paper(tx: Transaction, command: ErasePaper) -> WordsErased | FieldErrors | Refusal:
    """Delete a paper, its title, and the stored text of each agenda and pack that listed it."""
    body, person = tx.lock_body(command.body), tx.act.person
    if body is None:
        return refuse_unknown("no-such-body")
    if (bar := check_authority(tx, body)) is not None:
        return refuse_in(tx, "erasure", bar, body=body.id)
    upload, reason = tx.upload(command.paper), clean_text(command.reason)
    if upload is None or upload.body != body.id or (person and not can_read_upload(tx, upload, person)):
        return GONE
    title = Phrase(upload.title)
    error = check_words(reason, name="reason", limit=REASON_LIMIT)
    if person and (error or title.is_in(reason)):
        return FieldErrors(errors={"reason": error or Finding(code="erase-repeated", met=False, reading="entry")})

    for item in list_items_with(tx, upload):
        if (meeting := load_meeting(tx, item.meeting)) is not None:
            note_paper_change(tx, meeting, tx.item(item.id) or item, withdrawn=1)
        detach_upload(tx, tx.item(item.id) or item, upload)
    vote = tx.lock_decision(upload.decision, exclusive=True) if upload.decision else None
    if vote is not None:
        _note_removal(tx, vote, upload, person or command.first_by)
    detach_from_votes(tx, upload)
    for tree in tx.agendas_issued_since(upload):
        if (stored := tx.text_of(tree)) is not None and title.is_in(said_in(unpacked(stored))):
            tx.forget_text(tree)
    recall_erased_paper(tx, upload)
    tx.forget_text(upload.mark)
    tx.delete_upload(upload.id)
    data = {"upload": upload.id, "reason": tx.text(reason)}
    named_in = vote.id if vote is not None and vote.has_changed_papers else None  # Its request to sign is updated.
    tx.log(body.id, f"{'slack' if person else 'terminal'}:{PAPER_ERASED}", data, decision=named_in)
    return WordsErased(body=body.id, places=1)


def _note_removal(tx: Transaction, vote: Decision, upload: Upload, by: str) -> None:
    if not by or vote.state is not DecisionState.OPEN or upload.id not in (vote.uploads or "").split():
        return
    record_changed_papers(tx, vote, [upload.id], is_removal=True, by=by)
    if tx.act.person:  # After a restore, members have already been told.
        tell_of_change(tx, vote, is_removal=True)
