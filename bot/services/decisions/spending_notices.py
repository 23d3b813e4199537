"""Tell everyone who was told that spending could start when it must stop, and when it may resume."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.common.looking import get_viewer_roles
from bot.services.common.messages import notify
from bot.services.common.spending import is_spending
from bot.services.common.write_ups import RECEIPT, SPENDING_NOTICE, SUMMARY, find_release_time
from bot.services.people.confidence import can_read_decision
from bot.services.people.seats import seated_under, signing_under
from bot.services.record.decision_status import State
from bot.services.record.outcomes import list_replacements
from bot.services.record.proposers import list_proposers
from storage.message_keys import make_key, name_repeat

if TYPE_CHECKING:
    from bot.services.record.decision_status import DecisionStatus
    from storage.facts import Decision
    from storage.transaction import Transaction

ANNOUNCING_CHANGE = frozenset({SPENDING_NOTICE, "not-ratified", "result-corrected", "urgent-decided"})
"""The kinds that say whether spending must stop and can't be turned off, so that their reader needs no other notice."""
GIVING_RESULT = ANNOUNCING_CHANGE | {
    *("result-notice", "matter-told", "signature-request", "signature-given"),
    *("casting-request", "confirmation-request"),
}
"""The kinds that show how a closed decision stands, and so say when spending can start."""


def list_spenders(tx: Transaction, decision: Decision) -> set[str]:
    """Return who must hear of a change to a decision that has allowed spending. There is no one if it never has.

    They are the people who act on it now, and everyone who was sent its result, even if they have since left.
    """
    announced = tx.announced_state(decision.id)
    if announced is None or announced.allows_spending is None:
        return set()
    people = _list_responsible(tx, decision)
    if is_spending(tx, decision):
        people.update(tx.people(_list_result_recipients(tx, decision)))  # This leaves out channels.
    return people


def _list_responsible(tx: Transaction, decision: Decision) -> set[str]:
    """Return the signatories, whoever signed, the Chair, and the proposers of spending who may still read it."""
    terms, signature = tx.terms_on(decision), tx.signature(decision.id)
    people = set(signing_under(tx, decision.body, terms))
    if signature is not None and signature.signed:
        people.add(signature.person)
    if chair := seated_under(tx, decision.body, terms).get(terms.chair or ""):
        people.add(chair)
    return people.union(list_spending_proposers(tx, decision))


def list_spending_proposers(tx: Transaction, decision: Decision) -> list[str]:
    """Return those who proposed the spending, still belong to the committee and may read the decision."""
    if not (decision.names_spending or tx.terms_on(decision).classes[decision.judged_as].financial):
        return []
    return [
        person
        for person in list_proposers(tx, decision)
        if get_viewer_roles(tx, decision.body, person) and can_read_decision(tx, decision, person)
    ]


def _list_result_recipients(tx: Transaction, decision: Decision) -> set[str]:
    """Return each person and channel that was sent a message with the result, including a meeting's list of results."""
    messages = [message for message in tx.lock_messages(decision=decision.id) if message.kind in GIVING_RESULT]
    if (tabled := tx.tabled(decision.id)) is not None:
        lists = (message for message in tx.lock_messages(meeting=tabled.meeting) if message.kind in (RECEIPT, SUMMARY))
        messages += [message for message in lists if decision.id in str(message.data.get("entries", "")).split()]
    return {message.to for message in messages if not message.is_held}


def tell_to_stop(tx: Transaction, decision: Decision, status: DecisionStatus) -> None:
    """Send the notice to stop. If a motion replaces the decision, it goes out when that motion is announced."""
    people = list_spenders(tx, decision) - {decision.withdrawn_by or ""}
    successor = next((later for later in list_replacements(tx, decision) if later.ref == status.successor), None)
    not_before = None
    if successor is not None and status.state is State.RESCINDED:  # Its result says so to the other members.
        people -= tx.newly_told(successor.id, {"result-notice"}) - _list_responsible(tx, decision)
    elif successor is not None:  # Until then, its recorder can remove it as a slip.
        not_before = find_release_time(tx, successor)
    about = name_repeat(decision.id, tx.new_id())
    for person in sorted(people - tx.newly_told(decision.id, ANNOUNCING_CHANGE)):
        key = make_key(SPENDING_NOTICE, about, person)
        tx.post(SPENDING_NOTICE, body=decision.body, to=person, key=key, decision=decision.id, not_before=not_before)


def tell_to_resume(tx: Transaction, decision: Decision) -> None:
    """Say that spending may resume, unless the notice to stop is still held and can be dropped instead."""
    notices = (message for message in tx.lock_messages(decision=decision.id) if message.kind == SPENDING_NOTICE)
    if held := [notice.key for notice in notices if notice.is_held]:
        tx.discard_held_messages(held)
        return
    about = name_repeat(decision.id, tx.new_id())
    for person in sorted(list_spenders(tx, decision) - tx.newly_told(decision.id, ANNOUNCING_CHANGE)):
        notify(tx, SPENDING_NOTICE, decision, person, about)
