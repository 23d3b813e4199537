"""Tell people about standing deputies, changed balances and members with two places."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.alternates.mandate_messages import offer_change
from bot.services.bodies.double_roles import list_double_roles
from bot.services.common.cover import list_current_cover
from bot.services.common.messages import notify_about_body
from bot.services.decisions.committed import ask_committed
from bot.services.people.confidence import can_read_decision
from bot.services.people.officer_messages import tell_those_in_charge
from bot.services.people.on_decision import SECRETARIAT
from bot.services.record.spending import is_committed_amount_due
from bot.services.registers.changed_balances import Cause, ChangedBalancesQuery, list_changed_balances
from storage.facts import MandateKind

if TYPE_CHECKING:
    from storage.transaction import Transaction

MEMBERS_ASKED = "sweep:members:check-asked"


def ask_about_standing_deputies(tx: Transaction, body_id: str) -> None:
    """Ask members whether a standing deputy should act only when they are away, unless they were asked before."""
    tx.lock_mandates(body_id)
    if (body := tx.body(body_id)) is not None:
        for mandate in list_current_cover(tx, body.id, MandateKind.ALTERNATE):
            offer_change(tx, body, mandate)


def announce_changed_balances(tx: Transaction, body_id: str) -> None:
    """Send each secretary one list of the decisions that count differently against the budgets, if they may read it."""
    body, changes = tx.body(body_id), list_changed_balances(tx, ChangedBalancesQuery(act=tx.act, body=body_id))
    if body is None or not changes:
        return
    decisions = {change.decision: row for change in changes if (row := tx.decision(change.decision))}
    for person in tx.officers(body.id, SECRETARIAT):
        visible = {name for name, row in decisions.items() if can_read_decision(tx, row, person)}
        rows = [[change.ref, change.budget, change.cause.value] for change in changes if change.decision in visible]
        if rows:
            data = {"body_name": body.name, "changes": rows}
            notify_about_body(tx, "balances-changed", body, person, body.id, data=data)
    for change in changes:
        if change.cause is Cause.UNANSWERED and is_committed_amount_due(tx, decisions[change.decision]):
            ask_committed(tx, decisions[change.decision])


def ask_to_check_members(tx: Transaction, body_id: str) -> None:
    """Ask the secretaries to check a committee in which someone has two places, unless they were asked before."""
    body = tx.lock_body(body_id)
    if body is not None and list_double_roles(tx, body) and not tx.entries_of(body.id, MEMBERS_ASKED):
        tx.log(body.id, MEMBERS_ASKED, {})
        tell_those_in_charge(tx, "check-members", body, body.id, {"body_name": body.name, "body_id": body.id})
