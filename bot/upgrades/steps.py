"""The small upgrade steps, and the transaction that records a step as done."""

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from functools import partial
from typing import TYPE_CHECKING, Any

from bot.rules.facts.findings import Result, Waiting
from bot.services.agenda.items import is_automatic, lies_ahead
from bot.services.agenda.sub_items import carry_heading, find_heading, list_earlier_headings, set_heading
from bot.services.alternates.messages import offer_change
from bot.services.bodies.members import list_double_roles
from bot.services.decisions.spending_notices import ask_committed
from bot.services.decisions.status_changes import is_let_through, read_state
from bot.services.documents.minutes import StoreEarlierMinutes, UnstoredQuery, list_unstored, store_earlier_minutes
from bot.services.ledger.spending import is_committed_amount_due
from bot.services.participants.confidentiality import can_read_decision
from bot.services.participants.cover import list_current_cover
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.registers.release_checks import Cause, ReleaseCheckQuery, list_changed_balances
from bot.services.results.facts import is_spending
from bot.services.results.status import MayAct, read_status
from bot.services.shared_writes.messages import notify_about_body, tell_those_in_charge
from bot.views.papers.stored_minutes import MinutesRenderer
from storage.database.failures import FrozenError, NotStoredError
from storage.facts import ItemKind, MandateKind, SittingState
from storage.facts.announced import AnnouncedState
from storage.queries.coverage import FINGERPRINTED

if TYPE_CHECKING:
    from bot.services.results.status import DecisionStatus
    from storage.facts import Act, AgendaItem, Decision
    from storage.store import Store
    from storage.transaction import Transaction

BATCH_SIZE = 200
"""Rows in one transaction, so that a vote never waits long."""

MEMBERS_ASKED = "sweep:members:check-asked"


@dataclass(frozen=True, slots=True, kw_only=True)
class PendingUpgrade:
    """`subject` is the ID of what the step upgrades, or "" for the whole workspace."""

    act: Act
    step: str
    subject: str


async def complete(change: Callable[[Transaction, str], None], store: Store, pending: PendingUpgrade) -> None:
    """Change the subject and record the step as done, in one transaction, unless another process has done so."""

    def change_once(tx: Transaction, command: PendingUpgrade) -> None:
        if tx.claim_upgrade(command.step, command.subject):
            change(tx, command.subject)

    await store.run(change_once, pending)


@dataclass(frozen=True, slots=True, kw_only=True)
class _Batch:
    """Some rows of one table, by primary key."""

    act: Act
    table: str
    keys: tuple[dict[str, Any], ...]


async def fingerprint_rows(store: Store, pending: PendingUpgrade) -> None:
    for batch in await store.read(_list_batches, pending):
        await store.run(_adopt_batch, batch)
    await complete(lambda tx, _workspace: tx.end_backlog(), store, pending)


def _list_batches(tx: Transaction, query: PendingUpgrade) -> list[_Batch]:
    """List the rows that have no fingerprint."""
    return [
        _Batch(act=query.act, table=table, keys=tuple(keys[start : start + BATCH_SIZE]))
        for table in FINGERPRINTED
        if (keys := tx.rows_without_fingerprint(table))
        for start in range(0, len(keys), BATCH_SIZE)
    ]


def _adopt_batch(tx: Transaction, command: _Batch) -> None:
    tx.adopt_rows(command.table, command.keys)


def store_headings(tx: Transaction, body: str) -> None:
    meetings = _list_open_meetings(tx, body)
    for meeting in meetings:
        tx.lock_meeting(meeting)
    carried = [pair for meeting in meetings for pair in _list_carried_parts(tx, meeting)]
    numbered = [pair for meeting in meetings for pair in list_earlier_headings(tx, tx.items(meeting))]
    for source, copy in carried:
        carry_heading(tx, source, copy)
    for item, heading in numbered:
        set_heading(tx, item, heading)


def _list_open_meetings(tx: Transaction, body: str) -> list[str]:
    sittings = tx.sittings_at_hand(body)
    return [sitting.meeting for sitting in sittings if sitting.state in (SittingState.CALLED, SittingState.SITTING)]


def _list_carried_parts(tx: Transaction, meeting: str) -> Iterator[tuple[AgendaItem, AgendaItem]]:
    """Yield each earlier sub-item that has no stored heading, with its copy on this agenda."""
    for item in tx.items(meeting):
        if item.kind is ItemKind.MATTER and is_automatic(item) and lies_ahead(item) and not item.heading:
            earlier = (other for other in reversed(tx.matter_items(item.matter)) if other.meeting != meeting)
            parts = (other for other in earlier if not other.heading and find_heading(tx, other))
            if (source := next(parts, None)) is not None:
                yield source, item


async def store_minutes(store: Store, pending: PendingUpgrade) -> None:
    """Store each of a committee's meetings in its own transaction, so that a fault in one holds up no other."""
    service = partial(store_earlier_minutes, renderer=MinutesRenderer())
    faults = []
    for meeting in await store.read(list_unstored, UnstoredQuery(act=pending.act, body=pending.subject)):
        try:
            await store.run(service, StoreEarlierMinutes(act=pending.act, meeting=meeting))
        except FrozenError, NotStoredError:
            raise
        except Exception as error:  # noqa: BLE001  it is raised after the other meetings
            error.add_note(f"meeting {meeting}")
            faults.append(error)
    if faults:
        raise faults[0]
    await complete(lambda _tx, _body: None, store, pending)


def ask_about_standing_deputies(tx: Transaction, body_id: str) -> None:
    """Ask members whether a standing deputy should act only when they are away, unless they were asked before."""
    tx.lock_mandates(body_id)
    if (body := tx.body(body_id)) is not None:
        for mandate in list_current_cover(tx, body.id, MandateKind.ALTERNATE):
            offer_change(tx, body, mandate)


def announce_changed_balances(tx: Transaction, body_id: str) -> None:
    """Send each secretary one list of the decisions that count differently against the budgets, if they may read it."""
    body, changes = tx.body(body_id), list_changed_balances(tx, ReleaseCheckQuery(act=tx.act, body=body_id))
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


def store_states(tx: Transaction, body: str) -> None:
    for decision in filter(None, map(tx.decision, tx.decisions_without_announced_state(body))):
        status = read_status(tx, decision)
        allows_spending = False if _was_stopped(tx, decision, status) else None
        earlier = AnnouncedState(team=tx.team, decision=decision.id, allows_spending=allows_spending)
        tx.store_announced_state(read_state(tx, decision, status, earlier))


def _was_stopped(tx: Transaction, decision: Decision, status: DecisionStatus) -> bool:
    """Return whether a decision that an earlier release let start is now stopped or held."""
    outcome = decision.outcome
    if outcome is None or not (status.may_act is MayAct.STOP or decision.hold is not None):
        return False
    if is_let_through(tx, decision):
        return True
    needs_no_signature = outcome.result is Result.CARRIED and Waiting.SIGNATURE not in outcome.waiting_for
    return needs_no_signature and is_spending(tx, decision)
