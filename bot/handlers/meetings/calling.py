"""Calling a meeting, moving it to another day, standing it down, and running it from one page."""

from __future__ import annotations

from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.meeting_answers import (
    append_meeting_name,
    make_meeting_handler,
    refresh_run_modal,
    resolve_meeting,
    respond_to_meeting_form,
)
from bot.handlers.core.naming import build_ephemeral
from bot.rules.facts.findings import Refusal
from bot.services.meetings.attendance import NoteSelf, note_self
from bot.services.meetings.beginning import Begin, begin
from bot.services.meetings.calling import CallingQuery, CallMeeting, call_meeting, calling
from bot.services.meetings.dates import DatesQuery, where_to_call
from bot.services.meetings.moving import MoveMeeting, MovingQuery, move_meeting, moving
from bot.services.meetings.running import TakeItem, take_item
from bot.services.meetings.standing_down import StandDown, stand_down
from bot.services.petitions.meeting_requests import AskingQuery, where_to_ask
from bot.services.read_models.meeting import MeetingBrief
from bot.services.read_models.meetings import MeetingsQuery, meetings_listed
from bot.views.components import pages
from bot.views.meetings import forms as meeting_forms
from bot.views.meetings import moving as views
from bot.views.meetings import pages as meeting_pages
from bot.views.votes import petitions
from storage.facts import PresenceState

# --- calling and standing down ----------------------------------------------------------------------


async def meetings(desk: HandlerContext, tap: Interaction) -> Answer:
    """`/quorate meeting`: the meetings of the body; `/quorate meeting new`: the form for another."""
    if tap.text.lower().startswith("new"):
        return await ask_call(desk, tap)
    found = await desk.read(meetings_listed, MeetingsQuery(act=tap.act, channel=tap.channel))
    calls = await desk.read(where_to_call, DatesQuery(act=tap.act, channel=tap.channel))
    asks = None if calls else await desk.read(where_to_ask, AskingQuery(act=tap.act, channel=tap.channel))
    message = meeting_pages.meetings(found, await desk.words(tap), calls, asks=asks.body.id if asks else "")
    return build_ephemeral(message.text, message.blocks)


async def ask_call(desk: HandlerContext, tap: Interaction) -> Answer:
    """The form for another meeting; for a member who may call none, the one that asks for it, where there is one."""
    brief = await desk.read(calling, CallingQuery(act=tap.act, channel=tap.channel))
    said = await desk.words(tap)
    if brief is not None and brief.refusal is not None:
        may_ask = await desk.read(where_to_ask, AskingQuery(act=tap.act, body=brief.body.id))
        if may_ask is not None:
            await desk.open_modal(tap, petitions.asking(may_ask, said))
            return None
    await desk.open_modal(tap, pages.nothing_to_open(said) if brief is None else meeting_forms.calling(brief, said))
    return None


async def redraw_call(desk: HandlerContext, tap: Interaction) -> Answer:
    """Another body, kind or day was chosen: say at once what the terms make of the notice."""
    typed = tap.all_entered
    query = CallingQuery(
        act=tap.act,
        body=typed.get("body", "") or tap.view.get("private_metadata", ""),
        kind=typed.get("kind", ""),
        date=typed.get("date", ""),
        time=typed.get("time", ""),
        settled="body" not in typed,
    )
    brief = await desk.read(calling, query)
    if brief is not None:
        await desk.update_modal(tap, meeting_forms.calling(brief, await desk.words(tap), typed))
    return None


async def call(desk: HandlerContext, tap: Interaction) -> Answer:
    command = CallMeeting(
        act=tap.act,
        body=tap.entered("body") or tap.value,
        kind=tap.entered("kind"),
        date=tap.entered("date"),
        time=tap.entered("time"),
        which=tap.entered("which"),
        place=tap.entered("place"),
        matters=tap.entered("matters"),
        lasts=tap.entered("lasts"),
    )
    return await respond_to_meeting_form(desk, tap, await desk.run(call_meeting, command), "meeting-called-done")


async def stand(desk: HandlerContext, tap: Interaction) -> Answer:
    result = await desk.run(stand_down, StandDown(act=tap.act, meeting=tap.value, reason=tap.entered("reason")))
    asked = bool(getattr(result, "missing", ()))
    return await respond_to_meeting_form(desk, tap, result, "stand-down-asked-done" if asked else "stood-down-done")


async def agree_stand_down(desk: HandlerContext, tap: Interaction) -> Answer:
    await desk.run(stand_down, StandDown(act=tap.act, meeting=tap.value))
    return None


# --- being there --------------------------------------------------------------------------------------

_SAID = {
    "meeting.here": PresenceState.PRESENT,
    "meeting.apologies": PresenceState.APOLOGIES,
    "meeting.come": PresenceState.EXPECTED,
    "meeting.leave": PresenceState.LEFT,
}

_TYPED = {
    "here": PresenceState.PRESENT,
    "apologies": PresenceState.APOLOGIES,
    "coming": PresenceState.EXPECTED,
    "leaving": PresenceState.LEFT,
}

AHEAD = (PresenceState.APOLOGIES, PresenceState.EXPECTED)
"""What one says of a meeting to come."""


async def note_me(desk: HandlerContext, tap: Interaction) -> Answer:
    """One tap; the answer is private."""
    state = _SAID[tap.name]
    result = await desk.run(note_self, NoteSelf(act=tap.act, meeting=tap.value, state=state))
    if not isinstance(result, Refusal):
        await desk.send_ephemeral(tap, (await desk.words(tap)).say(f"noted-{state.value}"))
    return None


async def type_me(desk: HandlerContext, tap: Interaction) -> Answer:
    """`/quorate here`, `apologies`, `coming`, `leaving`: of the meeting that is being held or comes next."""
    state = _TYPED[tap.name]
    button = next(action for action, does in _SAID.items() if does is state)
    found = await resolve_meeting(desk, tap, button, ahead=state in AHEAD)
    if not isinstance(found, MeetingBrief):
        return found
    said = await desk.words(tap)
    result = await desk.run(note_self, NoteSelf(act=tap.act, meeting=found.meeting.id, state=state))
    return None if isinstance(result, Refusal) else append_meeting_name(found, said.say(f"noted-{state.value}"), said)


async def start(desk: HandlerContext, tap: Interaction) -> Answer:
    result = await desk.run(begin, Begin(act=tap.act_on_page, meeting=tap.value))
    await refresh_run_modal(desk, tap, result, "meeting-begun-done")
    return None


async def take(desk: HandlerContext, tap: Interaction) -> Answer:
    """Another item was chosen."""
    chosen = next((said for name, said in tap.all_entered.items() if name.startswith("rest.")), "")
    result = await desk.run(take_item, TakeItem(act=tap.act_on_page, item=chosen))
    await refresh_run_modal(desk, tap, result, "item-taken-done", str(tap.view.get("private_metadata", "")))
    return None


async def ask_move(desk: HandlerContext, tap: Interaction) -> Answer:
    """The button beside a meeting."""
    await _ask_move(desk, tap, tap.value)
    return None


async def ask_move_now(desk: HandlerContext, tap: Interaction) -> Answer:
    """`/quorate reschedule`: of the next meeting."""
    found = await resolve_meeting(desk, tap, "meeting.move", ahead=True)
    if not isinstance(found, MeetingBrief):
        return found
    await _ask_move(desk, tap, found.meeting.id)
    return None


async def _ask_move(desk: HandlerContext, tap: Interaction, meeting: str) -> None:
    brief = await desk.read(moving, MovingQuery(act=tap.act, meeting=meeting))
    said = await desk.words(tap)
    await desk.open_modal(tap, pages.not_found(said) if brief is None else views.moving(brief, said))


async def redraw_move(desk: HandlerContext, tap: Interaction) -> Answer:
    """Another day was chosen: say at once what the terms make of the notice."""
    typed = tap.all_entered
    meeting = str(tap.view.get("private_metadata", ""))
    query = MovingQuery(act=tap.act, meeting=meeting, date=typed.get("date", ""), time=typed.get("time", ""))
    brief = await desk.read(moving, query)
    if brief is not None:
        await desk.update_modal(tap, views.moving(brief, await desk.words(tap), typed))
    return None


async def move(desk: HandlerContext, tap: Interaction) -> Answer:
    facts = {name: tap.entered(name) for name in ("date", "time", "which", "place", "reason")}
    result = await desk.run(move_meeting, MoveMeeting(act=tap.act, meeting=tap.value, **facts))
    return await respond_to_meeting_form(desk, tap, result, "meeting-moved-done")


ACTIONS = {
    "meeting.call": ask_call,
    **dict.fromkeys(("call.body", "call.kind", "call.date", "call.time"), redraw_call),
    "meeting.stand-down": make_meeting_handler(meeting_forms.stand_down),
    "meeting.agree-stand-down": agree_stand_down,
    **dict.fromkeys(_SAID, note_me),
    "meeting.begin": start,
    "meeting.take": take,
    "meeting.move": ask_move,
    "move.date": redraw_move,
    "move.time": redraw_move,
}
VIEWS = {
    "meeting.call": call,
    "meeting.stand-down": stand,
    "meeting.move": move,
}
VERBS = {
    "meeting": meetings,
    "meetings": meetings,
    **dict.fromkeys(("here", "coming", "leaving"), type_me),
    "reschedule": ask_move_now,
}
