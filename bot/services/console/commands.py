"""Commands of "Run meeting": the guard against an out-of-date screen, and the steps that have no other service."""

from __future__ import annotations

from dataclasses import dataclass, replace
from decimal import Decimal
from typing import TYPE_CHECKING, Any

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Choice
from bot.services.agenda.drafts import forget_motions, save_meeting_drafts
from bot.services.common.fields import TEXT_LIMIT, FieldErrors, check_words, clean_text, parse_amount
from bot.services.common.refusals import refuse_unknown
from bot.services.common.write_ups import is_too_late_for_card
from bot.services.console.heading_parts import find_current_item, finish_with_heading
from bot.services.console.steps import STOPS_MOTION, Stage, find_step
from bot.services.decisions.amounts import is_not_stated
from bot.services.decisions.casting_vote import Confirmed, ConfirmResult, confirm_result
from bot.services.meetings.attendance import Noted, NoteOthers, note_others
from bot.services.meetings.closing_checks import check_may_close
from bot.services.meetings.joined_matters import separate_item
from bot.services.meetings.running import ItemSettled, SettleItem, TakeItem, is_split, settle_item, take_item
from bot.services.meetings.show_of_hands import record_count, record_show_of_hands
from bot.services.meetings.tabling import DecisionPut, PutDecision, put_decision
from bot.services.meetings.untouched import fingerprint, list_untouched_parts
from bot.services.meetings.vote_requests import open_in_slack
from bot.services.people.at_meeting import load_meeting, open_at, unfit_at
from bot.services.people.confidence import is_item_hidden
from bot.services.people.meeting_messages import tell_at
from bot.services.people.meeting_refusals import refuse_at
from bot.services.record.outcomes import ended, list_motions
from bot.services.votes.counts import RecordCount
from bot.services.votes.show_of_hands import HandsEntered, HandsQuery, HandsRecorded, RecordHands, find_show_of_hands
from storage.facts import Act, ItemState, PresenceState
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from collections.abc import Callable

    from storage.store import Command
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class TakeStep:
    """Run `service` with `command`, provided that the meeting is still at the step whose key is `shown`."""

    act: Act
    meeting: str
    shown: str
    service: Callable[[Transaction, Any], object]
    command: Command
    parts: str = ""
    """The fingerprint of the parts to finish with the item. If they have changed, each is still to be taken."""


@dataclass(frozen=True, slots=True, kw_only=True)
class SetProgress:
    """Move an item to `stage`: DISCUSSION, MOTION with its `text` and `cost`, HANDS or VOTE."""

    act: Act
    item: str
    stage: Stage
    text: str = ""
    cost: str = ""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ProgressSet:
    item: str


@dataclass(frozen=True, slots=True, kw_only=True)
class FinishItem:
    """`until` and `lacks_authority` are as in `SettleItem`."""

    act: Act
    item: str
    outcome: ItemState = ItemState.DONE
    until: str = ""
    lacks_authority: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class ConfirmAndFinish:
    act: Act
    decision: str
    item: str
    outcome: ItemState


@dataclass(frozen=True, slots=True, kw_only=True)
class TakeSeat:
    act: Act
    meeting: str
    person: str


def take_step(tx: Transaction, command: TakeStep) -> object:
    """Run the step's service, or refuse if the meeting has moved past the step that the screen showed.

    The meeting is locked first, so no one else can move it on between the check and the act.
    """
    meeting = load_meeting(tx, command.meeting)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    if find_step(tx, meeting).key != command.shown:
        return refuse_unknown("step-changed")
    heading = find_current_item(tx, meeting) if command.parts else None
    parts = list_untouched_parts(tx, meeting, heading) if heading else ()
    result = command.service(tx, command.command)
    if heading is not None and command.parts == fingerprint(parts):
        finish_with_heading(tx, heading.id, parts)
    sitting = tx.sitting(command.meeting)
    if sitting is not None and sitting.item != meeting.sitting.item:  # Starting or ratifying moves on too.
        save_meeting_drafts(tx, load_meeting(tx, command.meeting) or meeting)
    return result


def set_progress(tx: Transaction, command: SetProgress) -> ProgressSet | Refusal | FieldErrors:
    """Record where an item has got to. This decides nothing, so it is not in the audit log."""
    item = tx.item(command.item)
    meeting = load_meeting(tx, item.meeting) if item else None
    if item is None or meeting is None or is_item_hidden(tx, item.id, command.act.person):
        return refuse_unknown("no-such-meeting-here")
    if (finding := unfit_at(tx, "tabling", meeting, command.act.person)) is not None:
        return refuse_at(tx, "decision", finding, meeting)
    if command.stage is Stage.MOTION:
        text, cost = clean_text(command.text, lines=True), clean_text(command.cost)
        amount = parse_amount(cost, meeting.terms.currency) if cost and not is_not_stated(cost) else None
        checks = {"text": check_words(text, name="text", limit=TEXT_LIMIT), "amount": amount}
        if errors := {name: check for name, check in checks.items() if isinstance(check, Finding)}:
            return FieldErrors(errors=errors)
        tx.update_item(item.id, motion_text=text, motion_cost=cost)
        forget_motions(tx, item.meeting, item.id)
    if item.motion_covers and not open_at(tx, item.meeting):
        tx.update_item(item.id, motion_covers="")
    tx.update_item(item.id, progress="" if command.stage is Stage.VOTE else command.stage.value)
    for motion in open_at(tx, item.meeting) if command.stage is Stage.VOTE else ():
        if not is_too_late_for_card(tx, motion):
            open_in_slack(tx, meeting, motion)
    return ProgressSet(item=item.id)


def put_for_show_of_hands(tx: Transaction, command: PutDecision) -> DecisionPut | Refusal | FieldErrors:
    result = put_decision(tx, replace(command, is_in_slack=False))
    if isinstance(result, DecisionPut) and not result.result:
        tx.update_item(command.item, progress=Stage.HANDS.value)
    return result


def put_with_all_in_favour(tx: Transaction, command: PutDecision) -> DecisionPut | Refusal | FieldErrors:
    """Record "Agreed". Unless that is a consensus, everyone present who can vote, and each free proxy, is for.

    If the actor can't record those votes, the motion waits at its show of hands.
    """
    motion = put_for_show_of_hands(tx, replace(command, is_uncounted=True))
    if not isinstance(motion, DecisionPut) or motion.result:
        return motion
    listed = find_show_of_hands(tx, HandsQuery(act=command.act, decision=motion.decision))
    if isinstance(listed, Refusal):
        return motion
    proxies = {hand.key: Choice.FOR.value for hand in listed.hands if hand.is_proxy}
    entered = HandsEntered(fingerprint=listed.fingerprint, most=Choice.FOR.value, proxies=proxies, names_shown=True)
    hands = record_hands(
        tx, RecordHands(act=command.act, decision=motion.decision, entered=entered, closes_for_chair=True)
    )
    return replace(motion, result=hands.result) if isinstance(hands, HandsRecorded) else motion


def record_hands(tx: Transaction, command: RecordHands | RecordCount) -> HandsRecorded | Refusal | FieldErrors:
    """Record a show of hands. If that leaves the vote open, ask the person in the chair to close it.

    They are not asked if the secretary can check the count and then close the vote.
    """
    result = record_count(tx, command) if isinstance(command, RecordCount) else record_show_of_hands(tx, command)
    tabled = tx.tabled(command.decision)
    if not isinstance(result, HandsRecorded) or tabled is None:
        return result
    tx.update_item(tabled.item, progress="")
    forget_motions(tx, tabled.meeting, tabled.item)
    meeting, motion = load_meeting(tx, tabled.meeting), tx.decision(command.decision)
    if result.result or meeting is None or motion is None:
        return result
    closes_alone = check_may_close(tx, meeting, motion, command.act.person) is None
    if (chair := meeting.presider) and chair != command.act.person and not closes_alone:
        tell_at(tx, "close-request", meeting, chair, command.decision, motion=command.decision, by=command.act.person)
    return result


def finish_item(tx: Transaction, command: FinishItem) -> ItemSettled | Refusal | FieldErrors:
    """Settle an item with the notes that have been saved for it."""
    item = tx.item(command.item)
    note = item.note if item else ""
    settle = SettleItem(act=command.act, item=command.item, outcome=command.outcome, note=note, until=command.until)
    return settle_item(tx, replace(settle, lacks_authority=command.lacks_authority))


def take_seat(tx: Transaction, command: TakeSeat) -> Noted | Refusal | None:
    """Mark someone who has just been appointed as present. Return None if they have no seat at this meeting."""
    meeting = load_meeting(tx, command.meeting)
    seats = dict.fromkeys(meeting.seats_of(command.person)[:1] if meeting else (), PresenceState.PRESENT.value)
    return note_others(tx, NoteOthers(act=command.act, meeting=command.meeting, seats=seats)) if seats else None


def confirm_and_finish(tx: Transaction, command: ConfirmAndFinish) -> Confirmed | Refusal | FieldErrors:
    """Confirm a result and move to the next item. The confirmation stands even if the item can't be finished."""
    confirmed = confirm_result(tx, ConfirmResult(act=command.act, decision=command.decision))
    if not isinstance(confirmed, Confirmed):
        return confirmed
    finished = finish_item(tx, FinishItem(act=command.act, item=command.item, outcome=command.outcome))
    return confirmed if isinstance(finished, ItemSettled) else finished


def change_progress(tx: Transaction, command: SetProgress) -> ProgressSet | Refusal | FieldErrors:
    """Like `set_progress`, but if the result on the screen awaits the actor's confirmation, confirm it first.

    Going back from a step that stopped a motion takes back the actor's answer that it was the same matter.
    """
    item = tx.item(command.item)
    meeting = load_meeting(tx, item.meeting) if item else None
    step = find_step(tx, meeting) if meeting else None
    if step is not None and step.stage is Stage.CONFIRMATION and step.actor == command.act.person:
        confirmed = confirm_result(tx, ConfirmResult(act=command.act, decision=step.decision))
        if not isinstance(confirmed, Confirmed):
            return confirmed
    if step is not None and step.stage is Stage.TIE and (tie := tx.decision(step.decision)) is not None:
        # Only the same proposal can be put while the tie waits.
        cost = str(Decimal(tie.amount_pence) / 100) if tie.amount_pence else ""
        cost = "not stated" if tie.lacks_cost else cost
        return set_progress(tx, replace(command, stage=Stage.MOTION, text=tie.text, cost=cost))
    if item is not None and is_split(item, [ended(tx, motion) for motion in list_motions(tx, item)]):
        taken = take_item(tx, TakeItem(act=command.act, item=item.id, reopen=True))
        if isinstance(taken, Refusal):
            return taken
    result = set_progress(tx, command)
    if isinstance(result, ProgressSet) and meeting and item and step and step.stage in STOPS_MOTION:
        separate_item(tx, meeting, item)
    return result
