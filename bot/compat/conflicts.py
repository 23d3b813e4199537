"""Old calls from when interests in votes and in agenda items had separate code."""

from __future__ import annotations

from datetime import datetime

from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Ruling
from bot.services.conflicts.declaring import store_for_ruling, store_with_own_ruling
from bot.services.conflicts.on_decisions import ConflictDeclared, describe_declaration
from bot.services.conflicts.ruling import check_can_rule
from bot.services.conflicts.subjects import ItemSubject, VoteSubject
from bot.services.decisions.ruling_effects import too_late_to_rule
from bot.services.matters.interests import get_interest_id
from bot.services.people.at_meeting import open_at
from bot.services.people.meeting_facts import MeetingFacts
from bot.services.people.on_decision import seats_of
from storage.facts import AgendaItem, Conflict, Decision, ItemConflict
from storage.transaction import Transaction


def enter_conflict(tx: Transaction, decision: Decision, conflict: Conflict) -> ConflictDeclared:
    return describe_declaration(decision, store_for_ruling(tx, VoteSubject(tx, decision), conflict))


def rule_for_oneself(tx: Transaction, decision: Decision, conflict: Conflict, ruling: Ruling) -> None:
    store_with_own_ruling(tx, VoteSubject(tx, decision), conflict, ruling)


def not_his_to_rule(tx: Transaction, decision: Decision, conflict: Conflict, now: datetime) -> Finding | None:
    return check_can_rule(tx, VoteSubject(tx, decision), conflict) or too_late_to_rule(tx, decision, conflict, now)


def not_to_rule(tx: Transaction, house: MeetingFacts, item: AgendaItem, conflict: ItemConflict) -> Finding | None:
    return check_can_rule(tx, ItemSubject(tx, item, house), conflict)


def redraw_ruling(tx: Transaction, decision: Decision, conflict: Conflict) -> None:
    tx.redraw(decision=decision.id, to=conflict.declared_by)


def open_under(tx: Transaction, house: MeetingFacts, item: AgendaItem) -> tuple[Decision, ...]:
    """Return the open decisions that were put under an agenda item."""
    motions = {motion.decision for motion in tx.tabled_at(house.meeting.id) if motion.item == item.id}
    return tuple(decision for decision in open_at(tx, house.meeting.id) if decision.id in motions)


def copied(tx: Transaction, decision: Decision, conflict: ItemConflict) -> Conflict:
    """Copy an agenda item's conflict into a new entry for a decision that was put under the item."""
    return Conflict(
        team=tx.team,
        id=tx.new_id(),
        decision=decision.id,
        seat=conflict.seat,
        declared_by=conflict.declared_by,
        kind=conflict.kind,
        nature=conflict.nature,
        declared_at=conflict.declared_at,
        bars_seat=conflict.seat in seats_of(tx, decision, conflict.declared_by),
        raised_by=conflict.raised_by,
        interest=get_interest_id(conflict),
    )
