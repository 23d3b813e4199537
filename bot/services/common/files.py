"""Queue outbox messages that deliver a document as files, in the requested formats and languages."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import timedelta
from enum import StrEnum
from typing import TYPE_CHECKING

from storage.message_keys import make_key

if TYPE_CHECKING:
    from collections.abc import Mapping

    from storage.transaction import Transaction

FILE = "file"
"""The outbox kind of a message that delivers files."""
RECALL = "file-recall"
"""The outbox kind that deletes from Slack the files that one such message delivered."""
PROGRESS = "under_way"
"""The key in a file message's data under which delivery saves what it has uploaded."""
ORIGINAL = "original"
"""The format of an uploaded paper or file of minutes, which is delivered as it came."""
AFTERWARDS = timedelta(seconds=1)
"""The delay that makes an unrequested file arrive after the message that announces it."""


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


def send_file(tx: Transaction, body: str, person: str, wanted: Wanted, once: str = "") -> str:
    """Queue a body's document for a person, and return the message's key.

    For a file that no one requested, `once` is the deduplication key, and sending is delayed slightly.
    """
    key = make_key(FILE, once or tx.new_id(), person)
    data = {"document": wanted.document, "about": wanted.about, **(wanted.days or {}), **(wanted.changed or {})}
    data |= {"forms": " ".join(wanted.forms), "tongue": wanted.tongue.value}
    data |= {"part_two": "yes"} if wanted.part_two else {}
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
