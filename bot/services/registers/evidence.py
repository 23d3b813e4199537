"""Check who may download the auditor's export of a body's whole record."""

from dataclasses import dataclass

from bot.rules.facts.findings import Finding
from bot.services.checks.visibility import Shown
from bot.services.participants.confidentiality import can_read_decision, can_read_item
from bot.services.registers.scope import Asked
from storage.transaction import Transaction

ALL = 1_000_000


@dataclass(frozen=True, slots=True, kw_only=True)
class EvidenceBrief:
    asked: Asked
    is_confidential: bool = False


def evidence(tx: Transaction, asked: Asked) -> EvidenceBrief | Finding:
    """Return the brief for the auditor's export, or a finding if the reader may not have it.

    The export includes all confidential business, so the reader must be allowed to see all of that.
    """
    if asked.reader and not asked.sees(Shown.EVIDENCE):
        return Finding(code="file-not-for-you", met=False, reading="state")
    if asked.reader and _has_hidden_business(tx, asked.body.id, asked.reader):
        return Finding(code="file-kept-from-you", met=False, reading="state")
    return EvidenceBrief(asked=asked, is_confidential=has_confidential_business(tx, asked.body.id))


def has_confidential_business(tx: Transaction, body: str) -> bool:
    return _has_hidden_business(tx, body, "")


def _has_hidden_business(tx: Transaction, body: str, reader: str) -> bool:
    """Return whether any confidential decision or item is hidden from the reader, for example by a ruling."""
    logged = (*tx.decisions(body=body, limit=ALL), *tx.removed_motions(body))
    if any(not can_read_decision(tx, row, reader) for row in logged):
        return True
    items = (item for meeting in tx.meetings(body) for item in tx.items(meeting.id))
    return any(not can_read_item(tx, row, reader) for row in items)
