"""Take back a motion that was a slip, and enter it again through the same services as the first time."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Choice
from bot.services.common.fields import FieldErrors
from bot.services.common.refusals import refuse_unknown
from bot.services.console.commands import ProgressSet, SetProgress, set_progress
from bot.services.console.entered_motions import is_meeting_as_it_was
from bot.services.console.note_drafts import TypedHands, preset_hands
from bot.services.console.opening_items import OpenItem, open_item
from bot.services.console.steps import Stage, find_step
from bot.services.corrections.business import map_choices
from bot.services.corrections.drafts import build_draft, load_for_correction
from bot.services.corrections.waiting import put_slip_right
from bot.services.meetings.earlier_lists import keep_list
from bot.services.meetings.joined_matters import list_safeguarded_matters
from bot.services.meetings.tabling import DecisionPut
from bot.services.people.at_meeting import load_meeting
from bot.services.record.matter_links import FIELD_PREFIX
from bot.services.record.named_votes import is_recorded_vote
from bot.services.record.rules_input import load_facts
from bot.services.votes.counts import find_count_form
from bot.services.votes.show_of_hands import NO_VOTE, HandsEntered, HandsQuery, find_show_of_hands
from storage.facts import DecisionState
from storage.facts.record_corrections import HowDecided, ResultChange
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from collections.abc import Callable

    from bot.services.meetings.tabling import PutDecision
    from bot.services.record.facts import DecisionFacts
    from storage.facts import Act
    from storage.transaction import Transaction

_FORM_FIELDS = ("text", "amount", "money", FIELD_PREFIX)
"""What "Change decision" can ask about. Any other question is left to the item's own steps."""


@dataclass(frozen=True, slots=True, kw_only=True)
class RemoveMotion:
    """`cost` is the motion's cost as it would be typed, for going back to it."""

    act: Act
    decision: str
    cost: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class EnterAgain:
    """Replace `decision` by running `service` with `motion`. With no service, stop at the motion's step."""

    act: Act
    decision: str
    service: Callable[[Transaction, PutDecision], object] | None
    motion: PutDecision


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class MotionRemoved:
    item: str


def remove_motion(tx: Transaction, command: RemoveMotion) -> MotionRemoved | Refusal:
    tabled = tx.tabled(command.decision)
    if tabled is None:
        return refuse_unknown("no-such-decision")
    meeting = load_for_correction(tx, tabled.meeting)
    if isinstance(meeting, Refusal):
        return meeting
    motion = tx.lock_decision(command.decision, exclusive=True)
    draft = build_draft(tx, meeting.meeting, ResultChange(decision=command.decision, how=HowDecided.NOT_PUT))
    if motion is None or motion.state is DecisionState.WITHDRAWN or not put_slip_right(tx, meeting, [draft]):
        return refuse_unknown("step-changed")
    return MotionRemoved(item=tabled.item)


def go_back_to_motion(tx: Transaction, command: RemoveMotion) -> MotionRemoved | Refusal:
    """Leave a show of hands that has not been entered, and offer the motion's wording and cost again."""
    motion = tx.decision(command.decision)
    if motion is None or motion.state is not DecisionState.OPEN:
        return refuse_unknown("step-changed")
    removed = remove_motion(tx, command)
    if isinstance(removed, MotionRemoved):
        tx.update_item(
            removed.item, progress=Stage.DISCUSSION.value, motion_text=str(motion.text), motion_cost=command.cost
        )
    return removed


def enter_again(tx: Transaction, command: EnterAgain) -> DecisionPut | ProgressSet | Refusal | FieldErrors:
    """After a refusal or an error, the earlier entry stands."""
    tabled = tx.tabled(command.decision)
    if tabled is None or tx.lock_meeting(tabled.meeting) is None:
        return refuse_unknown("no-such-decision")
    with tx.rehearse() as trial:
        result = _replace(trial, command, tabled.item)
    return result if isinstance(result, Refusal | FieldErrors) else _replace(tx, command, tabled.item)


def _replace(tx: Transaction, command: EnterAgain, under: str) -> DecisionPut | ProgressSet | Refusal | FieldErrors:
    earlier = tx.decision(command.decision)
    item = tx.item(under)
    meeting = load_meeting(tx, item.meeting) if item else None
    if earlier is None or item is None or meeting is None or not is_meeting_as_it_was(tx, meeting, item, earlier):
        return refuse_unknown("step-changed")
    facts = load_facts(tx, earlier)
    is_recorded = is_recorded_vote(tx, earlier)
    if command.motion.item == item.id:  # A matter that is named with no answer is asked about, whatever the wording.
        answers = {**dict.fromkeys(list_safeguarded_matters(tx, item, earlier.id), ""), **command.motion.same_matter}
        command = replace(command, motion=replace(command.motion, same_matter=answers))
    if isinstance(removed := remove_motion(tx, RemoveMotion(act=command.act, decision=earlier.id)), Refusal):
        return removed
    if command.motion.item == item.id:  # It keeps its place in the order in which items were taken.
        tx.update_item(item.id, first_settled_at=item.first_settled_at or item.settled_at)
    result = _put(tx, command, item.meeting, is_same_item=command.motion.item == item.id)
    if isinstance(result, DecisionPut) and not result.result:
        hands = _copy_hands(tx, facts, result.decision, is_recorded=is_recorded)
        preset_hands(tx, item.meeting, command.motion.item, result.decision, hands)
    return result


def _put(
    tx: Transaction, command: EnterAgain, ident: str, *, is_same_item: bool
) -> DecisionPut | ProgressSet | Refusal | FieldErrors:
    act, motion = command.act, command.motion
    if isinstance(opened := open_item(tx, OpenItem(act=act, item=motion.item)), Refusal):
        return opened
    if is_same_item and (item := tx.item(motion.item)) and (meeting := load_meeting(tx, ident)):
        keep_list(tx, meeting, item)
    waiting = set_progress(
        tx, SetProgress(act=act, item=motion.item, stage=Stage.MOTION, text=motion.text, cost=motion.amount)
    )
    meeting = load_meeting(tx, ident)
    if not isinstance(waiting, ProgressSet) or meeting is None or command.service is None:
        return waiting
    if find_step(tx, meeting).stage is not Stage.MOTION:
        return waiting
    result = command.service(tx, motion)
    if isinstance(result, FieldErrors) and all(name.startswith(_FORM_FIELDS) for name in result.errors):
        return result
    return result if isinstance(result, DecisionPut | Refusal) else waiting


def _copy_hands(tx: Transaction, earlier: DecisionFacts, motion: str, *, is_recorded: bool) -> TypedHands:
    """Fill in the new show of hands from the earlier one, for the recorder to check or change."""
    blank = TypedHands(step="", numbers={}, names=HandsEntered())
    listed = find_show_of_hands(tx, HandsQuery(act=tx.act, decision=motion))
    if isinstance(listed, Refusal):
        return blank
    if earlier.unnamed is not None and (form := find_count_form(tx, listed)) is not None:
        figures = zip(Choice, earlier.unnamed.figures, strict=True)
        return replace(blank, numbers={form.name_field(side): str(count) for side, count in figures})
    choices = {seat: choice.value for (seat, _), choice in map_choices(earlier).items()}
    if not choices:
        return blank
    own = {hand.key: choices.get(hand.key, NO_VOTE) for hand in listed.hands if not hand.is_proxy}
    sides = set(own.values()) - {Choice.FOR.value}
    names = HandsEntered(
        fingerprint=listed.fingerprint,
        most=Choice.FOR.value,
        exceptions={side: tuple(key for key, choice in own.items() if choice == side) for side in sides},
        proxies={hand.key: choices.get(hand.key, NO_VOTE) for hand in listed.hands if hand.is_proxy},
        is_recorded=is_recorded,
    )
    return replace(blank, names=names)
