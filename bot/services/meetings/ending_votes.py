"""Whoever presides closes the vote at a meeting, and what follows for its agenda item is noted."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.decision.outcome import is_referred_to_parent
from bot.rules.facts.findings import Refusal
from bot.services.agenda.items import AFTER_A_VOTE
from bot.services.common.permissions import check_timing
from bot.services.common.refusals import refuse_unknown
from bot.services.decisions.closing import Closed, close_and_announce
from bot.services.decisions.presence_counted import tell_counted
from bot.services.meetings.closing_checks import not_heard, tell_earlier_voters
from bot.services.meetings.hand_over import check_chair_is_free
from bot.services.people.at_meeting import (
    JUST_AFTER,
    load_meeting,
    refresh_panel,
    refuse_at,
    unfit_at,
)
from bot.services.people.meeting_facts import MeetingFacts
from bot.services.record.roll import take_roll
from storage.facts import Act, ItemState

if TYPE_CHECKING:
    from datetime import datetime

    from storage.facts import AgendaItem, Decision
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class CloseVote:
    """`asked`: those who are there and have not voted were asked to, and did not.

    `money`: the word that it commits none after all; those there were asked, and nobody else says that it does.
    """

    act: Act
    decision: str
    asked: bool = False
    money: str = ""


def close_vote(tx: Transaction, command: CloseVote) -> Closed | Refusal:
    """Close the vote at a meeting, by whoever presides: what the terms make of it is announced and never changes."""
    tabled = tx.tabled(command.decision)
    house = load_meeting(tx, tabled.meeting) if tabled else None
    decision = tx.lock_decision(command.decision, exclusive=True)
    item = tx.item(tabled.item) if tabled else None
    if house is None or decision is None or item is None:
        return refuse_unknown("no-such-decision")
    now = tx.now()
    finding = unfit_at(tx, "vote-closing", house, command.act.person) or check_timing("ballot", decision, now)
    finding = finding or check_chair_is_free(take_roll(tx, house, item))
    finding = finding or not_heard(tx, house, decision, asked=command.asked, money=command.money)
    if finding is not None:
        return refuse_at(tx, "vote-closing", finding, house)
    return close_now(tx, house, decision, item, now)


def close_now(tx: Transaction, house: MeetingFacts, decision: Decision, item: AgendaItem, now: datetime) -> Closed:
    """Decide as of now, after the last ballot and the last word on who is there; what follows for the item is noted."""
    cast = [ballot.cast_at + JUST_AFTER for ballot in tx.ballots(decision.id)]
    closed = close_and_announce(tx, decision, now, early=max([now, *cast, *tx.last_noted(house.meeting.id)]))
    tell_earlier_voters(tx, house, decision)
    state = AFTER_A_VOTE.get(closed.result)
    if (ended := tx.decision(decision.id)) and ended.outcome and is_referred_to_parent(ended.outcome):
        state = ItemState.DONE  # it is for the body above, and not for the next meeting
    if state is not None:
        tx.update_item(item.id, state=state, settled_at=now)
    data = {"meeting": house.meeting.id, "item": item.id, "result": closed.result.value}
    tx.log(house.body.id, "slack:vote:closed", data, decision=decision.id)
    refresh_panel(tx, house)
    tx.redraw(key=f"close-request:{decision.id}:{house.presider}")
    tell_counted(tx, decision.id)
    return closed
