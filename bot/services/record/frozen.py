"""Digests of what is frozen when a decision opens: its text and its electorate."""

from __future__ import annotations

import hashlib
import json
from typing import TYPE_CHECKING

from bot.rules.terms.titles import elsewhere_of
from bot.services.common.fields import copy_details

if TYPE_CHECKING:
    from collections.abc import Iterable

    from storage.facts import Decision, Elector
    from storage.transaction import Transaction


def text_digest(decision: Decision) -> str:
    """Return the hex SHA-256 of the proposal: every word and number on its card, in each language."""
    content: dict[str, object] = {
        "title": decision.titles[0],
        "text": decision.text,
        "class": decision.decision_class,
        "channel": decision.channel.value,
        "amount_pence": decision.amount_pence,
        "reason": decision.reason,
        "plan_line": decision.plan_line,
    }
    # Only the details that are set count, so a new one leaves earlier digests as they are. `consulted` never counted.
    content |= {name: text for name, text in copy_details(decision).items() if name != "consulted"}
    if decision.rescinds:
        content["rescinds"] = True
    if decision.lacks_cost:
        content["lacks_cost"] = True
    translations = {name: dict(elsewhere_of(getattr(decision, name))) for name in ("title", "text")}
    if any(translations.values()):
        content["elsewhere"] = translations
    return _digest(content)


def electorate_digest(electorate: Iterable[Elector]) -> str:
    """Return the hex SHA-256 of the seats and their holders, sorted by seat."""
    return _digest(sorted([elector.seat, elector.person or ""] for elector in electorate))


def _digest(data: object) -> str:
    serialized = json.dumps(data, ensure_ascii=False, sort_keys=True, separators=(",", ":"))
    return hashlib.sha256(serialized.encode()).hexdigest()


def build_opening_log_entry(tx: Transaction, decision: Decision) -> dict[str, object]:
    """Return the audit log entry for an opening: hashes and numbers, with free text only as a commitment."""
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
        **(_describe_rescission(decision) if decision.rescinds else {}),
        **describe_cost(decision),
        "title": tx.text(decision.stored_title),
        "text": tx.text(decision.text),
    }


def describe_cost(decision: Decision) -> dict[str, object]:
    """Return what the audit log says of a cost besides its amount. Most decisions have none of these facts."""
    names = ("replaced_pence", "cost_confirmed_by", "named_pence", "lacks_cost")
    return {name: value for name in names if (value := getattr(decision, name)) is not None}


def _describe_rescission(decision: Decision) -> dict[str, object]:
    """Include the report of spending on the original, whose rule a rescission has from the start."""
    report = {"class": decision.money_class, "amount_pence": decision.reported_pence}
    return {"rescinds": True, **({"report": report} if decision.money_class else {})}
