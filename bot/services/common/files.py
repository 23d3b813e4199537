"""The message that is a file: what it is to bring, in which language, as what kind of file."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import timedelta
from enum import StrEnum
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Mapping

    from storage.transaction import Transaction

FILE = "file"
"""The kind of the message."""
AFTERWARDS = timedelta(seconds=1)
"""A file that nobody asked for comes after the message that tells of it."""


class Tongue(StrEnum):
    """In which language somebody wants it."""

    MINE = "mine"
    OTHER = "other"
    BOTH = "both"


@dataclass(frozen=True, slots=True, kw_only=True)
class Wanted:
    """`document`, `about`: as in `DocumentQuery`; `days`: its others, by name. `forms`: the kinds of file.

    `changed`: why it takes the place of one that they have, for the words above it.
    """

    document: str
    forms: tuple[str, ...]
    about: str = ""
    days: Mapping[str, str] | None = None
    tongue: Tongue = Tongue.MINE
    changed: Mapping[str, str] | None = None
    part_two: bool = False


def send_file(tx: Transaction, body: str, person: str, wanted: Wanted, once: str = "") -> str:
    """Owe somebody a document of a body, and give the message's key. `once`: nobody asked; it is owed once for this."""
    key = f"{FILE}:{once or tx.new_id()}:{person}"
    said = {"document": wanted.document, "about": wanted.about, **(wanted.days or {}), **(wanted.changed or {})}
    said |= {"forms": " ".join(wanted.forms), "tongue": wanted.tongue.value}
    said |= {"part_two": "yes"} if wanted.part_two else {}
    tx.post(FILE, body=body, to=person, key=key, data=said, not_before=tx.now() + AFTERWARDS if once else None)
    return key


def forms_of(data: Mapping[str, object]) -> tuple[str, ...]:
    """The kinds of file that such a message brings."""
    return tuple(str(data["forms"]).split())


def languages_of(data: Mapping[str, object], mine: str) -> tuple[str, ...]:
    """The languages in which it brings them, for somebody who reads `mine`."""
    other = "en" if mine == "cy" else "cy"
    return {Tongue.MINE: (mine,), Tongue.OTHER: (other,), Tongue.BOTH: (mine, other)}[Tongue(str(data["tongue"]))]
