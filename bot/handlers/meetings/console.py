"""The "Run meeting" screen: its buttons, its notes, its write-up agenda and the forms that open on top of it."""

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
from bot.handlers.core.kept_out import make_kept_out_handler, read_kept_from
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
    refuse_early_closing,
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
from bot.services.console.ratifying_several import RatifySeveral, SeveralRatified, ratify_several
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


async def _show(context: HandlerContext, interaction: Interaction, position: Position, result: object = None) -> None:
    await context.update_modal(interaction, await render_current(context, interaction, result, position=position))


async def show_agenda(context: HandlerContext, interaction: Interaction) -> Answer:
    """Show the page of the agenda that has the button's item."""
    await _show(context, interaction, Position(Mode.AGENDA, interaction.value))
    return None


async def show_steps(context: HandlerContext, interaction: Interaction) -> Answer:
    await _show(context, interaction, Position())
    return None


async def open_row(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open an item's own screen: as it stands, for a decision, or with its deferral chosen."""
    command = OpenItem(
        act=interaction.act_on_page, item=interaction.value, to_decide=interaction.name != "console.open"
    )
    result = await context.run(open_item, command)
    how = DEFER if interaction.name == "console.put-off" else ""
    position = Position(Mode.AGENDA if isinstance(result, Refusal) else Mode.ITEM, interaction.value, how)
    await _show(context, interaction, position, result)
    return None


async def declare_none(context: HandlerContext, interaction: Interaction) -> Answer:
    result = await context.run(declare_no_interests, OpenItem(act=interaction.act_on_page, item=interaction.value))
    await _show(context, interaction, Position(Mode.AGENDA, interaction.value), result)
    return None


async def undefer(context: HandlerContext, interaction: Interaction) -> Answer:
    result = await context.run(undo_deferral, OpenItem(act=interaction.act_on_page, item=interaction.value))
    await _show(context, interaction, Position(Mode.AGENDA, interaction.value), result)
    return None


async def ask_to_ratify_several(context: HandlerContext, interaction: Interaction) -> Answer:
    console = await context.read(read_console, MeetingQuery(act=interaction.act, meeting=interaction.value))
    if console is None or not console.ratifiable:
        await redraw_console(context, interaction, refuse_unknown("step-changed"))
    else:
        await context.open_modal(interaction, forms.render_ratifying_several(console, await context.words(interaction)))
    return None


async def save_ratifications(context: HandlerContext, interaction: Interaction) -> Answer:
    """Record the ticked ratifications. If one needs more, lead to its own step."""
    items = tuple(item for ticked in interaction.all_entered.values() for item in ticked.split(",") if item)
    result = await context.run(
        ratify_several, RatifySeveral(act=interaction.act, meeting=interaction.value, items=items)
    )
    if not isinstance(result, SeveralRatified):
        return await respond_to_meeting_form(context, interaction, result, "")
    words = await context.words(interaction)
    lines = [words.say("ratify-several-done", count=result.count)] if result.count else []
    lines += [words.say("ratify-several-done.unconfirmed")] if result.is_unconfirmed else []
    lines += [] if result.is_complete else [words.say("ratify-several-done.stopped")]
    position = get_position_below(interaction)
    if position.mode is not Mode.STEPS:
        position = Position(Mode.AGENDA if result.is_complete else Mode.ITEM, result.item)
    return await confirm_meeting_form(context, interaction, " ".join(lines), interaction.value, position)


async def _open_form_for_row(context: HandlerContext, interaction: Interaction, draw: Draw, permission: str) -> None:
    """Open a form of "Run meeting" as if the row's item were the current one."""

    def at_row(brief: MeetingBrief) -> MeetingBrief:
        return replace(brief, sitting=replace(brief.sitting, item=interaction.value))

    on_meeting = replace(interaction, value=str(interaction.view.get("private_metadata", "")))
    await open_meeting_modal(context, on_meeting, lambda brief, words: draw(at_row(brief), words), permission)


async def ask_action(context: HandlerContext, interaction: Interaction) -> Answer:
    await _open_form_for_row(context, interaction, render_add, "action")
    return None


async def ask_interest(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the form for an interest. A completed item is reopened first, because only an open one can take it."""
    item, _, conflict = interaction.value.partition(" ")
    interaction = replace(interaction, value=item)
    located = await context.read(meeting_of_item, ItemQuery(act=interaction.act, about=interaction.value))
    if located and located[1].item.kind is ItemKind.MATTER and located[1].item.state is not ItemState.ACCEPTED:
        result = await context.run(open_item, OpenItem(act=interaction.act_on_page, item=interaction.value))
        if isinstance(result, Refusal):
            await _show(context, interaction, Position(Mode.AGENDA, interaction.value), result)
            return None
    await _open_form_for_row(context, interaction, partial(render_declarer, conflict=conflict), "item")
    return None


async def ask_sub_item(context: HandlerContext, interaction: Interaction) -> Answer:
    await _open_form_for_row(context, interaction, render_sub_item, "item")
    return None


async def ask_minutes_date(context: HandlerContext, interaction: Interaction) -> Answer:
    await _open_form_for_row(context, interaction, render_minutes_date, "item")
    return None


async def save_minutes_date(context: HandlerContext, interaction: Interaction) -> Answer:
    """Lead on to the step that records whether the minutes were approved."""
    result = await context.run(
        date_minutes, DateMinutes(act=interaction.act, item=interaction.value, day=interaction.entered("day"))
    )
    meeting = get_meeting_below(interaction)
    if isinstance(result, ItemTaken) and await refresh_parent_modal(
        context, interaction, "", meeting, Position(Mode.ITEM, result.item)
    ):
        return None
    return await respond_to_meeting_form(context, interaction, result, "item-taken-done", meeting)


async def add_item(context: HandlerContext, interaction: Interaction) -> Answer:
    is_sub_item = interaction.name == "console.sub-item"
    command = AddMissingItem(
        act=interaction.act,
        after=interaction.value if is_sub_item else interaction.entered("after"),
        title=interaction.entered("title"),
        is_sub_item=is_sub_item,
        confidential=interaction.entered("confidential"),
        kept_from=read_kept_from(interaction),
    )
    result = await context.run(add_missing_item, command)
    return await respond_to_meeting_form(
        context, interaction, result, "item-added-done", get_meeting_below(interaction)
    )


async def _render_closing(context: HandlerContext, interaction: Interaction) -> Block | None:
    closing = await context.read(read_closing, MeetingQuery(act=interaction.act, meeting=interaction.value))
    return None if closing is None else render_closing(*closing, await context.words(interaction))


async def ask_to_close(context: HandlerContext, interaction: Interaction) -> Answer:
    """Answer the agenda's submit button with the closing form, unless the meeting has since moved on."""
    if (refusal := await refuse_early_closing(context, interaction)) is not None:
        return {"response_action": "push", "view": refusal}
    if (view := await _render_closing(context, interaction)) is None:
        return {"response_action": "update", "view": await render_current(context, interaction)}
    return {"response_action": "push", "view": mark_origin(interaction, view)}


async def close(context: HandlerContext, interaction: Interaction) -> Answer:
    return await submit_closing(context, interaction, _render_closing, is_item_by_item=False)


def wrap_handler(interaction: Interaction, handler: Handler | None) -> Handler | None:
    """Wrap a handler so that it saves the notes and refreshes the "Run meeting" screen.

    This applies only to requests from that screen, or from a form on top of it.
    """
    if handler is None or interaction.name in (TYPING, MOTION_TYPING):
        return handler
    if interaction.act.via == "button" and read_step(interaction.view)[0]:
        return lambda context, interaction: _press_on_console(context, interaction, handler)
    if get_meeting_below(interaction):
        return lambda context, interaction: _return_to_console(context, interaction, handler)
    return handler


async def _press_on_console(context: HandlerContext, interaction: Interaction, handler: Handler) -> Answer:
    """Save the notes, run the button's own handler, and redraw the screen if that has left it out of date."""
    saved = await _save_notes(context, interaction)
    if isinstance(saved, FieldErrors):
        amended = form.amend(interaction.view, await _describe_notes_error(context, interaction, saved))
        await context.update_modal(interaction, restore_boxes(amended, interaction.view["blocks"]))
        return None
    interaction = await _warn_if_joined(context, interaction, saved)
    if interaction.name in _ABOUT_CURRENT_ITEM and await _has_moved_on(context, interaction):
        await redraw_console(context, interaction, refuse_unknown("step-changed"))
        return None
    answer = await handler(context, interaction)
    needs_redraw = saved is not None or has_long_menu(interaction.view)
    if context.modal_is_stale(interaction) or (needs_redraw and not context.has_updated_modal(interaction)):
        await redraw_console(context, interaction)
    return answer


async def _has_moved_on(context: HandlerContext, interaction: Interaction) -> bool:
    meeting, notes = await read_meeting_brief(context, interaction, _get_meeting(interaction)), _find_notes(interaction)
    return meeting is not None and notes is not None and notes["block_id"] != f"{NOTES}{meeting.sitting.item}"


async def _return_to_console(context: HandlerContext, interaction: Interaction, handler: Handler) -> Answer:
    """Run a request from a form on top of the screen. Where it would close every modal, close only that form."""
    await _save_drafts(context, interaction)  # Words can be typed while the form is on its way.
    answer = await handler(context, interaction)
    is_clearing = answer == {"response_action": "clear"}
    if is_clearing or (interaction.act.via == "button" and context.recorded()):
        is_shown = await refresh_parent_modal(context, interaction, "", get_meeting_below(interaction))
        return None if is_shown and is_clearing else answer
    return answer


def _get_meeting(interaction: Interaction) -> str:
    return str(interaction.view.get("private_metadata", ""))


def _find_notes(interaction: Interaction) -> Payload | None:
    return next((block for block in interaction.view["blocks"] if block.get("block_id", "").startswith(NOTES)), None)


def _read_draft(interaction: Interaction) -> KeepDraft | None:
    """Return the notes on the screen, or None if it has none or Slack did not send them."""
    name = (_find_notes(interaction) or {}).get("block_id", WELCOME)
    if name not in interaction.all_entered:
        return None
    item, shown = ("", "") if name == WELCOME else (name.removeprefix(NOTES), interaction.prefilled[name])
    act = replace(interaction.act_on_page, request="")
    return KeepDraft(
        act=act,
        meeting=_get_meeting(interaction),
        item=item,
        shown=shown,
        typed=interaction.entered(name),
        motion=_read_motion(interaction),
        hands=_read_hands(interaction),
    )


def _read_motion(interaction: Interaction) -> TypedMotion | None:
    if not interaction.all_entered.keys() >= {"next", "text", "amount"}:
        return None
    text, cost, before = interaction.entered("text"), interaction.entered("amount"), interaction.prefilled
    is_edited = (text, cost) != (before["text"], before["amount"])
    return TypedMotion(step=read_step(interaction.view)[0], text=text, cost=cost, is_edited=is_edited)


def _read_hands(interaction: Interaction) -> TypedHands | None:
    numbers = {name: value for name, value in interaction.all_entered.items() if name.startswith(COUNT_FIELD)}
    names = read_entered(interaction).hands
    return (
        TypedHands(step=read_step(interaction.view)[0], numbers=numbers, names=names)
        if numbers or names.fingerprint
        else None
    )


async def _save_notes(context: HandlerContext, interaction: Interaction) -> object:
    """Save the notes if the reader has changed them, and return the result. Otherwise return None.

    Before the start there may be no item, so they stay a draft. Notes that are refused are sent back.
    """
    await save_inline_ticks(context, interaction)
    draft = _read_draft(interaction)
    if draft is None:
        return None
    if not draft.item and (error := check_notes(draft.typed)) is not None:
        return FieldErrors(errors={"note": error})
    if not draft.item or draft.typed == draft.shown:
        await context.store.run(keep_draft, draft)
        await _save_drafts(context, interaction)
        return None
    act = replace(interaction.act_on_page, request=f"{interaction.act.request}:notes")
    saved = await context.store.run(
        save_notes, SaveNotes(act=act, item=draft.item, shown=draft.shown, typed=draft.typed)
    )
    if isinstance(saved, Refusal):
        await context.store.run(keep_draft, draft)
        await _save_drafts(context, interaction)
    elif (draft.motion or draft.hands) and not isinstance(saved, FieldErrors):
        await context.store.run(keep_draft, replace(draft, typed=draft.shown))
    return saved


async def _save_drafts(context: HandlerContext, interaction: Interaction) -> None:
    """Save whatever the reader has typed and not yet saved, and tell them if it was joined or refused."""
    command = SaveDrafts(act=replace(interaction.act, request="", on_page=True))
    if await context.read(has_drafts, command):
        saved = await context.store.run(save_drafts, command)
        await return_notes(context, interaction, saved.refused)
        if saved.has_joined_notes:
            screen = interaction.view if read_step(interaction.view)[0] else {"blocks": []}
            await _say_notes_were_joined(context, interaction, screen)


async def change_notes(context: HandlerContext, interaction: Interaction) -> Answer:
    """Handle typing in a motion, a count or notes, or the choice of an item whose notes did not fit in the form."""
    words = await context.words(interaction)
    if item := interaction.entered(OTHER_ITEM):
        if brief := await read_meeting_brief(context, interaction, _get_meeting(interaction).partition(" ")[0]):
            await context.update_modal(interaction, show_other_item(interaction.view, brief, words, item))
        return None
    if read_step(interaction.view)[0] and (draft := _read_draft(interaction)):
        await context.store.run(keep_draft, draft)
        if context.is_modal_closed(interaction):  # The last words can arrive after the screen was hidden.
            await _save_drafts(context, interaction)
    if view := add_spare_boxes(interaction.view, words):
        await context.update_unchanged_modal(interaction, view)
    return None


async def _warn_if_joined(context: HandlerContext, interaction: Interaction, saved: object) -> Interaction:
    """If two people's notes were joined, return the request with a warning for the screen.

    The warning is also sent privately, because the screen may be closed, or covered by a form.
    """
    if not has_joined_notes(saved):
        return interaction
    words = await context.words(interaction)
    await _say_notes_were_joined(context, interaction, interaction.view)
    return replace(interaction, warning=words.say("notes-joined"))


async def _say_notes_were_joined(context: HandlerContext, interaction: Interaction, screen: Mapping[str, Any]) -> None:
    outcome = forms.render_joined_notes(screen, await context.words(interaction))
    await confirm_about(context, interaction, outcome, list_form_subjects(interaction), outcome.text)


async def _describe_notes_error(
    context: HandlerContext, interaction: Interaction, result: FieldErrors
) -> dict[str, str]:
    words, block = await context.words(interaction), _find_notes(interaction) or {"block_id": WELCOME}
    return {block["block_id"]: " ".join(words.field_error(finding, None) for finding in result.errors.values())}


async def submit(context: HandlerContext, interaction: Interaction) -> Answer:
    """Save the notes, then take the step that "Run meeting" is showing."""
    if is_agenda(interaction.view):
        return await ask_to_close(context, interaction)
    saved = await _save_notes(context, interaction)
    if isinstance(saved, FieldErrors):
        return {"response_action": "errors", "errors": await _describe_notes_error(context, interaction, saved)}
    if isinstance(saved, Refusal):
        return {"response_action": "update", "view": await render_current(context, interaction, saved)}
    interaction = await _warn_if_joined(context, interaction, saved)
    if interaction.warning and not await _has_moved_on(
        context, interaction
    ):  # The step could take the notes off the screen.
        return {"response_action": "update", "view": await render_current(context, interaction)}
    answer = await submit_step(context, interaction, has_saved_notes=saved is not None)
    if WELCOME in interaction.all_entered:
        await _save_drafts(context, interaction)
    return answer


async def save_on_close(context: HandlerContext, interaction: Interaction) -> Answer:
    """Save the notes when the screen is hidden. Slack does not send them, so they come from the draft.

    The web page does send them, and stays open if they are in error.
    """
    context.note_closed(interaction)
    saved = await _save_notes(context, interaction)
    if isinstance(saved, FieldErrors) and interaction.act.browser:
        return {"response_action": "errors", "errors": await _describe_notes_error(context, interaction, saved)}
    await _warn_if_joined(context, interaction, saved)
    await _save_drafts(context, interaction)
    return None


async def open_console(context: HandlerContext, interaction: Interaction) -> Answer:
    """Show the screen, or the agenda to someone who does not run the meeting.

    It replaces any modal that it is opened from, because Slack stacks only three and it opens forms of its own.
    """
    await _save_drafts(context, interaction)
    view = await render_current(context, interaction, meeting=interaction.value)
    await (context.update_modal if interaction.view.get("type") == "modal" else context.open_modal)(interaction, view)
    return None


async def on_run_command(context: HandlerContext, interaction: Interaction) -> Answer:
    meetings = await context.read(find_meetings_to_run, MeetingsQuery(act=interaction.act, channel=interaction.channel))
    if len(meetings.meant) != 1:
        return await ask_which_meeting(context, interaction, (*meetings.meant, *meetings.others), CALLBACK)
    await open_console(context, replace(interaction, value=meetings.meant[0].meeting.id))
    if not meetings.others:
        return None
    message = page_views.meant(meetings.others, CALLBACK, await context.words(interaction), "meetings-to-write-up")
    return build_ephemeral(message.text, message.blocks)


async def redraw(context: HandlerContext, interaction: Interaction) -> Answer:
    await redraw_console(context, interaction)
    return None


async def tick_everyone(context: HandlerContext, interaction: Interaction) -> Answer:
    """Tick everyone who is not known to be away. Nothing is recorded until the meeting is started."""
    console = await context.read(read_console, MeetingQuery(act=interaction.act, meeting=interaction.value))
    listed = console.expected if console else ()
    expected = [entry for entry in listed if not (entry.is_away or entry.is_on_leave or entry.is_only_named)]
    keys = [entry.key for entry in expected if entry.key not in list_apologies(read_entered(interaction))]
    others = {name: value for name, value in interaction.all_entered.items() if not name.startswith(f"{PRESENT}.")}
    await _redraw_with(context, interaction, {**others, f"{PRESENT}.0": ",".join(keys)})
    return None


async def ask_about_others(context: HandlerContext, interaction: Interaction) -> Answer:
    await _redraw_with(context, interaction, {"deputy": "", **interaction.all_entered})
    return None


async def ask_about_supporters(context: HandlerContext, interaction: Interaction) -> Answer:
    await _add_fields(context, interaction, "proposed_by")
    return None


async def ask_about_details(context: HandlerContext, interaction: Interaction) -> Answer:
    await _add_fields(context, interaction, DETAILS)
    return None


async def _add_fields(context: HandlerContext, interaction: Interaction, name: str) -> None:
    """Redraw the step with the fields that `name` asks for. The nonce stays, so Slack keeps every other answer."""
    entered = replace(read_entered(interaction), values={name: "", **interaction.all_entered})
    await context.update_modal(interaction, await render_current(context, interaction, entered=entered))


async def switch_hands_form(context: HandlerContext, interaction: Interaction) -> Answer:
    await _redraw_with(
        context,
        interaction,
        {**interaction.all_entered, HANDS_FORM: NAMES if interaction.name == "console.names" else NUMBERS},
    )
    return None


async def _redraw_with(context: HandlerContext, interaction: Interaction, values: Mapping[str, str]) -> None:
    entered = replace(read_entered(interaction), values=values, nonce="")
    await context.update_modal(interaction, await render_current(context, interaction, entered=entered))


async def change_stage(context: HandlerContext, interaction: Interaction) -> Answer:
    """Go back to discussion, or switch between a show of hands and a vote in Slack."""
    act, notes = interaction.act_on_page, _find_notes(interaction) or {}
    command = SetProgress(
        act=act, item=notes.get("block_id", "").removeprefix(NOTES), stage=_STAGE_BY_ACTION[interaction.name]
    )
    step = TakeStep(
        act=act, meeting=_get_meeting(interaction), shown=interaction.value, service=change_progress, command=command
    )
    await redraw_console(context, interaction, await context.run(take_step, step))
    return None


async def enter_count_again(context: HandlerContext, interaction: Interaction) -> Answer:
    await redraw_console(
        context,
        interaction,
        await context.run(clear_hands, ClearHands(act=interaction.act_on_page, decision=interaction.value)),
    )
    return None


async def say_if_summoned(context: HandlerContext, interaction: Interaction) -> Answer:
    was_listed, is_for_all = interaction.name != "summons.no", interaction.name == "summons.all"
    command = AnswerSummons(
        act=interaction.act_on_page, item=interaction.value, was_listed=was_listed, is_for_all=is_for_all
    )
    await redraw_console(context, interaction, await context.run(answer_summons, command))
    return None


async def go_to_item(context: HandlerContext, interaction: Interaction) -> Answer:
    item = interaction.entered("go_to").removeprefix(forms.UNDEFER)
    if item != interaction.entered("go_to"):  # If it stays deferred, going to it is refused below.
        await context.run(
            undo_deferral,
            OpenItem(act=replace(interaction.act_on_page, request=f"{interaction.act.request}:undo"), item=item),
        )
    result = await context.run(take_item, TakeItem(act=interaction.act, item=item, reopen=True))
    return await respond_to_meeting_form(context, interaction, result, "item-taken-done")


async def _read(context: HandlerContext, interaction: Interaction) -> tuple[list[EnteredMotion], MeetingBrief | None]:
    entries = await context.read(list_entered, ItemQuery(act=interaction.act, about=interaction.value))
    return entries, await read_meeting_brief(context, interaction, entries[0].meeting) if entries else None


async def _render(
    context: HandlerContext, interaction: Interaction, questions: Sequence[Block] = ()
) -> Mapping[str, Any]:
    entries, brief = await _read(context, interaction)
    words = await context.words(interaction)
    return (
        render_change_decision(entries, brief, words, questions)
        if brief
        else pages.receipt(words.say("slip-gone"), words)
    )


async def open_form(context: HandlerContext, interaction: Interaction) -> Answer:
    """The button names a motion, an item or the whole meeting."""
    if interaction.value == interaction.view.get("private_metadata"):
        await open_meeting_modal(context, interaction, render_earlier_decisions, "item")
    else:
        await context.open_modal(interaction, await _render(context, interaction))
    return None


async def save(context: HandlerContext, interaction: Interaction) -> Answer:
    entries, brief = await _read(context, interaction)
    words = await context.words(interaction)
    result: object
    if brief is not None and entries[0].can_enter_again:
        words = words.in_currency(brief.terms.currency)
        result = await context.run(enter_again, _read_command(interaction, entries[0], brief))
    else:  # It may have been announced while the form was open.
        result = await context.run(refuse_stale, RemoveMotion(act=interaction.act, decision=interaction.value))
    if isinstance(result, Refusal) and result.finding.code == "step-changed":
        return {"response_action": "update", "view": await _render(context, interaction)}
    if isinstance(result, FieldErrors) and (questions := _list_questions(interaction, result, words)):
        return {"response_action": "update", "view": await _render(context, interaction, questions)}
    key = "slip-changed" if isinstance(result, DecisionPut) and result.result else "slip-finish"
    meeting = get_meeting_below(interaction)
    position = Position(Mode.ITEM, interaction.entered("item")) if get_position_below(interaction).mode else Position()
    if isinstance(result, Refusal | FieldErrors):
        return await respond_to_meeting_form(context, interaction, result, key, meeting)
    motion = result.decision if isinstance(result, DecisionPut) else ""
    return await confirm_meeting_form(context, interaction, words.say(key), meeting, position, motion=motion)


def _read_command(interaction: Interaction, entry: EnteredMotion, brief: MeetingBrief) -> EnterAgain:
    """A motion that gains or loses its cost takes the type that fits. If there is a choice, its own step asks."""
    amount, money = interaction.entered("amount").strip(), interaction.entered(MONEY)
    kind = entry.form.decision_class
    if bool(amount) != entry.decision.names_spending and len(brief.terms.classes) > 1:
        kind = suggest_class(brief.terms, has_cost=bool(amount))
    item = next((row.item for row in brief.items if row.item.id == interaction.entered("item")), None)
    motion = replace(
        move_form(entry.form, item) if item else entry.form,
        text=interaction.entered("text"),
        amount=amount,
        money=money,
        decision_class=kind and fit_type_to_cost(brief.terms, Channel.MEETING, kind, amount, money),
        same_matter=read_matter_answers(interaction),
    )
    chosen = choose_service(brief.terms, motion, interaction.entered("how")) if kind else None
    service, motion = chosen or (None, motion)
    return EnterAgain(act=interaction.act, decision=entry.decision.id, service=service, motion=motion)


def _list_questions(interaction: Interaction, result: FieldErrors, words: Words) -> list[Block]:
    """Return any new questions, followed by those that the form already has above its wording."""
    shown = [block.get("block_id") for block in interaction.view["blocks"]]
    new: list[Block] = []
    for name, finding in result.errors.items():
        if name == MONEY and name not in shown:
            new.append(commits(finding, words))
        elif name.startswith(FIELD_PREFIX) and name not in shown:
            new += render_question(name, finding, words)
    return [*new, *interaction.view["blocks"][: shown.index("text")]] if new else []


async def remove(context: HandlerContext, interaction: Interaction) -> Answer:
    result = await context.run(remove_motion, RemoveMotion(act=interaction.act_on_page, decision=interaction.value))
    if isinstance(result, Refusal):
        await context.update_modal(interaction, await _render(context, interaction))
        return None
    words = await context.words(interaction)
    await refresh_parent_modal(context, interaction, words.say("slip-removed"), get_meeting_below(interaction))
    await context.update_modal(interaction, pages.receipt(words.say("slip-removed"), words))
    return None


async def leave_hands(context: HandlerContext, interaction: Interaction) -> Answer:
    brief = await read_meeting_brief(context, interaction, str(interaction.view.get("private_metadata", "")))
    words = await context.words(interaction)
    notice = ""
    if brief is not None and brief.open_votes and (motion := brief.open_votes[0].decision).id == interaction.value:
        command = RemoveMotion(act=interaction.act_on_page, decision=motion.id, cost=write_cost(motion, brief, words))
        if isinstance(await context.run(go_back_to_motion, command), Refusal):
            notice = words.say("slip-back-refused")
    await redraw_console(context, interaction, done=notice)
    return None


async def submit_interest(context: HandlerContext, interaction: Interaction) -> Answer:
    if WHEN in interaction.all_entered:
        return await _submit_when(context, interaction)
    if "kind" not in interaction.all_entered:  # The form once only named a member.
        return await answer_out_of_date(context, interaction)
    command = RecordInterest(
        act=interaction.act,
        item=interaction.entered("item"),
        person=interaction.entered("member"),
        kind=interaction.entered("kind"),
        nature=interaction.entered("nature"),
        ruling=Ruling(interaction.entered("ruling")) if interaction.entered("ruling") else None,
        is_open=bool(interaction.entered("openly")),
    )
    result = await context.run(record_interest, command)
    if not isinstance(result, InterestRecorded):
        return await respond_to_meeting_form(context, interaction, result, "")
    if result.is_after_decision:
        words = await context.words(interaction)
        await refresh_parent_modal(context, interaction, words.say("console-interest-done.late"))
        return {
            "response_action": "update",
            "view": render_when(interaction.value, command.item, command.person, words),
        }
    key = _choose_confirmation(result, interaction.act.person)
    return await respond_to_meeting_form(context, interaction, result, key, who=person(result.asked or command.person))


async def _submit_when(context: HandlerContext, interaction: Interaction) -> Answer:
    """Count the item again if the member stood back before its decision."""
    when, _, about = interaction.entered(WHEN).partition(" ")
    item, _, member = about.partition(" ")
    if when != BEFORE:
        await context.run(confirm_late_interest, ConfirmLateInterest(act=interaction.act, item=item, person=member))
        return await respond_to_meeting_form(context, interaction, None, "console-interest-done.late")
    reason = (await context.words(interaction)).say("console-when-before.reason")
    command = BackdateInterest(act=interaction.act, item=item, person=member, reason=reason)
    result = await context.run(backdate_interest_and_store, command)
    if isinstance(result, Drafted):
        return await respond_to_draft(context, interaction, result, result.meeting)
    is_waiting = isinstance(result, CorrectionsSaved) and result.is_waiting
    key = "console-interest-done.to-confirm" if is_waiting else "console-interest-done.recounted"
    return await respond_to_meeting_form(context, interaction, result, key, who=person(member))


async def open_change(context: HandlerContext, interaction: Interaction) -> Answer:
    meeting, _, conflict = interaction.value.partition(" ")
    await open_meeting_modal(
        context, replace(interaction, value=meeting), partial(render_change, conflict=conflict), "item"
    )
    return None


async def submit_change(context: HandlerContext, interaction: Interaction) -> Answer:
    meeting, _, conflict = interaction.value.partition(" ")
    command = ChangeRecordedInterest(
        act=interaction.act,
        conflict=conflict,
        item=interaction.entered("item"),
        person=interaction.entered("member"),
        kind=interaction.entered("kind"),
        nature=interaction.entered("nature"),
        ruling=None if interaction.entered("ruling") == NONE else Ruling(interaction.entered("ruling")),
    )
    return await respond_to_draft(context, interaction, await context.run(change_recorded_interest, command), meeting)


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
    "console.add-item": make_kept_out_handler(render_missing_item, "item"),
    "console.sub-item": ask_sub_item,
    "console.undefer": undefer,
    "console.ratify-several": ask_to_ratify_several,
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
    "console.ratify-several": save_ratifications,
    "console.close": close,
    "meeting.run": submit,
    "console.agenda": go_to_item,
    "console.change": save,
    "console.declare": submit_interest,
    "console.change-interest": submit_change,
}
VERBS = {"run": on_run_command}
