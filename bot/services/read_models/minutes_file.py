"""Decide who may have a secretary's own file of minutes, and list what such a file must leave out."""

from __future__ import annotations

import hashlib
from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.services.common.visibility import Readers
from bot.services.interests.publication import is_publishable
from bot.services.people.confidence import can_read_decision, is_item_hidden
from storage.facts import Act

if TYPE_CHECKING:
    from bot.services.minutes.stored import StoredMinutes
    from bot.services.read_models.stored_minutes import Reader
    from bot.services.record.minutes_file import MinutesFile
    from storage.facts.uploads import Upload
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class FileBrief:
    """A meeting's own file of minutes, as one reader may know of it."""

    upload: Upload | None = None
    """What the reader may download: the file itself or, outside the committee, its public copy."""
    sha256: str = ""
    is_erased: bool = False
    is_suspended: bool = False
    """It may describe something that is now confidential, so only those who may read that can have it."""
    is_note_changed: bool = False
    has_public_copy: bool = False
    is_public_copy_suspended: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class FileQuery:
    act: Act
    file: FileBrief


def describe_file(tx: Transaction, stored: StoredMinutes | None, reader: Reader) -> FileBrief | None:
    """Return None if the minutes are Quorate's own text. A file can't be redacted, so a reader gets all or nothing."""
    if stored is None or (file := stored.file) is None:
        return None
    upload, copy = tx.upload(file.upload), stored.public_copy
    public = tx.upload(copy.upload) if copy else None
    is_fit = copy is not None and _can_read(tx, copy, "") and all(is_publishable(tx, key) for key in copy.interests)
    if reader.readers is not Readers.MEMBERS:
        return FileBrief(upload=public, sha256=copy.sha256) if copy and is_fit else FileBrief()
    return FileBrief(
        upload=upload if reader.sees_interests and _can_read(tx, file, reader.person) else None,
        sha256=file.sha256,
        is_erased=upload is None,
        is_suspended=upload is not None and not _can_read(tx, file, ""),
        is_note_changed=file.is_note_changed and not stored.is_approved and upload is not None,
        has_public_copy=public is not None,
        is_public_copy_suspended=public is not None and not is_fit,
    )


def _can_read(tx: Transaction, file: MinutesFile, person: str) -> bool:
    decisions = filter(None, map(tx.decision, file.decisions))
    return not any(is_item_hidden(tx, item, person) for item in file.items) and all(
        can_read_decision(tx, decision, person) for decision in decisions
    )


def read_file_data(tx: Transaction, query: FileQuery) -> bytes | None:
    """Return the file's bytes, or None if they are missing or don't match the logged hash."""
    data = tx.upload_data(query.file.upload.id) if query.file.upload else None
    return data if data is not None and hashlib.sha256(data).hexdigest() == query.file.sha256 else None
