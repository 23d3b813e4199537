"""The stored copies of minutes: the draft that members were sent, and then the text that was approved.

Each copy is kept as erasable text, and one event in the audit log lists the salted hashes of them all. There is no
other table to alter: the meeting's latest event says which copies are the minutes.
"""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Mapping
from dataclasses import asdict, dataclass, field
from enum import StrEnum
from typing import Any, TypeAlias

from bot.papers.kept import unpacked
from bot.papers.paper import Paper
from bot.services.common.visibility import Readers
from bot.services.record.draft_updates import DraftUpdate, parse_updates
from bot.services.record.minutes_file import MinutesFile, find_stored_data, parse_file
from storage.facts import Sitting
from storage.facts.acts import MINUTES_STORED
from storage.transaction import Transaction

StoreCopies: TypeAlias = Callable[[Transaction, str], object]
"""Renders a meeting's minutes and stores them. Services cannot render, so their callers supply this."""

NATURE_PLACEHOLDER = re.compile(r"NATURE([0-9]+)OFINTEREST")
"""Marks the place of an interest's nature in a tree, because whether a reader may see it can change later."""


class Source(StrEnum):
    """Where the text came from, for minutes that were approved before drafts were stored."""

    DRAFT = "draft"
    ISSUED = "issued"
    """The first file that was issued after the approval, by a version that did not store drafts."""
    RECONSTRUCTED = "reconstructed"


@dataclass(frozen=True, slots=True, kw_only=True)
class Nature:
    """What a member wrote about an interest."""

    interest: str
    person: str
    words: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Copy:
    """One edition in one language. `tree` is packed, and `natures` fills its placeholders, by number."""

    tree: str
    natures: Mapping[str, Nature] = field(default_factory=dict)
    withheld: str = ""
    """What replaces the nature of an interest for a reader who may not see it."""
    erased_at: tuple[str, ...] = ()

    def unpack(self) -> Paper:
        paper = unpacked(self.tree)
        if not isinstance(paper, Paper):
            raise TypeError("minutes are a paper")
        return paper


@dataclass(frozen=True, slots=True, kw_only=True)
class Edition:
    """The minutes for one kind of reader, who must be allowed to read all of its `items` and `decisions`."""

    readers: Readers
    part_two: bool
    items: tuple[str, ...]
    decisions: tuple[str, ...]
    hashes: Mapping[str, str]
    """The commitment to each copy, by language."""


@dataclass(frozen=True, slots=True, kw_only=True)
class StoredMinutes:
    """The contents of the logged event."""

    meeting: str
    is_approved: bool
    editions: tuple[Edition, ...]
    confidential_items: tuple[str, ...]
    corrections: tuple[str, ...]
    """The requests and answers that existed when the text was written."""
    results: Mapping[str, str]
    """Each decision's result when the text was written, so that a later change can be noted beneath it."""
    in_doubt: tuple[str, ...] = ()
    """The decisions and other entries that were disputed or to be confirmed when the text was written."""
    awaited: tuple[str, ...] = ()
    """What the text gives as it was recorded, although it awaited a second person. Text from before 0.8.0 has none."""
    updates: tuple[DraftUpdate, ...] = ()
    reopened: str = ""
    """When the meeting had last been reopened (ISO), if ever."""
    file: MinutesFile | None = None
    """The secretary's own file. If there is one, the editions are Quorate's note of attendance and decisions."""
    public_copy: MinutesFile | None = None
    """The PDF of that file for outsiders and the site."""


def make_placeholder(number: int) -> str:
    return f"NATURE{number}OFINTEREST"


def save_copy(tx: Transaction, copy: Copy) -> str:
    """Store a copy and return its commitment. As a JSON object, it is skipped by the erasure of plain texts."""
    return tx.text(json.dumps(asdict(copy), ensure_ascii=False))


def load_copy(tx: Transaction, commitment: str) -> Copy | None:
    """Load a stored copy of minutes. Return None if it is missing or does not match its commitment."""
    text = tx.verified_text(commitment)
    if text is None:
        return None
    data = json.loads(text)
    natures = {number: Nature(**nature) for number, nature in data["natures"].items()}
    return Copy(tree=data["tree"], natures=natures, withheld=data["withheld"], erased_at=tuple(data["erased_at"]))


def log_stored(tx: Transaction, body: str, stored: StoredMinutes) -> None:
    tx.log(body, MINUTES_STORED, {name: value for name, value in asdict(stored).items() if value is not None})


def list_stored(tx: Transaction, body: str) -> list[StoredMinutes]:
    """List every version of the body's stored minutes, earliest first."""
    return [_parse(json.loads(event.bytes)["data"]) for event in tx.stored_minutes_events(body)]


def find_stored(tx: Transaction, body: str, meeting: str) -> StoredMinutes | None:
    """Return the latest version of a meeting's stored minutes."""
    data = find_stored_data(tx, body, meeting)
    return None if data is None else _parse(data)


def describe_reopening(sitting: Sitting | None) -> str:
    return sitting.reopened_at.isoformat() if sitting and sitting.reopened_at else ""


def list_confidential_items(tx: Transaction, meeting: str) -> tuple[str, ...]:
    return tuple(sorted(item.id for item in tx.items(meeting) if item.confidential is not None))


def _parse(data: Mapping[str, Any]) -> StoredMinutes:
    editions = tuple(
        Edition(
            readers=Readers(edition["readers"]),
            part_two=edition["part_two"],
            items=tuple(edition["items"]),
            decisions=tuple(edition["decisions"]),
            hashes=edition["hashes"],
        )
        for edition in data["editions"]
    )
    return StoredMinutes(
        meeting=data["meeting"],
        is_approved=data["is_approved"],
        editions=editions,
        confidential_items=tuple(data["confidential_items"]),
        corrections=tuple(data["corrections"]),
        results=data["results"],
        in_doubt=tuple(data.get("in_doubt", ())),
        awaited=tuple(data.get("awaited", ())),
        updates=parse_updates(data),
        reopened=data.get("reopened", ""),
        file=parse_file(data.get("file")),
        public_copy=parse_file(data.get("public_copy")),
    )
