"""Somebody was noted as acting for a member who had not named them: what the member is asked, and what all are told."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from bot.rules.conduct.acting import asks_for_authority
from bot.text import Words, body_words, own, person, title_of
from bot.views.components.blocks import Message, actions, note
from bot.views.components.message_data import text_of
from bot.views.decisions.one_line import TITLE, put_line
from bot.views.meetings.buttons import sending
from bot.views.meetings.meeting import when
from bot.views.meetings.who_is_there import who

if TYPE_CHECKING:
    from bot.services.read_models.around_meeting import Hanging
    from bot.services.read_models.meeting import MeetingBrief
    from storage.facts.around_meetings import Sending

Data = Mapping[str, object]


def noted(brief: MeetingBrief, data: Data, words: Words) -> Message | None:
    """To the member: who was noted in their seat, by whom; and whether they sent them."""
    asked = _of(brief, text_of(data, "sending"))
    if asked is None:
        return None
    said = words.say("alternate-noted", by=person(asked.said_by), **_facts(brief, asked, words))
    alike = (one for one in brief.around.sendings if (one.seat, one.person) == (asked.seat, asked.person))
    answer = next((one for one in reversed([*alike]) if one.sent is not None), None)
    if answer is not None:
        told = "attends" if answer.attends else "yes" if answer.sent else "no"
        return note([said, words.say(f"alternate-noted-{told}"), *_settled(brief, data, words)])
    hangs = [_hangs(one, words) for one in brief.around.hanging]
    authority = asks_for_authority(brief.terms)
    if authority:
        hangs.insert(0, words.say("alternate-noted-authority"))
    return note(
        [said, words.say("alternate-noted-why"), *hangs],
        actions("sending", *sending(asked.id, words, authority=authority)),
    )


def _hangs(one: Hanging, words: Words) -> str:
    """How a result ends with either answer."""
    named = words.say("named", ref=one.decision.ref, title=own(one.decision.title, TITLE))
    said = words.say("alternate-hangs", decision=named, yes=words.heading(one.if_sent), no=words.heading(one.if_not))
    if one.if_attends is None:
        return said
    return f"{said} {words.say('alternate-hangs-attends', attends=words.heading(one.if_attends))}"


def confirmed(brief: MeetingBrief, data: Data, words: Words) -> Message | None:
    """To the channel: what the member said, and the results that had waited for it."""
    answer = _of(brief, text_of(data, "sending"))
    if answer is None:
        return None
    key = "alternate-attends" if answer.attends else "alternate-confirmed" if answer.sent else "alternate-denied"
    said = words.say(key, by=who(brief, answer.member), **_facts(brief, answer, words))
    return note([said, *_settled(brief, data, words)])


def _settled(brief: MeetingBrief, data: Data, words: Words) -> list[str]:
    """The results that had waited for the answer."""
    refs = data.get("settled")
    settled = refs if isinstance(refs, list | tuple) else ()
    return [put_line(put, words) for one in brief.items for put in one.put if put.decision.ref in settled]


def _of(brief: MeetingBrief, ident: str) -> Sending | None:
    return next((one for one in brief.around.sendings if one.id == ident), None)


def _facts(brief: MeetingBrief, one: Sending, words: Words) -> dict[str, str]:
    own = {"who": who(brief, one.person), "seat": title_of(brief.terms, one.seat), "moment": when(brief, words)}
    return {**own, **body_words(brief.terms)}
