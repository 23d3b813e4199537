"""End a committee's hold once an officer accepts what a restore lost."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.common.permissions import check_role
from bot.services.common.refusals import refuse_in, refuse_unknown
from bot.services.people.places import roles_in
from bot.services.record.restored import RESTORED, AcceptLoss, LossAccepted, notify_officers
from bot.services.restore.extensions import extend_deadlines, lock_timed_decisions
from storage.facts import DecisionState

if TYPE_CHECKING:
    from bot.rules.facts.findings import Refusal
    from storage.facts import Body
    from storage.transaction import Transaction


def accept_loss(tx: Transaction, command: AcceptLoss) -> LossAccepted | Refusal:
    """Continue with the restored record, log who accepted it, and give people time to vote again."""
    body = tx.lock_body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    terms = tx.terms(body.terms)
    if (bar := check_role("erasure", roles_in(tx, body.id, terms, command.act.person), terms)) is not None:
        return refuse_in(tx, "erasure", bar, body=body.id)
    timed = lock_timed_decisions(tx, body.id)
    since = tx.thaw(body.id)
    if since is not None:
        tx.log(body.id, RESTORED, {"until": since.isoformat()})
        notify_officers(tx, body, since, {"by": command.act.person})
        extend_deadlines(tx, timed, since)
        _redraw_live_messages(tx, body)
    return LossAccepted(body=body.id)


def _redraw_live_messages(tx: Transaction, body: Body) -> None:
    """Refresh the messages of open votes and meetings, which may have changed after the backup.

    If the replaced database was unreadable, they have not been refreshed yet. Doing so earlier could have put erased
    words back in Slack before the officers had a chance to erase them again.
    """
    for decision in tx.decisions(body=body.id, state=DecisionState.OPEN):
        tx.changed(decision=decision.id)
    for sitting in tx.sittings(body.id):
        if sitting.closed_at is None:
            tx.changed(meeting=sitting.meeting)
