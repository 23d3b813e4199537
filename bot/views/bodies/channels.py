"""The alerts about a lost channel or an undeliverable message, and the welcome for a member who uses email."""

from datetime import datetime

from bot.services.bodies.channels import LATE, NOT_DRAWN
from bot.services.briefs.decision import DecisionBrief
from bot.text import Words, own, person, strong
from bot.views.bodies.announcements import describe_role, get_body_name, render_joining_buttons
from bot.views.components.blocks import Message, actions, button, message, note, section
from bot.views.components.languages import choosing
from bot.views.components.message_parts import Data, renders, text_of
from bot.views.votes import answers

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


@renders("channel-alert")
def channel_alert(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Tell the officers what is wrong with the committee's channel, and how to put it right."""
    why = text_of(data, "why")
    move = words.say("channel-alert-move", key=own(text_of(data, "key"), 30))
    if why == "shared":
        lead = words.say("channel-alert-shared", body=get_body_name(data))
        notes = [words.say("channel-alert-shared.effect"), move]
    else:
        lead = words.say("channel-alert-lead", body=get_body_name(data))
        notes = [words.say(f"channel-alert-{why}"), move, words.say("channel-alert-goes-on")]
    return message([lead, *notes], [section(strong(lead), *notes)])


@renders("channel-back")
def channel_back(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Tell the officers that Quorate can post in the committee's channel again."""
    return note([words.say("channel-back", body=get_body_name(data))])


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
    lines = [words.say("person-alert", who=who, body=get_body_name(data))]
    if titles:
        lines.append(words.say("person-alert-seat", seats=words.listing(titles)))
    if "body" not in data:
        return note([*lines, words.say("person-alert-mend")])
    give = button("address.change", words.say("button-address-give"), f"{data['body']}:{data['person']}")
    return note([*lines, words.say("person-alert-email"), words.say("person-alert-mend")], actions("address", give))


def _render_contact_alert(data: Data, words: Words) -> Message:
    """Say that a signatory is only a contact, and who can appoint them."""
    problem = words.say("contact-cannot-sign", who=own(text_of(data, "signatory"), 300), body=get_body_name(data))
    if named_by := text_of(data, "named_by"):
        return note([problem, words.say("contact-cannot-sign.ask", body=own(named_by, 100))])
    appoint = button("members.appoint", words.say("button-appoint"), text_of(data, "body"))
    return note([problem, words.say("contact-cannot-sign.next")], actions("appoint", appoint))


@renders("message-alert")
def message_alert(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Tell the officers that a message is delayed or undeliverable, with what to do and the incident number."""
    to, code = text_of(data, "to"), text_of(data, "code")
    key = "recall-alert" if data.get("is_recall") else "message-alert"
    key = "exposed-alert" if data.get("is_exposed") else key
    is_late = code == LATE and not data.get("is_recall")
    who = words.say("message-alert-channel") if to[:1] in ("C", "G", "") else person(to)
    lines = [words.say("message-alert-late" if is_late else key, body=get_body_name(data), who=who)]
    if code not in (LATE, NOT_DRAWN):
        lines.append(words.say("message-alert-code", code=own(code, 60)))
    return note([*lines, words.say(f"{key}.mend", number=text_of(data, "number"))])


@renders("body-moved")
def body_moved(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Announce in the new channel that the committee has moved there."""
    return note([words.say("body-moved", by=person(text_of(data, "by")), body=get_body_name(data))])
