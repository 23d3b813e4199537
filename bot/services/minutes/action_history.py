"""Keep the actions in draft minutes as they were, once a later meeting has started and the log moves on."""

from __future__ import annotations

import json
from dataclasses import replace
from typing import TYPE_CHECKING

from bot.services.minutes.action_numbers import REMOVED

if TYPE_CHECKING:
    from datetime import datetime

    from storage.facts import ActionPoint, Meeting
    from storage.transaction import Transaction

ENTERED, CHANGED = "slack:action:entered", "slack:action:changed"
DONE, REOPENED = "slack:action:done", "slack:action:reopened"


def find_cutoff(tx: Transaction, meeting: Meeting) -> datetime | None:
    """Return when a meeting's minutes stopped following the log: they had been sent, and a later meeting had begun."""
    sitting = tx.sitting(meeting.id)
    if sitting is None or sitting.minutes_sent_at is None:
        return None
    later = {row.id for row in tx.meetings(meeting.body) if row.held_at > meeting.held_at}
    starts = [row.began_at for row in tx.sittings(meeting.body) if row.meeting in later and row.began_at]
    return max(min(starts), sitting.minutes_sent_at) if starts else None


def has_moved_on(tx: Transaction, action: ActionPoint, meeting: Meeting) -> bool:
    """Return whether changing an action leaves a meeting's draft alone. One that was added since is still corrected."""
    cutoff = find_cutoff(tx, meeting)
    return cutoff is not None and action.entered_at < cutoff


def list_as_minuted(tx: Transaction, meeting: Meeting) -> tuple[ActionPoint, ...]:
    """Return the committee's actions as this meeting's minutes give them, so that a new draft has no later change."""
    cutoff = find_cutoff(tx, meeting)
    if cutoff is None:
        return tx.actions(meeting.body)
    current = {action.id: action for action in tx.all_actions(meeting.body)}
    replayed, moved_on = dict(current), set()
    events = (
        event for kind in (ENTERED, CHANGED, DONE, REOPENED, REMOVED) for event in tx.entries_of(meeting.body, kind)
    )
    for event in sorted(events, key=lambda event: event.seq):
        data = json.loads(event.bytes)["data"]
        action = replayed.get(data["action"])
        if action is None or action.entered_at >= cutoff:
            continue
        if event.at >= cutoff and data.get("meeting") != meeting.id:
            moved_on.add(action.id)
            action = replace(action, removed_at=None) if event.type == REMOVED else action
        elif event.type in (ENTERED, CHANGED):
            words = tx.text_of(data["words"]) or current[action.id].words  # An earlier wording may have been erased.
            action = replace(action, words=words, owner=data["owner"], due=data["due"])
        elif event.type == DONE:
            action = replace(action, done_at=event.at, done_meeting=data.get("meeting"))
        elif event.type == REOPENED:
            action = replace(action, done_at=None, done_meeting=None)
        replayed[action.id] = action
    actions = (replayed[ident] if ident in moved_on else action for ident, action in current.items())
    return tuple(action for action in actions if action.removed_at is None)
