"""The "Run meeting" screen: its buttons, its notes, its write-up agenda and the forms that open on top of it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import Any

from bot.handlers.core.answers import confirm_about, list_form_subjects, read_matter_answers, return_notes
from bot.handlers.core.commands import build_ephemeral
from bot.handlers.core.context import (
    Answer,
    Handler,
    HandlerContext,
    get_meeting_below,
    get_position_below,
    mark_origin,
)
from bot.handlers.core.guards import answer_out_of_date
from bot.handlers.core.interactions import Interaction, Payload
from bot.handlers.core.meeting_answers import (
    Draw,
    ask_which_meeting,
    backdate_interest_and_store,
    choose_service,
    confirm_meeting_form,
    has_joined_notes,
    make_meeting_handler,
    open_meeting_modal,
    read_entered,
    read_meeting_brief,
    redraw_console,
    refresh_parent_modal,
    render_current,
    respond_to_meeting_form,
    submit_closing,
)
from bot.handlers.meetings.action_log import save_inline_ticks
from bot.handlers.meetings.console_steps import submit_step
from bot.handlers.meetings.corrections import respond_to_draft
from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Channel, Ruling
from bot.services.agenda.adding_items import AddMissingItem, add_missing_item
from bot.services.agenda.notes import check_notes
from bot.services.agenda.summons import AnswerSummons, answer_summons
from bot.services.briefs.meeting import MeetingBrief, meeting_of_item
from bot.services.briefs.meeting_lists import MeetingsQuery, find_meetings_to_run
from bot.services.checks.fields import FieldErrors
from bot.services.conflicts.recording import (
    ConfirmLateInterest,
    InterestRecorded,
    RecordInterest,
    confirm_late_interest,
    record_interest,
)
from bot.services.console.changing_motions import (
    EnterAgain,
    EnteredMotion,
    RemoveMotion,
    enter_again,
    go_back_to_motion,
    list_entered,
    move_form,
    remove_motion,
)
from bot.services.console.commands import (
    DateMinutes,
    OpenItem,
    SetProgress,
    TakeStep,
    change_progress,
    date_minutes,
    declare_no_interests,
    open_item,
    take_step,
    undo_deferral,
)
from bot.services.console.notes import (
    KeepDraft,
    SaveDrafts,
    SaveNotes,
    TypedHands,
    TypedMotion,
    has_drafts,
    keep_draft,
    save_drafts,
    save_notes,
)
from bot.services.console.screen import read_closing, read_console
from bot.services.console.steps import Stage
from bot.services.corrections.drafts import ChangeRecordedInterest, CorrectionsSaved, Drafted, change_recorded_interest
from bot.services.corrections.late_entries import BackdateInterest
from bot.services.decisions.costs import fit_type_to_cost
from bot.services.meetings.attendance import ClearHands, clear_hands
from bot.services.meetings.motions import DecisionPut
from bot.services.meetings.running import ItemTaken, TakeItem, take_item
from bot.services.participants.meeting_facts import ItemQuery, MeetingQuery
from bot.services.results.earlier_matters import FIELD_PREFIX
from bot.services.shared_writes.refusals import refuse_stale, refuse_unknown
from bot.services.votes.show_of_hands import COUNT_FIELD
from bot.text import Words, person
from bot.views.components import form, pages
from bot.views.components.blocks import Block
from bot.views.components.form import TYPING, add_spare_boxes, restore_boxes
from bot.views.console import forms
from bot.views.console.forms import (
    BEFORE,
    NONE,
    WHEN,
    render_change,
    render_change_decision,
    render_declarer,
    render_minutes_date,
    render_missing_item,
    render_sub_item,
    render_when,
    write_cost,
)
from bot.views.console.motions import DEFER, DETAILS, HANDS_FORM, MOTION_TYPING, NAMES, NUMBERS, suggest_class
from bot.views.console.parts import Mode, Position
from bot.views.console.screen import CALLBACK, NOTES, has_long_menu, read_step, render_earlier_decisions
from bot.views.console.steps import PRESENT, WELCOME, list_apologies
from bot.views.console.write_up import is_agenda, render_closing
from bot.views.decisions.same_matter import render_question
from bot.views.decisions.spending_flags import MONEY, commits
from bot.views.meetings import pages as page_views
from bot.views.meetings import unenforced_rules
from bot.views.minutes.actions import render_add
from bot.views.minutes.corrections import OTHER_ITEM, notes, show_other_item
from storage.facts import ItemKind, ItemState

_STAGE_BY_ACTION = {"console.discuss": Stage.DISCUSSION, "console.hands": Stage.HANDS, "console.slack": Stage.VOTE}
_ABOUT_CURRENT_ITEM = frozenset({"meeting.settle", "meeting.action", "meeting.preside", "console.defer"})
"""Actions that open a form for the item on the screen, which must still be the current one."""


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
    message = page_views.meant(meetings.others, CALLBACK, await desk.words(tap), "meetings-to-write-up")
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


async def _read(desk: HandlerContext, tap: Interaction) -> tuple[list[EnteredMotion], MeetingBrief | None]:
    entries = await desk.read(list_entered, ItemQuery(act=tap.act, about=tap.value))
    return entries, await read_meeting_brief(desk, tap, entries[0].meeting) if entries else None


async def _render(desk: HandlerContext, tap: Interaction, questions: Sequence[Block] = ()) -> Mapping[str, Any]:
    entries, brief = await _read(desk, tap)
    words = await desk.words(tap)
    return (
        render_change_decision(entries, brief, words, questions)
        if brief
        else pages.receipt(words.say("slip-gone"), words)
    )


async def open_form(desk: HandlerContext, tap: Interaction) -> Answer:
    """The button names a motion, an item or the whole meeting."""
    if tap.value == tap.view.get("private_metadata"):
        await open_meeting_modal(desk, tap, render_earlier_decisions, "item")
    else:
        await desk.open_modal(tap, await _render(desk, tap))
    return None


async def save(desk: HandlerContext, tap: Interaction) -> Answer:
    entries, brief = await _read(desk, tap)
    words = await desk.words(tap)
    result: object
    if brief is not None and entries[0].can_enter_again:
        words = words.in_currency(brief.terms.currency)
        result = await desk.run(enter_again, _read_command(tap, entries[0], brief))
    else:  # It may have been announced while the form was open.
        result = await desk.run(refuse_stale, RemoveMotion(act=tap.act, decision=tap.value))
    if isinstance(result, Refusal) and result.finding.code == "step-changed":
        return {"response_action": "update", "view": await _render(desk, tap)}
    if isinstance(result, FieldErrors) and (questions := _list_questions(tap, result, words)):
        return {"response_action": "update", "view": await _render(desk, tap, questions)}
    key = "slip-changed" if isinstance(result, DecisionPut) and result.result else "slip-finish"
    meeting = get_meeting_below(tap)
    position = Position(Mode.ITEM, tap.entered("item")) if get_position_below(tap).mode else Position()
    if isinstance(result, Refusal | FieldErrors):
        return await respond_to_meeting_form(desk, tap, result, key, meeting)
    motion = result.decision if isinstance(result, DecisionPut) else ""
    return await confirm_meeting_form(desk, tap, words.say(key), meeting, position, motion=motion)


def _read_command(tap: Interaction, entry: EnteredMotion, brief: MeetingBrief) -> EnterAgain:
    """A motion that gains or loses its cost takes the type that fits. If there is a choice, its own step asks."""
    amount, money = tap.entered("amount").strip(), tap.entered(MONEY)
    kind = entry.form.decision_class
    if bool(amount) != entry.decision.names_spending and len(brief.terms.classes) > 1:
        kind = suggest_class(brief.terms, has_cost=bool(amount))
    item = next((row.item for row in brief.items if row.item.id == tap.entered("item")), None)
    motion = replace(
        move_form(entry.form, item) if item else entry.form,
        text=tap.entered("text"),
        amount=amount,
        money=money,
        decision_class=kind and fit_type_to_cost(brief.terms, Channel.MEETING, kind, amount, money),
        same_matter=read_matter_answers(tap),
    )
    chosen = choose_service(brief.terms, motion, tap.entered("how")) if kind else None
    service, motion = chosen or (None, motion)
    return EnterAgain(act=tap.act, decision=entry.decision.id, service=service, motion=motion)


def _list_questions(tap: Interaction, result: FieldErrors, words: Words) -> list[Block]:
    """Return any new questions, followed by those that the form already has above its wording."""
    shown = [block.get("block_id") for block in tap.view["blocks"]]
    new: list[Block] = []
    for name, finding in result.errors.items():
        if name == MONEY and name not in shown:
            new.append(commits(finding, words))
        elif name.startswith(FIELD_PREFIX) and name not in shown:
            new += render_question(name, finding, words)
    return [*new, *tap.view["blocks"][: shown.index("text")]] if new else []


async def remove(desk: HandlerContext, tap: Interaction) -> Answer:
    result = await desk.run(remove_motion, RemoveMotion(act=tap.act_on_page, decision=tap.value))
    if isinstance(result, Refusal):
        await desk.update_modal(tap, await _render(desk, tap))
        return None
    words = await desk.words(tap)
    await refresh_parent_modal(desk, tap, words.say("slip-removed"), get_meeting_below(tap))
    await desk.update_modal(tap, pages.receipt(words.say("slip-removed"), words))
    return None


async def leave_hands(desk: HandlerContext, tap: Interaction) -> Answer:
    brief = await read_meeting_brief(desk, tap, str(tap.view.get("private_metadata", "")))
    words = await desk.words(tap)
    notice = ""
    if brief is not None and brief.open_votes and (motion := brief.open_votes[0].decision).id == tap.value:
        command = RemoveMotion(act=tap.act_on_page, decision=motion.id, cost=write_cost(motion, brief, words))
        if isinstance(await desk.run(go_back_to_motion, command), Refusal):
            notice = words.say("slip-back-refused")
    await redraw_console(desk, tap, done=notice)
    return None


async def submit_interest(desk: HandlerContext, tap: Interaction) -> Answer:
    if WHEN in tap.all_entered:
        return await _submit_when(desk, tap)
    if "kind" not in tap.all_entered:  # The form once only named a member.
        return await answer_out_of_date(desk, tap)
    command = RecordInterest(
        act=tap.act,
        item=tap.entered("item"),
        person=tap.entered("member"),
        kind=tap.entered("kind"),
        nature=tap.entered("nature"),
        ruling=Ruling(tap.entered("ruling")) if tap.entered("ruling") else None,
    )
    result = await desk.run(record_interest, command)
    if not isinstance(result, InterestRecorded):
        return await respond_to_meeting_form(desk, tap, result, "")
    if result.is_after_decision:
        words = await desk.words(tap)
        await refresh_parent_modal(desk, tap, words.say("console-interest-done.late"))
        return {"response_action": "update", "view": render_when(tap.value, command.item, command.person, words)}
    key = _choose_confirmation(result, tap.act.person)
    return await respond_to_meeting_form(desk, tap, result, key, who=person(result.asked or command.person))


async def _submit_when(desk: HandlerContext, tap: Interaction) -> Answer:
    """Count the item again if the member stood back before its decision."""
    when, _, about = tap.entered(WHEN).partition(" ")
    item, _, member = about.partition(" ")
    if when != BEFORE:
        await desk.run(confirm_late_interest, ConfirmLateInterest(act=tap.act, item=item, person=member))
        return await respond_to_meeting_form(desk, tap, None, "console-interest-done.late")
    reason = (await desk.words(tap)).say("console-when-before.reason")
    command = BackdateInterest(act=tap.act, item=item, person=member, reason=reason)
    result = await desk.run(backdate_interest_and_store, command)
    if isinstance(result, Drafted):
        return await respond_to_draft(desk, tap, result, result.meeting)
    is_waiting = isinstance(result, CorrectionsSaved) and result.is_waiting
    key = "console-interest-done.to-confirm" if is_waiting else "console-interest-done.recounted"
    return await respond_to_meeting_form(desk, tap, result, key, who=person(member))


async def open_change(desk: HandlerContext, tap: Interaction) -> Answer:
    meeting, _, conflict = tap.value.partition(" ")
    await open_meeting_modal(desk, replace(tap, value=meeting), partial(render_change, conflict=conflict), "item")
    return None


async def submit_change(desk: HandlerContext, tap: Interaction) -> Answer:
    meeting, _, conflict = tap.value.partition(" ")
    command = ChangeRecordedInterest(
        act=tap.act,
        conflict=conflict,
        item=tap.entered("item"),
        person=tap.entered("member"),
        kind=tap.entered("kind"),
        nature=tap.entered("nature"),
        ruling=None if tap.entered("ruling") == NONE else Ruling(tap.entered("ruling")),
    )
    return await respond_to_draft(desk, tap, await desk.run(change_recorded_interest, command), meeting)


def _choose_confirmation(result: InterestRecorded, recorder: str) -> str:
    if result.asked not in (None, recorder):
        return "console-interest-done.waiting"
    return "console-interest-done.again" if result.was_declared else "console-interest-done"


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
    "console.left": make_meeting_handler(unenforced_rules.render_page),
    "console.change": open_form,
    "console.remove-decision": remove,
    "console.leave-hands": leave_hands,
    "console.declare": make_meeting_handler(render_declarer, "item"),
    "console.change-interest": open_change,
}
VIEWS = {
    "console.add-item": add_item,
    "console.sub-item": add_item,
    "console.minutes": save_minutes_date,
    "console.close": close,
    "meeting.run": submit,
    "console.agenda": go_to_item,
    "console.change": save,
    "console.declare": submit_interest,
    "console.change-interest": submit_change,
}
VERBS = {"run": on_run_command}
