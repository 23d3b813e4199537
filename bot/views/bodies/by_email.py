"""Render the welcome for someone who takes part by email, and the officers' alerts about email."""

from __future__ import annotations

from datetime import datetime
from typing import TYPE_CHECKING

from bot.text import Words, own, person, strong
from bot.views.bodies.changes import describe_role, render_joining_buttons
from bot.views.components.blocks import Message, actions, button, message, note, section
from bot.views.components.languages import choosing
from bot.views.components.message_data import renders, text_of
from bot.views.votes import answers

if TYPE_CHECKING:
    from bot.views.components.message_data import Data

MAX_NAMED, MAX_REPLY_LENGTH = 20, 300


@renders("welcome")
def render_welcome(_brief: object, data: Data, words: Words) -> Message:
    """Say which committee has entered the reader, and who did. A channel gets its own welcome."""
    if "entered_by" not in data:
        return answers.welcome(None, data, words)
    lead, by = words.say("email-welcome", body=own(text_of(data, "body_name"), 100)), text_of(data, "entered_by")
    lines = [words.say("email-welcome.by", who=person(by)) if by else "", words.say("email-welcome.how")]
    rows = [choosing(words, everyone=True)]
    if data.get("introduces"):
        lines += describe_role(data, words)
        lines += ["" if data.get("votes") else words.say("joined-attends"), words.say("joined-declare")]
        rows.insert(0, render_joining_buttons(data, words))
    return message([lead, *lines], [section(strong(lead), *lines), *rows])


def render_alert(data: Data, words: Words) -> Message:
    """Tell the officers who is not being reached by email, and what to do. A vote is named only by its reference."""
    key, people = f"email-alert-{text_of(data, 'trouble')}", data.get("people")
    names = [person(str(ident)) for ident in people] if isinstance(people, list) else []
    if len(names) > MAX_NAMED:
        names[MAX_NAMED:] = [words.say("email-alert-more", count=len(names) - MAX_NAMED)]
    matter = text_of(data, "ref")
    if not matter and (held_at := text_of(data, "held_at")):
        when = words.deadline(datetime.fromisoformat(held_at), text_of(data, "zone"))
        matter = words.say("email-alert-meeting", when=when)
    subject = ", ".join(filter(None, (own(text_of(data, "body_name"), 100), matter)))
    reply = own(text_of(data, "said"), MAX_REPLY_LENGTH)
    quoted = words.say("email-alert-said", said=reply) if reply else ""
    lines = [words.say(key, who=words.listing(names)), words.say(f"{key}.next"), quoted, subject]
    if "body" not in data:
        return note(lines)
    change = button("address.change", words.say("button-address-change"), f"{data['body']}:{data['person']}")
    return note(lines, actions("address", change))
