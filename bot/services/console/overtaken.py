"""Keep a past meeting's motion in its item's notes, if the recorder says that a later decision replaced it."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Refusal, Result
from bot.services.agenda.drafts import can_write_notes, forget_motions
from bot.services.matters.headings import find_scope, list_parts
from bot.services.meetings.replacing import list_replaceable
from bot.services.meetings.running import ItemSettled, SettleItem, settle_item
from bot.services.meetings.tabling import DecisionPut
from bot.services.people.at_meeting import load_meeting
from bot.services.record.matter_links import DIFFERENT, REPLACES, REPLACES_OTHER, SAME
from bot.services.record.outcomes import outcome_now
from bot.services.record.rules_input import load_facts
from storage.facts import ItemState
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from collections.abc import Callable

    from bot.services.meetings.tabling import PutDecision
    from storage.facts import Act, AgendaItem
    from storage.transaction import Transaction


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


def _can_note(tx: Transaction, item: AgendaItem, motion: PutDecision) -> bool:
    """A public heading's notes must not hold a motion that covers a confidential part."""
    covers = motion.covers
    if covers is None:
        covers = tuple(part.id for part in list_parts(tx.items(item.meeting), item.id))
    if item.confidential is None and find_scope(tx, item, covers).confidential is not None:
        return False
    meeting = load_meeting(tx, item.meeting)
    return meeting is not None and can_write_notes(tx, meeting, item.id, motion.act.person)
