"""Matters arising: the earlier actions that a meeting can close, and those that its minutes report."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from bot.services.minutes.action_numbers import find_confidential, number_actions
from bot.services.people.at_meeting import load_meeting, unfit_at
from bot.services.people.confidence import is_item_hidden

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping
    from datetime import datetime

    from bot.services.people.meeting_facts import MeetingQuery
    from storage.facts import ActionPoint, Meeting
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class Arising:
    """The earlier actions that one reader can tick off at a meeting. Confidential ones come last."""

    actions: tuple[ActionPoint, ...] = ()
    confidential: frozenset[str] = frozenset()
    numbers: Mapping[str, str] = field(default_factory=dict)
    names: Mapping[str, str] = field(default_factory=dict)
    """The owners' names, because a tick box can't mention anyone."""

    @property
    def public(self) -> tuple[ActionPoint, ...]:
        return tuple(action for action in self.actions if action.id not in self.confidential)


def list_arising(tx: Transaction, meeting: Meeting, reader: str) -> tuple[ActionPoint, ...]:
    """Return the earlier actions that were open when a meeting was held and that `reader` may read, oldest first."""
    actions = (action for action in tx.actions(meeting.body) if can_arise(tx, action, meeting))
    readable = (action for action in actions if not is_item_hidden(tx, action.item, reader))
    return tuple(sorted(readable, key=lambda action: (action.entered_at, action.id)))


def can_arise(tx: Transaction, action: ActionPoint, meeting: Meeting) -> bool:
    """Return whether a meeting could close an action. It goes by when meetings were held, not entered."""
    if action.done_meeting:
        return action.done_meeting == meeting.id
    if action.removed_at is not None or (action.done_at is not None and action.done_at <= meeting.held_at):
        return False
    agreed_at = tx.meeting(action.meeting)
    if agreed_at is None or agreed_at.body != meeting.body or agreed_at.id == meeting.id:
        return False
    return bool(agreed_at.earlier) or agreed_at.held_at <= meeting.held_at


def is_reported(tx: Transaction, action: ActionPoint, meeting: Meeting, closed_at: datetime) -> bool:
    """Return whether a meeting's minutes list another meeting's action: it closed the action, or left it open."""
    if action.meeting == meeting.id or action.removed_at is not None:
        return False
    if action.done_meeting == meeting.id:
        return True
    if action.entered_at >= closed_at:
        return False
    if action.done_meeting and (closing := tx.meeting(action.done_meeting)) is not None:
        return closing.held_at > meeting.held_at
    return action.done_at is None or action.done_at > closed_at


def list_reported(
    tx: Transaction, actions: Iterable[ActionPoint], meeting: Meeting, closed_at: datetime
) -> tuple[ActionPoint, ...]:
    """Return those of `actions` that a meeting's minutes report, by due date."""
    reported = (action for action in actions if is_reported(tx, action, meeting, closed_at))
    return tuple(sorted(reported, key=lambda action: (action.due or "9999", action.entered_at)))


def load_arising(tx: Transaction, meeting: Meeting, reader: str) -> Arising:
    actions, body = list_arising(tx, meeting, reader), tx.body(meeting.body)
    if not actions or body is None:
        return Arising()
    confidential, owners = find_confidential(tx, actions), {action.owner for action in actions}
    tx.together("people", owners)
    return Arising(
        actions=tuple(sorted(actions, key=lambda action: action.id in confidential)),
        confidential=confidential,
        numbers=number_actions(tx, body.id, tx.terms(body.terms).time_zone),
        names={owner.id: owner.name for owner in filter(None, map(tx.person, owners))},
    )


def read_arising(tx: Transaction, query: MeetingQuery) -> Arising:
    """Return a meeting's matters arising. There are none for someone who does not run it."""
    meeting = load_meeting(tx, query.meeting, lock=False)
    if meeting is None or unfit_at(tx, "action", meeting, query.act.person) is not None:
        return Arising()
    return load_arising(tx, meeting.meeting, query.act.person)
