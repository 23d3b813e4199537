"""One member's request for a meeting: the question to those who can call it, and their answer."""

from __future__ import annotations

from datetime import datetime
from typing import TYPE_CHECKING

from bot.services.common.fields import REASON_LIMIT, TITLE_LIMIT
from bot.text import HOME_ZONE, Words, own, own_lines, person, strong
from bot.views.components import form
from bot.views.components.blocks import Block, Message, actions, button, header, message, primary, quote, rich, section
from bot.views.components.message_data import text_of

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
    blocks = [header(question), section(lead), rich(quote(title))]
    blocks += [section(words.say("meeting-request.waits"))] if is_vacant else []
    row = actions("petition", None if is_vacant else call, decline)
    return message([question, lead, title, committee], [*blocks, row], footer=committee)


def render_answer(_brief: object, data: Data, words: Words) -> Message:
    """Say what became of a request, to the member who made it or in place of the question."""
    who = person(text_of(data, "answered_by"), words.say("somebody"))
    if held_at := text_of(data, "held_at"):
        moment = words.deadline(datetime.fromisoformat(held_at), text_of(data, "zone") or HOME_ZONE)
        outcome = words.say("meeting-request.called", who=who, moment=moment)
    else:
        outcome = words.say("meeting-request.moved" if data.get("moved") else "meeting-request.declined", who=who)
    title, reason = own(text_of(data, "title"), TITLE_LIMIT), own_lines(text_of(data, "reason"), REASON_LIMIT)
    blocks = [section(strong(title), outcome), *([rich(quote(reason))] if reason else [])]
    return message([outcome, title, reason], blocks, footer=own(text_of(data, "body"), 100))


def render_decline_form(request: str, title: str, words: Words) -> Block:
    field = form.question("reason", "request-decline-reason", words, optional=True)
    blocks = [section(strong(own(title, TITLE_LIMIT))), form.typed(field, lines=True, most=REASON_LIMIT)]
    return form.sheet(DECLINE, "request-decline", blocks, words, about=request)
