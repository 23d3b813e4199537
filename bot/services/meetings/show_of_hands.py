"""Record a show of hands and, if the recorder can, close the vote in the same transaction."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.services.decisions.closing import Closed
from bot.services.meetings.closing_checks import check_may_close, just_taken_back, money_taken_back
from bot.services.meetings.ending_votes import CloseVote, close_vote
from bot.services.meetings.hands_as_consensus import resolve_consensus
from bot.services.people.at_meeting import load_meeting
from bot.services.record.owing_votes import list_outstanding_votes
from bot.services.record.rules_input import load_facts
from bot.services.record.unnamed_counts import store_count
from bot.services.votes.counts import CheckedCount, RecordCount, check_entered_count
from bot.services.votes.show_of_hands import (
    CheckedHands,
    ConsensusReply,
    HandsRecorded,
    RecordHands,
    check_hands,
    store_hands,
)

if TYPE_CHECKING:
    from bot.rules.facts.findings import Refusal
    from bot.services.common.fields import FieldErrors
    from storage.transaction import Transaction


def record_show_of_hands(tx: Transaction, command: RecordHands) -> HandsRecorded | Refusal | FieldErrors:
    """Record every vote on the list, or none. Field errors are keyed by block ID.

    After a refusal, show the list again from `find_show_of_hands`, because it may have changed. The vote stays open if
    the recorder can't close it, or if the meeting must first be asked about a vote that was not listed or a cost.
    """
    if command.consensus in (ConsensusReply.UNANSWERED, ConsensusReply.YES):
        hands = check_hands(tx, command)
        result = resolve_consensus(tx, hands, command.consensus) if isinstance(hands, CheckedHands) else hands
        if result is not None:
            return result
    recorded = store_hands(tx, command)
    return _close_if_able(tx, recorded, command) if isinstance(recorded, HandsRecorded) else recorded


def record_count(tx: Transaction, command: RecordCount) -> HandsRecorded | Refusal | FieldErrors:
    """Record a show of hands as three numbers, with no vote in anyone's name. It closes as a named one does."""
    checked = check_entered_count(tx, command)
    if not isinstance(checked, CheckedCount):
        return checked
    if checked.unanimous is not None and command.consensus in (ConsensusReply.UNANSWERED, ConsensusReply.YES):
        result = resolve_consensus(tx, checked.unanimous, command.consensus)
        if result is not None:
            return result
    decision = checked.decision
    store_count(tx, decision, checked.count)
    recorded = HandsRecorded(decision=decision.id, ref=decision.ref, votes=checked.count.total, not_voting=())
    return _close_if_able(tx, recorded, command)


def _close_if_able(tx: Transaction, recorded: HandsRecorded, command: RecordHands | RecordCount) -> HandsRecorded:
    if not _can_close(tx, recorded, for_chair=command.closes_for_chair):
        return recorded
    closed = close_vote(tx, CloseVote(act=command.act, decision=recorded.decision, asked=True))
    return replace(recorded, result=closed.result.value) if isinstance(closed, Closed) else recorded


def _can_close(tx: Transaction, recorded: HandsRecorded, *, for_chair: bool) -> bool:
    tabled, decision = tx.tabled(recorded.decision), tx.decision(recorded.decision)
    meeting = load_meeting(tx, tabled.meeting) if tabled else None
    if meeting is None or decision is None or not (for_chair or meeting.presider == tx.act.person):
        return False
    if (
        check_may_close(tx, meeting, decision, tx.act.person)
        or just_taken_back(tx, decision)
        or money_taken_back(tx, decision)
    ):
        return False
    terms, facts = tx.terms_on(decision), load_facts(tx, decision)
    unasked = set(list_outstanding_votes(terms, facts)).difference(recorded.not_voting)
    if terms.ballots.unit == "organisation":  # An organisation was asked as a whole, or had already voted.
        asked = {terms.seat(seat).organisation for seat in (*recorded.not_voting, *facts.answered)}
        leads = set(terms.leads.values())
        unasked = {seat for seat in unasked if seat in leads or terms.seat(seat).organisation not in asked}
    return not unasked
