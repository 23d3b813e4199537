"""At a meeting: the list of who is there, who acts for whom, and who presides."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from bot.handlers.core.context import Answer, Handler, HandlerContext
from bot.handlers.core.interactions import Interaction, Payload
from bot.handlers.core.meeting_answers import refresh_run_modal, refuse_if_forbidden, respond_to_meeting_form
from bot.handlers.core.slack_people import fetch_person_if_unknown
from bot.services.meetings.attendance import NoteActing, NoteOthers, note_acting, note_others
from bot.services.meetings.beginning import Preside, preside
from bot.services.meetings.everybody import NobodyDeclares, NoteEverybody, nobody_declares, note_everybody
from bot.services.people.meeting_facts import MeetingQuery
from bot.services.read_models.meetings import NamedMeeting, named_meeting
from bot.text import Words
from bot.views.components import pages
from bot.views.meetings import attendance as views
from bot.views.meetings.attendance import APOLOGIES, DEPUTY, HERE


def _by_name(draw: Callable[[NamedMeeting, Words], Mapping[str, Any]], to: str) -> Handler:
    """What a button does that opens a form, for the act `to`, in which people are chosen by their names."""

    async def ask(desk: HandlerContext, tap: Interaction) -> Answer:
        call = await desk.read(named_meeting, MeetingQuery(act=tap.act, meeting=tap.value, reader=tap.act.person))
        said = await desk.words(tap)
        if call is None:
            await desk.open_modal(tap, pages.not_found(said))
        elif not await refuse_if_forbidden(desk, tap, call.brief, to):
            await desk.open_modal(tap, draw(call, said))
        return None

    return ask


async def note_attendance(desk: HandlerContext, tap: Interaction) -> Answer:
    """Only what was changed in the form is noted: of the others somebody else may have said so meanwhile."""
    (was_here, here), (was_away, away) = (_ticked(tap, name) for name in (HERE, APOLOGIES))
    if both := (here - was_here) & (away - was_away):
        named = [one["text"]["text"] for one in _list(tap, HERE)["options"] if one["value"] in both]
        said = await desk.words(tap)
        error = said.say("attendance-both", names=said.listing(named))
        return {"response_action": "errors", "errors": {APOLOGIES: error}}
    seats = {seat.removeprefix(DEPUTY): "left" for seat in was_here - here}
    seats |= dict.fromkeys(was_away - away, "expected") | dict.fromkeys(away - was_away, "apologies")
    seats |= dict.fromkeys(here - was_here, "present")
    result = await desk.run(note_others, NoteOthers(act=tap.act, meeting=tap.value, seats=seats))
    return await respond_to_meeting_form(desk, tap, result, "attendance-done")


def _ticked(tap: Interaction, name: str) -> tuple[set[str], set[str]]:
    """Who was ticked in a list when the form was opened, and who is now."""
    first = {one["value"] for one in _list(tap, name).get("initial_options", ())}
    return first, {one for one in tap.entered(name).split(",") if one}


def _list(tap: Interaction, name: str) -> Payload:
    return next((block["element"] for block in tap.view["blocks"] if block["block_id"] == name), {})


async def acting(desk: HandlerContext, tap: Interaction) -> Answer:
    await fetch_person_if_unknown(desk, tap, tap.entered("person"))
    command = NoteActing(act=tap.act, meeting=tap.value, seat=tap.entered("seat"), person=tap.entered("person"))
    return await respond_to_meeting_form(desk, tap, await desk.run(note_acting, command), "acting-done")


async def everybody(desk: HandlerContext, tap: Interaction) -> Answer:
    """One tap notes all as being there; whoever is not is taken out of the list."""
    result = await desk.run(note_everybody, NoteEverybody(act=tap.act_on_page, meeting=tap.value))
    await refresh_run_modal(desk, tap, result, "everybody-done")
    return None


async def nobody(desk: HandlerContext, tap: Interaction) -> Answer:
    """One tap says of all who are there that they have nothing to declare."""
    result = await desk.run(nobody_declares, NobodyDeclares(act=tap.act_on_page, meeting=tap.value))
    await refresh_run_modal(desk, tap, result, "nobody-declares-done")
    return None


async def chair(desk: HandlerContext, tap: Interaction) -> Answer:
    result = await desk.run(preside, Preside(act=tap.act, meeting=tap.value, seat=tap.entered("seat")))
    return await respond_to_meeting_form(desk, tap, result, "preside-done")


ACTIONS = {
    "meeting.everybody": everybody,
    "meeting.nobody-declares": nobody,
    "meeting.attendance": _by_name(views.attendance, "attendance"),
    "meeting.acting": _by_name(views.acting, "attendance"),
    "meeting.preside": _by_name(views.preside, "presiding"),
}
VIEWS = {"meeting.attendance": note_attendance, "meeting.acting": acting, "meeting.preside": chair}
