"""What is kept among the members: who reads it whole, and what stands in its place for everybody else."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.facts.record import Ruling
from bot.services.common.looking import get_viewer_roles
from bot.services.common.roles import Role
from bot.services.common.visibility import WITHHELD, Shown, can_see
from bot.services.people.on_decision import SECRETARIAT, acting_for
from bot.services.people.seats import signs_for

if TYPE_CHECKING:
    from collections.abc import Iterable

    from storage.facts import AgendaItem, Conflict, Decision, ItemConflict
    from storage.facts.matters import Marked
    from storage.transaction import Transaction

AWAY = frozenset({Ruling.WITHDRAW, Ruling.SEND_ALTERNATE})
"""Rulings by which somebody takes no part in a matter, nor in talking about it."""


def decision_told(tx: Transaction, decision: Decision, person: str | None = None) -> Decision:
    """A decision as somebody reads it (None: whoever asks; "": everybody): one that is confidential without its words.

    Of any other nothing is asked.
    """
    person = tx.act.person if person is None else person
    if decision.confidential is None or (person and _reads_decision(tx, decision, person)):
        return decision
    return to_everybody(decision)


def to_everybody(decision: Decision) -> Decision:
    """A decision as it may stand anywhere: in reminders and calendars, too, which leave the room."""
    if decision.confidential is None:
        return decision
    return replace(
        decision, title=WITHHELD, text="", reason="", plan_line="", papers=None, amount_pence=None, consulted=None
    )


def item_told(tx: Transaction, item: AgendaItem, person: str) -> AgendaItem:
    """An agenda item as somebody reads it; see `decision_told`."""
    if item.confidential is None or (person and _reads_item(tx, item, person)):
        return item
    return replace(item, title=WITHHELD, words="", papers="", note="")


def marks_told(tx: Transaction, marks: Iterable[Marked], person: str) -> tuple[Marked, ...]:
    """What a body keeps coming back to, as somebody reads it: names of confidential items stay with their members."""
    return tuple(replace(one, title=WITHHELD) if _is_kept(tx, one.item, person) else one for one in marks)


def _is_kept(tx: Transaction, ident: str, person: str) -> bool:
    item = tx.item(ident) if ident else None
    return item is not None and item_told(tx, item, person) is not item


def privy(tx: Transaction, body: str, person: str) -> frozenset[Role]:
    """What somebody is to a body by which they read what is confidential there; empty: they do not."""
    roles = get_viewer_roles(tx, body, person) - {Role.OFFICER}
    roles |= {Role(office) for one, office in tx.offices_of(person) if one == body and office in _READING}
    return roles if can_see(Shown.CONFIDENTIAL, roles) else frozenset()


_READING = frozenset({SECRETARIAT, Role.SIGNATORY.value})


def _reads_decision(tx: Transaction, decision: Decision, person: str) -> bool:
    if _is_away(tx.conflicts(decision.id), person):
        return False
    if person == decision.opened_by or tx.elector_seats(decision.id, person) or acting_for(tx, decision, person):
        return True
    return bool(privy(tx, decision.body, person)) or signs_for(tx, decision, tx.terms_on(decision), person)


def _reads_item(tx: Transaction, item: AgendaItem, person: str) -> bool:
    if _is_away((one for one in tx.item_conflicts(item.meeting) if one.item == item.id), person):
        return False
    return person == item.proposed_by or bool(privy(tx, item.body, person))


def _is_away(conflicts: Iterable[Conflict | ItemConflict], person: str) -> bool:
    """Whether a ruling on an interest of theirs keeps them from the matter."""
    return any(one.declared_by == person and one.ruling in AWAY for one in conflicts)
