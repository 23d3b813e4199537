"""The buttons on a write-up's agenda, and the form that closes the meeting from it."""

from __future__ import annotations

from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING

from bot.handlers.core.closing_form import submit_closing
from bot.handlers.core.console_answers import render_current
from bot.handlers.core.context import get_meeting_below, mark_origin
from bot.handlers.core.meeting_answers import (
    make_meeting_handler,
    open_meeting_modal,
    refresh_parent_modal,
    respond_to_meeting_form,
)
from bot.rules.facts.findings import Refusal
from bot.services.agenda.missing_items import AddMissingItem, add_missing_item
from bot.services.console.earlier_minutes import DateMinutes, date_minutes
from bot.services.console.opening_items import OpenItem, declare_no_interests, open_item
from bot.services.console.reading import read_closing
from bot.services.console.undoing import undo_deferral
from bot.services.meetings.running import ItemTaken
from bot.services.people.meeting_facts import ItemQuery, MeetingQuery
from bot.services.read_models.meeting import meeting_of_item
from bot.views.console.interest_form import render_declarer
from bot.views.console.missing_item_form import render_minutes_date, render_missing_item, render_sub_item
from bot.views.console.motions import DEFER
from bot.views.console.position import Mode, Position
from bot.views.console.write_up_closing import render_closing
from bot.views.minutes.action_forms import render_add
from bot.views.minutes.notes import notes
from storage.facts import ItemKind, ItemState

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.handlers.core.context import Answer, HandlerContext
    from bot.handlers.core.interactions import Interaction
    from bot.handlers.core.meeting_answers import Draw
    from bot.services.read_models.meeting import MeetingBrief
    from bot.views.components.blocks import Block


async def _show(
    desk: HandlerContext,
    tap: Interaction,
    position: Position,
    result: object = None,
    preset: Mapping[str, str] | None = None,
) -> None:
    await desk.update_modal(tap, await render_current(desk, tap, result, position=position, preset=preset))


async def show_agenda(desk: HandlerContext, tap: Interaction) -> Answer:
    """Show the page of the agenda that has the button's item."""
    await _show(desk, tap, Position(Mode.AGENDA, tap.value))
    return None


async def show_steps(desk: HandlerContext, tap: Interaction) -> Answer:
    await _show(desk, tap, Position())
    return None


async def open_row(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open an item's own screen: as it stands, for a decision, or with its deferral chosen."""
    command = OpenItem(act=tap.act_on_page, item=tap.value, to_decide=tap.name != "console.open")
    result = await desk.run(open_item, command)
    position = Position(Mode.AGENDA if isinstance(result, Refusal) else Mode.ITEM, tap.value)
    await _show(desk, tap, position, result, {"next": DEFER} if tap.name == "console.put-off" else None)
    return None


async def declare_none(desk: HandlerContext, tap: Interaction) -> Answer:
    result = await desk.run(declare_no_interests, OpenItem(act=tap.act_on_page, item=tap.value))
    await _show(desk, tap, Position(Mode.AGENDA, tap.value), result)
    return None


async def undefer(desk: HandlerContext, tap: Interaction) -> Answer:
    result = await desk.run(undo_deferral, OpenItem(act=tap.act_on_page, item=tap.value))
    await _show(desk, tap, Position(Mode.AGENDA, tap.value), result)
    return None


async def _open_form_for_row(desk: HandlerContext, tap: Interaction, draw: Draw, permission: str) -> None:
    """Open a form of "Run meeting" as if the row's item were the current one."""

    def at_row(brief: MeetingBrief) -> MeetingBrief:
        return replace(brief, sitting=replace(brief.sitting, item=tap.value))

    on_meeting = replace(tap, value=str(tap.view.get("private_metadata", "")))
    await open_meeting_modal(desk, on_meeting, lambda brief, words: draw(at_row(brief), words), permission)


async def ask_action(desk: HandlerContext, tap: Interaction) -> Answer:
    await _open_form_for_row(desk, tap, render_add, "action")
    return None


async def ask_interest(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the form for an interest. A completed item is reopened first, because only an open one can take it."""
    item, _, conflict = tap.value.partition(" ")
    tap = replace(tap, value=item)
    located = await desk.read(meeting_of_item, ItemQuery(act=tap.act, about=tap.value))
    if located and located[1].item.kind is ItemKind.MATTER and located[1].item.state is not ItemState.ACCEPTED:
        result = await desk.run(open_item, OpenItem(act=tap.act_on_page, item=tap.value))
        if isinstance(result, Refusal):
            await _show(desk, tap, Position(Mode.AGENDA, tap.value), result)
            return None
    await _open_form_for_row(desk, tap, partial(render_declarer, conflict=conflict), "item")
    return None


async def ask_sub_item(desk: HandlerContext, tap: Interaction) -> Answer:
    await _open_form_for_row(desk, tap, render_sub_item, "item")
    return None


async def ask_minutes_date(desk: HandlerContext, tap: Interaction) -> Answer:
    await _open_form_for_row(desk, tap, render_minutes_date, "item")
    return None


async def save_minutes_date(desk: HandlerContext, tap: Interaction) -> Answer:
    """Lead on to the step that records whether the minutes were approved."""
    result = await desk.run(date_minutes, DateMinutes(act=tap.act, item=tap.value, day=tap.entered("day")))
    meeting = get_meeting_below(tap)
    if isinstance(result, ItemTaken) and await refresh_parent_modal(
        desk, tap, "", meeting, Position(Mode.ITEM, result.item)
    ):
        return None
    return await respond_to_meeting_form(desk, tap, result, "item-taken-done", meeting)


async def add_item(desk: HandlerContext, tap: Interaction) -> Answer:
    is_sub_item = tap.name == "console.sub-item"
    command = AddMissingItem(
        act=tap.act,
        after=tap.value if is_sub_item else tap.entered("after"),
        title=tap.entered("title"),
        is_sub_item=is_sub_item,
        confidential=tap.entered("confidential"),
    )
    result = await desk.run(add_missing_item, command)
    return await respond_to_meeting_form(desk, tap, result, "item-added-done", get_meeting_below(tap))


async def _render_closing(desk: HandlerContext, tap: Interaction) -> Block | None:
    closing = await desk.read(read_closing, MeetingQuery(act=tap.act, meeting=tap.value))
    return None if closing is None else render_closing(*closing, await desk.words(tap))


async def ask_to_close(desk: HandlerContext, tap: Interaction) -> Answer:
    """Answer the agenda's submit button with the closing form, unless the meeting has since moved on."""
    if (view := await _render_closing(desk, tap)) is None:
        return {"response_action": "update", "view": await render_current(desk, tap)}
    return {"response_action": "push", "view": mark_origin(tap, view)}


async def close(desk: HandlerContext, tap: Interaction) -> Answer:
    return await submit_closing(desk, tap, _render_closing, is_item_by_item=False)


ACTIONS = {
    "console.rows": show_agenda,
    "console.earlier": show_agenda,
    "console.later": show_agenda,
    "console.steps": show_steps,
    "console.open": open_row,
    "console.decide": open_row,
    "console.put-off": open_row,
    "console.no-interests": declare_none,
    "console.action": ask_action,
    "console.interest": ask_interest,
    "console.notes": make_meeting_handler(notes, "item"),
    "console.add-item": make_meeting_handler(render_missing_item, "item"),
    "console.sub-item": ask_sub_item,
    "console.undefer": undefer,
    "console.minutes": ask_minutes_date,
}
VIEWS = {
    "console.add-item": add_item,
    "console.sub-item": add_item,
    "console.minutes": save_minutes_date,
    "console.close": close,
}
