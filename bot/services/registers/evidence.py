"""The evidence of a body's whole record, for an auditor: who may have it."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding
from bot.services.common.visibility import Shown
from bot.services.people.confidence import decision_told, item_told

if TYPE_CHECKING:
    from bot.services.registers.asked import Asked
    from storage.transaction import Transaction

ALL = 1_000_000


@dataclass(frozen=True, slots=True, kw_only=True)
class EvidenceBrief:
    asked: Asked


def evidence(tx: Transaction, asked: Asked) -> EvidenceBrief | Finding:
    """Or why this reader cannot have it: all that is confidential stands in it."""
    if asked.reader and not asked.sees(Shown.EVIDENCE):
        return Finding(code="file-not-for-you", met=False, reading="state")
    if asked.reader and _kept_from(tx, asked):
        return Finding(code="file-kept-from-you", met=False, reading="state")
    return EvidenceBrief(asked=asked)


def _kept_from(tx: Transaction, asked: Asked) -> bool:
    """Whether something confidential is kept from whoever asks, as by a ruling on an interest of theirs."""
    body, reader = asked.body.id, asked.reader
    if any(decision_told(tx, one, reader) is not one for one in tx.decisions(body=body, limit=ALL)):
        return True
    items = (item for meeting in tx.meetings(body) for item in tx.items(meeting.id))
    return any(item_told(tx, one, reader) is not one for one in items)
