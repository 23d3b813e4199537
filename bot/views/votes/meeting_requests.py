"""A request for a meeting, or a draft of one: the question to those who can call it, and their answer."""

from __future__ import annotations

from datetime import datetime
from typing import TYPE_CHECKING

from bot.rules.parsing.links import PLACE_LIMIT
from bot.services.common.fields import REASON_LIMIT, TITLE_LIMIT
from bot.services.meetings.calling import MATTERS_LIMIT
from bot.text import HOME_ZONE, Words, own, own_lines, person, strong
from bot.views.components import form
from bot.views.components.blocks import Block, Message, actions, button, header, message, primary, quote, rich, section
from bot.views.components.message_data import renders, text_of

if TYPE_CHECKING:
    from bot.views.components.message_data import Data

DECLINE = "meeting.decline-request"


def render_request(data: Data, words: Words) -> Message:
    """Ask whether to call the meeting. A message that an earlier release queued has no stored request to decline."""
    if data.get("answered_by") or data.get("moved"):
        return render_answer(None, data, words)
    request, is_vacant = text_of(data, "request"), bool(data.get("vacant"))
    question = words.say("meeting-request.vacant" if is_vacant else "meeting-request", kind=text_of(data, "kind"))
    lead = words.say("meeting-request.by", who=person(text_of(data, "by"), words.say("somebody")))
    title, committee = own(text_of(data, "title"), TITLE_LIMIT), own(text_of(data, "body"), 100)
    call = primary(button("meeting.call-extra", words.say("button-set-date"), request or text_of(data, "call")))
    decline = button(DECLINE, words.say("submit-request-decline"), request) if request else None
    if data.get("starts_at") and not is_vacant:
        lines = [words.say("meeting-draft.by", who=person(text_of(data, "by"), words.say("somebody")))]
        lines += _describe_draft(data, words)
        as_drafted = primary(button("meeting.call-draft", words.say("submit-call"), request))
        row = actions(
            "petition", as_drafted, button("meeting.call-extra", words.say("button-edit-draft"), request), decline
        )
        blocks = [header(question), section(*lines), *_render_agenda(data), row]
        return message([question, *lines, title, committee], blocks, footer=committee)
    blocks = [header(question), section(lead), rich(quote(title))]
    blocks += [section(words.say("meeting-request.waits"))] if is_vacant else []
    row = actions("petition", None if is_vacant else call, decline)
    return message([question, lead, title, committee], [*blocks, row], footer=committee)


def _describe_draft(data: Data, words: Words) -> list[str]:
    moment = words.deadline(datetime.fromisoformat(text_of(data, "starts_at")), text_of(data, "zone") or HOME_ZONE)
    lines = [words.say("meeting-draft.when", moment=moment)]
    if place := own(text_of(data, "place"), PLACE_LIMIT):
        lines.append(words.say("meeting-draft.where", place=place))
    if consent := text_of(data, "consent"):
        lines.append(words.say("meeting-draft.consent", who=words.listing(map(person, consent.split(",")))))
    return lines


def _render_agenda(data: Data) -> list[Block]:
    matters = own_lines(text_of(data, "matters"), MATTERS_LIMIT)
    return [rich(quote(matters))] if matters else []


@renders("meeting-draft-sent")
def render_receipt(_brief: object, data: Data, words: Words) -> Message:
    """Give a secretary a copy of a drafted meeting, which can be withdrawn until it is answered."""
    if data.get("answered_by"):
        return render_answer(None, data, words)
    callers = words.listing(person(caller, words.say("somebody")) for caller in text_of(data, "asked").split())
    lines = [words.say("meeting-draft", who=callers), *_describe_draft(data, words)]
    row = actions(
        "draft", button("meeting.withdraw-draft", words.say("submit-withdraw"), text_of(data, "request") or "-")
    )
    return message(lines, [section(*lines), *_render_agenda(data), row], footer=own(text_of(data, "body"), 100))


@renders("meeting-request-answered")
def render_answer(_brief: object, data: Data, words: Words) -> Message:
    """Say what became of a request, to the member who made it or in place of the question."""
    who = person(text_of(data, "answered_by"), words.say("somebody"))
    if held_at := text_of(data, "held_at"):
        moment = words.deadline(datetime.fromisoformat(held_at), text_of(data, "zone") or HOME_ZONE)
        outcome = words.say("meeting-request.called", who=who, moment=moment)
    elif data.get("withdrawn"):
        outcome = words.say("meeting-draft.withdrawn", who=who)
    else:
        outcome = words.say("meeting-request.moved" if data.get("moved") else "meeting-request.declined", who=who)
    title, reason = own(text_of(data, "title"), TITLE_LIMIT), own_lines(text_of(data, "reason"), REASON_LIMIT)
    blocks = [section(strong(title), outcome), *([rich(quote(reason))] if reason else [])]
    return message([outcome, title, reason], blocks, footer=own(text_of(data, "body"), 100))


def render_decline_form(request: str, title: str, words: Words) -> Block:
    field = form.question("reason", "request-decline-reason", words, optional=True)
    blocks = [section(strong(own(title, TITLE_LIMIT))), form.typed(field, lines=True, most=REASON_LIMIT)]
    return form.sheet(DECLINE, "request-decline", blocks, words, about=request)
