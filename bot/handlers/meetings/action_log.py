"""Slack handlers for the action log, its forms, and the ticks under matters arising.

A form's metadata is the ID of its subject and, if it was opened from the log, the way back there.
"""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace

from slack_sdk.errors import SlackApiError

from bot.handlers.core.context import Answer, HandlerContext, can_push, find_origin, get_meeting_below, mark_origin
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.meeting_answers import (
    add_action_and_store,
    change_action_and_store,
    open_meeting_modal,
    read_meeting_brief,
    refresh_parent_modal,
    remove_action_and_store,
    reopen_action_and_store,
    respond_to_meeting_form,
    tick_actions_and_store,
)
from bot.rules.facts.findings import Refusal
from bot.services.minutes.action_log import ActionsQuery, find_kept_action, is_draft_left_alone, read_action_log
from bot.services.minutes.actions import (
    ActionAdded,
    ActionsChanged,
    AddAction,
    ChangeAction,
    FinishAction,
    RemoveAction,
    ReopenAction,
    TickActions,
    finish_action,
    read_arising,
)
from bot.services.participants.meeting_facts import ItemQuery, MeetingQuery
from bot.text import Words
from bot.views.components import pages
from bot.views.components.blocks import Block
from bot.views.minutes import actions
from bot.views.minutes.actions import LOG_CALLBACK as LOG
from bot.views.minutes.actions import Position, render_log
from storage.facts import EVERYONE

_ON_TOP = "^"
"""Starts the way back if the log is still open beneath the form. Otherwise the form has replaced it."""


async def show_log(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the log (`/quorate actions`), or turn to another page of it."""
    view = await render_action_log(desk, tap, Position.parse(tap.value))
    await (desk.update_modal if _is_on_log(tap) else desk.open_modal)(tap, view)
    return None


async def finish(desk: HandlerContext, tap: Interaction) -> Answer:
    """Mark an action as done, from the log, a message or a task."""
    act = tap.act_on_page if _is_on_log(tap) else tap.act
    result = await desk.run(finish_action, FinishAction(act=act, action=tap.value))
    if _is_on_log(tap):
        await _refresh_log(desk, tap, result, "action-finished-done")
    elif not isinstance(result, Refusal):
        await desk.send_ephemeral(tap, (await desk.words(tap)).say("action-finished-done"))
    return None


async def close_at_meeting(desk: HandlerContext, tap: Interaction) -> Answer:
    command = TickActions(act=tap.act_on_page, meeting=Position.parse(_get_metadata(tap)).meeting, closed=(tap.value,))
    await _refresh_log(desk, tap, await desk.run(tick_actions_and_store, command), "action-closed-done")
    return None


async def reopen(desk: HandlerContext, tap: Interaction) -> Answer:
    result = await desk.run(reopen_action_and_store, ReopenAction(act=tap.act_on_page, action=tap.value))
    await _refresh_log(desk, tap, result, "action-reopened-done")
    return None


async def ask_to_add(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the form for a new action. The button's value is the meeting's ID, and perhaps an item's."""
    meeting, _, item = tap.value.partition(" ")
    back = _describe_way_back(tap)
    await open_meeting_modal(
        desk,
        replace(tap, value=meeting),
        lambda brief, words: actions.render_add(brief, words, item, back=back),
        "action",
    )
    return None


async def add(desk: HandlerContext, tap: Interaction) -> Answer:
    if error := await _check_one_owner(desk, tap):
        return error
    meeting, field = tap.value.partition(" ")[0], next(iter(tap.view["state"]["values"].get("words", ())), "")
    command = AddAction(
        act=tap.act,
        meeting=meeting,
        item=tap.entered("item") or field.partition("~")[2],
        words=tap.entered("words"),
        owner=_read_owner(tap),
        due=tap.entered("due"),
        keeps=tap.entered("keeps") == "yes",
    )
    done = "action-everyone.done" if command.owner == EVERYONE else "action-added-done"
    return await _respond(desk, tap, await desk.run(add_action_and_store, command), done, meeting)


async def ask_about_action(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the form that changes or removes an action."""
    action, words = await desk.read(find_kept_action, ItemQuery(act=tap.act, about=tap.value)), await desk.words(tap)
    brief = await read_meeting_brief(desk, tap, action.meeting) if action else None
    if action is None or brief is None:
        await _refresh_log(desk, tap, None, "action-unavailable")
        return None
    render = actions.render_remove if tap.name == "action.remove" else actions.render_change
    has_moved_on = await desk.read(is_draft_left_alone, ItemQuery(act=tap.act, about=action.id))
    await desk.open_modal(tap, render(brief, action, words, _describe_way_back(tap), has_moved_on=has_moved_on))
    return None


async def change(desk: HandlerContext, tap: Interaction) -> Answer:
    if error := await _check_one_owner(desk, tap):
        return error
    command = ChangeAction(
        act=tap.act,
        action=tap.value.partition(" ")[0],
        words=tap.entered("words"),
        owner=_read_owner(tap),
        due=tap.entered("due"),
        keeps=tap.entered("keeps") == "yes",
    )
    action = await desk.read(find_kept_action, ItemQuery(act=tap.act, about=command.action))
    result = await desk.run(change_action_and_store, command)
    return await _respond(desk, tap, result, "action-changed-done", action.meeting if action else "")


async def remove(desk: HandlerContext, tap: Interaction) -> Answer:
    result = await desk.run(remove_action_and_store, RemoveAction(act=tap.act, action=tap.value.partition(" ")[0]))
    return await _respond(desk, tap, result, "action-removed-done", "")


async def ask_about_arising(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the form with a tick box for each earlier action."""
    earlier, back = await desk.read(read_arising, MeetingQuery(act=tap.act, meeting=tap.value)), _describe_way_back(tap)
    await open_meeting_modal(
        desk, tap, lambda brief, words: actions.render_form(brief, earlier, words, back=back), "action"
    )
    return None


async def redraw_arising(desk: HandlerContext, tap: Interaction) -> Answer:
    """Tick every box on the page, or save the page and turn to another. The button's value is the page to show."""
    (meeting, _, back), words = _get_metadata(tap).partition(" "), await desk.words(tap)
    is_turning = tap.name == "action.turn"
    result = await desk.run(tick_actions_and_store, _read_ticks(tap, meeting)) if is_turning else None
    earlier = await desk.read(read_arising, MeetingQuery(act=tap.act, meeting=meeting))
    brief = await read_meeting_brief(desk, tap, meeting)
    if isinstance(result, Refusal):
        view = pages.refusal(result.finding, brief.terms if brief else None, words)
    elif brief is None:
        view = pages.not_found(words)
    else:
        page, token = int(tap.value) if tap.value.isdecimal() else 0, "" if is_turning else tap.act.request[:8]
        view = actions.render_form(brief, earlier, words, page=page, back=back, tick_all=token)
    await desk.update_modal(tap, view)
    return None


async def save_arising(desk: HandlerContext, tap: Interaction) -> Answer:
    meeting = tap.value.partition(" ")[0]
    result = await desk.run(tick_actions_and_store, _read_ticks(tap, meeting))
    return await _respond(desk, tap, result, "arising-saved-done", meeting)


async def save_inline_ticks(desk: HandlerContext, tap: Interaction) -> None:
    """Save whatever has been ticked or unticked on "Run meeting". The web page sends it only with the next press."""
    command = _read_ticks(tap, _get_metadata(tap))
    if command.closed or command.reopened:
        act = replace(tap.act, request=f"{tap.act.request}:ticks", on_page=False)
        await desk.store.run(tick_actions_and_store, replace(command, act=act))


def _read_ticks(tap: Interaction, meeting: str) -> TickActions:
    closed, reopened = actions.read_ticks(tap.view)
    return TickActions(act=tap.act_on_page, meeting=meeting, closed=closed, reopened=reopened)


def _read_owner(tap: Interaction) -> str:
    return EVERYONE if tap.entered("everyone") else tap.entered("owner")


async def _check_one_owner(desk: HandlerContext, tap: Interaction) -> Answer:
    if tap.entered("everyone") and tap.entered("owner"):
        return {"response_action": "errors", "errors": {"owner": (await desk.words(tap)).say("action-everyone.both")}}
    return None


def _get_metadata(tap: Interaction) -> str:
    return str(tap.view.get("private_metadata", ""))


def _is_on_log(tap: Interaction) -> bool:
    return tap.view.get("callback_id") == LOG


def _describe_way_back(tap: Interaction) -> str:
    return f"{_ON_TOP if can_push(tap) else ''}{_get_metadata(tap)}" if _is_on_log(tap) else ""


async def render_action_log(desk: HandlerContext, tap: Interaction, position: Position, notice: str = "") -> Block:
    query = ActionsQuery(
        act=tap.act,
        channel=find_origin(tap),
        meeting=position.meeting,
        is_done=position.is_done,
        page=position.page,
        body=position.body,
    )
    return render_log(await desk.read(read_action_log, query), position, await desk.words(tap), notice)


async def _refresh_log(desk: HandlerContext, tap: Interaction, result: object, key: str) -> None:
    """Show the outcome of a button in the log above its rows."""
    if _is_on_log(tap):
        notice = _describe_outcome(result, key, await desk.words(tap))
        await desk.update_modal(tap, await render_action_log(desk, tap, Position.parse(_get_metadata(tap)), notice))


def _describe_outcome(result: object, key: str, words: Words) -> str:
    if isinstance(result, Refusal):
        return words.reason(result.finding, None)
    keys = [key]
    if isinstance(result, ActionAdded | ActionsChanged):
        keys += ["action-owner-told"] if result.is_owner_told else []
        keys += ["action-already-overdue"] if result.is_overdue else []
        keys += ["action-draft-corrected"] if result.is_draft_corrected else []
    return " ".join(map(words.say, keys))


async def _respond(desk: HandlerContext, tap: Interaction, result: object, key: str, meeting: str) -> Answer:
    """Answer a form, and lead back to the log if it was opened from there."""
    back = tap.value.partition(" ")[2]
    if not isinstance(result, ActionAdded | ActionsChanged):
        return await respond_to_meeting_form(desk, tap, result, key, meeting)
    notice = _describe_outcome(result, key, await desk.words(tap))
    if not back:
        return await respond_to_meeting_form(desk, tap, result, "action-outcome", meeting, outcome=notice)
    view = await render_action_log(desk, tap, Position.parse(back.removeprefix(_ON_TOP)), notice)
    if back.startswith(_ON_TOP) and (log := tap.view.get("previous_view_id")):
        with suppress(SlackApiError, TimeoutError):
            await desk.call_with_deadline(desk.client.views_update(view_id=str(log), view=mark_origin(tap, view)))
        return None
    if below := get_meeting_below(tap):
        await refresh_parent_modal(desk, tap, "", below)
    return {"response_action": "update", "view": view}


ACTIONS = {
    "action.log": show_log,
    "action.done": finish,
    "action.close": close_at_meeting,
    "action.reopen": reopen,
    "meeting.action": ask_to_add,
    "action.change": ask_about_action,
    "action.remove": ask_about_action,
    "action.arising": ask_about_arising,
    "action.tick-all": redraw_arising,
    "action.turn": redraw_arising,
}
VIEWS = {"meeting.action": add, "action.change": change, "action.remove": remove, "action.arising": save_arising}
VERBS = {"actions": show_log}
