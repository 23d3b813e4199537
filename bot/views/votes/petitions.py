"""What members ask for together: the message in which they join, the form that begins it, and who is to act on it."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date, datetime
from typing import TYPE_CHECKING

from bot.text import HOME_ZONE, Words, own, own_lines, person
from bot.views.components import form
from bot.views.components.blocks import Block, Message, actions, button, note, paragraph, quote, rich
from bot.views.components.form import question
from bot.views.components.message_data import text_of

if TYPE_CHECKING:
    from bot.services.petitions.meeting_requests import AskingBrief
    from bot.services.read_models.decision import DecisionBrief

Data = Mapping[str, object]
TITLE, TEXT = 150, 2900


def shown(brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """To the channel: what is asked for, who asks, and how many more it takes; a tap joins them."""
    said = _said(data, words)
    about = [rich(quote(text))] if (text := own_lines(text_of(data, "text"), TEXT)) else []
    ended = wants_stop(data) and brief is not None and brief.state != "open"
    if data.get("enough") or data.get("over") or ended:
        return note(said, *about)
    key = "button-petition-second" if data.get("wants") == "vote" else "button-petition-join"
    row = button("petition.join", words.say(key), text_of(data, "petition") or "-")
    return note(said, *about, actions("petition", row))


def wants_stop(data: Data) -> bool:
    """Whether it is an open vote that members want to stop."""
    return data.get("wants") == "stop"


def due(_brief: object, data: Data, words: Words) -> Message:
    """To those who may call the meeting: until when, and the form; once it is called, no button any more.

    To whoever proposed a decision: that it could not be opened.
    """
    said = _said(data, words)
    if data.get("over"):
        return note(said)
    call = button("petition.call", words.say("button-petition-call"), text_of(data, "petition") or "-")
    return note([*said, words.say("petition-please-call")], actions("petition", call))


def asking(brief: AskingBrief, words: Words) -> Block:
    """The form in which a member says what the meeting is to be about."""
    said = brief.terms.meetings.on_request
    cited = words.cited(said.clause if said else "")
    intro = [words.say("petition-ask-intro", needed=brief.needed, cited=cited)]
    if brief.days is not None:
        intro.append(words.say("petition-ask-days", days=brief.days))
    blocks = [
        rich(paragraph(own(brief.body.name, 100), bold=True), paragraph(" ".join(intro))),
        form.typed(question("title", "petition-ask-title", words), most=TITLE),
    ]
    return form.sheet("petition.ask", "petition-ask", blocks, words, about=brief.body.id)


def _said(data: Data, words: Words) -> list[str]:
    wants, zone = text_of(data, "wants") or "meeting", text_of(data, "zone") or HOME_ZONE
    who = person(text_of(data, "by"), words.say("somebody"))
    cited = words.cited(text_of(data, "clause"))
    said = [words.say(f"petition-{wants}", who=who, title=own(text_of(data, "title"), TITLE), cited=cited)]
    people = _people(data, words)
    if wants == "vote" and data.get("over"):
        ref = own(text_of(data, "ref"), 60)
        return [*said, words.say(f"petition-vote-{'opened' if ref else 'not-opened'}", people=people, ref=ref, who=who)]
    if held := text_of(data, "held_at"):
        return [*said, words.say("petition-meeting-called", moment=words.moment(datetime.fromisoformat(held), zone))]
    counts = {"count": _number(data, "count"), "needed": _number(data, "needed")}
    so_far = "petition-vote-so-far" if wants == "vote" else "petition-so-far"
    said.append(words.say("petition-enough" if data.get("enough") else so_far, people=people, **counts))
    if wants_stop(data) and data.get("over"):
        said.append(words.say("petition-stopped"))
    if data.get("to_meeting"):
        at = text_of(data, "at")
        moment = words.moment(datetime.fromisoformat(at), zone) if at else ""
        said.append(words.say("petition-to-meeting" if at else "petition-no-meeting", moment=moment))
    if due := text_of(data, "due"):
        said.append(words.say("petition-meeting-by", day=words.day(date.fromisoformat(due))))
    if until := text_of(data, "until"):
        said.append(words.say("petition-meeting-until", day=words.day(date.fromisoformat(until))))
    return said


def _people(data: Data, words: Words) -> str:
    found = data.get("people")
    names = [person(str(one), words.say("somebody")) for one in found] if isinstance(found, list | tuple) else []
    more = _number(data, "more")
    return words.listing([*names, *([words.say("duty-people-more", count=more)] if more else [])])


def _number(data: Data, name: str) -> int:
    found = data.get(name)
    return found if isinstance(found, int) else 0


MESSAGES = {"petition": shown, "petition-due": due}
