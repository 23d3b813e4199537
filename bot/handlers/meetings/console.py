"""The "Run meeting" screen: its buttons, its notes, and the forms that open on top of it."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING, Any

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
from bot.handlers.core.unsaved_notes import confirm_about, list_form_subjects, return_notes
from bot.handlers.meetings.action_log import save_inline_ticks
from bot.handlers.meetings.console_steps import submit_step
from bot.handlers.meetings.console_write_up import ask_to_close
from bot.rules.facts.findings import Refusal
from bot.services.agenda.notes import check_notes
from bot.services.agenda.summons import AnswerSummons, answer_summons
from bot.services.common.fields import FieldErrors
from bot.services.common.refusals import refuse_unknown
from bot.services.console.commands import (
    SetProgress,
    TakeStep,
    change_progress,
    take_step,
)
from bot.services.console.note_drafts import (
    KeepDraft,
    SaveDrafts,
    TypedHands,
    TypedMotion,
    has_drafts,
    keep_draft,
    save_drafts,
)
from bot.services.console.notes import SaveNotes, save_notes
from bot.services.console.opening_items import OpenItem
from bot.services.console.reading import read_console
from bot.services.console.steps import Stage
from bot.services.console.undoing import undo_deferral
from bot.services.meetings.mistaken_hands import ClearHands, clear_hands
from bot.services.meetings.running import TakeItem, take_item
from bot.services.people.meeting_facts import MeetingQuery
from bot.services.read_models.meeting_to_run import find_meetings_to_run
from bot.services.read_models.meetings import MeetingsQuery
from bot.services.votes.counts import COUNT_FIELD
from bot.views.components import form
from bot.views.components.boxes import TYPING, add_spare_boxes, restore_boxes
from bot.views.console import forms
from bot.views.console.business import PRESENT, WELCOME, list_apologies
from bot.views.console.motions import DETAILS, HANDS_FORM, MOTION_TYPING, NAMES, NUMBERS
from bot.views.console.screen import CALLBACK, NOTES, has_long_menu, read_step
from bot.views.console.write_up import is_agenda
from bot.views.meetings import left_rules, pages
from bot.views.minutes.notes import OTHER_ITEM, show_other_item

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.handlers.core.context import Answer, Handler, HandlerContext
    from bot.handlers.core.interactions import Interaction, Payload

_STAGE_BY_ACTION = {"console.discuss": Stage.DISCUSSION, "console.hands": Stage.HANDS, "console.slack": Stage.VOTE}
_ABOUT_CURRENT_ITEM = frozenset({"meeting.settle", "meeting.action", "meeting.preside", "console.defer"})
"""Actions that open a form for the item on the screen, which must still be the current one."""


def wrap_handler(tap: Interaction, handler: Handler | None) -> Handler | None:
    """Wrap a handler so that it saves the notes and refreshes the "Run meeting" screen.

    This applies only to requests from that screen, or from a form on top of it.
    """
    if handler is None or tap.name in (TYPING, MOTION_TYPING):
        return handler
    if tap.act.via == "button" and read_step(tap.view)[0]:
        return lambda desk, tap: _press_on_console(desk, tap, handler)
    if get_meeting_below(tap):
        return lambda desk, tap: _return_to_console(desk, tap, handler)
    return handler


async def _press_on_console(desk: HandlerContext, tap: Interaction, handler: Handler) -> Answer:
    """Save the notes, run the button's own handler, and redraw the screen if that has left it out of date."""
    saved = await _save_notes(desk, tap)
    if isinstance(saved, FieldErrors):
        amended = form.amend(tap.view, await _describe_notes_error(desk, tap, saved))
        await desk.update_modal(tap, restore_boxes(amended, tap.view["blocks"]))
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
    await _save_drafts(desk, tap)  # Words can be typed while the form is on its way.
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


def _read_draft(tap: Interaction) -> KeepDraft | None:
    """Return the notes on the screen, or None if it has none or Slack did not send them."""
    name = (_find_notes(tap) or {}).get("block_id", WELCOME)
    if name not in tap.all_entered:
        return None
    item, shown = ("", "") if name == WELCOME else (name.removeprefix(NOTES), tap.prefilled[name])
    act = replace(tap.act_on_page, request="")
    return KeepDraft(
        act=act,
        meeting=_get_meeting(tap),
        item=item,
        shown=shown,
        typed=tap.entered(name),
        motion=_read_motion(tap),
        hands=_read_hands(tap),
    )


def _read_motion(tap: Interaction) -> TypedMotion | None:
    if not tap.all_entered.keys() >= {"next", "text", "amount"}:
        return None
    text, cost, before = tap.entered("text"), tap.entered("amount"), tap.prefilled
    is_edited = (text, cost) != (before["text"], before["amount"])
    return TypedMotion(step=read_step(tap.view)[0], text=text, cost=cost, is_edited=is_edited)


def _read_hands(tap: Interaction) -> TypedHands | None:
    numbers = {name: value for name, value in tap.all_entered.items() if name.startswith(COUNT_FIELD)}
    names = read_entered(tap).hands
    return (
        TypedHands(step=read_step(tap.view)[0], numbers=numbers, names=names) if numbers or names.fingerprint else None
    )


async def _save_notes(desk: HandlerContext, tap: Interaction) -> object:
    """Save the notes if the reader has changed them, and return the result. Otherwise return None.

    Before the start there may be no item, so they stay a draft. Notes that are refused are sent back.
    """
    await save_inline_ticks(desk, tap)
    draft = _read_draft(tap)
    if draft is None:
        return None
    if not draft.item and (error := check_notes(draft.typed)) is not None:
        return FieldErrors(errors={"note": error})
    if not draft.item or draft.typed == draft.shown:
        await desk.store.run(keep_draft, draft)
        await _save_drafts(desk, tap)
        return None
    act = replace(tap.act_on_page, request=f"{tap.act.request}:notes")
    saved = await desk.store.run(save_notes, SaveNotes(act=act, item=draft.item, shown=draft.shown, typed=draft.typed))
    if isinstance(saved, Refusal):
        await desk.store.run(keep_draft, draft)
        await _save_drafts(desk, tap)
    elif (draft.motion or draft.hands) and not isinstance(saved, FieldErrors):
        await desk.store.run(keep_draft, replace(draft, typed=draft.shown))
    return saved


async def _save_drafts(desk: HandlerContext, tap: Interaction) -> None:
    """Save whatever the reader has typed and not yet saved, and tell them if it was joined or refused."""
    command = SaveDrafts(act=replace(tap.act, request="", on_page=True))
    if await desk.read(has_drafts, command):
        saved = await desk.store.run(save_drafts, command)
        await return_notes(desk, tap, saved.refused)
        if saved.has_joined_notes:
            screen = tap.view if read_step(tap.view)[0] else {"blocks": []}
            await _say_notes_were_joined(desk, tap, screen)


async def change_notes(desk: HandlerContext, tap: Interaction) -> Answer:
    """Handle typing in a motion, a count or notes, or the choice of an item whose notes did not fit in the form."""
    words = await desk.words(tap)
    if item := tap.entered(OTHER_ITEM):
        if brief := await read_meeting_brief(desk, tap, _get_meeting(tap).partition(" ")[0]):
            await desk.update_modal(tap, show_other_item(tap.view, brief, words, item))
        return None
    if read_step(tap.view)[0] and (draft := _read_draft(tap)):
        await desk.store.run(keep_draft, draft)
        if desk.is_modal_closed(tap):  # The last words can arrive after the screen was hidden.
            await _save_drafts(desk, tap)
    if view := add_spare_boxes(tap.view, words):
        await desk.update_unchanged_modal(tap, view)
    return None


async def _warn_if_joined(desk: HandlerContext, tap: Interaction, saved: object) -> Interaction:
    """If two people's notes were joined, return the request with a warning for the screen.

    The warning is also sent privately, because the screen may be closed, or covered by a form.
    """
    if not has_joined_notes(saved):
        return tap
    words = await desk.words(tap)
    await _say_notes_were_joined(desk, tap, tap.view)
    return replace(tap, warning=words.say("notes-joined"))


async def _say_notes_were_joined(desk: HandlerContext, tap: Interaction, screen: Mapping[str, Any]) -> None:
    outcome = forms.render_joined_notes(screen, await desk.words(tap))
    await confirm_about(desk, tap, outcome, list_form_subjects(tap), outcome.text)


async def _describe_notes_error(desk: HandlerContext, tap: Interaction, result: FieldErrors) -> dict[str, str]:
    words, block = await desk.words(tap), _find_notes(tap) or {"block_id": WELCOME}
    return {block["block_id"]: " ".join(words.field_error(finding, None) for finding in result.errors.values())}


async def submit(desk: HandlerContext, tap: Interaction) -> Answer:
    """Save the notes, then take the step that "Run meeting" is showing."""
    if is_agenda(tap.view):
        return await ask_to_close(desk, tap)
    saved = await _save_notes(desk, tap)
    if isinstance(saved, FieldErrors):
        return {"response_action": "errors", "errors": await _describe_notes_error(desk, tap, saved)}
    if isinstance(saved, Refusal):
        return {"response_action": "update", "view": await render_current(desk, tap, saved)}
    tap = await _warn_if_joined(desk, tap, saved)
    if tap.warning and not await _has_moved_on(desk, tap):  # The step could take the notes off the screen.
        return {"response_action": "update", "view": await render_current(desk, tap)}
    answer = await submit_step(desk, tap, has_saved_notes=saved is not None)
    if WELCOME in tap.all_entered:
        await _save_drafts(desk, tap)
    return answer


async def save_on_close(desk: HandlerContext, tap: Interaction) -> Answer:
    """Save the notes when the screen is hidden. Slack does not send them, so they come from the draft.

    The web page does send them, and stays open if they are in error.
    """
    desk.note_closed(tap)
    saved = await _save_notes(desk, tap)
    if isinstance(saved, FieldErrors) and tap.act.browser:
        return {"response_action": "errors", "errors": await _describe_notes_error(desk, tap, saved)}
    await _warn_if_joined(desk, tap, saved)
    await _save_drafts(desk, tap)
    return None


async def open_console(desk: HandlerContext, tap: Interaction) -> Answer:
    """Show the screen, or the agenda to someone who does not run the meeting.

    It replaces any modal that it is opened from, because Slack stacks only three and it opens forms of its own.
    """
    await _save_drafts(desk, tap)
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
    listed = console.expected if console else ()
    expected = [entry for entry in listed if not (entry.is_away or entry.is_on_leave or entry.is_only_named)]
    keys = [entry.key for entry in expected if entry.key not in list_apologies(read_entered(tap))]
    others = {name: value for name, value in tap.all_entered.items() if not name.startswith(f"{PRESENT}.")}
    await _redraw_with(desk, tap, {**others, f"{PRESENT}.0": ",".join(keys)})
    return None


async def ask_about_others(desk: HandlerContext, tap: Interaction) -> Answer:
    await _redraw_with(desk, tap, {"deputy": "", **tap.all_entered})
    return None


async def ask_about_supporters(desk: HandlerContext, tap: Interaction) -> Answer:
    await _add_fields(desk, tap, "proposed_by")
    return None


async def ask_about_details(desk: HandlerContext, tap: Interaction) -> Answer:
    await _add_fields(desk, tap, DETAILS)
    return None


async def _add_fields(desk: HandlerContext, tap: Interaction, name: str) -> None:
    """Redraw the step with the fields that `name` asks for. The nonce stays, so Slack keeps every other answer."""
    entered = replace(read_entered(tap), values={name: "", **tap.all_entered})
    await desk.update_modal(tap, await render_current(desk, tap, entered=entered))


async def switch_hands_form(desk: HandlerContext, tap: Interaction) -> Answer:
    await _redraw_with(desk, tap, {**tap.all_entered, HANDS_FORM: NAMES if tap.name == "console.names" else NUMBERS})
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


async def enter_count_again(desk: HandlerContext, tap: Interaction) -> Answer:
    await redraw_console(desk, tap, await desk.run(clear_hands, ClearHands(act=tap.act_on_page, decision=tap.value)))
    return None


async def say_if_summoned(desk: HandlerContext, tap: Interaction) -> Answer:
    was_listed, is_for_all = tap.name != "summons.no", tap.name == "summons.all"
    command = AnswerSummons(act=tap.act_on_page, item=tap.value, was_listed=was_listed, is_for_all=is_for_all)
    await redraw_console(desk, tap, await desk.run(answer_summons, command))
    return None


async def go_to_item(desk: HandlerContext, tap: Interaction) -> Answer:
    item = tap.entered("go_to").removeprefix(forms.UNDEFER)
    if item != tap.entered("go_to"):  # If it stays deferred, going to it is refused below.
        await desk.run(
            undo_deferral, OpenItem(act=replace(tap.act_on_page, request=f"{tap.act.request}:undo"), item=item)
        )
    result = await desk.run(take_item, TakeItem(act=tap.act, item=item, reopen=True))
    return await respond_to_meeting_form(desk, tap, result, "item-taken-done")


ACTIONS = {
    "meeting.run": open_console,
    "console.changed": redraw,
    "notes": change_notes,
    "console.motion": change_notes,
    "hands.changed": redraw,
    "console.everyone": tick_everyone,
    "console.names": switch_hands_form,
    "console.numbers": switch_hands_form,
    "console.others": ask_about_others,
    "console.recount": enter_count_again,
    "console.supporters": ask_about_supporters,
    "console.details": ask_about_details,
    "console.discuss": change_stage,
    "console.hands": change_stage,
    "console.slack": change_stage,
    "summons.yes": say_if_summoned,
    "summons.all": say_if_summoned,
    "summons.no": say_if_summoned,
    "console.agenda": make_meeting_handler(forms.render_agenda, "item"),
    "console.left": make_meeting_handler(left_rules.render_page),
}
VIEWS = {"meeting.run": submit, "console.agenda": go_to_item}
VERBS = {"run": on_run_command}
