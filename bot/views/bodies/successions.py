"""Say what a change of office does, in the form, its check step and the request to agree it."""

from __future__ import annotations

from bot.services.bodies.seating import Succession
from bot.text import Words, own, person
from bot.views.bodies.setup import office_title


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
