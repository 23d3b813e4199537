"""Spending is put to one vote at a time, so that the same proposal cannot be carried and counted twice."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.decision.money import find_money_class
from bot.rules.facts.findings import Finding, Result
from bot.services.common.spending import is_spending
from bot.services.record.lost_before import bare
from bot.services.record.outcomes import ended, is_being_written_up, list_versions, opened_again, will_be_in_force
from storage.facts import DecisionState

if TYPE_CHECKING:
    from collections.abc import Iterable

    from storage.facts import Decision
    from storage.transaction import Transaction


def check_no_open_vote(
    tx: Transaction,
    matters: Iterable[str],
    after: str,
    *,
    corrects: str = "",
    text: str = "",
    adds: bool = False,
    is_answered: bool = False,
) -> Finding | None:
    """Return a finding if spending on one of these matters has no result yet, and a new vote would count on top.

    `after` is the ID of the decision that the new vote replaces. Versions of one proposal are counted once anyway.
    `corrects` is the ID of an open vote that is withdrawn as the new one starts.
    A vote in the same `text` counts as spending if a member could still say of both that they cost money.
    With `adds`, it is meant to count on top of a carried result that has yet to be confirmed.
    `is_answered` means that the person has said which closed decision it replaces, if any.
    """
    earlier = tx.decision(after) if after else None
    versions = list_versions(tx, earlier) if earlier and earlier.state is not DecisionState.OPEN else ()
    allowed = {corrects, *(version.id for version in versions)}
    for decision in (decision for matter in matters for decision in tx.matter_decisions(matter)):
        if decision.id in allowed or not _is_undecided(tx, decision) or (adds and will_be_in_force(tx, decision)):
            continue
        if is_answered and decision.state is DecisionState.CLOSED:
            continue
        if is_spending(tx, decision) or (bare(text) == bare(decision.text) and _can_become_spending(tx, decision)):
            return Finding(code="matter-being-voted-on", met=False, facts={"ref": decision.ref}, reading="state")
    return None


def _can_become_spending(tx: Transaction, decision: Decision) -> bool:
    money_class = find_money_class(tx.terms_on(decision), decision.decision_class, decision.channel)
    return decision.state is DecisionState.OPEN and money_class is not None


def _is_undecided(tx: Transaction, decision: Decision) -> bool:
    outcome = ended(tx, decision)
    if outcome is None or outcome.is_void or is_being_written_up(tx, decision):
        return decision.state is DecisionState.OPEN
    return outcome.result is Result.UNDETERMINED and not opened_again(tx, decision)
