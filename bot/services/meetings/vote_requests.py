"""Ask the people at a meeting to vote in Slack. They may not be in the channel, and its card notifies no one."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.alternates.at_meetings import ask_for_vote
from bot.services.common.crowds import is_crowd
from bot.services.common.messages import notify, post_card
from bot.services.common.outside_copies import list_outside
from bot.services.people.at_meeting import members
from bot.services.record.owing_votes import owing
from bot.services.record.rules_input import load_facts
from storage.facts import OfferState

if TYPE_CHECKING:
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import Decision
    from storage.transaction import Transaction


def open_in_slack(tx: Transaction, meeting: MeetingFacts, motion: Decision) -> None:
    """Post a motion's card, and ask each member and deputy who is present to vote."""
    post_card(tx, motion)
    ask_members_present(tx, meeting, motion)
    for nomination in tx.nominations(decision=motion.id):
        if nomination.state is OfferState.ACCEPTED and meeting.there.get(nomination.seat) == nomination.person:
            ask_for_vote(tx, meeting, motion, nomination.seat, nomination.person)


def ask_members_present(tx: Transaction, meeting: MeetingFacts, motion: Decision) -> None:
    """Ask each member who owes a vote and has not been asked. A very large committee uses the channel."""
    if motion.confidential is not None:
        return  # Each member's own copy of the motion asks them.
    reached = set(members(meeting))
    if is_crowd(reached):
        reached.intersection_update(list_outside(tx, motion.body))
    if not reached:
        return
    for seat, person in owing(tx.terms_on(motion), load_facts(tx, motion)):
        if person in reached and meeting.holders.get(seat) == person:
            notify(tx, "reminder", motion, person, f"{motion.id}:{seat}", data={"seat": seat})
