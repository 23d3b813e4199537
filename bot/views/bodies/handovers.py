"""Messages about a place with power that is to change hands: the question to the second person, and the answer."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from bot.text import Words, own, person
from bot.views.bodies.setup import office_title
from bot.views.components.blocks import Message, actions, bullets, button, message, note, paragraph, rich
from bot.views.components.message_data import text_of

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.services.bodies.handovers import HandoverAsked
    from bot.services.read_models.decision import DecisionBrief

    Data = Mapping[str, object]


def asked(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """To each of those of whom one must agree: first who loses the place; once it is answered, by whom."""
    intro = words.say("handover-asked", by=person(text_of(data, "by")), body=own(text_of(data, "body_name"), 100))
    lines = _changes(data, words)
    if text_of(data, "state") != "asked":
        return note([intro, *lines, _answer(data, words)])
    lines.append(words.say("handover-agreed-where", agreed=own(text_of(data, "agreed"), 300)))
    what, ident = words.say("handover-what"), text_of(data, "handover")
    row = actions(
        "handover",
        button("handover.agree", words.say("button-handover-agree"), ident),
        button("handover.decline", words.say("button-handover-decline"), ident),
    )
    return message([intro, *lines, what], [rich(paragraph(intro), bullets(lines), paragraph(what)), row])


def answered(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """To whoever asked for it."""
    return note([_answer(data, words), *_changes(data, words)])


def receipt(result: HandoverAsked, words: Words) -> str:
    """What the form says once it was sent: nothing holds yet."""
    who = words.listing(map(person, result.asked))
    if not result.leaving:
        return words.say("handover-sent", who=who)
    leaving = words.listing(map(person, result.leaving))
    return words.say("handover-sent-ends", who=who, leaving=leaving)


def _changes(data: Data, words: Words) -> list[str]:
    """Who loses the place, and who takes it."""
    place = own(text_of(data, "title"), 150) or office_title(text_of(data, "place"), words)
    left = data.get("leaving")
    lines = [words.say("handover-ends", who=person(str(one)), place=place) for one in left or ()]  # type: ignore[attr-defined]
    if data.get("leaves"):
        return lines
    since = text_of(data, "since")
    day = {"day": words.due(date.fromisoformat(since))} if since else {}
    key = "handover-takes-from" if since else "handover-takes"
    return [*lines, words.say(key, who=person(text_of(data, "person")), place=place, **day)]


def _answer(data: Data, words: Words) -> str:
    return words.say(f"handover-{text_of(data, 'state')}", who=person(text_of(data, "answered_by")))
