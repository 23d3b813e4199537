"""Tell everyone who was told that spending could start when it must stop, and when it may resume."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.common.crowds import is_crowd
from bot.services.common.decided_alone import get_body
from bot.services.common.looking import get_viewer_roles
from bot.services.common.messages import notify
from bot.services.common.spending import is_spending
from bot.services.common.write_ups import RECEIPT, SPENDING_NOTICE, SUMMARY, find_release_time
from bot.services.people.confidence import can_read_decision
from bot.services.people.in_body import those_presiding
from bot.services.people.seats import signing_under
from bot.services.record.decision_status import State
from bot.services.record.outcomes import list_replacements
from bot.services.record.proposers import list_proposers
from bot.services.record.rules_input import load_facts
from storage.facts.announced import AnnouncedState
from storage.message_keys import make_key, name_repeat
from storage.message_kinds import has_trait, list_kinds
from storage.message_traits import Spending

if TYPE_CHECKING:
    from bot.services.record.decision_status import DecisionStatus
    from storage.facts import Decision
    from storage.transaction import Transaction


def list_spenders(tx: Transaction, decision: Decision) -> set[str]:
    """Return who must hear of a change to a decision that has allowed spending. There is no one if it never has.

    They are the people who act on it now, and everyone who was given its result, even if they have since left.
    """
    announced = tx.get(AnnouncedState, decision.id)
    if announced is None or announced.allows_spending is None:
        return set()
    people = _list_responsible(tx, decision)
    if is_spending(tx, decision):
        people.update(tx.people(_list_result_recipients(tx, decision)))  # This leaves out channels.
        people.update(_list_told_in_room(tx, decision))
    return people


def _list_responsible(tx: Transaction, decision: Decision) -> set[str]:
    """Return the signatories, whoever signed, the Chair, and the proposers of spending who may still read it."""
    terms, signature = tx.terms_on(decision), tx.signature(decision.id)
    people = set(signing_under(tx, decision.body, terms))
    if signature is not None and signature.signed:
        people.add(signature.person)
    return people.union(those_presiding(tx, get_body(tx, decision)), list_spending_proposers(tx, decision))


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
    messages = [
        message for message in tx.lock_messages(decision=decision.id) if has_trait(message.kind, Spending.GIVES_RESULT)
    ]
    if (tabled := tx.tabled(decision.id)) is not None:
        lists = (message for message in tx.lock_messages(meeting=tabled.meeting) if message.kind in (RECEIPT, SUMMARY))
        messages += [message for message in lists if decision.id in str(message.data.get("entries", "")).split()]
    return {message.to for message in messages if not message.is_held}


def _list_told_in_room(tx: Transaction, decision: Decision) -> set[str]:
    """Return who was present for a motion, or had a vote cast for them. A very large body relies on the channel.

    Not everyone present may know of a confidential motion, and those who may have their own copy of its result.
    """
    if decision.confidential is not None or (tabled := tx.tabled(decision.id)) is None:
        return set()
    seats = {ballot.seat for ballot in load_facts(tx, decision).ballots}
    people = {elector.person for elector in tx.electorate(decision.id) if elector.person and elector.seat in seats}
    people.update(tx.present_seats(tabled.meeting, until=decision.closed_at).values())
    return set() if is_crowd(people) else people


def _list_untold(tx: Transaction, decision: Decision) -> set[str]:
    """Return the people, and the channel, that need a notice because no other new message gives them the change.

    The channel is never told that a confidential decision allows spending.
    """
    readers = list_spenders(tx, decision)
    if is_spending(tx, decision) and decision.confidential is None:
        readers |= {get_body(tx, decision).channel} - tx.newly_told(decision.id, list_kinds(Spending.TELLS_CHANNEL))
    return readers - tx.newly_told(decision.id, list_kinds(Spending.ANNOUNCES_CHANGE))


def tell_to_stop(tx: Transaction, decision: Decision, status: DecisionStatus) -> None:
    """Send the notice to stop. If a motion replaces the decision, it goes out when that motion is announced."""
    readers = _list_untold(tx, decision) - {decision.withdrawn_by or ""}
    successor = next((later for later in list_replacements(tx, decision) if later.ref == status.successor), None)
    not_before = None
    if successor is not None and status.state is State.RESCINDED:  # Its result says so to everyone else.
        readers -= tx.newly_told(successor.id, {"result", "result-notice"}) - _list_responsible(tx, decision)
    elif successor is not None:  # Until then, its recorder can remove it as a slip.
        not_before = find_release_time(tx, successor)
    about = name_repeat(decision.id, tx.new_id())
    for reader in sorted(readers):
        key = make_key(SPENDING_NOTICE, about, reader)
        tx.post(SPENDING_NOTICE, body=decision.body, to=reader, key=key, decision=decision.id, not_before=not_before)


def tell_to_resume(tx: Transaction, decision: Decision) -> None:
    """Say that spending may resume, except to those whose notice to stop is still held and is dropped instead."""
    notices = (message for message in tx.lock_messages(decision=decision.id) if message.kind == SPENDING_NOTICE)
    if held := {notice.key: notice.to for notice in notices if notice.is_held}:
        tx.discard_held_messages(held)
    about = name_repeat(decision.id, tx.new_id())
    for reader in sorted(_list_untold(tx, decision).difference(held.values())):
        notify(tx, SPENDING_NOTICE, decision, reader, about)
