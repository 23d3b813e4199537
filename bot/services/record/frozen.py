"""Digests of what is frozen when a decision is opened: its words, and who may vote on it."""

from __future__ import annotations

import hashlib
import json
from typing import TYPE_CHECKING

from bot.rules.terms.titles import elsewhere_of

if TYPE_CHECKING:
    from collections.abc import Iterable

    from storage.facts import Decision, Elector
    from storage.transaction import Transaction


def text_digest(decision: Decision) -> str:
    """SHA-256 (hex) of what is decided: every word and number that the card shows, in each of its languages."""
    said: dict[str, object] = {
        "title": decision.title,
        "text": decision.text,
        "class": decision.decision_class,
        "channel": decision.channel.value,
        "amount_pence": decision.amount_pence,
        "reason": decision.reason,
        "plan_line": decision.plan_line,
    }
    if decision.papers:
        said["papers"] = decision.papers
    elsewhere = {name: dict(elsewhere_of(str(said[name]))) for name in ("title", "text")}
    if any(elsewhere.values()):
        said["elsewhere"] = elsewhere
    return _digest(said)


def electorate_digest(electorate: Iterable[Elector]) -> str:
    """SHA-256 (hex) of the seats and their holders, in the order of the seats' names."""
    return _digest(sorted([elector.seat, elector.person or ""] for elector in electorate))


def _digest(data: object) -> str:
    written = json.dumps(data, ensure_ascii=False, sort_keys=True, separators=(",", ":"))
    return hashlib.sha256(written.encode()).hexdigest()


def build_opening_log_entry(tx: Transaction, decision: Decision) -> dict[str, object]:
    """What the audit log keeps of the opening: hashes and numbers, and the free text by its commitment alone."""
    return {
        "decision": decision.id,
        "ref": decision.ref,
        "class": decision.decision_class,
        "channel": decision.channel.value,
        "amount_pence": decision.amount_pence,
        "closes_at": decision.closes_at.isoformat() if decision.closes_at else None,
        "zone": decision.zone,
        "terms": decision.terms,
        "text_sha": decision.text_sha,
        "electorate_sha": decision.electorate_sha,
        **({"votes_from": decision.votes_from.isoformat()} if decision.votes_from else {}),
        "title": tx.text(decision.title),
        "text": tx.text(decision.text),
    }
