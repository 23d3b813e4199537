"""Store the files on a form for a vote or a proposal, and let papers follow into the vote that it starts."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding
from bot.services.agenda.upload_readers import can_read_upload
from bot.services.agenda.uploads import MAX_UPLOADS, store_upload
from bot.services.common.fields import FieldErrors
from storage.facts.proposals import Proposal

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.services.agenda.uploads import CheckedFile
    from bot.services.decisions.proposal import OpenDecision
    from storage.facts import Decision
    from storage.transaction import Transaction


def check_room(count: int) -> FieldErrors | None:
    """Return an error if a vote would have too many papers."""
    if count <= MAX_UPLOADS:
        return None
    finding = Finding(code="vote-papers-too-many", met=False, facts={"most": MAX_UPLOADS}, reading="entry")
    return FieldErrors(errors={"file": finding})


def store_files(tx: Transaction, body: str, files: Sequence[CheckedFile]) -> tuple[str, ...]:
    """Store the files of a valid form, and return their IDs."""
    return tuple(store_upload(tx, body, file).id for file in files)


def with_files_stored(tx: Transaction, form: OpenDecision) -> OpenDecision:
    """Store a valid form's files, so that the form can wait for a check or a seconder without their bytes."""
    return replace(form, files=(), uploads=(*form.uploads, *store_files(tx, form.body, form.files)))


def list_papers(tx: Transaction, form: OpenDecision) -> list[str]:
    """Return the IDs of a form's stored papers: those that it keeps from an earlier vote or proposal, then its own."""
    earlier = form.papers_from or form.proposal or ("" if form.rescinds else form.after)
    source = (tx.decision(earlier) or tx.get(Proposal, earlier)) if earlier else None
    kept = (source.uploads or "").split() if source is not None and source.body == form.body else []
    return [
        upload.id
        for upload in filter(None, map(tx.upload, (*kept, *form.uploads)))
        if upload.id not in form.dropped and (upload.decision is None or can_read_upload(tx, upload, form.opened_by))
    ]


def attach_papers(tx: Transaction, decision: Decision, uploads: Sequence[str]) -> None:
    """Add stored papers to a decision, which from now on decides who may read them."""
    if not uploads:
        return
    tx.update_decision(decision.id, uploads=" ".join((*(decision.uploads or "").split(), *uploads)))
    for upload in uploads:
        tx.move_upload(upload, decision.id)
    data = {"ref": decision.ref, "uploads": list(uploads)}
    tx.log(decision.body, "slack:decision:papers-attached", data, decision=decision.id)
