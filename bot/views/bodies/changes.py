"""Messages about a body itself: activation, new terms, who takes and who leaves a place."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import TYPE_CHECKING

from bot.text import HOME_ZONE, Words, own, person
from bot.views.bodies.renewal import change_lines
from bot.views.bodies.review import blank_line, channel_lines
from bot.views.bodies.setup import office_title, told_days
from bot.views.components.blocks import (
    BLOCKS_IN_MESSAGE,
    TEXT_IN_MESSAGE,
    Block,
    Message,
    actions,
    asking_first,
    bullets,
    button,
    fitted,
    note,
    paragraph,
    rich,
    top_text,
    weight,
)
from bot.views.components.message_data import text_of

if TYPE_CHECKING:
    from bot.services.read_models.decision import DecisionBrief

Data = Mapping[str, object]
MAX_ENTRIES = 60
MAX_VOTES = 5


def activation_request(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """To the second person: all that goes live, with two buttons until it is answered."""
    key = "activation-asked-change" if data.get("change") else "activation-asked"
    asked = words.say(key, by=_who(data, "by"), body=_body(data))
    if data.get("state") != "submitted":
        returned = "taken-back" if data.get("answered_by") == data.get("by") else "returned"
        ending = {"activated": "activation-done", "open": f"activation-{returned}"}.get(text_of(data, "state"))
        done = words.say(ending or "activation-dropped", **({"who": _who(data, "answered_by")} if ending else {}))
        return note([asked, done])
    lines = [words.say("activation-terms", title=own(text_of(data, "terms"), 100), key=text_of(data, "key"))]
    language = text_of(data, "language")
    lines += channel_lines(text_of(data, "channel_name"), words, shared=bool(data.get("shared")), language=language)
    if data.get("change"):
        facts = {"day": _day(data, "holds_from", words), "agreed": own(text_of(data, "agreed"), 300)}
        lines.append(words.say("activation-holds", **facts))
    shown: list[Block] = [rich(bullets(lines))]
    for title, entries in _lists(data, words):
        shown.append(rich(paragraph(title, bold=True), bullets(entries)))
        lines += [title, *entries]
    what = words.say("activation-what")
    first = [rich(paragraph(f"{asked}\n"), paragraph(what)), _answers(data, words)]
    room = TEXT_IN_MESSAGE - sum(map(weight, first))
    below = fitted(shown, BLOCKS_IN_MESSAGE - len(first), room, words.say("cut-list"))
    return Message(top_text([asked, what, *lines]), [*first, *below])


def _answers(data: Data, words: Words) -> Block:
    """Above all that is to be checked; so whoever says yes is asked whether they have."""
    draft, yes = text_of(data, "draft"), words.say("button-activate")
    sure = (words.say("activation-sure-title"), words.say("activation-sure", body=_body(data)))
    activate = asking_first(button("setup.activate", yes, draft), *sure, yes, words.say("close-form"))
    return actions("activation", activate, button("setup.return", words.say("button-return"), draft))


def _lists(data: Data, words: Words) -> list[tuple[str, list[str]]]:
    """The blanks, seats and officers that the parcel names, each under its title."""
    told = data.get("blanks")
    blanks = [
        blank_line(str(question), str(value), words, meant=next(iter(meant), None))
        for question, value, *meant in (told if isinstance(told, list | tuple) else ())
    ]
    held = [(own(str(title), 100), person(str(who)) if who else "") for title, who in _pairs(data, "seats")]
    seats = [words.say("colon", label=title, said=who) for title, who in held if who]
    vacant = [title for title, who in held if not who]
    seats += [words.say("review-vacant", seats=words.listing(vacant))] if vacant else []
    officers = [
        words.say(
            "officer-line", office=office_title(str(office), words), who=words.listing(person(str(p)) for p in people)
        )
        for office, people in _pairs(data, "officers")
        if isinstance(people, list) and people
    ]
    given = data.get("since")
    days = told_days(given, data.get("since_all"), words) if isinstance(given, list) and seats else []
    found = (
        ("review-changes", change_lines(data.get("changes"), words)),
        *(("activation-blanks", blanks), ("activation-seats", seats), ("activation-officers", officers)),
        ("review-days", days),
    )
    return [(words.say(key), entries[:MAX_ENTRIES]) for key, entries in found if entries]


def _pairs(data: Data, name: str) -> list[tuple[object, object]]:
    found = data.get(name)
    return [(one[0], one[1]) for one in found] if isinstance(found, list | tuple) else []


def activation_answered(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """To whoever submitted it: it is live, or it came back."""
    facts = {"who": _who(data, "by"), "body": _body(data)}
    if data.get("activated"):
        return note([words.say("activated", **facts)])
    return note([words.say("returned", verb="terms" if data.get("change") else "setup", **facts)])


def body_live(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """To the channel: the body works here from now on, and can try a vote."""
    practice = button("practice.begin", words.say("button-practice"), "-")
    return note([words.say("body-live", body=_body(data))], actions("practice", practice))


def terms_changed(kind: str, data: Data, words: Words) -> Message:
    """To the channel: new terms are agreed (`terms-coming`), or hold now (`terms-in-force`)."""
    agreed = own(text_of(data, "agreed"), 300) or "–"
    if kind == "terms-in-force":
        return note([words.say(kind, body=_body(data), agreed=agreed)])
    day = words.iso_date(text_of(data, "holds_from"), text_of(data, "zone") or HOME_ZONE)
    return note([words.say(kind, body=_body(data), day=day, agreed=agreed)])


def appointed(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """To whoever was appointed: to what, from when; what they can vote on now, when the body meets, what to declare."""
    facts = {"by": _who(data, "by"), "body": _body(data), "place": _place(data, words)}
    lines = [words.say("told-appointed", day=_day(data, "since", words), **facts)]
    if text_of(data, "until"):
        lines.append(words.say("told-appointed-until", day=_day(data, "until", words)))
    zone, votes = text_of(data, "zone") or HOME_ZONE, _pairs(data, "votes")
    if votes:
        open_now = (_open_vote(str(title), str(closes), zone, words) for title, closes in votes[:MAX_VOTES])
        lines.append(words.say("told-appointed-votes", votes="; ".join(open_now)))
    if meeting := text_of(data, "meeting"):
        lines.append(words.say("told-appointed-meeting", moment=words.moment(datetime.fromisoformat(meeting), zone)))
    agreed = words.say("told-appointed-agreed", agreed=own(text_of(data, "agreed"), 300), **facts)
    if "votes" not in data:
        return note([*lines, agreed])
    row = [_declare(data, words)]
    if votes:
        row.insert(0, button("home.duties", words.say("button-joined-votes"), text_of(data, "body_id")))
    return note([*lines, words.say("joined-declare")], actions("joined", *row), rich(paragraph(agreed)))


def _open_vote(title: str, closes: str, zone: str, words: Words) -> str:
    moment = words.moment(datetime.fromisoformat(closes), zone)
    return words.say("told-appointed-vote", title=own(title, 150), moment=moment)


def joined(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """To each member of a new body: what it is, who chairs it, what they will be asked and how."""
    facts = {"body": _body(data), "place": _place(data, words)}
    asked = words.say("joined-votes" if data.get("votes") else "joined-attends")
    lines = [words.say("joined", **facts), *_chair(data, words), asked, words.say("joined-declare")]
    members = button("home.members", words.say("button-joined-members"), text_of(data, "body_id"))
    return note(lines, actions("joined", _declare(data, words), members))


def _declare(data: Data, words: Words) -> Block:
    return button("interest.declare", words.say("button-declare"), text_of(data, "body_id"))


def _chair(data: Data, words: Words) -> list[str]:
    chair = text_of(data, "chair")
    return [words.say("joined-chair", who=person(chair))] if chair else []


def appointment_over(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """To whoever leaves: what, when, and what becomes of their votes."""
    facts = {"by": _who(data, "by"), "body": _body(data), "place": _place(data, words)}
    return note([words.say("told-left", day=_day(data, "since", words), **facts)])


def seat_follows(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """To those in charge: whoever chairs another body now has its seat here."""
    facts = {"who": _who(data, "person"), "of": own(text_of(data, "of"), 100), "body": _body(data)}
    said = words.say("seat-follows", place=_place(data, words), day=_day(data, "since", words), **facts)
    before = text_of(data, "before")
    return note([said, *([words.say("seat-follows-before", who=person(before))] if before else [])])


def members_changed(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """To the channel: who takes or leaves a place."""
    key = "changed-leaves" if data.get("ended") else "changed-takes"
    facts = {"who": _who(data, "person"), "place": _place(data, words)}
    return note([words.say(key, day=_day(data, "since", words), **facts)])


def _who(data: Data, name: str) -> str:
    return person(text_of(data, name))


def _body(data: Data) -> str:
    return own(text_of(data, "body_name"), 100)


def _place(data: Data, words: Words) -> str:
    return own(text_of(data, "title"), 150) or office_title(text_of(data, "place"), words)


def _day(data: Data, name: str, words: Words) -> str:
    """An ISO day in words."""
    return words.iso_date(f"{text_of(data, name)}T12:00:00+00:00", "UTC")
