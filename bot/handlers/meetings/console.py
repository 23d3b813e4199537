"""The "Run meeting" screen: its buttons, its notes, and the forms that open on top of it."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.handlers.core.console_answers import read_entered, redraw_console, render_current
from bot.handlers.core.context import get_meeting_below
from bot.handlers.core.meeting_answers import (
    ask_which_meeting,
    has_joined_notes,
    make_meeting_handler,
    read_meeting_brief,
    refresh_parent_modal,
    respond_to_meeting_form,
)
from bot.handlers.core.naming import build_ephemeral
from bot.handlers.meetings.console_steps import submit_step
from bot.handlers.votes.declaring import render_declaration
from bot.rules.facts.findings import Refusal
from bot.services.common.fields import FieldErrors
from bot.services.common.refusals import refuse_unknown
from bot.services.conflicts.declaration_options import DeclarationQuery
from bot.services.console.commands import (
    AskToDeclare,
    SetProgress,
    TakeStep,
    ask_to_declare,
    change_progress,
    take_step,
)
from bot.services.console.notes import SaveNotes, save_notes
from bot.services.console.reading import read_console
from bot.services.console.steps import Stage
from bot.services.meetings.running import TakeItem, take_item
from bot.services.people.meeting_facts import MeetingQuery
from bot.services.read_models.meeting_to_run import find_meetings_to_run
from bot.services.read_models.meetings import MeetingsQuery
from bot.text import person
from bot.views.components import form
from bot.views.console import forms
from bot.views.console.business import PRESENT
from bot.views.console.parts import CHANGED
from bot.views.console.screen import CALLBACK, NOTES, has_long_menu, read_step
from bot.views.meetings import left_rules, pages, show_of_hands
from bot.views.people.declaration_form import MEETING

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.handlers.core.context import Answer, Handler, HandlerContext
    from bot.handlers.core.interactions import Interaction, Payload

_STAGE_BY_ACTION = {"console.discuss": Stage.DISCUSSION, "console.hands": Stage.HANDS, "console.slack": Stage.VOTE}
_ABOUT_CURRENT_ITEM = frozenset({"meeting.put", "meeting.settle", "meeting.action", "meeting.preside", "console.defer"})
"""Actions that open a form for the item on the screen, which must still be the current one."""


def wrap_handler(tap: Interaction, handler: Handler | None) -> Handler | None:
    """Wrap a handler so that it saves the notes and refreshes the "Run meeting" screen.

    This applies only to requests from that screen, or from a form on top of it.
    """
    if handler is None:
        return None
    if tap.act.via == "button" and read_step(tap.view)[0]:
        return lambda desk, tap: _press_on_console(desk, tap, handler)
    if get_meeting_below(tap):
        return lambda desk, tap: _return_to_console(desk, tap, handler)
    return handler


async def _press_on_console(desk: HandlerContext, tap: Interaction, handler: Handler) -> Answer:
    """Save the notes, run the button's own handler, and redraw the screen if that has left it out of date."""
    saved = await _save_notes(desk, tap)
    if isinstance(saved, FieldErrors):
        await desk.update_modal(tap, form.amend(tap.view, await _describe_notes_error(desk, tap, saved)))
        return None
    tap = await _warn_if_joined(desk, tap, saved)
    if tap.name in _ABOUT_CURRENT_ITEM and await _has_moved_on(desk, tap):
        await redraw_console(desk, tap, refuse_unknown("step-changed"))
        return None
    answer = await handler(desk, tap)
    needs_redraw = saved is not None or has_long_menu(tap.view)
    if desk.modal_is_stale(tap) or (needs_redraw and not desk.has_updated_modal(tap)):
        await redraw_console(desk, tap)
    return answer


async def _has_moved_on(desk: HandlerContext, tap: Interaction) -> bool:
    meeting, notes = await read_meeting_brief(desk, tap, _get_meeting(tap)), _find_notes(tap)
    return meeting is not None and notes is not None and notes["block_id"] != f"{NOTES}{meeting.sitting.item}"


async def _return_to_console(desk: HandlerContext, tap: Interaction, handler: Handler) -> Answer:
    """Run a request from a form on top of the screen. Where it would close every modal, close only that form."""
    answer = await handler(desk, tap)
    is_clearing = answer == {"response_action": "clear"}
    if is_clearing or (tap.act.via == "button" and desk.recorded()):
        is_shown = await refresh_parent_modal(desk, tap, "", get_meeting_below(tap))
        return None if is_shown and is_clearing else answer
    return answer


def _get_meeting(tap: Interaction) -> str:
    return str(tap.view.get("private_metadata", ""))


def _find_notes(tap: Interaction) -> Payload | None:
    return next((block for block in tap.view["blocks"] if block.get("block_id", "").startswith(NOTES)), None)


async def _save_notes(desk: HandlerContext, tap: Interaction) -> object:
    """Save the notes if the reader has changed them, and return the result. Otherwise return None."""
    block = _find_notes(tap)
    if block is None or block["block_id"] not in tap.all_entered:
        return None
    shown, typed = block["element"].get("initial_value", ""), tap.entered(block["block_id"])
    if typed == shown:
        return None
    act = replace(tap.act_on_page, request=f"{tap.act.request}:notes")
    command = SaveNotes(act=act, item=block["block_id"].removeprefix(NOTES), shown=shown, typed=typed)
    return await desk.store.run(save_notes, command)


async def _warn_if_joined(desk: HandlerContext, tap: Interaction, saved: object) -> Interaction:
    """If two people's notes were joined, return the request with a warning for the screen.

    The warning is also sent privately, because the screen may be closed, or covered by a form.
    """
    if not has_joined_notes(saved):
        return tap
    words = await desk.words(tap)
    await desk.confirm(tap, forms.render_joined_notes(tap.view, words))
    return replace(tap, warning=words.say("notes-joined"))


async def _describe_notes_error(desk: HandlerContext, tap: Interaction, result: FieldErrors) -> dict[str, str]:
    words, block = await desk.words(tap), _find_notes(tap) or {}
    return {block["block_id"]: " ".join(words.field_error(finding, None) for finding in result.errors.values())}


async def submit(desk: HandlerContext, tap: Interaction) -> Answer:
    """Save the notes, then take the step that "Run meeting" is showing."""
    saved = await _save_notes(desk, tap)
    if isinstance(saved, FieldErrors):
        return {"response_action": "errors", "errors": await _describe_notes_error(desk, tap, saved)}
    if isinstance(saved, Refusal):
        return {"response_action": "update", "view": await render_current(desk, tap, saved)}
    tap = await _warn_if_joined(desk, tap, saved)
    if tap.warning and not await _has_moved_on(desk, tap):  # The step could take the notes off the screen.
        return {"response_action": "update", "view": await render_current(desk, tap)}
    return await submit_step(desk, tap, has_saved_notes=saved is not None)


async def save_on_close(desk: HandlerContext, tap: Interaction) -> Answer:
    """Save the notes when the screen is hidden. If they cannot be saved, send them back so that they are not lost."""
    saved = await _save_notes(desk, tap)
    await _warn_if_joined(desk, tap, saved)
    if isinstance(saved, Refusal | FieldErrors) and (block := _find_notes(tap)):
        await desk.confirm(tap, forms.render_unsaved_notes(tap.entered(block["block_id"]), await desk.words(tap)))
    return None


async def open_console(desk: HandlerContext, tap: Interaction) -> Answer:
    """Show the screen, or the agenda to someone who does not run the meeting.

    It replaces any modal that it is opened from, because Slack stacks only three and it opens forms of its own.
    """
    view = await render_current(desk, tap, meeting=tap.value)
    await (desk.update_modal if tap.view.get("type") == "modal" else desk.open_modal)(tap, view)
    return None


async def on_run_command(desk: HandlerContext, tap: Interaction) -> Answer:
    meetings = await desk.read(find_meetings_to_run, MeetingsQuery(act=tap.act, channel=tap.channel))
    if len(meetings.meant) != 1:
        return await ask_which_meeting(desk, tap, (*meetings.meant, *meetings.others), CALLBACK)
    await open_console(desk, replace(tap, value=meetings.meant[0].meeting.id))
    if not meetings.others:
        return None
    message = pages.meant(meetings.others, CALLBACK, await desk.words(tap), "meetings-to-write-up")
    return build_ephemeral(message.text, message.blocks)


async def redraw(desk: HandlerContext, tap: Interaction) -> Answer:
    await redraw_console(desk, tap)
    return None


async def tick_everyone(desk: HandlerContext, tap: Interaction) -> Answer:
    """Tick everyone who is not known to be away. Nothing is recorded until the meeting is started."""
    console = await desk.read(read_console, MeetingQuery(act=tap.act, meeting=tap.value))
    keys = [entry.key for entry in console.expected if not (entry.is_away or entry.is_only_named)] if console else []
    others = {name: value for name, value in tap.all_entered.items() if not name.startswith(f"{PRESENT}.")}
    await _redraw_with(desk, tap, {**others, f"{PRESENT}.0": ",".join(keys)})
    return None


async def ask_about_others(desk: HandlerContext, tap: Interaction) -> Answer:
    await _redraw_with(desk, tap, {"deputy": "", **tap.all_entered})
    return None


async def _redraw_with(desk: HandlerContext, tap: Interaction, values: Mapping[str, str]) -> None:
    entered = replace(read_entered(tap), values=values, nonce="")
    await desk.update_modal(tap, await render_current(desk, tap, entered=entered))


async def change_stage(desk: HandlerContext, tap: Interaction) -> Answer:
    """Go back to discussion, or switch between a show of hands and a vote in Slack."""
    act, notes = tap.act_on_page, _find_notes(tap) or {}
    command = SetProgress(act=act, item=notes.get("block_id", "").removeprefix(NOTES), stage=_STAGE_BY_ACTION[tap.name])
    step = TakeStep(act=act, meeting=_get_meeting(tap), shown=tap.value, service=change_progress, command=command)
    await redraw_console(desk, tap, await desk.run(take_step, step))
    return None


async def go_to_item(desk: HandlerContext, tap: Interaction) -> Answer:
    result = await desk.run(take_item, TakeItem(act=tap.act, item=tap.entered("go_to"), reopen=True))
    return await respond_to_meeting_form(desk, tap, result, "item-taken-done")


async def choose_declarer(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the reader's own declaration, or send the form to the member they chose."""
    member = tap.entered("member")
    if member == tap.act.person:
        query, about = DeclarationQuery(act=tap.act, meeting=tap.value), {"about": f"{MEETING}:{tap.value}"}
        return {"response_action": "update", "view": await render_declaration(desk, tap, query, about)}
    result = await desk.run(ask_to_declare, AskToDeclare(act=tap.act, meeting=tap.value, person=member))
    return await respond_to_meeting_form(desk, tap, result, "console-declare-asked", who=person(member))


ACTIONS = {
    CALLBACK: open_console,
    CHANGED: redraw,
    show_of_hands.CHANGED: redraw,
    "console.everyone": tick_everyone,
    "console.others": ask_about_others,
    **dict.fromkeys(_STAGE_BY_ACTION, change_stage),
    "console.agenda": make_meeting_handler(forms.render_agenda, "item"),
    "console.left": make_meeting_handler(left_rules.render_page),
    "console.declare": make_meeting_handler(forms.render_declarer, "item"),
}
VIEWS = {CALLBACK: submit, "console.agenda": go_to_item, "console.declare": choose_declarer}
VERBS = {"run": on_run_command}
