"""The forms and messages for members' petitions, and for one person's request for a meeting."""

from datetime import date, datetime

from bot.rules.parsing.text import PLACE_LIMIT
from bot.rules.terms.parts import Terms
from bot.services.briefs.decision import DecisionBrief
from bot.services.checks.fields import REASON_LIMIT, TITLE_LIMIT
from bot.services.meetings.calling import MATTERS_LIMIT
from bot.services.petitions.meeting_requests import AskingBrief
from bot.text import HOME_ZONE, Words, body_words, own, own_lines, person, strong
from bot.views.components import form
from bot.views.components.blocks import (
    Block,
    Message,
    actions,
    button,
    context,
    header,
    message,
    note,
    primary,
    quote,
    rich,
    section,
)
from bot.views.components.form import Field
from bot.views.components.labels import name_callers
from bot.views.components.message_parts import Data, renders, text_of
from storage.facts import Body

DECLINE = "meeting.decline-request"

TITLE, TEXT = 150, 2900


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
        blocks = [header(question), section(*lines), *_render_agenda(data, words), row]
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


def _render_agenda(data: Data, words: Words) -> list[Block]:
    matters = own_lines(text_of(data, "matters"), MATTERS_LIMIT)
    note = [section(words.say("meeting-draft.part-two"))] if data.get("has_part_two") else []
    return [rich(quote(matters)), *note] if matters else note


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
    return message(lines, [section(*lines), *_render_agenda(data, words), row], footer=own(text_of(data, "body"), 100))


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


@renders("petition")
def shown(brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Render a petition for the channel, with its support so far and a button to join while it is open."""
    if data.get("is_removed"):
        return note([words.say("card-now-confidential")])
    ended = data.get("wants") == "stop" and brief is not None and brief.decision.current_state != "open"
    if data.get("enough") or data.get("over") or ended:
        return _render_petition(data, words)
    key = "button-petition-second" if data.get("wants") == "vote" else "button-petition-join"
    row = button("petition.join", words.say(key), text_of(data, "petition") or "-")
    return _render_petition(data, words, actions("petition", row))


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
    if data.get("wants") == "stop" and data.get("over"):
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
