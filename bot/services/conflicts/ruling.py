"""Rule on an interest in a vote or an agenda item. The ruling applies to the whole matter."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Ruling
from bot.services.alternates.seat_returns import follow_rulings
from bot.services.common.permissions import check_role, not_met
from bot.services.common.roles import Role
from bot.services.conflicts.lodged_effect import find_lodged_effect
from bot.services.conflicts.standing_rulings import check_reason
from bot.services.conflicts.subjects import Entry, Subject
from bot.services.decisions.matter_interests import record_ruling
from bot.services.decisions.ruling_effects import RulingEffect
from bot.services.people.presiding import choose_ruler, list_rulers
from storage.facts import Conflict, InError, ItemConflict
from storage.transaction import Transaction


def rule(
    tx: Transaction, subject: Subject[Entry], entry_id: str, ruling: Ruling, reason: str
) -> RulingEffect | Refusal:
    """Record the actor's ruling. One that bars the vote sets the member's aside, and one that lifts a bar restores it.

    It can be changed until the vote or item is over. After a vote has closed, only a ruling that the result is waiting
    for is allowed.
    """
    entry = next(entry for entry in subject.list_entries() if entry.id == entry_id)
    terms, matter = subject.terms, subject.record.matter
    finding = check_can_rule(tx, subject, entry) or check_reason(tx, terms, matter, entry, ruling=ruling, reason=reason)
    if finding is not None:
        return subject.refuse("ruling", finding)
    effect = subject.apply_ruling(entry, ruling)
    if entry.raised_by is not None and not ruling.recuses:
        subject.tell_abstention(entry, over=True)
    record_and_tell(tx, subject, entry, ruling, effect, reason=reason)
    return effect


def record_and_tell(
    tx: Transaction,
    subject: Subject[Any],
    entry: Conflict | ItemConflict,
    ruling: Ruling,
    effect: RulingEffect,
    *,
    reason: str = "",
) -> None:
    """Apply a ruling to the whole matter, and tell the member. An item's reaches its open motion only in this way."""
    effect = replace(effect, lodged=find_lodged_effect(tx, subject.record.matter, entry, ruling))
    if isinstance(entry, Conflict):
        subject.tell_member(entry, ruling, effect)
        record_ruling(tx, subject.record, entry, ruling, reason)
    else:
        restored = record_ruling(tx, subject.record, entry, ruling, reason, told=entry.declared_by)
        subject.tell_member(entry, ruling, replace(effect, restored=restored))
    if Ruling.SEND_ALTERNATE in (ruling, entry.ruling):
        follow_rulings(tx, subject.record.body)


def check_can_rule(tx: Transaction, subject: Subject[Any], entry: Conflict | ItemConflict) -> Finding | None:
    """Return why the actor can't rule on an interest: it is their own, another rules, or it is too late."""
    person, terms = tx.act.person, subject.terms
    if person == entry.declared_by or subject.holds(person, entry.seat):
        return not_met(terms, "ruling-own-conflict", "conflicts", seat=entry.seat)
    occasion = subject.load_occasion()
    ruler = choose_ruler(occasion, entry)
    roles = frozenset({Role.PRESIDING} if person in list_rulers(tx, occasion, entry) else ())
    finding = check_role(subject.permission, roles, terms, presiding=ruler.person or "", as_what=ruler.as_what)
    if finding is None and entry.in_error is InError.AGREED:
        return not_met(terms, "interest-withdrawn", "conflicts")
    return finding or subject.check_open(entry)
