"""Say what a change of office does, and ask a second person to approve handing over a powerful role."""

from datetime import date

from bot.services.bodies.handovers import HandoverAsked
from bot.services.bodies.seating import Succession
from bot.services.briefs.decision import DecisionBrief
from bot.text import Words, own, person
from bot.views.bodies.setup import office_title
from bot.views.components.blocks import Message, actions, bullets, button, message, note, paragraph, rich
from bot.views.components.message_parts import Data, renders, text_of


def describe_succession(succession: Succession, who: str, title: str, words: Words) -> list[str]:
    """Say that `who`, a mention or a name, takes an office, and what becomes of the person who held it."""
    facts = {"who": who, "place": title}
    if succession.is_reelection:
        return [words.say("office-continues", **facts)]
    lines = [words.say("office-takes-after" if succession.waits else "check-office", **facts)]
    if succession.keeps:
        lines.append(words.say("office-keeps", who=who, place=own(succession.keeps, 100)))
    if succession.carries:
        lines.append(words.say("office-carried", office=office_title(succession.carries, words)))
    return lines + describe_outgoing(succession, words)


def describe_outgoing(succession: Succession, words: Words) -> list[str]:
    """Say what becomes of the outgoing officer, and of the secretary's powers if they move."""
    lines = _describe_next_role(succession, words)
    if succession.outgoing and succession.moves_secretariat:
        lines.append(words.say("office-secretary-follows"))
    return lines


def _describe_next_role(succession: Succession, words: Words) -> list[str]:
    if not succession.outgoing:
        return []
    if succession.exchanged:
        facts = {"place": own(succession.stays_as, 100), "office": office_title(succession.exchanged, words)}
        return [words.say("office-exchanged", who=person(succession.outgoing), **facts)]
    key = "office-stopgap" if succession.is_stopgap else "office-stays" if succession.stays_as else "office-leaves"
    if succession.is_stopgap and succession.waits:
        key = "office-stopgap-unless"
    return [words.say(key, who=person(succession.outgoing), place=own(succession.stays_as, 100))]


def describe_chair(succession: Succession, who: str, words: Words) -> list[str]:
    """Say whether a newly elected Chair has taken the chair at the meeting, and which casting votes that undid."""
    lines = [words.say("office-casting-set-aside", ref=ref) for ref in succession.set_aside]
    if succession.presides is None:
        return lines
    return [words.say("office-presides" if succession.presides else "office-cannot-preside", who=who), *lines]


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
