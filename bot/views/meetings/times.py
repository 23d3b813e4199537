"""The fields for when and where a meeting was held, in the forms that close it and that edit its minutes."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from bot.rules.parsing.links import PLACE_LIMIT
from bot.services.people.meeting_times import EnteredTimes, find_times
from bot.views.components import form
from bot.views.components.form import question

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words
    from bot.views.components.blocks import Block


def render_times(brief: MeetingBrief, words: Words) -> list[Block]:
    """Render the two fields. Until the meeting is closed, they have the times that closing it now would give."""
    times = find_times(brief.meeting, brief.sitting, brief.sitting.closed_at or brief.now)
    return [
        form.clock_time(question(name, f"closing-{name}", words, optional=True), entered=time, at_once=False)
        for name, time in (("started", times.started), ("ended", times.ended))
    ]


def read_times(values: Mapping[str, str]) -> EnteredTimes:
    return EnteredTimes(started=values.get("started"), ended=values.get("ended"))


def read_changed_times(values: Mapping[str, str], view: Mapping[str, Any]) -> EnteredTimes:
    """Return only the times that the reader changed, so that a form left open can't undo someone else's change."""
    inputs = (block for block in view["blocks"] if block["type"] == "input")
    shown = {block["block_id"]: block["element"].get("initial_time", "") for block in inputs}
    return read_times({name: value for name, value in values.items() if value != shown.get(name)})


def render_venue(brief: MeetingBrief, words: Words) -> Block:
    field = question("place", "notes-venue", words, optional=True)
    return form.typed(field, entered=brief.sitting.place, most=PLACE_LIMIT)


def read_changed_venue(values: Mapping[str, str], view: Mapping[str, Any]) -> str | None:
    """Return the venue if the reader changed it, and otherwise None."""
    shown = (block["element"].get("initial_value", "") for block in view["blocks"] if block["block_id"] == "place")
    return None if values.get("place", "") == next(shown, "") else values.get("place")
