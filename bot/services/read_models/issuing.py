"""Record each issued file: its content, which can be erased, and a hash that identifies it."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.papers.kept import unpacked
from storage.database.failures import FrozenError
from storage.facts import Act
from storage.facts.issued import Issued
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from collections.abc import Mapping

    from storage.facts import OutboxMessage
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class IssueFile:
    """A file to record as issued.

    `about` is the date or reference of its subject, `tree` its packed content and `sha256` the hex digest of its bytes.
    `person` is the recipient, or "" on the command line. The audit event's source says how it was delivered.
    """

    act: Act
    body: str
    document: str
    about: str
    language: str
    form: str
    tree: str
    sha256: str
    person: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class IssueFiles:
    """Files that are logged together or not at all, such as the pages of a site."""

    act: Act
    files: tuple[IssueFile, ...]


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class FileIssued:
    """The result of recording a file. `version` numbers the document's distinct contents in this language."""

    version: int


@dataclass(frozen=True, slots=True, kw_only=True)
class IssuedQuery:
    """A request for the issued versions of a document. The fields are as in `IssueFile`."""

    act: Act
    body: str
    document: str
    about: str
    language: str


@dataclass(frozen=True, slots=True, kw_only=True)
class KeepWith:
    """Data to store on a file's outbox message for the next delivery attempt."""

    act: Act
    parcel: OutboxMessage
    data: Mapping[str, object]


@dataclass(frozen=True, slots=True, kw_only=True)
class HoldQuery:
    act: Act
    body: str


def require_no_hold(tx: Transaction, query: HoldQuery) -> None:
    """Raise FrozenError if the body is on hold after a restore, which may have undone erasures or withholding.

    Logging a file raises it too, but an email is logged after it is sent, and a repeated file may not be logged again.
    """
    if (since := tx.frozen_since(query.body)) is not None:
        raise FrozenError(since, query.body)


def issued_before(tx: Transaction, query: IssuedQuery) -> tuple[str, ...]:
    """Return the packed content of each distinct issued version, latest first, skipping any that was erased."""
    files = (
        file
        for file in reversed(tx.all(Issued, body=query.body, document=query.document, about=query.about))
        if file.language == query.language
    )
    texts = (tx.text_of(tree) for tree in dict.fromkeys(file.tree for file in files))
    return tuple(text for text in texts if text is not None)


def was_issued(tx: Transaction, query: IssueFile) -> bool:
    """Return whether exactly this file has been logged before."""
    return any(
        file.sha256 == query.sha256
        for file in tx.all(Issued, body=query.body, document=query.document, about=query.about)
    )


def keep_with(tx: Transaction, command: KeepWith) -> bool:
    """Store data on an outbox message for the next attempt. Return whether this process may still send it."""
    return tx.keep_with(command.parcel, command.data)


def issue_file(tx: Transaction, command: IssueFile) -> FileIssued:
    """Record an issued file and add an audit event. Content that was issued before is stored only once."""
    before = [
        file
        for file in tx.all(Issued, body=command.body, document=command.document, about=command.about)
        if file.language == command.language
    ]
    trees = {file.tree: file.version for file in before}
    known = next((tree for tree in reversed(trees) if _is_same_tree(tx.text_of(tree), command.tree)), "")
    tree = known or tx.text(command.tree)
    version = trees[known] if known else 1 + max(trees.values(), default=0)
    facts = {name: getattr(command, name) for name in ("document", "about", "language", "form", "sha256", "person")}

    tx.add(Issued(team=tx.team, id=tx.new_id(), body=command.body, version=version, tree=tree, at=tx.now(), **facts))
    source = command.act.via if command.act.via in ("terminal", "site", "mail") else "slack"
    tx.log(command.body, f"{source}:paper:issued", {**facts, "version": version, "tree": tree})
    return FileIssued(version=version)


def issue_files(tx: Transaction, command: IssueFiles) -> None:
    for file in command.files:
        issue_file(tx, file)


def _is_same_tree(stored: str | None, tree: str) -> bool:
    """Compare two packed trees by content, because the same content can be packed differently."""
    return stored is not None and (stored == tree or unpacked(stored) == unpacked(tree))
