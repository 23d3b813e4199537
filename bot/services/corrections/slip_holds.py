"""After a slip, make a motion wait for the second person that a right entry would have needed, and for no other."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.services.people.at_meeting import load_meeting
from bot.services.people.presiding import presides_there
from bot.services.record.confirmers import needs_witness
from bot.services.record.entries import HOLD_LIFTED, hold_if_unchecked
from bot.services.record.meeting_entries import list_entries
from bot.services.record.proxy_doubts import list_awaited_on_motion
from bot.services.record.rules_input import load_facts
from bot.services.record.second_person import find_motion_doubt, list_recorders
from storage.facts import DecisionState, StepKind
from storage.facts.meeting_entries import EntryKind

if TYPE_CHECKING:
    from bot.services.people.meeting_facts import MeetingFacts
    from bot.services.record.facts import DecisionFacts
    from storage.facts import Decision
    from storage.facts.record_corrections import Preview
    from storage.transaction import Transaction

_STEPS_OF_ENTERING = frozenset({StepKind.VOTE, StepKind.AGREED, StepKind.TO_CONFIRM})


def hold_as_if_new(tx: Transaction, before: DecisionFacts, after: DecisionFacts) -> DecisionFacts:
    """Add, change or lift a motion's hold, and return its facts. `is_slip` decides whether the change is kept."""
    motion = after.decision
    meeting = load_meeting(tx, after.room.meeting) if after.room else None
    if meeting is None or motion.closed_at is None:
        return after
    if any(step.kind is StepKind.TO_CONFIRM for step in after.steps):
        if not (_can_lift(tx, meeting, before) and _has_wrong_hold(tx, meeting, after)):
            return after
        tx.delete_hold(motion.id)
        tx.log(motion.body, HOLD_LIFTED, {"correction": motion.correction}, decision=motion.id)
    hold_if_unchecked(tx, _with_chair_of(tx, meeting, motion), motion, motion.closed_at)
    return load_facts(tx, motion)


def is_own_motion(tx: Transaction, facts: DecisionFacts) -> bool:
    return {facts.decision.opened_by, *list_recorders(tx, facts)} == {tx.act.person}


def _can_lift(tx: Transaction, meeting: MeetingFacts, facts: DecisionFacts) -> bool:
    """A hold also puts any backdated appointment up for confirmation, and that can't be taken back."""
    if any(entry.kind is EntryKind.APPOINTMENT for entry in list_entries(tx, meeting.meeting)):
        return False
    return is_own_motion(tx, facts) and all(step.kind in _STEPS_OF_ENTERING for step in facts.steps)


def _with_chair_of(tx: Transaction, meeting: MeetingFacts, motion: Decision) -> MeetingFacts:
    """Return the meeting with the chair that a motion had. Taking the chair later must not avoid their word."""
    seat, _ = presides_there(tx, motion) or ("", "")
    there = tx.present_seats(meeting.meeting.id, until=motion.closed_at)
    return replace(meeting, there=there, item_chairs={meeting.sitting.item: seat})


def leaves_wrong_hold(tx: Transaction, meeting: MeetingFacts, preview: Preview) -> bool:
    """Return whether applied changes leave a motion waiting for a different confirmation from the one it needs."""
    decisions = filter(None, (tx.decision(effect.decision) for effect in preview.effects))
    motions = (row for row in decisions if row.state is DecisionState.CLOSED and tx.tabled(row.id))
    return any(_has_wrong_hold(tx, meeting, load_facts(tx, motion)) for motion in motions)


def _has_wrong_hold(tx: Transaction, meeting: MeetingFacts, facts: DecisionFacts) -> bool:
    """A motion is held either for a witness or for an absent member's word."""
    kinds = {step.kind for step in facts.steps}
    if StepKind.ENTRY_REFUSED in kinds:
        return StepKind.ENTRY_CONFIRMED in kinds
    if StepKind.TO_CONFIRM not in kinds:
        return False
    is_in_doubt = find_motion_doubt(tx, _with_chair_of(tx, meeting, facts.decision), facts.as_confirmed) is not None
    if needs_witness(facts):
        return not is_in_doubt
    return is_in_doubt or not list_awaited_on_motion(tx, facts.as_confirmed)
