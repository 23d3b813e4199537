"""Petitions by members: the form that starts one, its channel message and the request to act on it."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date, datetime
from typing import TYPE_CHECKING

from bot.text import HOME_ZONE, Words, body_words, own, own_lines, person, strong
from bot.views.components import form
from bot.views.components.blocks import Block, Message, actions, button, context, message, note, quote, rich, section
from bot.views.components.callers import name_callers
from bot.views.components.form import Field
from bot.views.components.message_data import renders, text_of
from bot.views.votes.meeting_requests import render_request

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms
    from bot.services.petitions.meeting_requests import AskingBrief
    from bot.services.read_models.decision import DecisionBrief
    from storage.facts import Body

Data = Mapping[str, object]
TITLE, TEXT = 150, 2900


@renders("petition")
def shown(brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Render a petition for the channel, with its support so far and a button to join while it is open."""
    if data.get("is_removed"):
        return note([words.say("card-now-confidential")])
    ended = wants_stop(data) and brief is not None and brief.decision.current_state != "open"
    if data.get("enough") or data.get("over") or ended:
        return _render_petition(data, words)
    key = "button-petition-second" if data.get("wants") == "vote" else "button-petition-join"
    row = button("petition.join", words.say(key), text_of(data, "petition") or "-")
    return _render_petition(data, words, actions("petition", row))


def wants_stop(data: Data) -> bool:
    """Return whether the petition is to stop an open vote."""
    return data.get("wants") == "stop"


@renders("petition-due")
def due(_brief: object, data: Data, words: Words) -> Message:
    """Ask those who can call a requested meeting to set its date. The button goes once it is called.

    For a petition to start a vote, tell the proposer that it could not be started.
    """
    if data.get("over"):
        return _render_petition(data, words)
    if text_of(data, "call"):
        return render_request(data, words)
    call = button("petition.call", words.say("button-set-date"), text_of(data, "petition") or "-")
    return _render_petition(data, words, actions("petition", call))


def asking(brief: AskingBrief, words: Words) -> Block:
    """Render the form in which a member requests a meeting."""
    hint = words.say("petition-ask-days", days=brief.days) if brief.days is not None else ""
    blocks = [
        context(own(brief.body.name, 100)),
        section(words.say("petition-ask-intro", needed=brief.needed)),
        form.typed(Field(name="title", label=words.say("petition-ask-title"), hint=hint), most=TITLE),
    ]
    return form.sheet("petition.ask", "petition-ask", blocks, words, about=brief.body.id)


def render_request_form(body: Body, terms: Terms, words: Words, callers: tuple[str, ...] = ()) -> Block:
    """Render the form in which a member asks `callers` for a meeting, where the rules give no right to one."""
    if callers:
        hint = words.say("petition-ask-title.to-callers", who=name_callers(callers, words))
    else:
        hint = words.say("petition-ask-title.to-chair", **body_words(terms))
    field = Field(name="title", label=words.say("petition-ask-title"), hint=hint)
    blocks = [context(own(body.name, 100)), form.typed(field, most=TITLE)]
    return form.sheet("meeting.request", "petition-ask", blocks, words, about=body.id)


def _render_petition(data: Data, words: Words, *controls: Block) -> Message:
    """Say who asks for what, quote any proposal, and give the support so far."""
    who = person(text_of(data, "by"), words.say("somebody"))
    lead = words.say(f"petition-{text_of(data, 'wants') or 'meeting'}", who=who)
    title, text = own(text_of(data, "title"), TITLE), own_lines(text_of(data, "text"), TEXT)
    status = _describe_status(data, words)
    blocks = [section(lead), section(strong(title)), *([rich(quote(text))] if text else []), section(*status)]
    return message([lead, "" if data.get("confidential") else title, *status], [*blocks, *controls])


def _describe_status(data: Data, words: Words) -> list[str]:
    is_vote, zone = data.get("wants") == "vote", text_of(data, "zone") or HOME_ZONE
    supporters = words.say("petition-supporters", people=_list_supporters(data, words))
    if is_vote and data.get("over"):
        ref, who = own(text_of(data, "ref"), 60), person(text_of(data, "by"), words.say("somebody"))
        return [words.say("petition-vote-opened" if ref else "petition-vote-not-opened", ref=ref, who=who), supporters]
    if held := text_of(data, "held_at"):
        return [words.say("petition-meeting-called", moment=words.deadline(datetime.fromisoformat(held), zone))]
    counts = {"count": _read_number(data, "count"), "needed": _read_number(data, "needed")}
    lines = [words.say("petition-enough" if data.get("enough") else "petition-so-far", **counts), supporters]
    if wants_stop(data) and data.get("over"):
        lines.append(words.say("petition-stopped"))
    if data.get("to_meeting"):
        at = text_of(data, "at")
        moment = words.deadline(datetime.fromisoformat(at), zone) if at else ""
        lines.append(words.say("petition-to-meeting" if at else "petition-no-meeting", moment=moment))
    if due := text_of(data, "due"):
        lines.append(words.say("petition-meeting-by", day=words.due(date.fromisoformat(due))))
    if until := text_of(data, "until"):
        lines.append(words.say("petition-meeting-until", day=words.due(date.fromisoformat(until))))
    return lines


def _list_supporters(data: Data, words: Words) -> str:
    people = data.get("people")
    names = [person(str(who), words.say("somebody")) for who in people] if isinstance(people, list | tuple) else []
    omitted = _read_number(data, "more")
    return words.listing([*names, *([words.say("task-people-more", count=omitted)] if omitted else [])])


def _read_number(data: Data, name: str) -> int:
    value = data.get(name)
    return value if isinstance(value, int) else 0
