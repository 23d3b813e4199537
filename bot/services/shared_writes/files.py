"""Queue the messages that deliver files, and recall a file once something in it is made confidential or erased."""

import hashlib
from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum
from typing import Any

from bot.documents.model.kept import said_in, unpacked
from storage.facts import AgendaItem, Decision, ItemState
from storage.facts.between import SentUp
from storage.facts.issued import Issued
from storage.facts.uploads import Upload
from storage.message_keys import make_key
from storage.proof.matching import Phrase
from storage.queries.sent_files import FileMessage
from storage.transaction import Transaction

FILE = "file"
"""The outbox kind of a message that delivers files."""
RECALL = "file-recall"
"""The outbox kind that deletes from Slack the files that one such message delivered."""
EXPIRY = "file-expiry"
"""The outbox kind that waits until a confidential file's time is up, and then recalls it."""
PROGRESS = "under_way"
"""The key in a file message's data under which delivery saves what it has uploaded."""
ORIGINAL = "original"
"""The format of an uploaded paper or file of minutes, which is delivered as it came."""
AFTERWARDS = timedelta(seconds=1)
"""The delay that makes an unrequested file arrive after the message that announces it."""

OF_A_MEETING = frozenset({"agenda", "pack", "minutes", "note"})
WITHOUT_BUSINESS = frozenset({"terms", "earlier", "attendance"})
"""The documents that name no item or decision. Any other may, including a new one."""
SHARING_TIME = timedelta(seconds=30)
"""How long a recall waits for a sender that may be about to share the file."""
_RECHECK = timedelta(seconds=1)


class Tongue(StrEnum):
    """The language of a requested document, relative to the reader's own."""

    MINE = "mine"
    OTHER = "other"
    BOTH = "both"


@dataclass(frozen=True, slots=True, kw_only=True)
class Wanted:
    """A request for a document in the file formats listed in `forms`.

    `document` and `about` are as in `DocumentQuery`, and `days` holds that query's other fields by name. `changed` says
    why this file replaces an earlier one, for the message that accompanies it.
    """

    document: str
    forms: tuple[str, ...]
    about: str = ""
    days: Mapping[str, str] | None = None
    tongue: Tongue = Tongue.MINE
    changed: Mapping[str, str] | None = None
    part_two: bool = False
    part_one: bool = False
    is_for_editing: bool = False


def send_file(tx: Transaction, body: str, person: str, wanted: Wanted, once: str = "") -> str:
    """Queue a body's document for a person, and return the message's key.

    For a file that no one requested, `once` is the deduplication key, and sending is delayed slightly.
    """
    key = make_key(FILE, once or tx.new_id(), person)
    data = {"document": wanted.document, "about": wanted.about, **(wanted.days or {}), **(wanted.changed or {})}
    data |= {"forms": " ".join(wanted.forms), "tongue": wanted.tongue.value}
    data |= {"part_two": "yes"} if wanted.part_two else {}
    data |= {"part_one": "yes"} if wanted.part_one else {}
    data |= {"for_editing": "yes"} if wanted.is_for_editing else {}
    data |= {"unasked": "yes"} if once else {}
    tx.post(FILE, body=body, to=person, key=key, data=data, not_before=tx.now() + AFTERWARDS if once else None)
    return key


def forms_of(data: Mapping[str, object]) -> tuple[str, ...]:
    """Return the file formats listed in a file message's data."""
    return tuple(str(data["forms"]).split())


def list_variants(data: Mapping[str, object], mine: str) -> list[tuple[str, str]]:
    """Return the language and format of each file in a file message. An uploaded file is listed only once."""
    languages = languages_of(data, mine)
    variants = ((language, form) for language in languages for form in forms_of(data))
    return [(language, form) for language, form in variants if form != ORIGINAL or language == languages[0]]


def languages_of(data: Mapping[str, object], mine: str) -> tuple[str, ...]:
    """Return the language codes that a file message asks for, given the reader's own language `mine`."""
    other_language = "en" if mine == "cy" else "cy"
    return {Tongue.MINE: (mine,), Tongue.OTHER: (other_language,), Tongue.BOTH: (mine, other_language)}[
        Tongue(str(data["tongue"]))
    ]


# Recall the files that Quorate sent in Slack, once something in them is made confidential or erased.
# Only the app can delete them. Anyone who may read a document can ask for it again, so a file goes if in doubt.


@dataclass(frozen=True, slots=True)
class SentFile:
    """The files that one message delivered."""

    message: FileMessage

    @property
    def document(self) -> str:
        return str(self.message.data.get("document", ""))

    @property
    def about(self) -> str:
        """The document's subject as it was requested, which may be empty. See `DocumentQuery`."""
        return str(self.message.data.get("about", ""))

    @property
    def progress(self) -> Mapping[str, Any]:
        return self.message.data.get(PROGRESS) or {}

    @property
    def ids(self) -> list[str]:
        """Slack's IDs for the files, including those of any attempt that never seemed to arrive."""
        return [*self.progress.get("earlier", ()), *(file["id"] for file in self.progress.get("files", ()))]

    def is_being_confirmed(self, now: datetime) -> bool:
        """Return whether it has just been shared, so that its sender is about to learn which message has it."""
        is_shared = self.message.is_pending and self.progress.get("unseen") and "at" in self.progress
        return bool(is_shared) and now < datetime.fromisoformat(self.progress["at"]) + SHARING_TIME

    def was_made_since(self, moment: datetime) -> bool:
        made_at = datetime.fromisoformat(self.progress["at"]) if "at" in self.progress else self.message.ready_at
        return self.message.is_pending or made_at >= moment

    def may_be_among(self, issued: Collection[Issued]) -> bool:
        """Return whether it is one of these issues. One that was sent as text, or is on its way, has no issue."""
        if self.message.is_pending or not self.ids:
            return True
        if "hashes" in self.progress:
            return any(file.sha256 in self.progress["hashes"] for file in issued)
        return any((file.person, file.document) == (self.message.to, self.document) for file in issued)


def recall_files_about(
    tx: Transaction, body: str, items: Collection[AgendaItem], decisions: Collection[Decision]
) -> None:
    """Recall the files that may show business which is now confidential."""
    since = min((*(item.proposed_at for item in items), *(decision.opened_at for decision in decisions)))
    if since >= tx.now():
        return
    subjects = {ident for row in items for ident in (row.id, *row.uploads.split())}
    subjects |= {ident for row in decisions for ident in (row.id, *(row.uploads or "").split())}
    meetings = {item.meeting for item in items}
    # Later meetings' documents have the minutes and actions of an item that has been taken.
    ahead = () if decisions else (ItemState.PROPOSED, ItemState.ACCEPTED)
    taken = (tx.meeting(item.meeting) for item in items if item.state not in ahead)
    first_held = min((meeting.held_at for meeting in taken if meeting), default=None)

    def shows_business(file: SentFile) -> bool:
        if file.document == "paper":
            return not subjects.isdisjoint(file.about.split())
        if file.document in WITHOUT_BUSINESS or not file.was_made_since(since):
            return False
        if file.document == "notice":
            return _may_be_notice_of(tx, file, subjects)
        if file.document in OF_A_MEETING and (meeting := tx.meeting(file.about)):
            return meeting.id in meetings or (first_held is not None and meeting.held_at >= first_held)
        return True

    _recall(tx, body, shows_business)
    _recall_from_parents(tx, body, since)


def _may_be_notice_of(tx: Transaction, file: SentFile, decisions: Collection[str]) -> bool:
    decision = tx.decision(file.about) or tx.decision_by_ref(file.about)
    return decision is None or decision.id in decisions


def _recall_from_parents(tx: Transaction, body: str, since: datetime) -> None:
    """A parent's pack encloses the reports that it was sent."""
    for parent in sorted({sent.parent for sent in tx.all(SentUp, body=body) if sent.parent and sent.at >= since}):
        _recall(tx, parent, lambda file: file.document == "pack" and file.was_made_since(since))


def recall_erased_files(tx: Transaction, body: str, uploads: Collection[str] = ()) -> None:
    """Recall the files whose stored text an erasure has deleted, and these uploads, whose titles it has changed.

    An auditor's file goes too, because it has the whole record.
    """
    erased = _list_erased_issues(tx, body)

    def has_erased_text(file: SentFile) -> bool:
        if file.document == "paper":
            return file.about.rpartition(" ")[2] in uploads
        return file.document == "evidence" or file.may_be_among(erased)

    _recall(tx, body, has_erased_text)


def recall_erased_paper(tx: Transaction, upload: Upload) -> None:
    """Recall a paper or file of minutes that is about to be deleted, and the files that list or contain it."""
    sha256 = hashlib.sha256(tx.upload_data(upload.id) or b"").hexdigest()
    issued = [
        *_list_erased_issues(tx, upload.body),
        *(row for row in tx.all(Issued, body=upload.body) if row.sha256 == sha256),
    ]
    is_minutes = bool(upload.meeting) and not upload.item

    def has_paper(file: SentFile) -> bool:
        if file.document == "paper":
            return file.about.rpartition(" ")[2] == upload.id
        if not file.was_made_since(upload.added_at):
            return False
        if file.document == "notice" and upload.decision:
            return _may_be_notice_of(tx, file, {upload.decision})
        return file.document == "evidence" or (is_minutes and file.document == "pack") or file.may_be_among(issued)

    _recall(tx, upload.body, has_paper)


def recall_files_with(tx: Transaction, body: str, texts: Collection[str]) -> None:
    """Recall the documents that have any of these texts."""
    issued, phrase = tx.all(Issued, body=body), Phrase(*texts)
    stored = {tree: tx.text_of(tree) for tree in {file.tree for file in issued}}
    trees = {tree for tree, text in stored.items() if text is None or phrase.is_in(said_in(unpacked(text)))}
    matching = [file for file in issued if file.tree in trees]
    _recall(tx, body, lambda file: file.document != "paper" and file.may_be_among(matching))


def _list_erased_issues(tx: Transaction, body: str) -> list[Issued]:
    issued = tx.all(Issued, body=body)
    erased = {tree for tree in {file.tree for file in issued} if tx.text_of(tree) is None}
    return [file for file in issued if file.tree in erased]


def _recall(tx: Transaction, body: str, is_affected: Callable[[SentFile], bool]) -> None:
    for file in map(SentFile, tx.lock_file_messages(body)):
        if (file.ids or file.message.sent_ts or file.message.is_pending) and is_affected(file):
            recall_file(tx, body, file)


def expire_file(tx: Transaction, body: str, file: SentFile, after: timedelta, subjects: Iterable[str] = ()) -> None:
    """Queue a recall for later. It names the files, because their message may be lost or made again."""
    message = file.message
    data = {"message": message.key, "subjects": list(subjects), "files": file.ids}
    key = make_key(EXPIRY, tx.new_id(), message.to)
    tx.post(EXPIRY, body=body, to=message.to, key=key, data=data, not_before=tx.now() + after)


def recall_file(tx: Transaction, body: str, file: SentFile) -> None:
    """Queue the deletion of a file. One that is still being sent is made again from the record.

    One that has just been shared waits until its message is known. Otherwise it would be sent twice, and the first
    message could never say that it was removed.
    """
    message = file.message
    if file.is_being_confirmed(tx.now()):
        expire_file(tx, body, file, _RECHECK)
        return
    tx.detach_file_message(message.key, {name: value for name, value in message.data.items() if name != PROGRESS})
    if file.ids or message.sent_ts:
        copy = {"files": file.ids, "channel": message.sent_channel, "ts": message.sent_ts}
        wait = tx.now() + SHARING_TIME if message.is_pending else None
        key = make_key(RECALL, tx.new_id(), message.to)
        tx.post(RECALL, body=body, to=message.to, key=key, data=copy, not_before=wait)
