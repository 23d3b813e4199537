"""Keep a confidential file in Slack for a day at most, and only while its reader may read it.

An expiry is queued before the file is shared. It names the confidential business that the reader could read then, and
the periodic check brings it forward once they can't. So nothing lists the ways in which someone can lose that right.
"""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from datetime import UTC, datetime, timedelta
from typing import cast

from bot.rules.facts.findings import Refusal
from bot.services.agenda.confidentiality import is_any_hidden
from bot.services.briefs.documents import (
    OF_A_MEETING,
    Document,
    DocumentBrief,
    DocumentQuery,
    document,
    list_body_documents,
)
from bot.services.briefs.editions import NoticeBrief
from bot.services.documents.downloads import owed_file
from bot.services.shared_writes.files import (
    ORIGINAL,
    PROGRESS,
    WITHOUT_BUSINESS,
    SentFile,
    expire_file,
    forms_of,
    recall_file,
)
from storage.facts import Act, AgendaItem, Decision, OutboxMessage
from storage.transaction import Transaction

LIFETIME = timedelta(hours=24)
_EVER = datetime(1970, 1, 1, tzinfo=UTC)


@dataclass(frozen=True, slots=True, kw_only=True)
class FileToSend:
    brief: DocumentBrief
    subjects: tuple[str, ...]
    """The IDs of the confidential business that it may show."""


def read_file_to_send(tx: Transaction, query: DocumentQuery) -> FileToSend | Refusal:
    """Most documents quote several meetings and votes, so they count as showing all that their reader may read."""
    brief = document(tx, query)
    if isinstance(brief, Refusal):
        return brief
    if not brief.is_confidential or brief.document is Document.PAPER:
        return FileToSend(brief=brief, subjects=())
    if isinstance(brief.about, NoticeBrief):
        return FileToSend(brief=brief, subjects=(brief.about.decision.decision.id,))
    idents = (business.id for business in _list_confidential(tx, brief.body.id))
    readable = tuple(ident for ident in idents if not is_any_hidden(tx, [ident], query.act.person))
    return FileToSend(brief=brief, subjects=readable)


def _list_confidential(tx: Transaction, body: str) -> list[AgendaItem | Decision]:
    business: list[AgendaItem | Decision] = [*tx.items_since(body, _EVER), *tx.decisions_since(body, _EVER)]
    return [row for row in business if row.confidential is not None]


@dataclass(frozen=True, slots=True, kw_only=True)
class ShareConfidentialFile:
    """`data` is the file message's new data, with what has been uploaded."""

    act: Act
    message: OutboxMessage
    data: Mapping[str, object]
    subjects: tuple[str, ...]


def queue_expiry(tx: Transaction, command: ShareConfidentialFile) -> bool:
    """Save an upload's progress and queue its expiry. Return False if it must not be shared after all."""
    message = command.message
    if not _may_keep(tx, message, command.subjects) or not tx.keep_with(message, command.data):
        return False
    if (saved := tx.lock_file_message(message.body, message.key)) is not None:
        expire_file(tx, message.body, SentFile(saved), LIFETIME, command.subjects)
    return saved is not None


def _may_keep(tx: Transaction, message: OutboxMessage, subjects: tuple[str, ...]) -> bool:
    query = owed_file(message.body, message.data, replace(tx.act, person=message.to))
    if query.document is Document.PAPER:
        return not isinstance(document(tx, query), Refusal)
    if is_any_hidden(tx, subjects, message.to):
        return False
    if query.document in (*OF_A_MEETING, Document.NOTICE):
        return True
    body = tx.body(message.body)
    return body is not None and query.document in list_body_documents(tx, query.act, body)


@dataclass(frozen=True, slots=True, kw_only=True)
class FileReaders:
    act: Act
    body: str


def list_forfeited_files(tx: Transaction, query: FileReaders) -> tuple[str, ...]:
    """Return the key of each file message whose reader has lost the right to it."""
    forfeited = []
    for expiry in tx.file_expiries(query.body):
        message = tx.message(str(expiry.data["message"]))
        subjects = tuple(cast("list[str]", expiry.data["subjects"]))
        if message is not None and PROGRESS in message.data and not _may_keep(tx, message, subjects):
            forfeited.append(message.key)
    return tuple(forfeited)


@dataclass(frozen=True, slots=True, kw_only=True)
class RecallFiles:
    act: Act
    body: str
    messages: tuple[str, ...]
    """The keys of the file messages."""


def recall_confidential_files(tx: Transaction, command: RecallFiles) -> None:
    """Recall these files, unless that has been done. A copy that was made since has its own expiry, or needs none."""
    expiries = tx.file_expiries(command.body)
    expiring = {ident for expiry in expiries for ident in cast("list[str]", expiry.data["files"])}
    for key in dict.fromkeys(command.messages):
        message = tx.lock_file_message(command.body, key)
        if message is not None and not expiring.isdisjoint((file := SentFile(message)).ids):
            recall_file(tx, command.body, file)


def recall_earlier_files(tx: Transaction, body: str) -> None:
    """Recall the files from before 0.9.0 that may be confidential. One goes if in doubt."""
    business = _list_confidential(tx, body)
    if not business:
        return
    since = min(row.proposed_at if isinstance(row, AgendaItem) else row.opened_at for row in business)
    subjects = {ident for row in business for ident in (row.id, *(row.uploads or "").split())}
    meetings = {row.meeting for row in business if isinstance(row, AgendaItem)}

    def may_be_confidential(file: SentFile) -> bool:
        data = file.message.data
        if file.document == Document.PAPER:
            return not subjects.isdisjoint(file.about.split())
        if file.document in OF_A_MEETING:
            has_own_minutes = ORIGINAL in forms_of(data) and (not file.about or file.about in meetings)
            return has_own_minutes or bool(data.get("part_two"))
        if file.document == Document.NOTICE and (decision := tx.decision(file.about) or tx.decision_by_ref(file.about)):
            return decision.id in subjects
        return file.document not in (*WITHOUT_BUSINESS, Document.REPORT) and file.was_made_since(since)

    for file in map(SentFile, tx.lock_file_messages(body)):
        if file.ids and may_be_confidential(file):
            recall_file(tx, body, file)
