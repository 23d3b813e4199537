"""Send a lasting answer to a form through the outbox, so that marking or erasing its business reaches it."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass

from bot.services.people.confidence import can_read_decision, is_item_hidden
from storage.facts import Act
from storage.message_keys import make_key
from storage.transaction import Transaction

RETURNED = "words-returned"


@dataclass(frozen=True, slots=True, kw_only=True)
class ReturnWords:
    """`lead` is fixed wording. It is all that Slack keeps while any of the business is confidential."""

    act: Act
    subjects: tuple[str, ...]
    """The IDs of the meetings, items and decisions that it may quote, or of its committee. Others are ignored."""
    lead: str
    text: str
    blocks: tuple[Mapping[str, object], ...]
    is_typed: bool = False
    """These are the person's own unsaved words, so they can have them even if they may not read the business."""
    is_marked: bool = False
    """The form itself asks for confidentiality."""


def return_words(tx: Transaction, command: ReturnWords) -> bool:
    """Queue the message. Return False instead if it is about no committee, and is not confidential."""
    bodies = {ident: body for ident in command.subjects if (body := _find_body(tx, ident))}
    if not bodies and not command.is_marked:
        return False
    data = {"lead": command.lead, "text": command.text, "blocks": list(command.blocks), "subjects": list(bodies)}
    flags = {"is_typed": command.is_typed, "is_marked": command.is_marked}
    person, body = command.act.person, next(iter(bodies.values()), "")
    tx.post(RETURNED, body=body, to=person, key=make_key(RETURNED, tx.new_id(), person), data={**data, **flags})
    return True


def _find_body(tx: Transaction, ident: str) -> str:
    business = tx.meeting(ident) or tx.decision(ident) or tx.item(ident)
    return business.body if business else ident if tx.body(ident) else ""


def is_any_hidden(tx: Transaction, subjects: Iterable[str], person: str) -> bool:
    """Return whether a person may not read some of this business. An empty person stands for anyone."""
    for ident in subjects:
        if (decision := tx.decision(ident)) is not None:
            if decision.confidential is not None and not (person and can_read_decision(tx, decision, person)):
                return True
        elif any(is_item_hidden(tx, item, person) for item in (ident, *(item.id for item in tx.items(ident)))):
            return True
    return False
