"""After a slip is put right, make the held messages and the agenda what they would have been without it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.agenda.deferred_parts import pass_on_deferral
from bot.services.common.messages import notify, refresh_card, send_confidential_copies
from bot.services.common.write_up_messages import queue_receipts, remove_from_batch
from bot.services.common.write_ups import find_held_batch
from bot.services.corrections.ratification_slips import follow_answer_slip
from bot.services.decisions.closing import find_result_recipients
from bot.services.decisions.late_interests import warn_of_later_bars
from bot.services.decisions.matter_interests import apply_interests
from bot.services.decisions.presence_counted import tell_counted
from bot.services.decisions.reopening import redraw_earlier
from bot.services.meetings.joined_matters import separate_item
from bot.services.record.confirmation_requests import request_confirmations
from bot.services.record.deputy_votes import find_member_covered
from bot.services.record.matter_questions import withdraw_questions
from bot.services.record.outcomes import list_motions
from bot.services.record.rules_input import load_facts
from storage.facts import ItemState
from storage.facts.record_corrections import InterestChange, ResultChange
from storage.message_kinds import list_kinds
from storage.message_traits import Sending

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.rules.facts.findings import Outcome
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import Decision, Tabled
    from storage.facts.record_corrections import Change, Preview
    from storage.transaction import Transaction


def follow_slip(tx: Transaction, meeting: MeetingFacts, changes: Sequence[Change], preview: Preview) -> None:
    touched = {effect.decision for effect in preview.effects}
    for change in changes:
        if isinstance(change, ResultChange) and (motion := tx.decision(change.decision)) and motion.is_removed:
            touched.add(motion.id)  # One that was still open had no result to change.
        if isinstance(change, InterestChange) and (item := tx.item(change.item)) is not None:
            apply_interests(tx, item.matter)
    for decision in filter(None, map(tx.decision, sorted(touched))):
        tabled = tx.tabled(decision.id)
        if tabled is None or tabled.meeting != meeting.meeting.id:
            follow_answer_slip(tx, meeting, decision)
            continue
        tx.discard_unclaimed_messages(
            decision.id, kept_kinds=() if decision.is_removed else list_kinds(Sending.HELD_WITHOUT_CARD)
        )
        refresh_card(tx, decision)
        if decision.outcome is None:
            _forget_motion(tx, meeting, decision, tabled)
        else:
            _queue_again(tx, decision, decision.outcome)
    request_confirmations(tx, meeting.meeting.id)


def _forget_motion(tx: Transaction, meeting: MeetingFacts, motion: Decision, tabled: Tabled) -> None:
    """An item with nothing left under it is still to be taken."""
    remove_from_batch(tx, tabled.meeting, motion.id)
    withdraw_questions(tx, meeting.body, motion)
    tx.changed(decision=motion.again_of or "")
    if (item := tx.item(tabled.item)) is None:
        return
    if not any(other.closed_at is None for other in list_motions(tx, item)):
        tx.update_item(item.id, progress="", motion_covers="")
    if not list_motions(tx, item) and not (item.note and item.state is ItemState.DONE):
        tx.update_item(item.id, state=ItemState.ACCEPTED, settled_at=None, first_settled_at=None)
        pass_on_deferral(tx, item)
    separate_item(tx, meeting, item, motion.id)


def _queue_again(tx: Transaction, motion: Decision, outcome: Outcome) -> None:
    facts = load_facts(tx, motion)
    if (batch := find_held_batch(tx, motion)) is not None:
        hands = (vote for vote in tx.recorded_votes(motion.id) if vote.ballot in facts.live_votes)
        queue_receipts(tx, batch, (vote.person for vote in hands if vote.can_be_disputed_by(vote.person)))
        queue_receipts(tx, batch, filter(None, (find_member_covered(tx, motion, vote) for vote in facts.ballots)))
    tell_counted(tx, motion.id)
    send_confidential_copies(tx, motion)
    redraw_earlier(tx, motion)
    for person in sorted(find_result_recipients(tx, facts, outcome)):
        notify(tx, "result-notice", motion, person, motion.id)
    warn_of_later_bars(tx, motion.matter)
