"""Slack handlers for the action log, its forms, and the ticks under matters arising.

A form's metadata is the ID of its subject and, if it was opened from the log, the way back there.
"""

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
from bot.handlers.core.people import fetch_person_if_unknown
from bot.rules.facts.findings import Refusal
from bot.services.bodies.profiles import PersonQuery, is_known
from bot.services.documents.minutes import read_contents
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
from bot.views.minutes.own_minutes import UPLOAD_FORM, render_upload_form
from storage.facts import EVERYONE

_ON_TOP = "^"
"""Starts the way back if that screen is still open beneath the form. Otherwise the form has replaced it."""
_TO_UPLOAD = "upload:"
"""Starts a way back to the form that uploads minutes. The ID of any correction that it answers follows."""


async def show_log(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the log (`/quorate actions`), or turn to another page of it."""
    view = await render_action_log(context, interaction, Position.parse(interaction.value))
    await (context.update_modal if _is_on_log(interaction) else context.open_modal)(interaction, view)
    return None


async def finish(context: HandlerContext, interaction: Interaction) -> Answer:
    """Mark an action as done, from the log, a message or a task."""
    act = interaction.act_on_page if _is_on_log(interaction) else interaction.act
    result = await context.run(finish_action, FinishAction(act=act, action=interaction.value))
    if _is_on_log(interaction):
        await _refresh_log(context, interaction, result, "action-finished-done")
    elif not isinstance(result, Refusal):
        await context.send_ephemeral(interaction, (await context.words(interaction)).say("action-finished-done"))
    return None


async def close_at_meeting(context: HandlerContext, interaction: Interaction) -> Answer:
    command = TickActions(
        act=interaction.act_on_page,
        meeting=Position.parse(_get_metadata(interaction)).meeting,
        closed=(interaction.value,),
    )
    await _refresh_log(context, interaction, await context.run(tick_actions_and_store, command), "action-closed-done")
    return None


async def reopen(context: HandlerContext, interaction: Interaction) -> Answer:
    result = await context.run(
        reopen_action_and_store, ReopenAction(act=interaction.act_on_page, action=interaction.value)
    )
    await _refresh_log(context, interaction, result, "action-reopened-done")
    return None


async def ask_to_add(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the form for a new action. The button's value is the meeting's ID, and perhaps an item's."""
    meeting, _, item = interaction.value.partition(" ")
    back = _describe_way_back(interaction)
    if interaction.view.get("callback_id") == UPLOAD_FORM:
        back = f"{_ON_TOP if can_push(interaction) else ''}{_TO_UPLOAD}{_get_metadata(interaction).partition(' ')[2]}"
    await open_meeting_modal(
        context,
        replace(interaction, value=meeting),
        lambda brief, words: actions.render_add(brief, words, item, back=back),
        "action",
    )
    return None


async def add(context: HandlerContext, interaction: Interaction) -> Answer:
    if error := await _check_owner(context, interaction):
        return error
    meeting, field = (
        interaction.value.partition(" ")[0],
        next(iter(interaction.view["state"]["values"].get("words", ())), ""),
    )
    command = AddAction(
        act=interaction.act,
        meeting=meeting,
        item=interaction.entered("item") or field.partition("~")[2],
        words=interaction.entered("words"),
        owner=_read_owner(interaction),
        due=interaction.entered("due"),
        keeps=interaction.entered("keeps") == "yes",
    )
    done = "action-everyone.done" if command.owner == EVERYONE else "action-added-done"
    return await _respond(context, interaction, await context.run(add_action_and_store, command), done, meeting)


async def ask_about_action(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the form that changes or removes an action."""
    action, words = (
        await context.read(find_kept_action, ItemQuery(act=interaction.act, about=interaction.value)),
        await context.words(interaction),
    )
    brief = await read_meeting_brief(context, interaction, action.meeting) if action else None
    if action is None or brief is None:
        await _refresh_log(context, interaction, None, "action-unavailable")
        return None
    render = actions.render_remove if interaction.name == "action.remove" else actions.render_change
    has_moved_on = await context.read(is_draft_left_alone, ItemQuery(act=interaction.act, about=action.id))
    await context.open_modal(
        interaction, render(brief, action, words, _describe_way_back(interaction), has_moved_on=has_moved_on)
    )
    return None


async def change(context: HandlerContext, interaction: Interaction) -> Answer:
    if error := await _check_owner(context, interaction):
        return error
    command = ChangeAction(
        act=interaction.act,
        action=interaction.value.partition(" ")[0],
        words=interaction.entered("words"),
        owner=_read_owner(interaction),
        due=interaction.entered("due"),
        keeps=interaction.entered("keeps") == "yes",
    )
    action = await context.read(find_kept_action, ItemQuery(act=interaction.act, about=command.action))
    result = await context.run(change_action_and_store, command)
    return await _respond(context, interaction, result, "action-changed-done", action.meeting if action else "")


async def remove(context: HandlerContext, interaction: Interaction) -> Answer:
    result = await context.run(
        remove_action_and_store, RemoveAction(act=interaction.act, action=interaction.value.partition(" ")[0])
    )
    return await _respond(context, interaction, result, "action-removed-done", "")


async def ask_about_arising(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the form with a tick box for each earlier action."""
    earlier, back = (
        await context.read(read_arising, MeetingQuery(act=interaction.act, meeting=interaction.value)),
        _describe_way_back(interaction),
    )
    await open_meeting_modal(
        context, interaction, lambda brief, words: actions.render_form(brief, earlier, words, back=back), "action"
    )
    return None


async def redraw_arising(context: HandlerContext, interaction: Interaction) -> Answer:
    """Tick every box on the page, or save the page and turn to another. The button's value is the page to show."""
    (meeting, _, back), words = _get_metadata(interaction).partition(" "), await context.words(interaction)
    is_turning = interaction.name == "action.turn"
    result = await context.run(tick_actions_and_store, _read_ticks(interaction, meeting)) if is_turning else None
    earlier = await context.read(read_arising, MeetingQuery(act=interaction.act, meeting=meeting))
    brief = await read_meeting_brief(context, interaction, meeting)
    if isinstance(result, Refusal):
        view = pages.refusal(result.finding, brief.terms if brief else None, words)
    elif brief is None:
        view = pages.not_found(words)
    else:
        page, token = (
            int(interaction.value) if interaction.value.isdecimal() else 0,
            "" if is_turning else interaction.act.request[:8],
        )
        view = actions.render_form(brief, earlier, words, page=page, back=back, tick_all=token)
    await context.update_modal(interaction, view)
    return None


async def save_arising(context: HandlerContext, interaction: Interaction) -> Answer:
    meeting = interaction.value.partition(" ")[0]
    result = await context.run(tick_actions_and_store, _read_ticks(interaction, meeting))
    return await _respond(context, interaction, result, "arising-saved-done", meeting)


async def save_inline_ticks(context: HandlerContext, interaction: Interaction) -> None:
    """Save whatever has been ticked or unticked on "Run meeting". The web page sends it only with the next press."""
    command = _read_ticks(interaction, _get_metadata(interaction))
    if command.closed or command.reopened:
        act = replace(interaction.act, request=f"{interaction.act.request}:ticks", on_page=False)
        await context.store.run(tick_actions_and_store, replace(command, act=act))


def _read_ticks(interaction: Interaction, meeting: str) -> TickActions:
    closed, reopened = actions.read_ticks(interaction.view)
    return TickActions(act=interaction.act_on_page, meeting=meeting, closed=closed, reopened=reopened)


def _read_owner(interaction: Interaction) -> str:
    return EVERYONE if interaction.entered("everyone") else interaction.entered("owner")


async def _check_owner(context: HandlerContext, interaction: Interaction) -> Answer:
    """Refuse two owners, or one whose name can't be found for the minutes."""
    if not (owner := interaction.entered("owner")):
        return None
    await fetch_person_if_unknown(context, interaction, owner)
    if interaction.entered("everyone"):
        key = "action-everyone.both"
    elif await context.read(is_known, PersonQuery(act=interaction.act, person=owner)):
        return None
    else:
        key = "action-owner.unknown"
    return {"response_action": "errors", "errors": {"owner": (await context.words(interaction)).say(key)}}


def _get_metadata(interaction: Interaction) -> str:
    return str(interaction.view.get("private_metadata", ""))


def _is_on_log(interaction: Interaction) -> bool:
    return interaction.view.get("callback_id") == LOG


def _describe_way_back(interaction: Interaction) -> str:
    return f"{_ON_TOP if can_push(interaction) else ''}{_get_metadata(interaction)}" if _is_on_log(interaction) else ""


async def render_action_log(
    context: HandlerContext, interaction: Interaction, position: Position, notice: str = ""
) -> Block:
    query = ActionsQuery(
        act=interaction.act,
        channel=find_origin(interaction),
        meeting=position.meeting,
        is_done=position.is_done,
        page=position.page,
        body=position.body,
    )
    return render_log(await context.read(read_action_log, query), position, await context.words(interaction), notice)


async def _refresh_log(context: HandlerContext, interaction: Interaction, result: object, key: str) -> None:
    """Show the outcome of a button in the log above its rows."""
    if _is_on_log(interaction):
        notice = _describe_outcome(result, key, await context.words(interaction))
        await context.update_modal(
            interaction,
            await render_action_log(context, interaction, Position.parse(_get_metadata(interaction)), notice),
        )


def _describe_outcome(result: object, key: str, words: Words) -> str:
    if isinstance(result, Refusal):
        return words.reason(result.finding, None)
    keys = [key]
    if isinstance(result, ActionAdded | ActionsChanged):
        keys += ["action-owner-told"] if result.is_owner_told else []
        keys += ["action-already-overdue"] if result.is_overdue else []
        keys += ["action-draft-corrected"] if result.is_draft_corrected else []
    return " ".join(map(words.say, keys))


async def _respond(context: HandlerContext, interaction: Interaction, result: object, key: str, meeting: str) -> Answer:
    """Answer a form, and lead back to the log or the upload of minutes if it was opened from there."""
    back = interaction.value.partition(" ")[2]
    if not isinstance(result, ActionAdded | ActionsChanged):
        return await respond_to_meeting_form(context, interaction, result, key, meeting)
    notice = _describe_outcome(result, key, await context.words(interaction))
    if not back:
        return await respond_to_meeting_form(context, interaction, result, "action-outcome", meeting, outcome=notice)
    view = await _render_way_back(context, interaction, back.removeprefix(_ON_TOP), meeting, notice)
    if back.startswith(_ON_TOP) and (log := interaction.view.get("previous_view_id")):
        with suppress(SlackApiError, TimeoutError):
            await context.call_with_deadline(
                context.client.views_update(view_id=str(log), view=mark_origin(interaction, view))
            )
        return None
    if below := get_meeting_below(interaction):
        await refresh_parent_modal(context, interaction, "", below)
    return {"response_action": "update", "view": view}


async def _render_way_back(
    context: HandlerContext, interaction: Interaction, back: str, meeting: str, notice: str
) -> Block:
    if not back.startswith(_TO_UPLOAD):
        return await render_action_log(context, interaction, Position.parse(back), notice)
    words = await context.words(interaction)
    query = MeetingQuery(act=interaction.act, meeting=meeting, reader=interaction.act.person)
    loaded = await context.read(read_contents, query)
    return render_upload_form(*loaded, words, back.removeprefix(_TO_UPLOAD)) if loaded else pages.not_found(words)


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
