"""The discussion period. Members are asked to read a proposal when it opens, and to vote when the period ends."""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import UTC
from typing import TYPE_CHECKING

from bot.rules.conduct.periods import voting_begins
from bot.services.common.crowds import is_crowd
from bot.services.common.messages import list_members, send_confidential_copies
from bot.services.decisions.vote_reminders import OPENED, Asked, ask_to_vote, queue_vote_reminder, queue_vote_reminders
from bot.services.people.clocks import when_awake
from bot.services.record.rules_input import load_facts
from bot.services.record.urgency import is_urgent
from bot.terms.bank_holidays import bank_holidays
from storage.facts import Act, DecisionState

if TYPE_CHECKING:
    from datetime import datetime

    from storage.facts import Decision
    from storage.transaction import Transaction

DISCUSSION = "discussion"
"""The reminder slot for the request to read a proposal."""


@dataclass(frozen=True, slots=True, kw_only=True)
class BeginVoting:
    act: Act
    decision: str


def with_discussion(tx: Transaction, decision: Decision) -> Decision:
    """Return a new decision with `votes_from` set, if the terms require a discussion period before voting.

    A repeat attempt has none, because it was discussed before the first.
    """
    terms, now = tx.terms_on(decision), decision.opened_at
    kind = terms.decision_class(decision.decision_class)
    begins = voting_begins(terms, kind, decision.channel, now, bank_holidays(terms.holidays, now.year))
    return decision if begins == now or decision.attempt > 1 else replace(decision, votes_from=begins.astimezone(UTC))


def ask_members(tx: Transaction, decision: Decision) -> None:
    """Ask members to vote on a new decision, or to read it if it starts with a discussion period.

    No request to read is sent in a very large body, or for a confidential decision, which members get in full.
    """
    if decision.votes_from is None:
        ask_to_vote(tx, decision)
        return
    members = list_members(tx, decision.body)
    if is_crowd(members) or decision.confidential is not None:
        return
    terms = tx.terms_on(decision)
    latest = tx.now() if is_urgent(terms, decision) else decision.votes_from
    for person in (member for member in members if member != decision.opened_by):
        awake = when_awake(tx, person, terms, tx.now(), latest)
        queue_vote_reminder(tx, decision, Asked("reminder", person, person, {}), DISCUSSION, awake)


def voting_due(decision: Decision, now: datetime) -> bool:
    """Return whether an open decision's discussion period has ended but members have not been asked to vote."""
    waits = decision.state is DecisionState.OPEN and decision.votes_from is not None and decision.asked_at is None
    return waits and not decision.discussed_at(now)


def begin_voting(tx: Transaction, command: BeginVoting) -> bool:
    """End the discussion period: add the card's buttons and ask members to vote. Return False if it is not due."""
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None or not voting_due(decision, tx.now()):
        return False
    tx.update_decision(decision.id, asked_at=tx.now())
    tx.log(decision.body, "clock:discussion:ended", {"ref": decision.ref}, decision=decision.id)

    send_confidential_copies(tx, decision)
    queue_vote_reminders(tx, load_facts(tx, decision), tx.terms_on(decision), OPENED)
    return True
