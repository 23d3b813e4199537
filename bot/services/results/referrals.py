"""Follow each matter that is referred, deferred or sent to the dispute procedure, until it comes back or ends."""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from datetime import date

from bot.rules.decision.outcome import is_referred_to_parent
from bot.rules.facts.findings import OPEN_QUESTIONS, Finding, Outcome, Result
from bot.rules.facts.record import Channel
from bot.services.matters.headings import find_scope, list_parts
from bot.services.participants.meeting_facts import date_decision
from bot.services.results.outcomes import (
    SETTLED,
    can_replace,
    ended,
    list_motions,
    list_versions,
    opened_again,
    settled_by,
)
from storage.facts import AgendaItem, Decision, DecisionState, ItemKind, ItemState, SittingState, Tabled
from storage.facts.duties import DutyDone
from storage.transaction import Transaction

RETURNING = (Result.REFERRED, Result.DEFERRED)
"""The results that send a proposal to the next meeting."""
PASSED_ON = (*RETURNING, Result.DISPUTED)
"""If an item's motions have several of these results, the first gives the item its outcome."""

NOTICE, END = "dispute-notice", "dispute-end"
"""The procedure's two tasks, in order. A person marks each as done."""


# Follow each proposal that the terms refer, defer or send to the dispute procedure. Read-only.
# A referral belongs to its motion. Other motions under the same agenda item neither settle it nor share its attempts.
# It can be continued under its item's heading or parts, which remain separate matters.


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


@dataclass(frozen=True, slots=True, kw_only=True)
class InDispute:
    """A decision in the dispute procedure.

    `noticed` means that notice of the dispute was recorded. `ended` is the record of the procedure's end, if any.
    """

    decision: Decision
    noticed: bool
    ended: DutyDone | None


def led_to_dispute(tx: Transaction, ident: str) -> bool:
    """Return whether the decision with this ID went to the dispute procedure. An empty ID gives False."""
    decision = tx.decision(ident) if ident else None
    outcome = ended(tx, decision) if decision is not None and decision.state is DecisionState.CLOSED else None
    return outcome is not None and outcome.result is Result.DISPUTED


def goes_to_dispute(tx: Transaction, decision: Decision) -> bool:
    """Return whether a decision went to the dispute procedure and has not been put again since."""
    return led_to_dispute(tx, decision.id) and not opened_again(tx, decision)


def ended_dispute(tx: Transaction, decision: Decision) -> DutyDone | None:
    """Return the record of who ended the dispute procedure, when and how, or None if it has not ended."""
    completed = tx.duties_done(decision.body, date.max)
    return next((duty for duty in completed if duty.key == f"{END}:{decision.id}"), None)


def dispute_before(tx: Transaction, ident: str) -> InDispute | None:
    """Return the dispute that a new vote would end. `ident` is the ID of the matter's last decision, or ""."""
    decision = tx.decision(ident) if ident else None
    if decision is None or not goes_to_dispute(tx, decision):
        return None
    noticed = f"{NOTICE}:{decision.id}" in tx.duties_said(decision.body)
    return InDispute(decision=decision, noticed=noticed, ended=ended_dispute(tx, decision))


def still_in_dispute(tx: Transaction, ident: str) -> Finding | None:
    """Return a finding if an unfinished dispute blocks a new vote. `ident` is the matter's last decision, or ""."""
    dispute = dispute_before(tx, ident)
    if dispute is None or dispute.ended is not None:
        return None
    decision = dispute.decision
    failure = tx.terms_on(decision).failure
    clause = "" if failure is None else failure.clause
    return Finding(code="still-in-dispute", clause=clause, met=False, facts={"ref": decision.ref})


def _list_disputes(tx: Transaction, matter: str, meeting: str) -> list[InDispute]:
    disputes = []
    for decision in list_referrals(tx, matter, (Result.DISPUTED,)):
        tabled = tx.tabled(decision.id)
        if (tabled is None or tabled.meeting != meeting) and (dispute := dispute_before(tx, decision.id)):
            disputes.append(dispute)
    return disputes


def find_item_dispute(tx: Transaction, item: AgendaItem) -> InDispute | None:
    """Return the dispute that has ended and so brought an item back, or else the one that stops every motion under it.

    A dispute does not stop an item that has other business to take.
    """
    # The item's own meeting is left out, because it can still find a compromise.
    disputes = _list_disputes(tx, item.matter, item.meeting)
    for dispute in disputes:
        if dispute.ended is not None:
            return dispute
    if not disputes or list_referrals(tx, item.matter) or list_motions(tx, item):
        return None
    return disputes[0]


def check_item_not_in_dispute(tx: Transaction, item: AgendaItem) -> Finding | None:
    dispute = find_item_dispute(tx, item)
    return None if dispute is None else still_in_dispute(tx, dispute.decision.id)


def check_motion_not_in_dispute(tx: Transaction, item: AgendaItem, earlier: Decision | None) -> Finding | None:
    """Return a finding if a motion that replaces `earlier` would continue a proposal that is still in dispute."""
    versions = {version.id for version in list_versions(tx, earlier)} if earlier else set()
    for dispute in _list_disputes(tx, (earlier or item).matter, item.meeting):
        if dispute.ended is None and dispute.decision.id in versions:
            return still_in_dispute(tx, dispute.decision.id)
    return None


# Work out which sub-items were dealt with by a motion under their heading.
# This follows the motion's result as it is now, so a correction or a refused confirmation brings them back.


def find_deciding_motion(tx: Transaction, part: AgendaItem) -> Tabled | None:
    """Return the motion that dealt with a part which has no outcome of its own, if the recorder said it covered it."""
    if not part.heading or part.kind is not ItemKind.MATTER or part.state not in (ItemState.ACCEPTED, ItemState.DONE):
        return None
    at_meeting = tx.tabled_at(part.meeting)
    ids = {tabled.decision for tabled in at_meeting}
    deciding = None
    for tabled in at_meeting:
        is_relevant = tabled.item == part.id or (tabled.covers_chosen and part.id in (tabled.covers or "").split())
        motion = tx.decision(tabled.decision) if is_relevant else None
        if motion is None or motion.withdrawn_at or any(later.id in ids for later in opened_again(tx, motion)):
            continue
        if tabled.item == part.id or find_passing_result(tx, motion) in RETURNING:
            return None
        if settled_by([ended(tx, replace(motion, hold=None))]) and not _has_own_referral(tx, part, motion):
            deciding = tabled
    return deciding


def _has_own_referral(tx: Transaction, part: AgendaItem, motion: Decision) -> bool:
    referrals = list_referrals(tx, part.matter, PASSED_ON)
    return any(date_decision(tx, referral) <= date_decision(tx, motion) for referral in referrals)


def is_waiting(tx: Transaction, matter: str) -> bool:
    """Return whether a matter was referred, deferred or not reached, and has not been dealt with since."""
    if list_referrals(tx, matter, PASSED_ON):
        return True
    items = _list_items(tx, matter)
    last = next((decision for decision in reversed(tx.matter_decisions(matter)) if decision.outcome), None)
    if last is not None and (outcome := ended(tx, last)) is not None:
        if outcome.result in PASSED_ON:
            return True
        if outcome.result in SETTLED and last.channel is not Channel.MEETING:
            items = [item for item in items if (item.settled_at or item.proposed_at) > last.opened_at]
    for item in reversed(items):
        if item.state is ItemState.DONE or find_deciding_motion(tx, item) is not None:
            return False
        if _was_passed_on(tx, item):
            return True
    return False


def was_listed_beside(tx: Transaction, matter: str, other: str) -> bool:
    """Return whether someone put a matter on an agenda that has the other, which therefore isn't its return."""
    meetings = {item.meeting for item in _list_items(tx, other)} if other else set()
    return any(item.proposed_by and item.meeting in meetings for item in _list_items(tx, matter)[:1])


def _list_items(tx: Transaction, matter: str) -> list[AgendaItem]:
    items = tx.matter_items(matter)
    return [item for item in items if item.kind is ItemKind.MATTER and item.state is not ItemState.NOT_TAKEN]


def _was_passed_on(tx: Transaction, item: AgendaItem) -> bool:
    """An item without a proposer is one that Quorate has carried forward."""
    if item.state in (ItemState.DEFERRED, ItemState.REFERRED) or not item.proposed_by:
        return True
    sitting = tx.sitting(item.meeting)
    return sitting is not None and sitting.state in (SittingState.CLOSED, SittingState.STOOD_DOWN)
