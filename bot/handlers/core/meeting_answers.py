"""Shared handler code for meetings: open a modal, refresh the one beneath it, or show a receipt or a refusal."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import replace
from typing import Any

from slack_sdk.errors import SlackApiError

from bot.handlers.core.answers import read_refusal_context, render_refusal_page
from bot.handlers.core.console_answers import render_current
from bot.handlers.core.context import RUN_MEETING, Answer, Handler, HandlerContext, get_meeting_below
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.naming import build_ephemeral
from bot.handlers.core.overspending import confirm_with_warning, read_warning
from bot.handlers.core.unsaved_notes import return_typed_notes
from bot.rules.facts.findings import Finding, Refusal
from bot.services.common.fields import FieldErrors
from bot.services.common.refusals import TellUnseen, notify_unseen_refusal
from bot.services.meetings.agenda_sending import is_with_others
from bot.services.meetings.running import ItemSettled
from bot.services.minutes.corrections import CorrectionAnswered, NotesAmended
from bot.services.people.current_meeting import is_in_progress
from bot.services.people.looking_at_meetings import read_known_terms
from bot.services.people.meeting_facts import MeetingQuery
from bot.services.people.meeting_refusals import MayQuery, why_not
from bot.services.read_models.meeting import MeetingBrief, meeting_brief
from bot.services.read_models.meetings import MeetingsQuery, meetings_meant
from bot.text import Words, own
from bot.views.components import pages
from bot.views.components.blocks import Block
from bot.views.console.forms import render_agenda
from bot.views.console.position import Position
from bot.views.meetings import pages as meeting_pages
from bot.views.meetings.agenda_status import can_edit
from bot.views.meetings.meeting import when
from bot.views.minutes import drafted
from bot.views.votes import decision_forms, refused
from bot.views.votes.refused import knowing
from storage.facts import SittingState

_PAGE_BY_CALLBACK: dict[str, Callable[[MeetingBrief, Words, str], Block]] = {
    "page.minutes": drafted.minutes,
    "console.agenda": render_agenda,
}
Draw = Callable[[MeetingBrief, Words], Mapping[str, Any]]

RUN = RUN_MEETING
"""The callback ID of the "Run meeting" modal."""


async def open_meeting_modal(desk: HandlerContext, tap: Interaction, draw: Draw, to: str = "") -> None:
    """Open the modal that `draw` renders for a meeting, as this user may see it.

    If the modal is a form, `to` names the action that the user needs permission for.
    """
    query = MeetingQuery(act=tap.act, meeting=tap.value, reader=tap.act.person, channel=tap.channel)
    meeting = await desk.read(meeting_brief, query)
    words = await desk.words(tap)
    if meeting is None:
        await desk.open_modal(tap, pages.not_found(words))
    elif not await refuse_if_forbidden(desk, tap, meeting, to):
        await desk.open_modal(tap, draw(meeting, words))


async def render_agenda_page(
    desk: HandlerContext, tap: Interaction, brief: MeetingBrief | None, outcome: str = "", showing: str = ""
) -> Block:
    """Render the Agenda page. If it is long, this is the part with the item whose ID is `showing`."""
    words = await desk.words(tap)
    if brief is None:
        return pages.not_found(words)
    is_asked = can_edit(brief) and await desk.read(is_with_others, MeetingQuery(act=tap.act, meeting=brief.meeting.id))
    return meeting_pages.agenda(brief, words, outcome, showing=showing, is_asked=is_asked)


async def refuse_if_forbidden(desk: HandlerContext, tap: Interaction, about: MeetingBrief, to: str) -> bool:
    """Show a refusal and return True if the user may not perform the action `to`, so they never see its form."""
    finding = await desk.read(why_not, MayQuery(act=tap.act, meeting=about.meeting.id, to=to)) if to else None
    if finding is not None:
        await desk.open_modal(tap, refused.page(finding, about, await desk.words(tap)))
    return finding is not None


def make_meeting_handler(draw: Draw, to: str = "") -> Handler:
    """Return a button handler that opens the modal that `draw` renders for the button's meeting."""

    async def handle(desk: HandlerContext, tap: Interaction) -> Answer:
        await open_meeting_modal(desk, tap, draw, to)
        return None

    return handle


async def resolve_meeting(
    desk: HandlerContext, tap: Interaction, button: str, *, ahead: bool = False
) -> MeetingBrief | Answer:
    """Return the meeting that a subcommand refers to or, unless exactly one matches, a response that asks which."""
    meetings = await desk.read(meetings_meant, MeetingsQuery(act=tap.act, channel=tap.channel, ahead=ahead))
    return meetings[0] if len(meetings) == 1 else await ask_which_meeting(desk, tap, meetings, button)


async def ask_which_meeting(
    desk: HandlerContext, tap: Interaction, found: tuple[MeetingBrief, ...], button: str, none: str = "meetings-none"
) -> Answer:
    """Ask which meeting the user means, with a button for each. `none` is the message key for an empty list."""
    words = await desk.words(tap)
    if not found:
        return words.say(none)
    message = meeting_pages.meant(found, button, words)
    return build_ephemeral(message.text, message.blocks)


async def respond_to_meeting_form(
    desk: HandlerContext, tap: Interaction, result: object, key: str, meeting: str = "", **facts: object
) -> Answer:
    """Respond to a meeting's form with field errors, a refusal or a confirmation.

    The confirmation appears in the modal that the form was opened from if possible, and otherwise privately.
    """
    words = await desk.words(tap)
    if isinstance(result, FieldErrors):
        brief = await read_meeting_brief(desk, tap, meeting) or await read_refusal_context(desk, tap)
        words_with_names, terms = knowing(words, brief), brief.terms if brief else None
        errors = decision_forms.field_errors(result.errors, tap.view, words_with_names, terms)
        return {"response_action": "errors", "errors": errors}
    if isinstance(result, Refusal):
        await return_typed_notes(desk, tap)
        return {"response_action": "update", "view": await _render_refusal(desk, tap, result.finding, meeting)}
    text = words.say(key, **facts)
    if has_joined_notes(result):
        text = f"{text} {words.say('notes-joined')}"
    return await confirm_meeting_form(desk, tap, text, meeting)


async def confirm_meeting_form(
    desk: HandlerContext,
    tap: Interaction,
    text: str,
    meeting: str,
    position: Position | None = None,
    *,
    motion: str = "",
) -> Answer:
    """Show a saved form's outcome, with a warning if the motion that it changed overspends."""
    warning = await read_warning(desk, tap, motion) if motion else ""
    if await refresh_parent_modal(desk, tap, f"{text} {warning}".strip(), meeting, position):
        return None
    return await confirm_with_warning(desk, tap, motion, text, warning)


async def explain_partial_save(desk: HandlerContext, tap: Interaction, refusal: Refusal, key: str) -> str:
    """Say what a form did record, with the message `key`, and then why the rest was refused."""
    brief = await read_meeting_brief(desk, tap)
    words = knowing(await desk.words(tap), brief)
    return words.say("pair", first=words.say(key), second=words.why(refusal.finding, brief.terms if brief else None))


def has_joined_notes(result: object) -> bool:
    """Return whether a service combined the user's notes with someone else's."""
    return isinstance(result, NotesAmended | CorrectionAnswered | ItemSettled) and result.has_joined_notes


async def refresh_parent_modal(
    desk: HandlerContext, tap: Interaction, text: str, meeting: str = "", position: Position | None = None
) -> bool:
    """Refresh the modal beneath a form with `text`, so that closing the form leads back to it.

    It shows the agenda before the meeting, "Run meeting" during it, and the minutes afterwards. Returns False if there
    is no such modal, the user may neither run the meeting nor edit its agenda, or the update fails.
    """
    parent_view_id = tap.view.get("previous_view_id")
    brief = await read_meeting_brief(desk, tap, meeting) if parent_view_id else None
    if parent_view_id is None or brief is None:
        return False
    if brief.reader is None or not (brief.reader.may_run or brief.reader.edits_agenda):
        return False
    if brief.sitting.state is SittingState.CALLED and not get_meeting_below(tap):
        page = await render_agenda_page(desk, tap, brief, text)
    elif brief.sitting.state is SittingState.CLOSED:
        page = drafted.minutes(brief, await desk.words(tap), text)
    else:
        page = await render_current(desk, tap, done=text, meeting=brief.meeting.id, position=position)
    try:
        shown = await desk.call_with_deadline(desk.client.views_update(view_id=str(parent_view_id), view=dict(page)))
    except (SlackApiError, TimeoutError):
        return False
    desk.note_shown(tap, page, shown)
    return True


async def read_meeting_brief(desk: HandlerContext, tap: Interaction, meeting: str = "") -> MeetingBrief | None:
    query = MeetingQuery(act=tap.act, meeting=meeting or tap.value, reader=tap.act.person, channel=tap.channel)
    return await desk.read(meeting_brief, query)


async def refresh_run_modal(
    desk: HandlerContext, tap: Interaction, result: object, key: str, meeting: str = ""
) -> None:
    """Refresh the "Run meeting" modal after a button in it was pressed, with a confirmation or a refusal."""
    if tap.view.get("type") != "modal":
        return
    view = await render_current(desk, tap, result, done=(await desk.words(tap)).say(key), meeting=meeting or tap.value)
    await notify_if_unseen(desk, tap, result, shown=await desk.update_modal(tap, view))


async def refresh_current_modal(desk: HandlerContext, tap: Interaction, result: object, key: str) -> None:
    """Show a button's result in the "Run meeting" modal if it was pressed there, and otherwise as a result page."""
    if tap.view.get("callback_id") == RUN:
        await refresh_run_modal(desk, tap, result, key, str(tap.view.get("private_metadata", "")))
    else:
        await show_result_page(desk, tap, result, key)


async def _render_refusal(
    desk: HandlerContext, tap: Interaction, finding: Finding, meeting: str = ""
) -> Mapping[str, Any]:
    """Render a refusal in the committee's own words, even for someone who can no longer see the meeting."""
    words = await desk.words(tap)
    if brief := await read_meeting_brief(desk, tap, meeting):
        return refused.page(finding, brief, words)
    terms = await desk.read(read_known_terms, MeetingQuery(act=tap.act, meeting=meeting or tap.value))
    return pages.refusal(finding, terms, words) if terms else await render_refusal_page(desk, tap, finding)


async def show_result_page(desk: HandlerContext, tap: Interaction, result: object, key: str) -> None:
    """Show a button's result in the modal in which it was pressed. An agenda or minutes page stays open."""
    if tap.view.get("type") != "modal":
        return
    words = await desk.words(tap)
    meeting = str(tap.view.get("private_metadata", ""))
    render = _PAGE_BY_CALLBACK.get(str(tap.view.get("callback_id")))
    if isinstance(result, Refusal):
        page = await _render_refusal(desk, tap, result.finding)
    elif tap.view.get("callback_id") == "page.agenda" and (brief := await read_meeting_brief(desk, tap, meeting)):
        page = await render_agenda_page(desk, tap, brief, words.say(key))
    elif render and (brief := await read_meeting_brief(desk, tap, meeting)):
        page = render(brief, words, words.say(key))
    else:
        page = pages.receipt(words.say(key), words)
    await notify_if_unseen(desk, tap, result, shown=await desk.update_modal(tap, page))


async def notify_if_unseen(desk: HandlerContext, tap: Interaction, result: object, *, shown: bool) -> None:
    """Send a refusal as a message if the modal could not show it."""
    if isinstance(result, Refusal) and not shown:
        act = replace(tap.act, request=f"{tap.act.request}:unseen")
        meeting = str(tap.view.get("private_metadata", ""))
        await desk.store.run(notify_unseen_refusal, TellUnseen(act=act, meeting=meeting, finding=result.finding))


def append_meeting_name(found: MeetingBrief, done: str, said: Words) -> str:
    """Add the committee and the meeting's time to the confirmation `done`, unless the meeting is in progress."""
    if is_in_progress(found.meeting, found.sitting, found.now):
        return done
    facts = {"body": own(found.body.name, 100), "moment": when(found, said)}
    return said.say("pair", first=done, second=said.say("meeting-meant", **facts))
