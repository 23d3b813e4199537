"""The commands of "Run meeting" that have no other service, and the guard against an out-of-date screen."""

from collections.abc import Callable
from dataclasses import dataclass, replace
from decimal import Decimal
from typing import Any

from bot.rules.facts.findings import Finding, Refusal, Result
from bot.rules.facts.record import Choice
from bot.rules.parsing.agendas import Standing, find_standing
from bot.services.agenda.automatic_items import (
    add_outside_minutes,
    check_minutes_date,
    is_typed_minutes,
    remove_outside_minutes,
)
from bot.services.agenda.items import pass_on_deferral
from bot.services.agenda.notes import can_write_notes, forget_motions, save_meeting_drafts
from bot.services.checks.fields import TEXT_LIMIT, FieldErrors, check_words, clean_text, parse_amount
from bot.services.console.steps import STOPS_MOTION, Stage, find_current_item, find_step, finish_with_heading
from bot.services.decisions.casting_vote import Confirmed, ConfirmResult, confirm_result
from bot.services.decisions.costs import is_not_stated
from bot.services.matters.headings import find_scope, list_parts
from bot.services.matters.interests import list_interests
from bot.services.meetings.attendance import Noted, NoteOthers, note_others, open_in_slack
from bot.services.meetings.closing_votes import check_may_close
from bot.services.meetings.motions import DecisionPut, PutDecision, put_decision, record_count, record_show_of_hands
from bot.services.meetings.running import (
    ItemSettled,
    ItemTaken,
    NobodyDeclared,
    NobodyDeclares,
    SettleItem,
    TakeItem,
    fingerprint,
    is_split,
    list_untouched_parts,
    nobody_declares,
    settle_item,
    take_item,
)
from bot.services.meetings.same_matter import list_replaceable, separate_item
from bot.services.participants.confidentiality import is_item_hidden
from bot.services.participants.meeting_roles import load_meeting, lock_item, open_at, unfit_at
from bot.services.results.earlier_matters import DIFFERENT, REPLACES, REPLACES_OTHER, SAME
from bot.services.results.outcomes import ended, list_motions, outcome_now
from bot.services.results.rules_input import load_facts
from bot.services.results.write_ups import is_too_late_for_card
from bot.services.shared_writes.meeting_messages import tell_at
from bot.services.shared_writes.refusals import refuse_at, refuse_unknown
from bot.services.votes.show_of_hands import (
    HandsEntered,
    HandsQuery,
    HandsRecorded,
    RecordCount,
    RecordHands,
    find_show_of_hands,
)
from storage.facts import Act, AgendaItem, ItemKind, ItemState, Meeting, PresenceState, StandingItem
from storage.queries.inbox import service_result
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


@dataclass(frozen=True, slots=True, kw_only=True)
class OpenItem:
    act: Act
    item: str
    to_decide: bool = False
    """Go past the result of its last motion, to where another can be entered or the item deferred."""


def open_item(tx: Transaction, command: OpenItem) -> ItemTaken | Refusal:
    """Make an item the current one, even if it was completed. A question that awaits the actor is never skipped."""
    if is_item_hidden(tx, command.item, command.act.person):
        return refuse_unknown("no-such-meeting-here")
    taken = take_item(tx, TakeItem(act=command.act, item=command.item, reopen=True))
    item = tx.item(command.item)
    if isinstance(taken, Refusal) or item is None or (meeting := load_meeting(tx, item.meeting)) is None:
        return taken
    if command.to_decide:
        step = find_step(tx, meeting)
        if step.stage is Stage.RESULT or (step.stage is Stage.CONFIRMATION and step.actor != command.act.person):
            tx.update_item(item.id, progress=Stage.DISCUSSION.value)
    elif item.progress == Stage.DISCUSSION and not item.motion_text:
        tx.update_item(item.id, progress="")
    return taken


def declare_no_interests(tx: Transaction, command: OpenItem) -> NobodyDeclared | Refusal | FieldErrors:
    """Take the item for declarations, with nothing more to declare."""
    taken = take_item(tx, TakeItem(act=command.act, item=command.item))
    if isinstance(taken, Refusal):
        return taken
    return nobody_declares(tx, NobodyDeclares(act=command.act, meeting=taken.meeting))


def can_undo_deferral(item: AgendaItem, *, has_result: bool) -> bool:
    """A deferral that follows a vote may be what the rules require."""
    return item.state is ItemState.DEFERRED and not has_result


def undo_deferral(tx: Transaction, command: OpenItem) -> ItemTaken | Refusal:
    """Put a deferred item back as it was, still to be taken."""
    item, meeting = lock_item(tx, command.item)
    if item is None or meeting is None or is_item_hidden(tx, item.id, command.act.person):
        return refuse_unknown("no-such-meeting-here")
    if (finding := unfit_at(tx, "item", meeting, command.act.person)) is not None:
        return refuse_at(tx, "item", finding, meeting)
    if not can_undo_deferral(item, has_result=any(motion.outcome for motion in list_motions(tx, item))):
        return refuse_unknown("step-changed")
    tx.update_item(item.id, state=ItemState.ACCEPTED, settled_at=None, deferred_until=None)
    tx.log(meeting.body.id, "slack:agenda:item-taken", {"item": item.id, "reopened": True})
    pass_on_deferral(tx, item)
    return ItemTaken(item=item.id, meeting=item.meeting)


@dataclass(frozen=True, slots=True, kw_only=True)
class DateMinutes:
    """`day` (YYYY-MM-DD) is that of the meeting which the minutes record."""

    act: Act
    item: str
    day: str


def can_date_minutes(item: AgendaItem, earlier: Meeting | None, *, has_business: bool) -> bool:
    """Return whether an item is for minutes that have no date yet, or a typed one that can still be changed."""
    if item.kind is ItemKind.MINUTES:
        return item.state is ItemState.ACCEPTED and is_typed_minutes(earlier)
    is_plain = item.kind is ItemKind.MATTER or item.standing == StandingItem.MATTERS_ARISING
    is_free = not (has_business or item.decision) and item.confidential is None
    is_here = item.state in (ItemState.ACCEPTED, ItemState.DONE)
    return is_plain and is_free and is_here and find_standing(item.title) is Standing.MINUTES


def date_minutes(tx: Transaction, command: DateMinutes) -> ItemTaken | Refusal | FieldErrors:
    """Make the item the one that approves those minutes, and open it. It keeps its number, title and notes."""
    item, meeting = lock_item(tx, command.item)
    if item is None or meeting is None:
        return refuse_unknown("no-such-meeting-here")
    if (finding := unfit_at(tx, "item", meeting, command.act.person)) is not None:
        return refuse_at(tx, "item", finding, meeting)
    has_business = bool(list_motions(tx, item) or list_interests(tx, item.matter))
    if not can_date_minutes(item, tx.meeting(item.decision), has_business=has_business):
        return refuse_unknown("step-changed")
    if (error := check_minutes_date(tx, meeting, command.day)) is not None:
        return FieldErrors(errors={"day": error})
    taken = open_item(tx, OpenItem(act=command.act, item=item.id))
    if isinstance(taken, Refusal):
        return taken
    earlier = add_outside_minutes(tx, meeting, command.day)
    tx.update_item(item.id, kind=ItemKind.MINUTES, standing="", decision=earlier, first_settled_at=None, progress="")
    if item.kind is ItemKind.MINUTES:
        remove_outside_minutes(tx, meeting, item)
    return taken


@dataclass(frozen=True, slots=True, kw_only=True)
class PutOrNote:
    act: Act
    service: Callable[[Transaction, PutDecision], object]
    motion: PutDecision
    write_note: Callable[..., str]
    """Returns the note's text, given the reference of the later decision and whether the motion `is_lost`."""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class MotionNoted:
    replaced_by: str
    """The reference of the later decision."""


def put_or_note(tx: Transaction, command: PutOrNote) -> object:
    """Put a motion with `service`. If it was in order but has since been replaced, note it and complete the item."""
    motion = command.motion
    result = command.service(tx, motion)
    if not isinstance(result, Refusal) or result.finding.code != "decided-since":
        return result
    ref = str(result.finding.facts["ref"])
    item = tx.item(motion.item)
    if item is not None and _covers_confidential_part(tx, item, motion):
        return replace(result, finding=replace(result.finding, code="decided-since-confidential"))
    if item is None or ref not in _list_chosen(tx, item, motion) or not _can_note(tx, item, motion):
        return result
    notes = f"{item.note}\n\n{command.write_note(ref, is_lost=_find_result(tx, command) is Result.LOST)}".strip()
    settled = settle_item(tx, SettleItem(act=command.act, item=item.id, outcome=ItemState.DONE, note=notes))
    if not isinstance(settled, ItemSettled):
        return result
    tx.update_item(item.id, progress="", motion_text=None, motion_cost=None, motion_covers=item.motion_covers and "")
    forget_motions(tx, item.meeting, item.id)
    return MotionNoted(replaced_by=ref)


def _find_result(tx: Transaction, command: PutOrNote) -> Result | None:
    """Return what the rules make of the motion, by putting it beside the later decision and rolling that back."""
    answers = {name: _keep_both(answer) for name, answer in command.motion.same_matter.items()}
    with tx.rehearse() as trial:
        put = command.service(trial, replace(command.motion, replaces="", same_matter=answers, is_separate=True))
        motion = trial.decision(put.decision) if isinstance(put, DecisionPut) and put.result else None
        outcome = outcome_now(trial, load_facts(trial, motion).as_confirmed) if motion else None
    return outcome.result if outcome else None


def _keep_both(answer: str) -> str:
    """Return the answer that says the same about the matter, but replaces nothing."""
    return SAME if answer in (SAME, REPLACES) or answer.startswith(REPLACES_OTHER) else DIFFERENT


def _list_chosen(tx: Transaction, item: AgendaItem, motion: PutDecision) -> list[str]:
    """Return the references that the answers name. Choosing an older version does not say that a later replaced it."""
    answers = {answer.removeprefix(REPLACES_OTHER) for answer in motion.same_matter.values()}
    chosen = [decision for decision in tx.matter_decisions(item.matter) if decision.id in answers]
    if REPLACES in answers:
        chosen += list_replaceable(tx, item)[-1:]
    return [decision.ref for decision in chosen]


def _covers_confidential_part(tx: Transaction, item: AgendaItem, motion: PutDecision) -> bool:
    """A public heading's notes must not hold a motion that covers a confidential part."""
    covers = motion.covers
    if covers is None:
        covers = tuple(part.id for part in list_parts(tx.items(item.meeting), item.id))
    return item.confidential is None and find_scope(tx, item, covers).confidential is not None


def _can_note(tx: Transaction, item: AgendaItem, motion: PutDecision) -> bool:
    meeting = load_meeting(tx, item.meeting)
    return meeting is not None and can_write_notes(tx, meeting, item.id, motion.act.person)
