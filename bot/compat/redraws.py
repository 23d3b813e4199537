"""Old calls from when each service chose which messages to redraw. Messages now follow their subject."""

from __future__ import annotations

from bot.services.people.meeting_facts import MeetingFacts
from bot.services.record.facts import DecisionFacts
from storage.facts import CastBallotFact, Conflict, Decision
from storage.transaction import Transaction

ASKING = ("meeting-notice", "declare-asked", "invited-to-all")


def redraw_decision(tx: Transaction, decision: Decision) -> None:
    tx.changed(decision=decision.id)


def retire(tx: Transaction, facts: DecisionFacts) -> None:
    tx.changed(decision=facts.decision.id)


def redraw_receipt(tx: Transaction, ballot: CastBallotFact) -> None:
    tx.redraw(decision=ballot.decision, to=ballot.cast_by)


def redraw_receipts(tx: Transaction, decision: Decision, conflict: Conflict) -> None:
    tx.redraw(decision=decision.id, to=conflict.declared_by)


def redraw_meeting(tx: Transaction, house: MeetingFacts) -> None:
    tx.changed(meeting=house.meeting.id)


def redraw_invited(tx: Transaction, house: MeetingFacts, person: str) -> None:
    tx.changed(meeting=house.meeting.id)
    tx.redraw(to=person)


def retell_invited(tx: Transaction, house: MeetingFacts, item: str) -> None:  # noqa: ARG001 - a released signature
    tx.changed(meeting=house.meeting.id)


def redraw_for(tx: Transaction, of: str, person: str) -> None:
    for decision in tx.unsettled(of):
        tx.redraw(decision=decision.id, to=person)
    for meeting in tx.meetings_at_hand(of):
        tx.changed(meeting=meeting.id)
