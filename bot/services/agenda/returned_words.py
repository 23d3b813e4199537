"""Give back typed words that could not be saved. Confidential ones wait in the outbox, and open in a window."""

from __future__ import annotations

from dataclasses import dataclass

from storage.facts import Act
from storage.message_keys import make_key
from storage.transaction import Transaction

RETURNED = "words-returned"


@dataclass(frozen=True, slots=True, kw_only=True)
class FormQuery:
    """`subjects` are the IDs that a form carries. `is_marked` means that the form itself asks for confidentiality."""

    act: Act
    subjects: tuple[str, ...]
    is_marked: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class ReturnWords:
    """`lead` says why, in fixed wording."""

    act: Act
    body: str
    lead: str
    texts: tuple[str, ...]


def find_confidential_body(tx: Transaction, query: FormQuery) -> str | None:
    """Return the committee, or "" if it is unknown, when a form may have confidential words. Otherwise return None."""
    body = ""
    for ident in query.subjects:
        meeting, subject = tx.meeting(ident), tx.decision(ident) or tx.item(ident)
        business = tx.items(ident) if meeting else [subject] if subject else []
        for record in business:
            if record.confidential is not None or query.is_marked:
                return record.body
        body = ident if tx.body(ident) else body
    return body if query.is_marked else None


def return_words(tx: Transaction, command: ReturnWords) -> None:
    person, data = command.act.person, {"lead": command.lead, "texts": list(command.texts)}
    tx.post(RETURNED, body=command.body, to=person, key=make_key(RETURNED, tx.new_id(), person), data=data)
