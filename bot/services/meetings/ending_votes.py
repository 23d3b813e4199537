"""Close a vote at a meeting, and update its agenda item with the result."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.decision.outcome import is_referred_to_parent
from bot.rules.facts.findings import Refusal
from bot.services.agenda.deferred_parts import pass_on_deferral
from bot.services.agenda.items import AFTER_A_VOTE, find_imposed_state
from bot.services.common.permissions import check_timing
from bot.services.common.refusals import refuse_unknown
from bot.services.decisions.closing import Closed, close_and_announce
from bot.services.decisions.meeting_denials import apply_earlier_denials
from bot.services.decisions.presence_counted import tell_counted
from bot.services.meetings.closing_checks import check_may_close, not_heard, tell_earlier_voters
from bot.services.meetings.hand_over import check_chair_is_free
from bot.services.people.at_meeting import JUST_AFTER, load_meeting
from bot.services.people.meeting_facts import MeetingFacts
from bot.services.people.meeting_refusals import refuse_at
from bot.services.record.entries import hold_if_unchecked
from bot.services.record.roll import take_roll
from bot.services.votes.counts import check_count_stands
from storage.facts import Act, ItemState

if TYPE_CHECKING:
    from datetime import datetime

    from storage.facts import AgendaItem, Decision
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class CloseVote:
    """Command to close a vote. `asked` means that those present who have not voted were asked to.

    `money` is the ID of a spending flag's withdrawal, if those present were asked and no one raised the flag again.
    """

    act: Act
    decision: str
    asked: bool = False
    money: str = ""


def close_vote(tx: Transaction, command: CloseVote) -> Closed | Refusal:
    """Close a vote at a meeting and announce its result."""
    tabled = tx.tabled(command.decision)
    meeting = load_meeting(tx, tabled.meeting) if tabled else None
    decision = tx.lock_decision(command.decision, exclusive=True)
    item = tx.item(tabled.item) if tabled else None
    if meeting is None or decision is None or item is None:
        return refuse_unknown("no-such-decision")
    now = tx.now()
    finding = check_may_close(tx, meeting, decision, command.act.person) or check_timing("ballot", decision, now)
    finding = finding or check_chair_is_free(take_roll(tx, meeting, item))
    finding = finding or check_count_stands(tx, decision)
    finding = finding or not_heard(tx, meeting, decision, asked=command.asked, money=command.money)
    if finding is not None:
        return refuse_at(tx, "vote-closing", finding, meeting)
    return close_now(tx, meeting, decision, item, now)


def close_now(tx: Transaction, house: MeetingFacts, decision: Decision, item: AgendaItem, now: datetime) -> Closed:
    """Close the vote and update its agenda item. It closes after the last ballot and the last attendance change."""
    cast = [ballot.cast_at + JUST_AFTER for ballot in tx.ballots(decision.id)]
    closes_at = max([now, *cast, *tx.last_noted(house.meeting.id)])
    hold_if_unchecked(tx, house, decision, closes_at)
    closed = close_and_announce(tx, decision, now, early=closes_at)
    tell_earlier_voters(tx, house, decision)
    if item.motion_covers:
        tx.update_item(item.id, motion_covers="")
    state = AFTER_A_VOTE.get(closed.result)
    if (ended := tx.decision(decision.id)) and ended.outcome and is_referred_to_parent(ended.outcome):
        state = ItemState.DONE  # it goes to the parent committee, not to the next meeting
    if state is not None:
        tx.update_item(item.id, state=find_imposed_state(tx, item) or state, settled_at=now)
        pass_on_deferral(tx, item)
    data = {"meeting": house.meeting.id, "item": item.id, "result": closed.result.value}
    tx.log(house.body.id, "slack:vote:closed", data, decision=decision.id)
    apply_earlier_denials(tx, decision.id, house.meeting.id)
    tell_counted(tx, decision.id)
    return closed
