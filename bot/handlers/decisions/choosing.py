"""The "New decision" chooser, and its routes to an extraordinary meeting."""

from __future__ import annotations

from dataclasses import replace

from bot.handlers.core.answers import respond_to_form, show_outcome
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.rules.facts.findings import Finding, Refusal
from bot.services.common.fields import FieldErrors
from bot.services.decision_routes import read_routes
from bot.services.meetings.calling import CallingQuery, calling
from bot.services.meetings.drafts import call_drafted_meeting, get_drafted_values
from bot.services.petitions.meeting_requests import AskForMeeting
from bot.services.petitions.single_requests import (
    DeclineRequest,
    RequestQuery,
    ask_chair_for_meeting,
    decline_request,
    find_request,
    withdraw_request,
)
from bot.services.read_models.register import BodiesQuery
from bot.views.components import pages
from bot.views.components.blocks import Block
from bot.views.decisions.new_decision import URGENT_SUFFIX, render_chooser
from bot.views.meetings import forms as meeting_forms
from bot.views.votes.meeting_requests import render_decline_form
from bot.views.votes.petitions import render_request_form
from bot.views.votes.proposals import add_lead
from storage.facts.proposals import Proposal


async def open_chooser(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the chooser. The button's value is a committee's ID, or `any`."""
    await desk.open_modal(tap, await _render(desk, tap, tap.value))
    return None


async def change_committee(desk: HandlerContext, tap: Interaction) -> Answer:
    await desk.update_modal(tap, await _render(desk, tap, tap.entered("body") or tap.value.removesuffix(URGENT_SUFFIX)))
    return None


async def open_meeting_form(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the form that calls a meeting, with the committee, the kind and the earliest date filled in.

    The button's value is the ID of a committee, or of a member's request, whose subject is filled in too.
    """
    found, words = await desk.read(find_request, RequestQuery(act=tap.act, proposal=tap.value)), await desk.words(tap)
    request = ""
    if not isinstance(found, Finding) and found.form is not None:
        await desk.open_modal(tap, await _render_draft(desk, tap, found))
        return None
    if not isinstance(found, Finding):
        request, tap = found.id, replace(tap, value=found.body, typed=found.title)
    elif found.code != "no-such-offer":
        await desk.open_modal(tap, pages.refusal(found, None, words))
        return None
    routes = await desk.read(read_routes, BodiesQuery(act=tap.act, body=tap.value, channel=tap.channel))
    if routes is None or routes.calling is None:
        return await open_chooser(desk, tap)
    entered = {"date": routes.earliest.isoformat()} if routes.earliest else {}
    await desk.open_modal(tap, meeting_forms.calling(routes.calling, words, entered, request))
    return None


async def _render_draft(desk: HandlerContext, tap: Interaction, draft: Proposal, *problems: Finding) -> Block:
    """Render the form that calls a drafted meeting. `problems` say why it could not be called as it is."""
    values, words = get_drafted_values(draft), await desk.words(tap)
    query = CallingQuery(
        act=tap.act, body=draft.body, kind=values["kind"], date=values["date"], time=values["time"], settled=True
    )
    brief = await desk.read(calling, query)
    if brief is not None and brief.past is not None:  # The form would otherwise enter it as having been held.
        brief, values = await desk.read(calling, replace(query, date="", time="")), values | {"date": ""}
    if brief is None:
        return pages.not_found(words)
    view = meeting_forms.calling(brief, words, values, draft.id)
    reasons = [words.field_error(problem, brief.terms) for problem in problems if problem != brief.notice]
    return add_lead(view, words.say("meeting-draft.not-called"), *reasons) if problems else view


async def call_draft(desk: HandlerContext, tap: Interaction) -> Answer:
    """Call a meeting as it was drafted or, if that is no longer possible, open its form and say why."""
    query = RequestQuery(act=replace(tap.act, on_page=True), proposal=tap.value)
    result = await desk.run(call_drafted_meeting, query)
    if isinstance(result, FieldErrors):
        draft = await desk.read(find_request, query)
        if not isinstance(draft, Finding):
            await desk.open_modal(tap, await _render_draft(desk, tap, draft, *result.errors.values()))
            return None
        result = Refusal(finding=draft)
    await show_outcome(desk, tap, result, "meeting-called-done")
    return None


async def withdraw_draft(desk: HandlerContext, tap: Interaction) -> Answer:
    await desk.run(withdraw_request, RequestQuery(act=tap.act, proposal=tap.value))
    return None


async def open_request_form(desk: HandlerContext, tap: Interaction) -> Answer:
    routes = await desk.read(read_routes, BodiesQuery(act=tap.act, body=tap.value))
    if routes is None or not routes.is_member or not routes.callers:
        return await open_chooser(desk, tap)
    words = await desk.words(tap)
    await desk.open_modal(tap, render_request_form(routes.vote.body, routes.vote.terms, words, routes.callers))
    return None


async def send_request(desk: HandlerContext, tap: Interaction) -> Answer:
    command = AskForMeeting(act=tap.act, body=tap.value, title=tap.entered("title"))
    return await respond_to_form(desk, tap, await desk.run(ask_chair_for_meeting, command), "meeting-requested-done")


async def open_decline_form(desk: HandlerContext, tap: Interaction) -> Answer:
    request, words = await desk.read(find_request, RequestQuery(act=tap.act, proposal=tap.value)), await desk.words(tap)
    if isinstance(request, Finding):
        await desk.open_modal(tap, pages.refusal(request, None, words))
    else:
        await desk.open_modal(tap, render_decline_form(request.id, request.title, words))
    return None


async def send_decline(desk: HandlerContext, tap: Interaction) -> Answer:
    command = DeclineRequest(act=tap.act, proposal=tap.value, reason=tap.entered("reason"))
    return await respond_to_form(desk, tap, await desk.run(decline_request, command), "request-declined-done")


async def _render(desk: HandlerContext, tap: Interaction, body: str) -> Block:
    routes = await desk.read(read_routes, BodiesQuery(act=tap.act, body=body, channel=tap.channel))
    words = await desk.words(tap)
    is_urgent = tap.name == "urgent" or tap.value.endswith(URGENT_SUFFIX)
    return pages.nothing_to_open(words) if routes is None else render_chooser(routes, words, is_urgent=is_urgent)


ACTIONS = {
    "decision.new": open_chooser,
    "new.body": change_committee,
    "meeting.call-extra": open_meeting_form,
    "meeting.call-draft": call_draft,
    "meeting.withdraw-draft": withdraw_draft,
    "meeting.request": open_request_form,
    "meeting.decline-request": open_decline_form,
}
VIEWS = {"meeting.request": send_request, "meeting.decline-request": send_decline}
