"""Render the messages about handing over a powerful role, which a second person must approve."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from bot.services.bodies.seating import Succession
from bot.text import Words, own, person
from bot.views.bodies.setup import office_title
from bot.views.bodies.successions import describe_chair, describe_outgoing, describe_succession
from bot.views.components.blocks import Message, actions, bullets, button, message, note, paragraph, rich
from bot.views.components.message_data import renders, text_of

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.services.bodies.handovers import HandoverAsked
    from bot.services.read_models.decision import DecisionBrief

    Data = Mapping[str, object]


@renders("handover-asked")
def asked(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Ask an approver to agree to a role's handover, naming first who loses it. Once answered, show the answer."""
    intro = words.say("handover-asked", by=person(text_of(data, "by")), body=own(text_of(data, "body_name"), 100))
    lines = _list_changes(data, words)
    if text_of(data, "state") == "fell":
        return note([intro, _describe_answer(data, words)])
    if text_of(data, "state") != "asked":
        return note([intro, *lines, _describe_answer(data, words)])
    lines.append(words.say("handover-agreed-where", agreed=own(text_of(data, "agreed"), 300)))
    explanation, ident = words.say("handover-what"), text_of(data, "handover")
    row = actions(
        "handover",
        button("handover.agree", words.say("button-handover-agree"), ident),
        button("handover.decline", words.say("button-handover-decline"), ident),
    )
    if _get_succession(data) is not None:  # These lines leave no room for the explanation.
        return message([intro, *lines], [rich(paragraph(intro), bullets(lines)), row])
    return message([intro, *lines, explanation], [rich(paragraph(intro), bullets(lines), paragraph(explanation)), row])


@renders("handover-answered")
def answered(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Tell the person who requested a handover how it was answered."""
    return note([_describe_answer(data, words), *_list_changes(data, words)])


def receipt(result: HandoverAsked, words: Words) -> str:
    """Return the confirmation that a handover was sent for approval and has not yet taken effect."""
    who = words.listing(map(person, result.asked))
    if result.succession is not None:
        chair = describe_chair(result.succession, person(result.person), words)
        sent = "office-request-sent" if chair else "handover-sent"
        return " ".join([*chair, words.say(sent, who=who), *describe_outgoing(result.succession, words)])
    if not result.leaving:
        place = office_title(result.place.partition(":")[2], words)
        return " ".join([words.say("handover-sent", who=who), *_describe_continuing(result.continuing, place, words)])
    leaving = words.listing(map(person, result.leaving))
    return words.say("handover-sent-ends", who=who, leaving=leaving)


def _list_changes(data: Data, words: Words) -> list[str]:
    """Return lines that say who loses the role and who takes it."""
    place = own(text_of(data, "title"), 150) or office_title(text_of(data, "place"), words)
    if (succession := _get_succession(data)) is not None:
        takes, *rest = describe_succession(succession, person(text_of(data, "person")), place, words)
        if (since := text_of(data, "since")) and (not succession.waits or data.get("is_later")):
            key = "office-from.dated" if data.get("moves_office") and not data.get("is_later") else "office-from"
            rest.append(words.say(key, day=words.due(date.fromisoformat(since))))
        return [takes, *rest, *describe_chair(succession, person(text_of(data, "person")), words)]
    left = data.get("leaving")
    lines = [words.say("handover-ends", who=person(str(holder)), place=place) for holder in left or ()]  # type: ignore[attr-defined]
    since = text_of(data, "since")
    day = {"day": words.due(date.fromisoformat(since))} if since else {}
    if data.get("leaves"):
        return [*lines, words.say("office-from", **day)] if since else lines
    key = "handover-takes-from" if since else "handover-takes"
    lines.append(words.say(key, who=person(text_of(data, "person")), place=place, **day))
    return lines + _describe_continuing(data.get("continuing"), place, words)


def _describe_continuing(people: object, place: str, words: Words) -> list[str]:
    if not isinstance(people, list | tuple):
        return []
    return [words.say("office-continues", who=person(holder), place=place) for holder in people]


def _get_succession(data: Data) -> Succession | None:
    fields = data.get("succession")
    return Succession(**fields) if isinstance(fields, dict) else None


def _describe_answer(data: Data, words: Words) -> str:
    if text_of(data, "state") == "agreed" and _get_succession(data) is not None:  # It may not have taken effect yet.
        return words.say("office-agreed-later", who=person(text_of(data, "answered_by")))
    return words.say(f"handover-{text_of(data, 'state')}", who=person(text_of(data, "answered_by")))
