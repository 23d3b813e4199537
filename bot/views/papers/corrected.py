"""Corrections that members asked for, each with what became of it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.common.visibility import WITHHELD
from bot.text import own, person
from bot.views.meetings.items import item_title

if TYPE_CHECKING:
    from collections.abc import Mapping
    from datetime import datetime

    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words
    from storage.facts import Correction

NOTE, CHANGED = 1500, 300


def corrections(brief: MeetingBrief, words: Words, *, is_final: bool = False) -> list[str]:
    """List each request with its answer. `is_final` means that the minutes are approved, so no answer can follow."""
    asked = (one for one in brief.corrections if not one.answers)
    return [
        words.say(
            "pair",
            first=words.say("correction-line", who=person(one.person), words=own(one.words, NOTE)),
            second=words.say("minute-correction-unanswered")
            if is_final and answer_to(brief, one.id) is None
            else became(answer_to(brief, one.id), words),
        )
        for one in asked
    ]


def answer_to(brief: MeetingBrief, correction: str) -> Correction | None:
    """The answer to a correction, if there is one."""
    return next((one for one in brief.corrections if one.answers == correction), None)


def put_right(brief: MeetingBrief) -> tuple[Correction, ...]:
    """The answers by which the draft became another one: each correction that was accepted makes the next."""
    return tuple(one for one in brief.corrections if one.answers and one.taken)


def list_redrafts(brief: MeetingBrief) -> tuple[datetime, ...]:
    """Return when each later draft was made, even if the corrections themselves are withheld from the reader."""
    return brief.minuted.redrafted_at or tuple(answer.at for answer in put_right(brief))


def redraft(brief: MeetingBrief, data: Mapping[str, object], words: Words) -> tuple[int, str] | None:
    """The number of the draft that an accepted correction made, and in a line what changed; None: it made none."""
    answer = answer_to(brief, str(data.get("correction", "")))
    if answer is None or not answer.taken:
        return None
    said = next(one for one in brief.corrections if one.id == answer.answers)
    items = str(data.get("items", "")).split()
    titles = [item_title(one, words) for one in brief.items if one.item.id in items]
    facts = {"words": own(said.words, CHANGED), "items": words.listing(titles)}
    if said.words == WITHHELD:
        line = words.say("draft-changed-withheld-under" if titles else "draft-changed-withheld", **facts)
    else:
        line = words.say("draft-changed-under" if titles else "draft-changed", **facts)
    return put_right(brief).index(answer) + 2, line


def became(answer: Correction | None, words: Words) -> str:
    """What was answered to it."""
    if answer is None:
        return words.say("correction-open")
    said = words.say("correction-taken" if answer.taken else "correction-left")
    has_reply = answer.words not in ("", WITHHELD)
    return words.say("pair", first=said, second=own(answer.words, NOTE)) if has_reply else said
