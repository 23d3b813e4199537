"""Shared handler code for meetings: open or refresh a screen, show a receipt or a refusal, and close the meeting."""

from collections.abc import Awaitable, Callable, Mapping
from dataclasses import replace
from functools import partial
from typing import Any

from slack_sdk.errors import SlackApiError

from bot.handlers.core.answers import (
    confirm_with_warning,
    read_refusal_context,
    read_warning,
    render_refusal_page,
    return_typed_notes,
)
from bot.handlers.core.commands import build_ephemeral
from bot.handlers.core.context import (
    RUN_MEETING,
    Answer,
    Handler,
    HandlerContext,
    get_meeting_below,
    get_position_below,
)
from bot.handlers.core.interactions import Interaction
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.terms.parts import Terms, as_for
from bot.services.briefs.meeting import MeetingBrief, meeting_brief
from bot.services.briefs.meeting_lists import MeetingsQuery, meetings_meant
from bot.services.checks.fields import FieldErrors
from bot.services.console.commands import put_for_show_of_hands, put_with_all_in_favour
from bot.services.console.screen import read_console
from bot.services.console.steps import HANDS, Stage
from bot.services.corrections.confirming import answer_corrections, drop_correction
from bot.services.corrections.doubts import count_doubts, settle_doubt
from bot.services.corrections.drafts import save_corrections
from bot.services.corrections.late_entries import (
    answer_sending_and_release,
    backdate_interest,
    disown_and_withdraw,
    lodge_and_recount,
)
from bot.services.documents.minutes import store_minutes
from bot.services.documents.own_minutes import use_own_minutes
from bot.services.meetings.agenda_editing import is_with_others
from bot.services.meetings.motions import AGREED, VOTE, PutDecision, put_decision
from bot.services.meetings.running import (
    CloseMeeting,
    ItemSettled,
    ask_for_write_up,
    close_meeting,
    is_write_up_awaited,
)
from bot.services.minutes.actions import (
    Redrafter,
    add_action,
    change_action,
    remove_action,
    reopen_action,
    tick_actions,
)
from bot.services.minutes.corrections import CorrectionAnswered, NotesAmended, amend_notes, answer_correction
from bot.services.minutes.minutes import approve_minutes, send_minutes
from bot.services.minutes.write_ups import answer_write_up
from bot.services.participants.meeting_facts import MeetingQuery, is_in_progress
from bot.services.participants.presiding import read_known_terms
from bot.services.shared_writes.refusals import MayQuery, TellUnseen, notify_unseen_refusal, why_not
from bot.services.votes.show_of_hands import allows_show_of_hands
from bot.text import Words, own
from bot.views.components import pages
from bot.views.components.blocks import Block, section
from bot.views.components.form import read_boxes
from bot.views.console.forms import render_agenda
from bot.views.console.motions import DEFER
from bot.views.console.parts import Entered, Mode, Position
from bot.views.console.screen import read_position, read_step, render_console
from bot.views.console.write_up import read_answers, render_write_up, resolve_position
from bot.views.meetings import pages as meeting_pages
from bot.views.meetings.agenda import can_edit
from bot.views.meetings.closing import PARTS, read_times
from bot.views.meetings.notice import when
from bot.views.meetings.show_of_hands import read_show_of_hands
from bot.views.minutes import minutes
from bot.views.minutes.actions import describe_correction
from bot.views.minutes.corrections import describe_deputy_correction
from bot.views.papers.stored_minutes import MinutesRenderer
from bot.views.votes import answers, forms
from bot.views.votes.answers import knowing
from storage.facts import SittingState
from storage.transaction import Transaction

_PAGE_BY_CALLBACK: dict[str, Callable[[MeetingBrief, Words, str], Block]] = {
    "page.minutes": minutes.minutes,
    "console.agenda": render_agenda,
}
Draw = Callable[[MeetingBrief, Words], Mapping[str, Any]]

RUN = RUN_MEETING
"""The callback ID of the "Run meeting" modal."""

_RENDERER = MinutesRenderer()
_store_copies = partial(store_minutes, renderer=_RENDERER)
_REDRAFTER = Redrafter(_store_copies, describe_correction, describe_deputy_correction)
add_action_and_store = partial(add_action, redrafter=_REDRAFTER)
change_action_and_store = partial(change_action, redrafter=_REDRAFTER)
remove_action_and_store = partial(remove_action, redrafter=_REDRAFTER)
reopen_action_and_store = partial(reopen_action, redrafter=_REDRAFTER)
tick_actions_and_store = partial(tick_actions, redrafter=_REDRAFTER)
send_and_store = partial(send_minutes, store_copies=_store_copies)
use_own_and_store = partial(use_own_minutes, renderer=_RENDERER)
amend_and_store = partial(amend_notes, store_copies=_store_copies)
answer_and_store = partial(answer_correction, store_copies=_store_copies)
confirm_and_store = partial(answer_write_up, store_copies=_store_copies)
answer_sending_and_store = partial(answer_sending_and_release, redrafter=_REDRAFTER)
save_corrections_and_store = partial(save_corrections, store_copies=_store_copies)
answer_corrections_and_store = partial(answer_corrections, store_copies=_store_copies)
drop_correction_and_store = partial(drop_correction, store_copies=_store_copies)
backdate_interest_and_store = partial(backdate_interest, store_copies=_store_copies)
lodge_and_store = partial(lodge_and_recount, store_copies=_store_copies)
disown_and_store = partial(disown_and_withdraw, store_copies=_store_copies)
settle_and_store = partial(settle_doubt, store_copies=_store_copies)
approve_and_store = partial(approve_minutes, store_copies=_store_copies, count_doubts=count_doubts)


def read_entered(interaction: Interaction) -> Entered:
    return Entered(
        values=interaction.all_entered, hands=read_show_of_hands(interaction.view), nonce=read_step(interaction.view)[1]
    )


def find_position(interaction: Interaction) -> Position:
    """Return where the reader was in the screen. If they are only now opening it, a write-up starts on its agenda."""
    if read_step(interaction.view)[0]:
        return read_position(interaction.view)
    return get_position_below(interaction) if get_meeting_below(interaction) else Position(Mode.AGENDA)


async def render_current(
    context: HandlerContext,
    interaction: Interaction,
    result: object = None,
    *,
    done: str = "",
    meeting: str = "",
    entered: Entered | None = None,
    position: Position | None = None,
) -> Block:
    """Render the meeting's current step, below the reason if `result` is a refusal, and otherwise below `done`.

    What the reader had entered is kept only if the step is still the one that they entered it for. `position`
    moves them within a write-up.
    """
    query = MeetingQuery(
        act=interaction.act,
        meeting=meeting or interaction.view.get("private_metadata", ""),
        channel=interaction.channel,
    )
    console, words = await context.read(read_console, query), await context.words(interaction)
    if console is None:
        return pages.not_found(words)
    if isinstance(result, Refusal):
        named = knowing(words, console.meeting)
        explain = named.finding if interaction.warning else named.reason  # With a warning, the notes were recorded.
        done = explain(result.finding, console.meeting.terms)
    done = "\n".join(filter(None, (done, interaction.warning)))
    entered = (
        (entered or read_entered(interaction)) if read_step(interaction.view)[0] == console.step.key else Entered()
    )
    request = interaction.act.request[:8]
    entered = replace(entered, nonce=entered.nonce or request, request=request, boxes=read_boxes(interaction.view))
    position = resolve_position(console, position or find_position(interaction))
    stage = console.step.stage if console.step.item == position.item else None
    if position.how == DEFER:
        entered = replace(entered, values={**entered.values, "next": DEFER})
    elif position.how and stage is Stage.MOTION:
        entered = replace(entered, values={"how": position.how})
    if stage not in (Stage.DECLARATIONS, Stage.RULING, Stage.CHAIR, Stage.LIST):
        position = replace(position, how="")
    entered = replace(entered, position=position)
    is_agenda = position.mode is Mode.AGENDA and console.step.stage is not Stage.START
    return (render_write_up if is_agenda else render_console)(console, words, entered, done)


async def redraw_console(
    context: HandlerContext, interaction: Interaction, result: object = None, *, done: str = ""
) -> bool:
    """Replace the open modal with the current step. Return False if it could not be shown."""
    return await context.update_modal(interaction, await render_current(context, interaction, result, done=done))


async def open_meeting_modal(context: HandlerContext, interaction: Interaction, draw: Draw, to: str = "") -> None:
    """Open the modal that `draw` renders for a meeting, as this user may see it.

    If the modal is a form, `to` names the action that the user needs permission for.
    """
    query = MeetingQuery(
        act=interaction.act, meeting=interaction.value, reader=interaction.act.person, channel=interaction.channel
    )
    meeting = await context.read(meeting_brief, query)
    words = await context.words(interaction)
    if meeting is None:
        await context.open_modal(interaction, pages.not_found(words))
    elif not await refuse_if_forbidden(context, interaction, meeting, to):
        await context.open_modal(interaction, draw(meeting, words))


async def render_agenda_page(
    context: HandlerContext, interaction: Interaction, brief: MeetingBrief | None, outcome: str = "", showing: str = ""
) -> Block:
    """Render the Agenda page. If it is long, this is the part with the item whose ID is `showing`."""
    words = await context.words(interaction)
    if brief is None:
        return pages.not_found(words)
    is_asked = can_edit(brief) and await context.read(
        is_with_others, MeetingQuery(act=interaction.act, meeting=brief.meeting.id)
    )
    return meeting_pages.agenda(brief, words, outcome, showing=showing, is_asked=is_asked)


async def refuse_if_forbidden(context: HandlerContext, interaction: Interaction, about: MeetingBrief, to: str) -> bool:
    """Show a refusal and return True if the user may not perform the action `to`, so they never see its form."""
    finding = (
        await context.read(why_not, MayQuery(act=interaction.act, meeting=about.meeting.id, to=to)) if to else None
    )
    if finding is not None:
        await context.open_modal(interaction, answers.page(finding, about, await context.words(interaction)))
    return finding is not None


def make_meeting_handler(draw: Draw, to: str = "") -> Handler:
    """Return a button handler that opens the modal that `draw` renders for the button's meeting."""

    async def handle(context: HandlerContext, interaction: Interaction) -> Answer:
        await open_meeting_modal(context, interaction, draw, to)
        return None

    return handle


async def resolve_meeting(
    context: HandlerContext, interaction: Interaction, button: str, *, ahead: bool = False
) -> MeetingBrief | Answer:
    """Return the meeting that a subcommand refers to or, unless exactly one matches, a response that asks which."""
    meetings = await context.read(
        meetings_meant, MeetingsQuery(act=interaction.act, channel=interaction.channel, ahead=ahead)
    )
    return meetings[0] if len(meetings) == 1 else await ask_which_meeting(context, interaction, meetings, button)


async def ask_which_meeting(
    context: HandlerContext,
    interaction: Interaction,
    found: tuple[MeetingBrief, ...],
    button: str,
    none: str = "meetings-none",
) -> Answer:
    """Ask which meeting the user means, with a button for each. `none` is the message key for an empty list."""
    words = await context.words(interaction)
    if not found:
        return words.say(none)
    message = meeting_pages.meant(found, button, words)
    return build_ephemeral(message.text, message.blocks)


async def respond_to_meeting_form(
    context: HandlerContext, interaction: Interaction, result: object, key: str, meeting: str = "", **facts: object
) -> Answer:
    """Respond to a meeting's form with field errors, a refusal or a confirmation.

    The confirmation appears in the modal that the form was opened from if possible, and otherwise privately.
    """
    words = await context.words(interaction)
    if isinstance(result, FieldErrors):
        brief = await read_meeting_brief(context, interaction, meeting) or await read_refusal_context(
            context, interaction
        )
        words_with_names, terms = knowing(words, brief), brief.terms if brief else None
        errors = forms.field_errors(result.errors, interaction.view, words_with_names, terms)
        return {"response_action": "errors", "errors": errors}
    if isinstance(result, Refusal):
        await return_typed_notes(context, interaction)
        return {
            "response_action": "update",
            "view": await _render_refusal(context, interaction, result.finding, meeting),
        }
    text = words.say(key, **facts)
    if has_joined_notes(result):
        text = f"{text} {words.say('notes-joined')}"
    return await confirm_meeting_form(context, interaction, text, meeting)


async def confirm_meeting_form(
    context: HandlerContext,
    interaction: Interaction,
    text: str,
    meeting: str,
    position: Position | None = None,
    *,
    motion: str = "",
) -> Answer:
    """Show a saved form's outcome, with a warning if the motion that it changed overspends."""
    warning = await read_warning(context, interaction, motion) if motion else ""
    if await refresh_parent_modal(context, interaction, f"{text} {warning}".strip(), meeting, position):
        return None
    return await confirm_with_warning(context, interaction, motion, text, warning)


async def explain_partial_save(context: HandlerContext, interaction: Interaction, refusal: Refusal, key: str) -> str:
    """Say what a form did record, with the message `key`, and then why the rest was refused."""
    brief = await read_meeting_brief(context, interaction)
    words = knowing(await context.words(interaction), brief)
    return words.say("pair", first=words.say(key), second=words.why(refusal.finding, brief.terms if brief else None))


def has_joined_notes(result: object) -> bool:
    """Return whether a service combined the user's notes with someone else's."""
    return isinstance(result, NotesAmended | CorrectionAnswered | ItemSettled) and result.has_joined_notes


async def refresh_parent_modal(
    context: HandlerContext, interaction: Interaction, text: str, meeting: str = "", position: Position | None = None
) -> bool:
    """Refresh the modal beneath a form with `text`, so that closing the form leads back to it.

    It shows the agenda before the meeting, "Run meeting" during it, and the minutes afterwards. Returns False if there
    is no such modal, the user may neither run the meeting nor edit its agenda, or the update fails.
    """
    parent_view_id = interaction.view.get("previous_view_id")
    brief = await read_meeting_brief(context, interaction, meeting) if parent_view_id else None
    if parent_view_id is None or brief is None:
        return False
    if brief.reader is None or not (brief.reader.may_run or brief.reader.edits_agenda):
        return False
    if brief.sitting.state is SittingState.CALLED and not get_meeting_below(interaction):
        page = await render_agenda_page(context, interaction, brief, text)
    elif brief.sitting.state is SittingState.CLOSED:
        page = minutes.minutes(brief, await context.words(interaction), text)
    else:
        page = await render_current(context, interaction, done=text, meeting=brief.meeting.id, position=position)
    try:
        shown = await context.call_with_deadline(
            context.client.views_update(view_id=str(parent_view_id), view=dict(page))
        )
    except SlackApiError, TimeoutError:
        return False
    context.note_shown(interaction, page, shown)
    return True


async def read_meeting_brief(
    context: HandlerContext, interaction: Interaction, meeting: str = ""
) -> MeetingBrief | None:
    query = MeetingQuery(
        act=interaction.act,
        meeting=meeting or interaction.value,
        reader=interaction.act.person,
        channel=interaction.channel,
    )
    return await context.read(meeting_brief, query)


async def refresh_run_modal(
    context: HandlerContext, interaction: Interaction, result: object, key: str, meeting: str = ""
) -> None:
    """Refresh the "Run meeting" modal after a button in it was pressed, with a confirmation or a refusal."""
    if interaction.view.get("type") != "modal":
        return
    view = await render_current(
        context,
        interaction,
        result,
        done=(await context.words(interaction)).say(key),
        meeting=meeting or interaction.value,
    )
    await notify_if_unseen(context, interaction, result, shown=await context.update_modal(interaction, view))


async def refresh_current_modal(context: HandlerContext, interaction: Interaction, result: object, key: str) -> None:
    """Show a button's result in the "Run meeting" modal if it was pressed there, and otherwise as a result page."""
    if interaction.view.get("callback_id") == RUN:
        await refresh_run_modal(context, interaction, result, key, str(interaction.view.get("private_metadata", "")))
    else:
        await show_result_page(context, interaction, result, key)


async def _render_refusal(
    context: HandlerContext, interaction: Interaction, finding: Finding, meeting: str = ""
) -> Mapping[str, Any]:
    """Render a refusal in the committee's own words, even for someone who can no longer see the meeting."""
    words = await context.words(interaction)
    if brief := await read_meeting_brief(context, interaction, meeting):
        return answers.page(finding, brief, words)
    terms = await context.read(
        read_known_terms, MeetingQuery(act=interaction.act, meeting=meeting or interaction.value)
    )
    return pages.refusal(finding, terms, words) if terms else await render_refusal_page(context, interaction, finding)


async def show_result_page(context: HandlerContext, interaction: Interaction, result: object, key: str) -> None:
    """Show a button's result in the modal in which it was pressed. An agenda or minutes page stays open."""
    if interaction.view.get("type") != "modal":
        return
    words = await context.words(interaction)
    meeting = str(interaction.view.get("private_metadata", ""))
    render = _PAGE_BY_CALLBACK.get(str(interaction.view.get("callback_id")))
    if isinstance(result, Refusal):
        page = await _render_refusal(context, interaction, result.finding)
    elif interaction.view.get("callback_id") == "page.agenda" and (
        brief := await read_meeting_brief(context, interaction, meeting)
    ):
        page = await render_agenda_page(context, interaction, brief, words.say(key))
    elif render and (brief := await read_meeting_brief(context, interaction, meeting)):
        page = render(brief, words, words.say(key))
    else:
        page = pages.receipt(words.say(key), words)
    await notify_if_unseen(context, interaction, result, shown=await context.update_modal(interaction, page))


async def notify_if_unseen(context: HandlerContext, interaction: Interaction, result: object, *, shown: bool) -> None:
    """Send a refusal as a message if the modal could not show it."""
    if isinstance(result, Refusal) and not shown:
        act = replace(interaction.act, request=f"{interaction.act.request}:unseen")
        meeting = str(interaction.view.get("private_metadata", ""))
        await context.store.run(notify_unseen_refusal, TellUnseen(act=act, meeting=meeting, finding=result.finding))


def append_meeting_name(found: MeetingBrief, done: str, said: Words) -> str:
    """Add the committee and the meeting's time to the confirmation `done`, unless the meeting is in progress."""
    if is_in_progress(found.meeting, found.sitting, found.now):
        return done
    facts = {"body": own(found.body.name, 100), "moment": when(found, said)}
    return said.say("pair", first=done, second=said.say("meeting-meant", **facts))


async def refuse_early_closing(context: HandlerContext, interaction: Interaction) -> Block | None:
    """Return a page to show in place of the closing form, if someone else must first write up an item."""
    query = MeetingQuery(act=replace(interaction.act, on_page=True), meeting=interaction.value)
    if not await context.read(is_write_up_awaited, query):
        return None
    result = await context.run(ask_for_write_up, query)
    return dict(await _render_refusal(context, interaction, result.finding)) if isinstance(result, Refusal) else None


async def submit_closing(
    context: HandlerContext,
    interaction: Interaction,
    render: Callable[[HandlerContext, Interaction], Awaitable[Block | None]],
    *,
    is_item_by_item: bool,
) -> Answer:
    """If the items that the form listed have changed, ask again with the form that `render` returns."""
    command = CloseMeeting(
        act=interaction.act_on_page,
        meeting=interaction.value,
        confirmed=interaction.entered("confirmed") == "yes",
        log=interaction.entered("log"),
        taken=interaction.entered("taken") == "done",
        times=read_times(interaction.all_entered),
        write_up=replace(read_answers(interaction.all_entered), is_item_by_item=is_item_by_item),
        parts=interaction.entered(PARTS),
    )
    result = await context.run(close_meeting, command)
    if (
        isinstance(result, Refusal)
        and result.finding.code == "step-changed"
        and (view := await render(context, interaction))
    ):
        notice = section((await context.words(interaction)).say("write-up-changed"))
        return {"response_action": "update", "view": {**view, "blocks": [notice, *view["blocks"]]}}
    return await respond_to_meeting_form(context, interaction, result, "meeting-closed-done")


def choose_service(
    terms: Terms, command: PutDecision, way: str
) -> tuple[Callable[[Transaction, PutDecision], object], PutDecision] | None:
    """Return the service and command that put a motion in this way, or None if its type of decision forbids it."""
    if way not in (AGREED, HANDS) or command.decision_class not in terms.classes:
        return put_decision, replace(command, consensus=way)
    rules = as_for(terms, command.decision_class)
    if way == AGREED and rules.consensus is not None:
        agree = put_with_all_in_favour if allows_show_of_hands(rules) else put_decision
        return agree, replace(command, consensus=AGREED)
    if not allows_show_of_hands(rules):
        return None
    service = put_for_show_of_hands if way == HANDS else put_with_all_in_favour
    return service, replace(command, consensus=VOTE, is_counted=way == HANDS)
