"""Old calls that found the earlier votes on a chair's action by their wording."""

from __future__ import annotations

from datetime import datetime

from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Channel
from bot.services.common.messages import get_body
from bot.services.decisions.chairs_action import check_not_ruled_out
from bot.services.decisions.matter_interests import join_matters
from bot.services.decisions.proposal import Draft, OpenDecision
from bot.services.decisions.urgent import declare_registered_interests
from bot.services.matters.resemblance import Wording
from bot.services.record.similar_matters import REMEMBERED, get_start, get_wording
from storage.facts import Decision
from storage.transaction import Transaction


def same_matter(
    tx: Transaction, body: str, draft: Draft | OpenDecision, after: str, now: datetime
) -> tuple[Decision, ...]:
    if draft.channel is not Channel.URGENT:
        return ()
    wording, named = Wording(draft.title, draft.text), tx.decision(after)
    recent = tx.decisions_since(body, now - REMEMBERED)
    same = {decision.id: decision for decision in recent if wording.is_identical(get_wording(decision))}
    same |= {named.id: named} if named is not None and named.body == body else {}
    return tuple(sorted(same.values(), key=get_start, reverse=True))


def kept_from(tx: Transaction, before: tuple[Decision, ...]) -> Finding | None:
    matters = [decision.matter for decision in before]
    return check_not_ruled_out(tx, get_body(tx, before[0]), matters, tx.act.person) if before else None


def bring_own(tx: Transaction, decision: Decision, before: tuple[Decision, ...], now: datetime) -> None:
    for earlier in before:
        join_matters(tx, earlier.matter, decision.matter)
    declare_registered_interests(tx, decision, now)
