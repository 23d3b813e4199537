"""Record that a chair's action is withdrawn, and tell everyone who was told of it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.common.messages import announce, notify, refresh_result
from bot.services.decisions.reopening import list_everybody, redraw_earlier
from bot.services.decisions.signature import REQUEST
from bot.services.people.seats import signing_under
from bot.services.record.withdrawn_actions import WITHDRAWN
from storage.message_keys import make_key

if TYPE_CHECKING:
    from storage.facts import Decision
    from storage.transaction import Transaction


def withdraw_action(tx: Transaction, decision: Decision, *, by: str, reason: str, corrected_as: str = "") -> None:
    """Withdraw a chair's action. The caller holds its lock, and has called `check_action_withdrawal`.

    `corrected_as` is the reference of the chair's action that was taken in its place.
    """
    replacement = {"corrected_as": corrected_as} if corrected_as else {}
    facts = {"withdrawn_at": tx.now(), "withdrawn_by": by, "withdrawn_reason": reason, **replacement}
    tx.update_decision(decision.id, hold=None, **facts)  # No meeting needs to confirm it any longer.
    data = {"ref": decision.ref, "by": by, "reason": tx.text(reason), **replacement}
    tx.log(decision.body, WITHDRAWN, data, decision=decision.id)
    withdrawn = tx.decision(decision.id) or decision
    _tell_everyone(tx, withdrawn, by)
    refresh_result(tx, withdrawn)
    redraw_earlier(tx, withdrawn)


def _tell_everyone(tx: Transaction, decision: Decision, by: str) -> None:
    """Send a new message, because no one is notified when an earlier one changes. Signatories lose their buttons."""
    signature, named = tx.signature(decision.id), signing_under(tx, decision.body, tx.terms_on(decision))
    asked = (person for person in named if tx.posted_at(make_key(REQUEST, decision.id, person)) is not None)
    signatories = {*asked, *([signature.person] if signature else [])}
    about = f"{decision.id}:withdrawn"
    announce(tx, "urgent-decided", decision, about=about)
    for person in sorted({*list_everybody(tx, decision), decision.opened_by, *signatories} - {by}):
        notify(tx, "urgent-decided", decision, person, about)
