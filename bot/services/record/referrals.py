"""Follow each proposal that the terms refer, defer or send to the dispute procedure. Read-only.

A referral belongs to its motion. Other motions under the same agenda item neither settle it nor share its attempts.
It can be continued under its item's heading or parts, which remain separate matters.
"""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.decision.outcome import is_referred_to_parent
from bot.rules.facts.findings import OPEN_QUESTIONS, Result
from bot.services.matters.headings import find_scope, list_parts
from bot.services.record.outcomes import SETTLED, can_replace, ended, list_motions, list_versions, opened_again

if TYPE_CHECKING:
    from collections.abc import Iterable

    from bot.rules.facts.findings import Outcome
    from storage.facts import AgendaItem, Decision
    from storage.transaction import Transaction

RETURNING = (Result.REFERRED, Result.DEFERRED)
"""The results that send a proposal to the next meeting."""
PASSED_ON = (*RETURNING, Result.DISPUTED)
"""If an item's motions have several of these results, the first gives the item its outcome."""


def find_passing_result(tx: Transaction, decision: Decision) -> Result | None:
    """Return a decision's result if that passed it on to the next meeting or to the dispute procedure."""
    outcome = ended(tx, replace(decision, hold=None) if decision.hold else decision)
    if outcome is None or outcome.result not in PASSED_ON or is_referred_to_parent(outcome):
        return None
    return outcome.result


def is_continuation(tx: Transaction, later: Decision, earlier: Decision) -> bool:
    """Return whether a later decision on a matter is about the same proposal. If no one was asked, it always is."""
    if not later.was_asked:
        return True
    is_version = any(version.id == later.id for version in list_versions(tx, earlier))
    return is_version and can_replace(later.channel, earlier)


def find_continued(tx: Transaction, decision: Decision) -> Decision | None:
    """Return the referral that someone said this decision replaces, if any."""
    earlier = tx.decision(decision.again_of) if decision.again_of and decision.was_asked else None
    return earlier if earlier is not None and find_passing_result(tx, earlier) else None


def list_continuations(tx: Transaction, decision: Decision) -> list[Decision]:
    decisions = tx.matter_decisions(decision.matter)
    candidates = (*_list_after(decisions, decision), *list_moved_versions(tx, decision))
    return [later for later in candidates if is_continuation(tx, later, decision)]


def _list_after(decisions: tuple[Decision, ...], decision: Decision) -> tuple[Decision, ...]:
    """Nothing follows a motion that was removed as a slip, which is in no list."""
    ids = [other.id for other in decisions]
    return decisions[ids.index(decision.id) + 1 :] if decision.id in ids else ()


def list_moved_versions(tx: Transaction, decision: Decision) -> list[Decision]:
    """Return a proposal's later versions that are on another matter: that of its heading, or of a part."""
    versions = list_versions(tx, decision)
    return [later for later in _list_after(versions, decision) if later.matter != decision.matter]


def has_moved(tx: Transaction, decision: Decision) -> bool:
    """Return whether a motion under a heading or part has taken this referral over."""
    is_passed_on = find_passing_result(tx, decision) is not None
    return is_passed_on and is_taken_over(tx, decision, list_moved_versions(tx, decision))


def is_taken_over(tx: Transaction, decision: Decision, among: Iterable[Decision] | None = None) -> bool:
    """Return whether a later decision has settled this proposal, passed it on again, or is waiting for its result.

    `among` limits which later decisions are considered.
    """
    continuations = list_continuations(tx, decision)
    if among is not None:
        ids = {other.id for other in among}
        continuations = [later for later in continuations if later.id in ids]
    return any(_can_take_over(tx, later, decision) for later in continuations)


def _can_take_over(tx: Transaction, later: Decision, earlier: Decision) -> bool:
    outcome = ended(tx, replace(later, hold=None))
    if outcome is None or outcome.is_void:
        return False
    if later.was_asked and bool(later.rescinds) != bool(earlier.rescinds):
        return outcome.result is Result.CARRIED  # Failing to rescind a decision does not answer a proposal to amend it.
    return outcome.result in (*SETTLED, *PASSED_ON) or not outcome.waiting_for.isdisjoint(OPEN_QUESTIONS)


def is_referred(tx: Transaction, decision: Decision) -> bool:
    """Return whether a decision was passed on, and nothing has taken its place."""
    return find_passing_result(tx, decision) is not None and not is_taken_over(tx, decision)


def find_compromise(tx: Transaction, decision: Decision, outcome: Outcome | None) -> str:
    """Return the reference of the motion that replaced a failed attempt at its own meeting, or ""."""
    if outcome is None or outcome.result not in (Result.REFERRED, Result.DISPUTED) or is_referred_to_parent(outcome):
        return ""
    tabled = tx.tabled(decision.id)
    if tabled is None:
        return ""
    own = {motion.decision for motion in tx.tabled_at(tabled.meeting)}
    motions = (later for later in opened_again(tx, decision) if later.id in own)
    return next((later.ref for later in motions if _can_take_over(tx, later, decision)), "")


def list_referrals(tx: Transaction, matter: str, results: tuple[Result, ...] = RETURNING) -> list[Decision]:
    """Return the decisions on a matter that were passed on with one of these results and still stand, oldest first."""
    return [
        decision
        for decision in tx.matter_decisions(matter)
        if find_passing_result(tx, decision) in results and not is_taken_over(tx, decision)
    ]


def list_related_referrals(tx: Transaction, item: AgendaItem) -> list[Decision]:
    """Return what was passed on under an item's headings and parts, and still stands."""
    related = (*find_scope(tx, item).headings, *list_parts(tx.items(item.meeting), item.id))
    matters = dict.fromkeys(other.matter for other in related if other.matter != item.matter)
    return [referral for matter in matters for referral in list_referrals(tx, matter, PASSED_ON)]


def led_to(tx: Transaction, item: AgendaItem) -> Result | None:
    """Return the result that gives an item its outcome: that of a motion which is passed on, or else of its last."""
    motions = list_motions(tx, item)
    standing = {find_passing_result(tx, motion) for motion in motions if is_referred(tx, motion)}
    if standing:
        return next(result for result in PASSED_ON if result in standing)
    outcomes = (ended(tx, replace(motion, hold=None)) for motion in reversed(motions))
    return next((outcome.result for outcome in outcomes if outcome is not None), None)


def list_attempts(tx: Transaction, matter: str, earlier: Decision | None) -> list[Decision]:
    """Return the decisions that count towards the attempts of a motion which replaces `earlier`, or replaces nothing.

    A proposal that was ever passed on has its own count. The rest of the matter shares one.
    """
    decisions = tx.matter_decisions(matter)
    versions = (version for decision in filter(None, (*decisions, earlier)) for version in list_versions(tx, decision))
    passed_on = (version for version in versions if find_passing_result(tx, version))
    apart = {version.id for decision in passed_on for version in list_versions(tx, decision)}
    if earlier is not None and earlier.id in apart:
        return list(list_versions(tx, earlier))
    return [decision for decision in decisions if decision.id not in apart]
