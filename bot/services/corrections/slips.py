"""Decide whether a change is a slip: the recorder's own entry, which no one else has been sent or has acted on.

A slip needs no reason and no second person, and only the audit log shows it.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.common.write_ups import RECEIPT, SPENDING_NOTICE, SUMMARY
from bot.services.corrections.business import list_own_votes
from bot.services.corrections.own_entries import is_own_entry
from bot.services.corrections.ratification_slips import is_consensus_barred, is_own_answer, list_lodged_on_answer
from bot.services.corrections.slip_holds import is_own_motion
from bot.services.corrections.slip_limits import has_lasting_join, may_change_matter
from bot.services.decisions import committed
from bot.services.matters.shared_interests import has_stake
from bot.services.people.confidence import can_read_decision
from bot.services.people.proxy_instructions import map_instructions
from bot.services.record.outcomes import list_versions
from bot.services.record.restored import was_restored_since
from bot.services.record.rules_input import load_facts
from storage.facts import DecisionState, SittingState, StepKind
from storage.facts.record_corrections import (
    AttendanceChange,
    HowDecided,
    InterestChange,
    RecordedChange,
    ResultChange,
    SupportChange,
    VotesChange,
    WordingChange,
)

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import Decision
    from storage.facts.record_corrections import Change, Preview
    from storage.transaction import Transaction

_ABOUT_ONE_DECISION = (ResultChange, WordingChange, SupportChange, RecordedChange)


def is_slip(tx: Transaction, meeting: MeetingFacts, changes: Sequence[Change], preview: Preview) -> bool:
    """Return whether the actor's changes, with these effects, are a slip. The answer holds until the commit."""
    if meeting.sitting.state is not SittingState.SITTING or meeting.sitting.reopened_at is not None:
        return False
    if preview.set_aside or preview.later or preview.unchaired:
        return False
    if not all(_is_own_change(tx, meeting, change) for change in changes):
        return False
    altered = {change.decision for change in changes if isinstance(change, _ABOUT_ONE_DECISION)}
    altered |= {effect.decision for effect in preview.effects if effect.changes_result or effect.revoted}
    for ident in sorted(altered.union(effect.decision for effect in preview.effects)):
        decision = tx.decision(ident)
        if decision is None or not _is_open_to_slip(tx, meeting, decision, is_altered=ident in altered):
            return False
    return True


def is_batch_unsent(tx: Transaction, meeting: str, entry: str) -> bool:
    """Return whether an entry is in a batch whose summary and receipts are all still held."""
    batched = (message for message in tx.lock_messages(meeting=meeting) if message.kind in (SUMMARY, RECEIPT))
    listing = [message for message in batched if entry in str(message.data.get("entries", "")).split()]
    return bool(listing) and all(message.is_held for message in listing)


def _is_own_change(tx: Transaction, meeting: MeetingFacts, change: Change) -> bool:
    """Return whether a change can be a slip in itself. The decisions that it touches are judged separately."""
    if isinstance(change, AttendanceChange | InterestChange):
        return is_own_entry(tx, meeting, change)
    if isinstance(change, ResultChange) and _has_shown_lodged_vote(tx, meeting, change.decision):
        return False
    if isinstance(change, ResultChange) and change.how is HowDecided.NOT_PUT:
        return not _is_needed_on_record(tx, meeting, change.decision)
    if isinstance(change, ResultChange) and change.how is HowDecided.AGREED:
        return not is_consensus_barred(tx, meeting, change.decision)
    if isinstance(change, WordingChange):
        return not may_change_matter(tx, change)
    return isinstance(change, (*_ABOUT_ONE_DECISION, VotesChange))


def _has_shown_lodged_vote(tx: Transaction, meeting: MeetingFacts, ident: str) -> bool:
    """Return whether a result's figures told the actor how an absent member voted. It can't then change unseen."""
    decision = tx.decision(ident)
    if decision is None or decision.state is not DecisionState.CLOSED:
        return False
    tabled = tx.tabled(ident)
    if tabled is not None and tabled.meeting == meeting.meeting.id:
        facts = load_facts(tx, decision)
        seats = {proxy.grantor for proxy in facts.proxies_in_force if proxy.is_binding and proxy.instruction}
        seats -= facts.room.there.keys() - facts.room.sent if facts.room else set()
    else:
        seats = list_lodged_on_answer(tx, meeting, ident)
    return bool(seats - _list_lodged_by_actor(tx, meeting))


def _list_lodged_by_actor(tx: Transaction, meeting: MeetingFacts) -> set[str]:
    """Return the seats whose proxy votes the actor already knows, having entered them all."""
    seats = set()
    for instructions in map_instructions(tx, meeting.meeting.id).values():
        authors = {row.recorded_by for row in instructions.current.values()}
        if authors == {tx.act.person} and not instructions.mandate.instruction:
            seats.add(instructions.mandate.seat)
    return seats


def _is_needed_on_record(tx: Transaction, meeting: MeetingFacts, ident: str) -> bool:
    """A motion stays if it has its own interest or a lasting link, or alone keeps its item's notes confidential."""
    motion = tx.decision(ident)
    tabled = tx.tabled(ident)
    item = tx.item(tabled.item) if tabled else None
    if motion is None or item is None or item.meeting != meeting.meeting.id:
        return False
    if item.note and item.confidential is None and motion.confidential is not None:
        return True
    return has_lasting_join(tx, item, motion) or any(conflict.interest is None for conflict in tx.conflicts(ident))


def _is_open_to_slip(tx: Transaction, meeting: MeetingFacts, decision: Decision, *, is_altered: bool) -> bool:
    """`is_altered` is False if only the figures change, as a consequence of another entry."""
    if decision.hold is not None or has_stake(tx, decision, tx.act.person):
        return False
    if not can_read_decision(tx, decision, tx.act.person):
        return False
    tabled = tx.tabled(decision.id)
    if tabled is None or tabled.meeting != meeting.meeting.id:
        return is_own_answer(tx, meeting, decision) and is_batch_unsent(tx, meeting.meeting.id, decision.id)
    if is_altered and (not is_own_motion(tx, load_facts(tx, decision)) or _is_relied_on(tx, decision)):
        return False
    return not _has_response(tx, decision) and _is_motion_unsent(tx, tabled.meeting, decision)


def _is_relied_on(tx: Transaction, motion: Decision) -> bool:
    """Return whether another decision or an appointment follows from a motion."""
    sources = {post.decision for post in tx.appointments(motion.body)}
    sources |= {request.decision for request in tx.handovers(motion.body)}
    return motion.id in sources or bool(tx.opened_again(motion.id))


def _has_response(tx: Transaction, motion: Decision) -> bool:
    """Return whether a motion was voted on personally, signed or corrected, or anyone else confirmed or disputed it."""
    facts = load_facts(tx, motion)
    if motion.is_corrected or facts.signature or list_own_votes(tx, facts) or tx.denials(motion.id):
        return True
    people = {step.person for step in facts.steps if step.kind is not StepKind.TO_CONFIRM}
    people |= {vote.person for vote in tx.recorded_votes(motion.id) if vote.objected_at}
    people |= {row.person for read in (tx.statements, tx.money_words, tx.rule_answers) for row in read(motion.id)}
    return bool(people - {tx.act.person, ""})


def _is_motion_unsent(tx: Transaction, meeting: str, motion: Decision) -> bool:
    """Replacing or rescinding a decision can tell people at once, in a message about that earlier decision."""
    if was_restored_since(tx, motion.body, motion.opened_at):  # What the backup has as held may have been sent since.
        return False
    has_entry = motion.state is DecisionState.CLOSED or bool(tx.recorded_votes(motion.id))
    if has_entry and not is_batch_unsent(tx, meeting, motion.id):
        return False
    messages = tx.lock_messages(decision=motion.id)
    for version in list_versions(tx, motion) if motion.again_of else ():
        since = (message for message in tx.lock_messages(decision=version.id) if message.ready_at >= motion.opened_at)
        messages += [message for message in since if message.kind in (committed.REQUEST, SPENDING_NOTICE)]
    return all(message.is_held or message.to == tx.act.person for message in messages)
