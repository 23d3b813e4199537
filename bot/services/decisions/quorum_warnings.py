"""Warn the channel and the Chair before a vote closes without a quorum, or with too few votes to carry.

Both count who took part and never how they voted, so a warning reveals nothing about a hidden tally. The periodic
check that follows each ballot keeps the warnings up to date, which adds no work to the ballot itself.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.forecast.standing import outlook
from bot.services.common.decided_alone import get_body
from bot.services.common.roles import Role
from bot.services.decisions.reminding import may_remind
from bot.services.people.presiding import list_vote_chairs, list_vote_managers
from bot.services.record.rules_input import build_record, load_facts
from bot.services.record.urgency import compute_last_call
from storage.facts import Act, DecisionState
from storage.message_keys import make_key

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.services.record.facts import DecisionFacts
    from storage.facts import Decision
    from storage.transaction import Transaction

WARNING = "quorum-warning"


@dataclass(frozen=True, slots=True, kw_only=True)
class WarnOfQuorum:
    act: Act
    decision: str


def needs_quorum_check(tx: Transaction, decision: Decision) -> bool:
    """Return whether an open vote may need a warning, or has one to keep up to date."""
    return _is_closing(tx, decision) or bool(tx.status_messages(decision.id, WARNING))


def warn_of_quorum(tx: Transaction, command: WarnOfQuorum) -> bool:
    """Warn each recipient once for each deadline, and update earlier warnings. Return whether any now applies."""
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None or decision.state is not DecisionState.OPEN or decision.closes_at is None:
        return False
    facts, about = load_facts(tx, decision), f"{decision.id}:{decision.closes_at.timestamp():.0f}"
    due = _list_warnings(tx, facts) if _is_closing(tx, decision) and _lacks_votes(tx, facts) else {}
    earlier = {message.key: (message.to, message.data) for message in tx.status_messages(decision.id, WARNING)}
    current = {make_key(WARNING, about, to): (to, data) for to, data in due.items()}
    for key in sorted(earlier.keys() | current.keys()):
        to, data = current.get(key) or (earlier[key][0], {"expired": True})
        if key in current and key in earlier and earlier[key][1].get("expired"):
            tx.retire_message(key)
        if earlier.get(key) != (to, data):
            tx.post(WARNING, body=decision.body, to=to, key=key, decision=decision.id, data=data, share=True)
        else:
            tx.redraw(key=key)
    return bool(due)


def _is_closing(tx: Transaction, decision: Decision) -> bool:
    last_call = compute_last_call(tx.terms_on(decision), decision)
    return last_call is not None and last_call <= tx.now()


def _lacks_votes(tx: Transaction, facts: DecisionFacts) -> bool:
    if facts.needs_no_vote:
        return False
    progress = outlook(tx.terms_on(facts.decision), build_record(facts), certainty=False)
    return progress.quorate is False or (progress.has_too_few_votes and not facts.consenting)


def _list_warnings(tx: Transaction, facts: DecisionFacts) -> dict[str, Mapping[str, object]]:
    """Return each recipient's message data. The channel is not told how a confidential vote's quorum stands."""
    decision, terms, roles = facts.decision, tx.terms_on(facts.decision), frozenset({Role.PRESIDING})
    warnings: dict[str, Mapping[str, object]] = {
        person: {"can_remind": may_remind(terms, facts, roles, person, tx.now())}
        for person in (*list_vote_chairs(tx, decision), *list_vote_managers(tx, decision))
    }
    if decision.confidential is None:
        warnings[get_body(tx, decision).channel] = {}
    return warnings
