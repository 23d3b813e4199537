"""Tell people when spending must stop, may resume or has a replacement, and ask how much was already committed."""

from dataclasses import dataclass

from bot.rules.facts.findings import Finding, Refusal, Result
from bot.rules.facts.record import Channel
from bot.services.checks.fields import FieldErrors, get_currency, parse_amount, reject_field
from bot.services.checks.permissions import check_role, not_met
from bot.services.decisions.budgets import sum_written
from bot.services.ledger.spending import find_account, is_committed_amount_due
from bot.services.participants.acting_chair import list_acting_chairs
from bot.services.participants.body_roles import get_officer_roles, those_presiding
from bot.services.participants.confidentiality import can_read_decision
from bot.services.participants.contacts import is_crowd
from bot.services.participants.seats import signing_under
from bot.services.participants.viewers import get_viewer_roles
from bot.services.results.disputes import is_in_force
from bot.services.results.facts import get_body, is_spending
from bot.services.results.how_reached import list_proposers
from bot.services.results.outcomes import ended, get_closing_order, list_versions, would_end
from bot.services.results.rules_input import load_facts
from bot.services.results.write_ups import RECEIPT, SPENDING_NOTICE, SUMMARY
from bot.services.shared_writes.messages import notify
from bot.services.shared_writes.refusals import refuse, refuse_unknown
from storage.facts import Act, Decision
from storage.facts.announced import AnnouncedState
from storage.message_keys import name_repeat
from storage.message_kinds import has_trait, list_kinds
from storage.message_traits import Spending
from storage.queries.inbox import service_result
from storage.transaction import Transaction

REQUEST = "committed-request"
OVERTAKEN = "is_overtaken"
"""Marks a notice whose reader has a newer one."""
REPLACEMENT_NOTICE = "spending-starts"
"""A transaction's messages are sent in the order of their keys, so this follows the notice to stop."""

_REJECTED = frozenset({Result.LOST, Result.REFERRED, Result.DISPUTED})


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
    body = get_body(tx, decision)
    people.update(those_presiding(tx, body), list_acting_chairs(tx, body, decision))  # She is told even while away.
    return people.union(list_spending_proposers(tx, decision))


def list_spending_proposers(tx: Transaction, decision: Decision) -> list[str]:
    """Return those who proposed the spending, still belong to the committee and may read the decision."""
    if not (decision.names_spending or tx.terms_on(decision).classes[decision.judged_as].financial):
        return []
    return [person for person in list_proposers(tx, decision) if _can_read(tx, decision, person)]


def _can_read(tx: Transaction, decision: Decision, person: str) -> bool:
    return bool(get_viewer_roles(tx, decision.body, person)) and can_read_decision(tx, decision, person)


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


def _list_newly_told(tx: Transaction, decision: Decision) -> set[str]:
    """Return those who get the change in this transaction, in a message that they can't turn off."""
    return {reader for kind in list_kinds(Spending.ANNOUNCES_CHANGE) for reader in tx.newly_told(decision.id, kind)}


def announce_permission(tx: Transaction, decision: Decision) -> None:
    """Say that spending must stop or may resume. That is sent at once, even if a meeting holds its other messages.

    The channel is never told that a confidential decision allows spending.
    """
    readers = list_spenders(tx, decision)
    if is_spending(tx, decision) and decision.confidential is None:
        readers.add(get_body(tx, decision).channel)
    for kind in (SPENDING_NOTICE, REPLACEMENT_NOTICE):  # Each would otherwise be edited into a copy of the new one.
        for notice in tx.status_messages(decision.id, kind):
            if notice.to in readers and not notice.data.get(OVERTAKEN):
                tx.replace_message_data(notice.key, {**notice.data, OVERTAKEN: True})
    about = name_repeat(decision.id, tx.new_id())
    for reader in sorted(readers - _list_newly_told(tx, decision)):
        notify(tx, SPENDING_NOTICE, decision, reader, about)


def announce_replacement(tx: Transaction, decision: Decision) -> None:
    """Tell those who were told to stop an earlier version, and who may read this one, that its spending can start."""
    stopped: set[str] = set()
    for version in list_versions(tx, decision):
        if get_closing_order(version) < get_closing_order(decision) and would_end(tx, decision, version):
            stopped |= _list_told_to_stop(tx, version)
    readers = {person for person in tx.people(stopped) if _can_read(tx, decision, person)}
    if decision.confidential is None:
        readers |= stopped & {get_body(tx, decision).channel}
    for reader in sorted(readers - _list_newly_told(tx, decision)):
        notify(tx, REPLACEMENT_NOTICE, decision, reader, decision.id)


def _list_told_to_stop(tx: Transaction, earlier: Decision) -> set[str]:
    """Return who was told of a change to a decision that has ended. A chair's action announces its own withdrawal."""
    change = Spending.ANNOUNCES_CHANGE if earlier.withdrawn_at else Spending.CHANGES_RESULT
    told = {message.to for message in tx.lock_messages(decision=earlier.id) if has_trait(message.kind, change)}
    return told | _list_newly_told(tx, earlier)


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordCommitted:
    """Command to record how much of a decision's cost was committed. `amount` is as typed."""

    act: Act
    decision: str
    amount: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class CommittedRecorded:
    decision: str
    pence: int


def ask_committed(tx: Transaction, decision: Decision) -> None:
    """Ask the Chair how much was spent under a proposal, if the ledger needs that."""
    current = tx.decision(decision.id) or decision
    for version in list_versions(tx, current):
        if is_committed_amount_due(tx, version):
            tx.unsettle(version.id)
            for person in list_asked(tx, version):
                notify(tx, REQUEST, version, person, version.id)


def list_asked(tx: Transaction, decision: Decision) -> tuple[str, ...]:
    """Return the first who acts for the Chair and may record it. A deputy has no power over budgets."""
    body = get_body(tx, decision)
    terms = tx.terms(body.terms)
    return list_acting_chairs(tx, body, decision, may=lambda who: bool(get_officer_roles(tx, body.id, terms, who)))


def record_committed(tx: Transaction, command: RecordCommitted) -> CommittedRecorded | Refusal | FieldErrors:
    """Record the amount, which returns the rest to the budget. A later answer corrects an earlier one."""
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None:
        return refuse_unknown("no-such-decision")
    terms = tx.terms(get_body(tx, decision).terms)
    finding = check_role("budget", get_officer_roles(tx, decision.body, terms, command.act.person), terms)
    account = find_account(tx, decision)
    if finding is None and (account is None or account.last_ended is None):
        finding = not_met(terms, "spending-not-refused", "ratification")
    if finding is not None:
        return refuse(tx, "budget", finding, decision)
    currency = get_currency(tx, decision.body)
    pence, cost = parse_amount(command.amount, currency), account.most if account else 0
    if isinstance(pence, Finding):
        return FieldErrors(errors={"amount": pence})
    if cost and pence > cost:
        return reject_field("amount", "committed-above-cost", named=sum_written(cost, currency))
    tx.update_decision(decision.id, committed_pence=pence, committed_at=tx.now())
    tx.log(decision.body, "slack:money:committed", {"amount_pence": pence}, decision=decision.id)
    return CommittedRecorded(decision=decision.id, pence=pence)


def report_lost_vote(tx: Transaction, vote: Decision) -> None:
    """If the vote was not carried, say so once to the signatories of each such chair's action, and to its author."""
    outcome = ended(tx, vote)
    if outcome is None or vote.closed_at is None or outcome.result not in _REJECTED:
        return
    for action in list_versions(tx, vote):
        if action.opened_at < vote.closed_at and _was_taken_during_vote(tx, action) and is_in_force(tx, action):
            signature = tx.signature(action.id)
            people = {action.opened_by, *signing_under(tx, action.body, tx.terms_on(action))}
            for person in sorted(people | ({signature.person} if signature else set())):
                notify(tx, "action-vote-lost", action, person, action.id, data={"vote": vote.ref})


def _was_taken_during_vote(tx: Transaction, action: Decision) -> bool:
    vote = tx.decision(action.again_of) if action.again_of and action.channel is Channel.URGENT else None
    if vote is not None and vote.corrected_as == action.ref:  # A correction replaces the mistaken action.
        return _was_taken_during_vote(tx, vote)
    return vote is not None and (vote.processed_at is None or vote.processed_at > action.opened_at)
