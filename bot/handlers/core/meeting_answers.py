"""How taps and forms about meetings are answered: a page opened, the page beneath drawn anew, a receipt, a clause."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import replace
from typing import Any

from slack_sdk.errors import SlackApiError

from bot.handlers.core.answers import refusal_page
from bot.handlers.core.context import Answer, Handler, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.naming import privately
from bot.rules.facts.findings import Refusal
from bot.services.common.fields import FieldErrors
from bot.services.common.refusals import TellUnseen, notify_unseen_refusal
from bot.services.people.looking_at_meetings import MayQuery, why_not
from bot.services.people.meeting_facts import MeetingQuery
from bot.services.read_models.meeting import MeetingBrief, meeting_brief
from bot.services.read_models.meetings import MeetingsQuery, meetings_meant
from bot.text import Words, own
from bot.views.components import pages
from bot.views.meetings import pages as meeting_pages
from bot.views.meetings.meeting import when
from bot.views.minutes import drafted
from bot.views.votes import decision_forms, refused
from bot.views.votes.refused import knowing
from storage.facts import SittingState

_PAGES = {SittingState.CALLED: meeting_pages.agenda, SittingState.CLOSED: drafted.minutes}
Draw = Callable[[MeetingBrief, Words], Mapping[str, Any]]

RUN = "meeting.run"
"""The page from which a meeting is run."""


async def meeting_for(desk: HandlerContext, tap: Interaction, draw: Draw, to: str = "") -> None:
    """Open the modal that `draw` makes of a meeting, for this reader; `to`: the act for which it is the form."""
    query = MeetingQuery(act=tap.act, meeting=tap.value, reader=tap.act.person, channel=tap.channel)
    about = await desk.read(meeting_brief, query)
    said = await desk.words(tap)
    if about is None:
        await desk.open_modal(tap, pages.not_found(said))
    elif not await refused_form(desk, tap, about, to):
        await desk.open_modal(tap, draw(about, said))


async def refused_form(desk: HandlerContext, tap: Interaction, about: MeetingBrief, to: str) -> bool:
    """Whether the reader has no right to what a form is for, and was told so instead of reading what is in it."""
    finding = await desk.read(why_not, MayQuery(act=tap.act, meeting=about.meeting.id, to=to)) if to else None
    if finding is not None:
        await desk.open_modal(tap, refused.page(finding, about, await desk.words(tap)))
    return finding is not None


def opens_meeting(draw: Draw, to: str = "") -> Handler:
    """What a button does that opens the modal which `draw` makes of its meeting."""

    async def show(desk: HandlerContext, tap: Interaction) -> Answer:
        await meeting_for(desk, tap, draw, to)
        return None

    return show


def opens_next(draw: Draw, button: str, *, ahead: bool = False) -> Handler:
    """What a typed word does that opens the modal of the meeting that is being held, or comes next.

    `button`: what does the same for one meeting; `ahead`: it is rather about a meeting to come.
    """

    async def verb(desk: HandlerContext, tap: Interaction) -> Answer:
        found = await meant(desk, tap, button, ahead=ahead)
        if isinstance(found, MeetingBrief):
            await desk.open_modal(tap, draw(found, await desk.words(tap)))
            return None
        return found

    return verb


async def meant(desk: HandlerContext, tap: Interaction, button: str, *, ahead: bool = False) -> MeetingBrief | Answer:
    """The meeting that a typed word is about; or the question which, with a button for each that could be meant."""
    found = await desk.read(meetings_meant, MeetingsQuery(act=tap.act, channel=tap.channel, ahead=ahead))
    return found[0] if len(found) == 1 else await which(desk, tap, found, button)


async def which(
    desk: HandlerContext, tap: Interaction, found: tuple[MeetingBrief, ...], button: str, none: str = "meetings-none"
) -> Answer:
    """The question which of several meetings is meant; `none`: what is said where there is none."""
    said = await desk.words(tap)
    if not found:
        return said.say(none)
    message = meeting_pages.meant(found, button, said)
    return privately(message.text, message.blocks)


async def done(
    desk: HandlerContext, tap: Interaction, result: object, key: str, meeting: str = "", **facts: object
) -> Answer:
    """Answer a form: back to the page from which the meeting is run, if it came from there; else a receipt."""
    said = await desk.words(tap)
    if isinstance(result, FieldErrors):
        about = await look(desk, tap, meeting)
        named, terms = knowing(said, about), about.terms if about else None
        errors = decision_forms.field_errors(result.errors, tap.view, named, terms)
        return {"response_action": "errors", "errors": errors}
    if isinstance(result, Refusal):
        about = await look(desk, tap, meeting)
        return {"response_action": "update", "view": refused.page(result.finding, about, said)}
    text = said.say(key, **facts)
    if await back_to_run(desk, tap, text, meeting):
        return None
    return {"response_action": "update", "view": pages.receipt(text, said)}


async def back_to_run(desk: HandlerContext, tap: Interaction, text: str, meeting: str = "") -> bool:
    """Redraw the page beneath the form, so that closing the form leads back to it. False: there is none.

    Before the meeting that is its agenda, while it is held the page from which it is run, and then its minutes.
    """
    beneath = tap.view.get("previous_view_id")
    about = await look(desk, tap, meeting) if beneath else None
    if beneath is None or about is None:
        return False
    page = _PAGES.get(about.sitting.state, meeting_pages.run)(about, await desk.words(tap), text)
    if about.reader is None or not about.reader.may_run:
        return False
    try:
        await desk.call_with_deadline(desk.client.views_update(view_id=str(beneath), view=dict(page)))
    except (SlackApiError, TimeoutError):
        return False
    return True


async def look(desk: HandlerContext, tap: Interaction, meeting: str = "") -> MeetingBrief | None:
    query = MeetingQuery(act=tap.act, meeting=meeting or tap.value, reader=tap.act.person, channel=tap.channel)
    return await desk.read(meeting_brief, query)


async def redrawn(desk: HandlerContext, tap: Interaction, result: object, key: str, meeting: str = "") -> None:
    """After a tap on the page itself: the page anew, with what was recorded or why nothing was."""
    if tap.view.get("type") != "modal":
        return
    about = await look(desk, tap, meeting)
    said = await desk.words(tap)
    if about is None:
        return
    text = knowing(said, about).reason(result.finding, about.terms) if isinstance(result, Refusal) else said.say(key)
    await seen(desk, tap, result, shown=await desk.update_modal(tap, meeting_pages.run(about, said, text)))


async def redrawn_here(desk: HandlerContext, tap: Interaction, result: object, key: str) -> None:
    """After a tap on a page: the page from which the meeting is run anew, where it is that; else what was recorded."""
    if tap.view.get("callback_id") == RUN:
        await redrawn(desk, tap, result, key, str(tap.view.get("private_metadata", "")))
    else:
        await page_after(desk, tap, result, key)


async def page_after(desk: HandlerContext, tap: Interaction, result: object, key: str) -> None:
    """After a tap on a page that is read: what was recorded, or why nothing was."""
    if tap.view.get("type") == "modal":
        said = await desk.words(tap)
        page = (
            await refusal_page(desk, tap, result.finding)
            if isinstance(result, Refusal)
            else pages.receipt(said.say(key), said)
        )
        await seen(desk, tap, result, shown=await desk.update_modal(tap, page))


async def seen(desk: HandlerContext, tap: Interaction, result: object, *, shown: bool) -> None:
    """Why nothing was recorded comes as a message where the page could not show it."""
    if isinstance(result, Refusal) and not shown:
        act = replace(tap.act, request=f"{tap.act.request}:unseen")
        meeting = str(tap.view.get("private_metadata", ""))
        await desk.store.run(notify_unseen_refusal, TellUnseen(act=act, meeting=meeting, finding=result.finding))


def which_meeting(found: MeetingBrief, done: str, said: Words) -> str:
    """What was recorded by a typed word, and for which meeting, unless it is the one that is being held."""
    if found.sitting.state is SittingState.SITTING:
        return done
    facts = {"body": own(found.body.name, 100), "moment": when(found, said)}
    return said.say("pair", first=done, second=said.say("meeting-meant", **facts))
