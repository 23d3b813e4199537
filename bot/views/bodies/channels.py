"""Render alerts about a body's channel, unreachable people and undeliverable messages."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from bot.services.bodies.channels import LATE, NOT_DRAWN
from bot.text import Words, own, person, strong
from bot.views.bodies.by_email import render_alert
from bot.views.components.blocks import Message, actions, button, message, note, section
from bot.views.components.message_data import renders, text_of

if TYPE_CHECKING:
    from bot.services.read_models.decision import DecisionBrief

Data = Mapping[str, object]


@renders("channel-alert")
def channel_alert(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Tell the officers what is wrong with the committee's channel, and how to put it right."""
    why = text_of(data, "why")
    move = words.say("channel-alert-move", key=own(text_of(data, "key"), 30))
    if why == "shared":
        lead = words.say("channel-alert-shared", body=_get_body_name(data))
        notes = [words.say("channel-alert-shared.effect"), move]
    else:
        lead = words.say("channel-alert-lead", body=_get_body_name(data))
        notes = [words.say(f"channel-alert-{why}"), move, words.say("channel-alert-goes-on")]
    return message([lead, *notes], [section(strong(lead), *notes)])


@renders("channel-back")
def channel_back(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Tell the officers that Quorate can post in the committee's channel again."""
    return note([words.say("channel-back", body=_get_body_name(data))])


@renders("person-alert")
def person_alert(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Tell the officers that a person can't be reached, which roles they hold and what to do."""
    if "trouble" in data:
        return render_alert(data, words)
    if "signatory" in data:
        return _render_contact_alert(data, words)
    seats = data.get("seats")
    titles = [own(str(seat), 100) for seat in seats] if isinstance(seats, list | tuple) else []
    who = person(text_of(data, "person"))
    lines = [words.say("person-alert", who=who, body=_get_body_name(data))]
    if titles:
        lines.append(words.say("person-alert-seat", seats=words.listing(titles)))
    if "body" not in data:
        return note([*lines, words.say("person-alert-mend")])
    give = button("address.change", words.say("button-address-give"), f"{data['body']}:{data['person']}")
    return note([*lines, words.say("person-alert-email"), words.say("person-alert-mend")], actions("address", give))


def _render_contact_alert(data: Data, words: Words) -> Message:
    """Say that a signatory is only a contact, and who can appoint them."""
    problem = words.say("contact-cannot-sign", who=own(text_of(data, "signatory"), 300), body=_get_body_name(data))
    if named_by := text_of(data, "named_by"):
        return note([problem, words.say("contact-cannot-sign.ask", body=own(named_by, 100))])
    appoint = button("members.appoint", words.say("button-appoint"), text_of(data, "body"))
    return note([problem, words.say("contact-cannot-sign.next")], actions("appoint", appoint))


@renders("message-alert")
def message_alert(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Tell the officers that a message is delayed or undeliverable, with what to do and the incident number."""
    to, code = text_of(data, "to"), text_of(data, "code")
    key = "recall-alert" if data.get("is_recall") else "message-alert"
    is_late = code == LATE and not data.get("is_recall")
    who = words.say("message-alert-channel") if to[:1] in ("C", "G", "") else person(to)
    lines = [words.say("message-alert-late" if is_late else key, body=_get_body_name(data), who=who)]
    if code not in (LATE, NOT_DRAWN):
        lines.append(words.say("message-alert-code", code=own(code, 60)))
    return note([*lines, words.say(f"{key}.mend", number=text_of(data, "number"))])


@renders("body-moved")
def body_moved(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Announce in the new channel that the committee has moved there."""
    return note([words.say("body-moved", by=person(text_of(data, "by")), body=_get_body_name(data))])


def _get_body_name(data: Data) -> str:
    return own(text_of(data, "body_name"), 100)
