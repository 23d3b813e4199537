"""Handlers for calling, moving, cancelling and starting a meeting, and for members' requests for one."""

import re
from dataclasses import replace

from bot.handlers.core.answers import confirm_sent, keep_refused_form, respond_to_form
from bot.handlers.core.commands import build_ephemeral, with_words
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.meeting_answers import (
    append_meeting_name,
    make_meeting_handler,
    read_meeting_brief,
    render_agenda_page,
    resolve_meeting,
    respond_to_meeting_form,
    show_result_page,
)
from bot.handlers.meetings.agenda import (
    ask_about_lines,
    find_shown_row,
    read_added_items,
    read_line_answers,
    render_check,
)
from bot.rules.facts.findings import Finding, Refusal
from bot.services.agenda.pasting import LastAgendaQuery, find_last_agenda
from bot.services.briefs.meeting import MeetingBrief
from bot.services.briefs.meeting_lists import MeetingsQuery, meetings_listed
from bot.services.meetings.attendance import Noted, NoteSelf, note_self
from bot.services.meetings.calling import (
    CallingQuery,
    CallMeeting,
    DatesQuery,
    DraftMeeting,
    MeetingCalled,
    call_meeting,
    calling,
    dates_of,
    draft_meeting,
    find_where_to_enter,
    get_drafted_answers,
    where_to_call,
)
from bot.services.meetings.notice import AnswerShortNotice, answer_short_notice
from bot.services.meetings.officer_cover import (
    RecordApologies,
    list_possible_absentees,
    list_removable_apologies,
    record_apologies,
)
from bot.services.meetings.rescheduling import (
    MoveMeeting,
    MovingQuery,
    StandDown,
    VenueChanged,
    move_meeting,
    moving,
    stand_down,
)
from bot.services.participants.meeting_facts import MeetingQuery
from bot.services.petitions.meeting_requests import (
    AskForMeeting,
    AskingQuery,
    MeetingAsked,
    RequestQuery,
    WantedQuery,
    ask_for_meeting,
    find_request,
    wanted,
    where_to_ask,
)
from bot.services.petitions.supporting import AskToStop, Join, ask_to_stop, join
from bot.text import Words
from bot.views.components import pages
from bot.views.components.blocks import Message
from bot.views.meetings import forms, rescheduling
from bot.views.meetings import pages as meeting_pages
from bot.views.meetings.agenda_check import CHOOSE_PART_TWO, keep_check
from bot.views.meetings.agenda_editing import add_last_agenda
from bot.views.meetings.apologies import render_apologies_form
from bot.views.votes import petitions
from storage.facts import PresenceState

_BUTTON_VALUE = re.compile(r"(\w+) ([\w-]+) (\d{4}-\d\d-\d\d)(?: (\d\d:\d\d))?", re.ASCII)
"""A button's value: the committee, the meeting type, the date and an optional time. The form validates them."""


# --- calling and cancelling ---


async def meetings(context: HandlerContext, interaction: Interaction) -> Answer:
    """List the committee's meetings (`/quorate meeting`), or open the form that calls one (`/quorate meeting new`)."""
    if interaction.text.lower().startswith("new"):
        return await with_words("meeting", ask_call)(context, interaction)
    message = await render_meetings(context, interaction)
    return build_ephemeral(message.text, message.blocks)


async def render_meetings(context: HandlerContext, interaction: Interaction, body: str = "") -> Message:
    """Render the meetings of `body`, or of the channel's committee, or else of all the user's."""
    briefs = await context.read(
        meetings_listed, MeetingsQuery(act=interaction.act, channel=interaction.channel, body=body)
    )
    dates = DatesQuery(act=interaction.act, channel=interaction.channel, body=body)
    calls = await context.read(where_to_call, dates) or await context.read(find_where_to_enter, dates)
    asks = (
        None
        if calls
        else await context.read(where_to_ask, AskingQuery(act=interaction.act, channel=interaction.channel, body=body))
    )
    return meeting_pages.meetings(briefs, await context.words(interaction), calls, asks=asks.body.id if asks else "")


async def ask_call(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the form that calls a meeting. A member who cannot call one gets the form that requests one, if allowed."""
    brief = await context.read(
        calling, CallingQuery(act=interaction.act, channel=interaction.channel, body=interaction.value)
    )
    words = await context.words(interaction)
    if brief is not None and brief.refusal is not None:
        may_ask = await context.read(where_to_ask, AskingQuery(act=interaction.act, body=brief.body.id))
        if may_ask is not None:
            await context.open_modal(interaction, petitions.asking(may_ask, words))
            return None
    await context.open_modal(
        interaction, pages.nothing_to_open(words) if brief is None else forms.calling(brief, words)
    )
    return None


async def redraw_call(context: HandlerContext, interaction: Interaction) -> Answer:
    """Render the form again after its committee, type or date changes, to show whether the notice is enough.

    "Use last agenda" also fills in the items.
    """
    typed = interaction.all_entered
    body, _, request = str(interaction.view.get("private_metadata", "")).partition(" ")
    if interaction.name == "call.use-last":
        lines = await context.read(
            find_last_agenda, LastAgendaQuery(act=interaction.act, body=typed.get("body", "") or body)
        )
        typed["matters"] = add_last_agenda(interaction.entered("matters"), lines, await context.words(interaction))
    query = CallingQuery(
        act=interaction.act,
        body=typed.get("body", "") or body,
        kind=typed.get("kind", ""),
        date=typed.get("date", ""),
        time=typed.get("time", ""),
        settled="body" not in typed,
        notice_date=typed.get("notice_date", ""),
        notice_time=typed.get("notice_time", ""),
    )
    brief = await context.read(calling, query)
    if brief is not None:
        view = forms.calling(brief, await context.words(interaction), typed, request)
        await context.update_modal(
            interaction, view if interaction.name == "call.body" else keep_check(view, interaction.view)
        )
    return None


async def _read_call(context: HandlerContext, interaction: Interaction) -> CallMeeting:
    body, _, request = interaction.value.partition(" ")
    body = interaction.entered("body") or body
    answers = read_line_answers(interaction)
    if request and not answers.version:
        draft = await context.read(find_request, RequestQuery(act=interaction.act, proposal=request))
        if not isinstance(draft, Finding):
            answers = get_drafted_answers(draft)
    return (DraftMeeting if not request and await _is_draft(context, interaction, body) else CallMeeting)(
        act=interaction.act,
        body=body,
        proposal=request,
        kind=interaction.entered("kind"),
        date=interaction.entered("date"),
        time=interaction.entered("time"),
        which=interaction.entered("which"),
        place=interaction.entered("place"),
        matters=interaction.entered("matters"),
        lasts=interaction.entered("lasts"),
        name=interaction.entered("name"),
        consent=_get_consent(interaction),
        notice_date=interaction.entered("notice_date"),
        notice_time=interaction.entered("notice_time"),
        line_answers=answers,
    )


async def redraw_check(context: HandlerContext, interaction: Interaction) -> Answer:
    """Show the check of a pasted agenda again: on another page, or with the lines that are now confidential."""
    form = replace(interaction, value=str(interaction.view.get("private_metadata", "")))
    is_call = interaction.view.get("callback_id") == "meeting.call"
    command = await _read_call(context, form) if is_call else read_added_items(form)
    showing = (
        find_shown_row(interaction) if interaction.name == CHOOSE_PART_TWO else interaction.value.partition(" ")[0]
    )
    if view := await render_check(context, form, command, showing):
        await context.update_modal(interaction, view)
    return None


async def call(context: HandlerContext, interaction: Interaction) -> Answer:
    """Call a meeting from the submitted form, or send a secretary's draft to those who may call it."""
    command = await _read_call(context, interaction)
    result = await (
        context.run(draft_meeting, command) if isinstance(command, DraftMeeting) else context.run(call_meeting, command)
    )
    if check := await ask_about_lines(context, interaction, command, result):
        return check
    if isinstance(result, Refusal):
        return await keep_refused_form(context, replace(interaction, value=command.body), result)
    if isinstance(result, MeetingAsked):
        return await confirm_sent(context, interaction, result, "meeting-requested-done")
    if isinstance(result, MeetingCalled) and result.is_past:
        view = await render_agenda_page(
            context, interaction, await read_meeting_brief(context, interaction, result.meeting)
        )
        return {"response_action": "update", "view": view}
    return await respond_to_meeting_form(
        context, replace(interaction, value=command.body), result, "meeting-called-done"
    )


async def _is_draft(context: HandlerContext, interaction: Interaction, body: str) -> bool:
    kind, date, time = (interaction.entered(name) for name in ("kind", "date", "time"))
    brief = await context.read(
        calling, CallingQuery(act=interaction.act, body=body, kind=kind, date=date, time=time, settled=True)
    )
    return brief is not None and bool(brief.asks) and brief.kind == kind


def _get_consent(interaction: Interaction) -> tuple[str, ...]:
    return tuple(filter(None, interaction.entered("consent").split(",")))


async def answer_consent(context: HandlerContext, interaction: Interaction) -> Answer:
    """Give or withdraw the user's own consent to short notice."""
    command = AnswerShortNotice(
        act=interaction.act, meeting=interaction.value, consents=interaction.name == "meeting.consent"
    )
    await context.run(answer_short_notice, command)
    return None


async def stand(context: HandlerContext, interaction: Interaction) -> Answer:
    """Cancel a meeting, or ask the others whose agreement is needed to cancel it."""
    result = await context.run(
        stand_down, StandDown(act=interaction.act, meeting=interaction.value, reason=interaction.entered("reason"))
    )
    needs_agreement = bool(getattr(result, "missing", ()))
    return await respond_to_meeting_form(
        context, interaction, result, "stand-down-asked-done" if needs_agreement else "stood-down-done"
    )


async def agree_stand_down(context: HandlerContext, interaction: Interaction) -> Answer:
    """Record the user's agreement to cancel a meeting."""
    await context.run(stand_down, StandDown(act=interaction.act, meeting=interaction.value))
    return None


# --- attendance ---

_STATE_BY_ACTION = {
    "meeting.here": PresenceState.PRESENT,
    "meeting.apologies": PresenceState.APOLOGIES,
    "meeting.come": PresenceState.EXPECTED,
    "meeting.leave": PresenceState.LEFT,
}

_STATE_BY_COMMAND = {
    "here": PresenceState.PRESENT,
    "apologies": PresenceState.APOLOGIES,
    "coming": PresenceState.EXPECTED,
    "leaving": PresenceState.LEFT,
}

AHEAD = (PresenceState.APOLOGIES, PresenceState.EXPECTED)
"""The attendance states that apply to a future meeting."""


async def note_me(context: HandlerContext, interaction: Interaction) -> Answer:
    """Record the user's own attendance from a button (present, apologies, coming or left), and confirm privately."""
    state = _STATE_BY_ACTION[interaction.name]
    is_in_window = state is PresenceState.EXPECTED and interaction.view.get("callback_id") in (
        "page.agenda",
        "away.send",
    )
    act = interaction.act_on_page if is_in_window else interaction.act
    result = await context.run(note_self, NoteSelf(act=act, meeting=interaction.value, state=state))
    if is_in_window:
        await show_result_page(context, interaction, result, "noted-expected")
        return None
    is_shown = state in AHEAD and await _will_show_reply(context, interaction)
    if not (is_shown or isinstance(result, Refusal)):
        await context.send_ephemeral(interaction, _describe_reply(state, result, await context.words(interaction)))
    return None


def _describe_reply(state: PresenceState, result: Noted, words: Words) -> str:
    return words.say("noted-left" if result.has_left else f"noted-{state.value}")


async def _will_show_reply(context: HandlerContext, interaction: Interaction) -> bool:
    """Until a meeting starts, the direct message that has the button is updated with its reader's reply."""
    brief = await read_meeting_brief(context, interaction) if interaction.is_on_direct_message else None
    return brief is not None and brief.sitting.state == "called"


async def on_apologies(context: HandlerContext, interaction: Interaction) -> Answer:
    """Ask a secretary whose apologies they are. Anyone else sends their own."""
    query = MeetingQuery(act=interaction.act, meeting=interaction.value)
    members = await context.read(list_possible_absentees, query)
    if not members:
        return await note_me(context, interaction)
    about = f"{interaction.value} shown" if await _will_show_reply(context, interaction) else interaction.value
    recorded = await context.read(list_removable_apologies, query)
    await context.open_modal(
        interaction,
        render_apologies_form(about, interaction.act.person, members, await context.words(interaction), recorded),
    )
    return None


async def save_apologies(context: HandlerContext, interaction: Interaction) -> Answer:
    people = tuple(filter(None, interaction.entered("people").split(",")))
    meeting, _, shown = interaction.value.partition(" ")
    removed = tuple(filter(None, interaction.entered("removed").split(",")))
    result = await context.run(
        record_apologies, RecordApologies(act=interaction.act, meeting=meeting, people=people, removed=removed)
    )
    is_own = people == (interaction.act.person,) and not removed
    if is_own and shown and isinstance(result, Noted):
        return {"response_action": "clear"}
    done = "noted-apologies" if is_own else "apologies-recorded-done"
    if removed:
        done = "apologies-changed-done"
    return await respond_to_meeting_form(context, replace(interaction, value=meeting), result, done)


async def type_me(context: HandlerContext, interaction: Interaction) -> Answer:
    """Record the user's attendance at the current or next meeting, from `/quorate here`, `coming` or `leaving`."""
    state = _STATE_BY_COMMAND[interaction.name]
    button = next(action for action, action_state in _STATE_BY_ACTION.items() if action_state is state)
    brief = await resolve_meeting(context, interaction, button, ahead=state in AHEAD)
    if not isinstance(brief, MeetingBrief):
        return brief
    words = await context.words(interaction)
    result = await context.run(note_self, NoteSelf(act=interaction.act, meeting=brief.meeting.id, state=state))
    if isinstance(result, Refusal):
        return None
    return append_meeting_name(brief, _describe_reply(state, result, words), words)


async def ask_move(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the form that reschedules the button's meeting."""
    await _open_move_form(context, interaction, interaction.value)
    return None


async def ask_move_now(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the form that reschedules the next meeting (`/quorate reschedule`)."""
    brief = await resolve_meeting(context, interaction, "meeting.move", ahead=True)
    if not isinstance(brief, MeetingBrief):
        return brief
    await _open_move_form(context, interaction, brief.meeting.id)
    return None


async def _open_move_form(context: HandlerContext, interaction: Interaction, meeting: str) -> None:
    brief = await context.read(moving, MovingQuery(act=interaction.act, meeting=meeting))
    words = await context.words(interaction)
    await context.open_modal(
        interaction, pages.not_found(words) if brief is None else rescheduling.moving(brief, words)
    )


async def redraw_move(context: HandlerContext, interaction: Interaction) -> Answer:
    """Render the rescheduling form again after its date or time changes, to show whether the notice is enough."""
    typed = interaction.all_entered
    meeting = str(interaction.view.get("private_metadata", ""))
    query = MovingQuery(act=interaction.act, meeting=meeting, date=typed.get("date", ""), time=typed.get("time", ""))
    brief = await context.read(moving, query)
    if brief is not None:
        await context.update_modal(interaction, rescheduling.moving(brief, await context.words(interaction), typed))
    return None


async def move(context: HandlerContext, interaction: Interaction) -> Answer:
    """Reschedule a meeting or change its venue, from the submitted form."""
    facts = {name: interaction.entered(name) for name in ("date", "time", "which", "place", "reason")}
    result = await context.run(
        move_meeting,
        MoveMeeting(act=interaction.act, meeting=interaction.value, consent=_get_consent(interaction), **facts),
    )
    done = "meeting-moved-done"
    if isinstance(result, VenueChanged):
        done = "venue-changed-done" if result.is_announced else "venue-corrected-done"
    return await respond_to_meeting_form(context, interaction, result, done)


async def show(context: HandlerContext, interaction: Interaction) -> Answer:
    """Suggest meeting dates privately, for this channel's committee or the user's own (`/quorate dates`)."""
    words = await context.words(interaction)
    brief = await context.read(dates_of, DatesQuery(act=interaction.act, channel=interaction.channel))
    if brief is None:
        return words.say("calendar-nobody")
    message = forms.dates(brief, words)
    return build_ephemeral(message.text, message.blocks)


async def open_page(context: HandlerContext, interaction: Interaction) -> Answer:
    """Show a committee's suggested meeting dates in a modal, from the button in the calendar."""
    words = await context.words(interaction)
    brief = await context.read(dates_of, DatesQuery(act=interaction.act, body=interaction.value))
    page = (
        pages.not_found(words)
        if brief is None
        else pages.render_reply_page("dates", forms.dates(brief, words).blocks, words)
    )
    await context.open_modal(interaction, page)
    return None


async def choose(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the form that calls a meeting, filled in with the chosen date."""
    match = _BUTTON_VALUE.fullmatch(interaction.value)
    body, kind, date, time = match.groups(default="") if match else ("", "", "", "")
    words = await context.words(interaction)
    query = CallingQuery(act=interaction.act, body=body, kind=kind, date=date, time=time)
    brief = await context.read(calling, query)
    entered = {"date": date, "time": time}
    form = pages.nothing_to_open(words) if brief is None else forms.calling(brief, words, entered)
    await context.open_modal(interaction, form)
    return None


async def ask(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the form that requests a meeting, for a member who cannot call one."""
    brief = await context.read(
        where_to_ask, AskingQuery(act=interaction.act, body=interaction.value, channel=interaction.channel)
    )
    words = await context.words(interaction)
    await context.open_modal(
        interaction, pages.nothing_to_open(words) if brief is None else petitions.asking(brief, words)
    )
    return None


async def begin(context: HandlerContext, interaction: Interaction) -> Answer:
    """Start a members' request for a meeting, from the submitted form."""
    result = await context.run(
        ask_for_meeting, AskForMeeting(act=interaction.act, body=interaction.value, title=interaction.entered("title"))
    )
    return await respond_to_form(context, interaction, result, "petition-asked-done")


async def add(context: HandlerContext, interaction: Interaction) -> Answer:
    """Add the user's name to a request for a meeting, and confirm it privately."""
    result = await context.run(join, Join(act=interaction.act, petition=interaction.value))
    if not isinstance(result, Refusal):
        await context.send_ephemeral(interaction, (await context.words(interaction)).say("petition-joined"))
    return None


async def stop(context: HandlerContext, interaction: Interaction) -> Answer:
    """Record the user's request to stop a vote between meetings, and show the result in the modal."""
    result = await context.run(ask_to_stop, AskToStop(act=interaction.act_on_page, decision=interaction.value))
    await show_result_page(context, interaction, result, "petition-stop-done")
    return None


async def call_requested_meeting(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the form that calls a requested meeting, filled in with what the members want to discuss."""
    words = await context.words(interaction)
    request = await context.read(wanted, WantedQuery(act=interaction.act, petition=interaction.value))
    if request is None:
        await context.open_modal(interaction, pages.page(words, "not-found", [words.say("petition-over")]))
        return None
    petition, kind = request
    query = CallingQuery(act=interaction.act, body=petition.body, kind=kind, settled=True)
    brief = await context.read(calling, query)
    entered = {"matters": petition.title}
    form = pages.nothing_to_open(words) if brief is None else forms.calling(brief, words, entered)
    await context.open_modal(interaction, form)
    return None


ACTIONS = {
    "meeting.call": ask_call,
    "call.body": redraw_call,
    "call.kind": redraw_call,
    "call.date": redraw_call,
    "call.time": redraw_call,
    "call.use-last": redraw_call,
    "agenda.check-confidential": redraw_check,
    "agenda.check-earlier": redraw_check,
    "agenda.check-later": redraw_check,
    "meeting.stand-down": make_meeting_handler(forms.stand_down),
    "meeting.agree-stand-down": agree_stand_down,
    "meeting.here": note_me,
    "meeting.apologies": on_apologies,
    "meeting.come": note_me,
    "meeting.leave": note_me,
    "meeting.consent": answer_consent,
    "meeting.withdraw-consent": answer_consent,
    "meeting.move": ask_move,
    "move.date": redraw_move,
    "move.time": redraw_move,
    "dates.show": open_page,
    "dates.choose": choose,
    "petition.ask": ask,
    "petition.join": add,
    "petition.call": call_requested_meeting,
    "petition.stop": stop,
}
VIEWS = {
    "meeting.call": call,
    "meeting.apologies": save_apologies,
    "meeting.stand-down": stand,
    "meeting.move": move,
    "petition.ask": begin,
}
VERBS = {
    "meeting": meetings,
    "meetings": meetings,
    **dict.fromkeys(("here", "coming", "leaving"), type_me),
    "reschedule": ask_move_now,
    "dates": show,
}
