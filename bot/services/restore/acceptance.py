"""End a committee's hold once an officer accepts what a restore lost."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.common.fields import FieldErrors
from bot.services.common.refusals import refuse_in, refuse_unknown
from bot.services.record.restored import (
    RESTORED,
    AcceptLoss,
    LossAccepted,
    LossAnswers,
    check_may_accept,
    notify_officers,
)
from bot.services.restore.doubts import ask_to_check
from bot.services.restore.extensions import extend_deadlines, lock_timed_decisions
from bot.services.restore.questions import apply_answers, check_answers, read_questions
from bot.services.restore.restarting import withdraw_open_votes

if TYPE_CHECKING:
    from bot.rules.facts.findings import Refusal
    from storage.facts import Body
    from storage.transaction import Transaction


def accept_loss(tx: Transaction, command: AcceptLoss) -> LossAccepted | Refusal | FieldErrors:
    """Continue with the restored record: apply the officer's answers, withdraw every open vote and log who did so."""
    body = tx.lock_body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    if (bar := check_may_accept(tx, body, command.act.person)) is not None:
        return refuse_in(tx, "erasure", bar, body=body.id)
    if tx.frozen_since(body.id) is None:
        # Someone else was first, and these answers would otherwise seem to have been applied.
        return LossAccepted(body=body.id) if command.answers == LossAnswers() else refuse_unknown("restore-accepted")
    timed, asked = lock_timed_decisions(tx, body.id), None
    if command.answers != LossAnswers():
        asked = read_questions(tx, command)
    if asked is not None and (errors := check_answers(tx, asked, command.answers)):
        return FieldErrors(errors=errors)
    since = tx.thaw(body.id) or tx.now()
    tx.log(body.id, RESTORED, {"until": since.isoformat()})
    notify_officers(tx, body, since, {"by": command.act.person})
    if asked is not None:
        apply_answers(tx, body.id, command.answers)
    current = [decision for locked in timed if (decision := tx.decision(locked.id)) is not None]
    withdraw_open_votes(tx, body, current)
    extend_deadlines(tx, current, since)
    ask_to_check(tx, body.id)
    _redraw_live_messages(tx, body)
    return LossAccepted(body=body.id)


def _redraw_live_messages(tx: Transaction, body: Body) -> None:
    """Refresh the messages of meetings that are not over, which may have changed after the backup.

    If the replaced database was unreadable, they have not been refreshed yet. Doing so earlier could have put erased
    words back in Slack before the officers had a chance to erase them again.
    """
    for sitting in tx.sittings(body.id):
        if sitting.closed_at is None:
            tx.changed(meeting=sitting.meeting)
