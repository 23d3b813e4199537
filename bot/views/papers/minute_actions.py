"""Minute a meeting's actions: a numbered line under each item, and a table for each part of the minutes."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.papers import Para, Table
from bot.text import own
from bot.views.papers.head import as_of
from bot.views.papers.minute_names import name_person
from bot.views.papers.runs import labelled, runs, typed

if TYPE_CHECKING:
    from collections.abc import Iterable

    from bot.papers.paper import Part, Runs
    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words
    from storage.facts import ActionPoint

MAX_ACTION = 900
_WIDTHS = {"number": 10, "action": 40, "owner": 20, "due-by": 17, "status": 13}
_UNDATED_WIDTHS = {"number": 10, "action": 52, "owner": 25, "status": 13}


def select_actions(actions: Iterable[ActionPoint], brief: MeetingBrief, *, part_two: bool) -> list[ActionPoint]:
    """Return the actions that belong to one part of the minutes."""
    private = {entry.item.id for entry in brief.items if entry.confidential is not None}
    return [
        action
        for action in actions
        if (action.item in private or action.id in brief.minuted.confidential_actions) == part_two
    ]


def list_action_lines(item_id: str, brief: MeetingBrief, words: Words) -> list[Part]:
    """Return a line for each of an item's actions, such as "ACTION 27/1: Draft the letter (Simon Castell)."."""
    actions = (action for action in _sort(brief.actions) if action.item == item_id)
    return [Para(runs=_describe(action, brief, words), look="decision") for action in actions]


def build_action_table(brief: MeetingBrief, words: Words, *, part_two: bool = False) -> list[Part]:
    """Return this meeting's actions in one part of the minutes, and then those that it closed or left open."""
    actions = select_actions((*_sort(brief.actions), *brief.minuted.earlier), brief, part_two=part_two)
    if not actions:
        return []
    widths = _WIDTHS if any(action.due for action in actions) else _UNDATED_WIDTHS
    heads = tuple(words.say(f"column-{name}") for name in widths)
    named_rows = (_make_row(action, brief, words) for action in actions)
    rows = tuple(tuple(row[name] for name in widths) for row in named_rows)
    return [Table(about=words.say("paper-actions-about"), columns=heads, widths=tuple(widths.values()), rows=rows)]


def _sort(actions: Iterable[ActionPoint]) -> list[ActionPoint]:
    return sorted(actions, key=lambda action: (action.entered_at, action.id))


def _describe(action: ActionPoint, brief: MeetingBrief, words: Words) -> Runs:
    number = brief.minuted.action_numbers.get(action.id)
    label = words.say("minute-action", number=number) if number else words.say("minute-action-unnumbered")
    task = own(action.words, MAX_ACTION).removesuffix(".")
    owner = name_person(action.owner, brief, words) if action.owner else ""
    due = words.say("minute-action-due", due=words.plain_day(date.fromisoformat(action.due))) if action.due else ""
    details = ", ".join(filter(None, (owner, due)))
    if details:
        return labelled(label, words.say("minute-action-line", task=task, details=details), words)
    sentence = task if task.endswith(("?", "!", "…")) else f"{task}."
    return labelled(label, sentence, words)


def _make_row(action: ActionPoint, brief: MeetingBrief, words: Words) -> dict[str, Runs]:
    task = typed(action.words, words)
    if action.position:
        task = (*task, *runs(f" {words.say('action-kept')}", words))
    if action.earlier:
        task = (*task, *runs(f" ({words.say('status-before')})", words))
    owner = name_person(action.owner, brief, words) if action.owner else ""
    return {
        "number": runs(brief.minuted.action_numbers.get(action.id, ""), words),
        "action": task,
        "owner": runs(owner[:1].upper() + owner[1:], words),
        "due-by": runs(words.short_day(date.fromisoformat(action.due)) if action.due else "", words),
        "status": runs(_describe_status(action, brief, words), words),
    }


def _describe_status(action: ActionPoint, brief: MeetingBrief, words: Words) -> str:
    """Give the status as of the document's date. In minutes, an action is late only if it was at the meeting."""
    moment = as_of(brief)
    if action.done_meeting == brief.meeting.id:
        return words.say("minute-action-closed")
    if not action.done_meeting and action.done_at is not None and action.done_at <= moment:
        return words.say("digest-became-done")
    judged_at = moment if brief.sitting.closed_at is None else brief.meeting.held_at
    day = judged_at.astimezone(ZoneInfo(brief.terms.time_zone)).date().isoformat()
    return words.say("due-late" if action.due and action.due < day else "status-open")
