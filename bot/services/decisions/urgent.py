"""Declare registered interests on a chair's action, and summarise its matter's history for members."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.services.interests.suggestions import bearing
from bot.services.people.on_decision import find_urgent_seat
from bot.services.people.presiding import presiding_over
from bot.services.record.outcomes import outcome_now
from bot.services.record.rules_input import load_facts
from storage.facts import Conflict, DecisionState

if TYPE_CHECKING:
    from datetime import datetime

    from storage.facts import Decision
    from storage.transaction import Transaction


def declare_registered_interests(tx: Transaction, decision: Decision, now: datetime) -> None:
    """Declare each of the decider's registered interests that a chair's action names, for someone else to rule on."""
    terms = tx.terms_on(decision)
    seat = find_urgent_seat(terms, decision, tx.electorate(decision.id))
    person, named = decision.opened_by, bearing(tx.interests(decision.body), tx, decision, now)
    registered = dict.fromkeys((interest.kind, interest.nature) for interest in named if interest.person == person)
    declared = {(entry.kind, entry.nature) for entry in tx.conflicts(decision.id) if entry.declared_by == person}
    for kind, nature in (interest for interest in registered if seat and interest not in declared):
        conflict = Conflict(
            team=decision.team,
            id=tx.new_id(),
            decision=decision.id,
            seat=seat or "",
            declared_by=decision.opened_by,
            kind=kind,
            nature=nature,
            declared_at=now,
        )
        asked = presiding_over(tx, decision, terms, conflict).person
        tx.add(replace(conflict, asked=asked))
        data = {"conflict": conflict.id, "of_seat": conflict.seat, "asked": asked}
        tx.log(decision.body, "slack:conflict:brought", data, decision=decision.id)


def told_before(tx: Transaction, before: tuple[Decision, ...]) -> dict[str, object]:
    """Return the latest earlier decision on the matter with its current result, for the message to members."""
    newest = next((past for past in before if past.current_state is not DecisionState.WITHDRAWN), None)
    if newest is None:
        return {}
    outcome = outcome_now(tx, load_facts(tx, newest))
    return {"before": newest.ref, "ended": outcome.result.value if outcome else "open"}
