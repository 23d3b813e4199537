"""Correct the draft minutes that members have been sent, when an action in them changes."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.services.minutes.action_history import has_moved_on
from bot.services.minutes.action_numbers import number_actions
from bot.services.minutes.arising import is_reported
from bot.services.minutes.corrections import list_as_accepted
from bot.services.people.at_meeting import load_meeting
from bot.services.people.confidence import is_item_hidden

if TYPE_CHECKING:
    from collections.abc import Callable, Sequence
    from datetime import datetime

    from bot.services.minutes.stored import StoreCopies
    from storage.facts import ActionPoint, Meeting
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True)
class Redrafter:
    """What a correction needs that a service can't render."""

    store_copies: StoreCopies
    describe: Callable[[str, str, str], str]
    """Words the correction, given the kind of change, the action's number or "", and a language."""
    describe_answer: Callable[[str, str], str]
    """Words the correction that follows from an answer about a deputy, given the kind of answer and a language."""


def correct_drafts(
    tx: Transaction,
    kind: str,
    changes: Sequence[tuple[ActionPoint | None, ActionPoint]],
    redrafter: Redrafter | None,
    *,
    ticked_at: str = "",
) -> bool:
    """List one correction under each sent draft that these changes alter, and return whether there was any.

    Each change is an action as it was, or None if it is new, and as it is now. Approved minutes are left alone. So
    is a draft once a later meeting has started, unless the actions were ticked off at its own meeting, `ticked_at`.
    The correction never quotes an action, because its item may be confidential, now or later.
    """
    if redrafter is None or not changes:
        return False
    action, is_corrected = changes[0][1], False
    sent = [row for row in tx.sittings(action.body) if row.minutes_sent_at and not row.has_approved_minutes]
    for sitting in sorted(sent, key=lambda sitting: (sitting.closed_at or tx.now(), sitting.meeting)):
        held, closed_at = tx.meeting(sitting.meeting), sitting.closed_at or tx.now()
        if held is None or all(
            _as_minuted(tx, old, held, closed_at) == _as_minuted(tx, new, held, closed_at)
            or (held.id != ticked_at and has_moved_on(tx, new, held))
            for old, new in changes
        ):
            continue
        meeting = load_meeting(tx, held.id)
        if meeting is None or meeting.sitting.has_approved_minutes:  # They were approved before the lock was taken.
            continue
        is_cited = len(changes) == 1 and not is_item_hidden(tx, action.item, "")
        number = number_actions(tx, action.body, meeting.terms.time_zone).get(action.id, "") if is_cited else ""
        author = tx.person(tx.act.person)
        reason = redrafter.describe(kind, number, author.language if author else "en")
        list_as_accepted(tx, meeting, [(tx.act.person, reason)], redrafter.store_copies)
        is_corrected = True
    return is_corrected


def _as_minuted(
    tx: Transaction, action: ActionPoint | None, meeting: Meeting, closed_at: datetime
) -> tuple[object, ...]:
    """Return what a meeting's minutes say about an action. It is empty if they leave it out."""
    if action is None or action.removed_at is not None:
        return ()
    if action.meeting == meeting.id:
        is_done = not action.done_meeting and action.done_at is not None and action.done_at <= closed_at
    elif is_reported(tx, action, meeting, closed_at):
        is_done = action.done_meeting == meeting.id
    else:
        return ()
    return action.words, action.owner, action.due, is_done
