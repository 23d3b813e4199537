"""Describe the corrections that members requested to draft minutes, and the answer to each."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.common.visibility import WITHHELD
from bot.text import own, person
from bot.views.meetings.items import listed_title

if TYPE_CHECKING:
    from collections.abc import Mapping
    from datetime import datetime

    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words
    from storage.facts import Correction

NOTE, CHANGED = 1500, 300


def corrections(brief: MeetingBrief, words: Words, *, is_final: bool = False) -> list[str]:
    """List each request with its answer. `is_final` means that the minutes are approved, so no answer can follow."""
    requests = (request for request in brief.corrections if not request.answers)
    return [
        words.say(
            "pair",
            first=words.say(
                "correction-line", who=person(request.person), words=_end_sentence(own(request.words, NOTE))
            ),
            second=words.say("minute-correction-unanswered")
            if is_final and answer_to(brief, request.id) is None
            else became(answer_to(brief, request.id), words),
        )
        for request in requests
    ]


def answer_to(brief: MeetingBrief, correction: str) -> Correction | None:
    """Return the answer to the correction request with this ID, if there is one."""
    return next((entry for entry in brief.corrections if entry.answers == correction), None)


def put_right(brief: MeetingBrief) -> tuple[Correction, ...]:
    """Return the answers that accepted a correction. Each one produced a new draft of the minutes."""
    return tuple(entry for entry in brief.corrections if entry.answers and entry.taken)


def list_corrected_drafts(brief: MeetingBrief) -> tuple[datetime, ...]:
    """Return when each correction was accepted, even if the corrections themselves are withheld from the reader."""
    return brief.minuted.redrafted_at or tuple(answer.at for answer in put_right(brief))


def list_redrafts(brief: MeetingBrief) -> list[datetime]:
    """Return when each draft after the first was made, for whatever reason."""
    return sorted((*list_corrected_drafts(brief), *(update.at for update in brief.minuted.updates)))


def redraft(brief: MeetingBrief, data: Mapping[str, object], words: Words) -> tuple[int, str] | None:
    """Return the number of the draft that an accepted correction produced, and a line on what changed.

    Return None if the correction named in `data` has not been accepted.
    """
    answer = answer_to(brief, str(data.get("correction", "")))
    if answer is None or not answer.taken:
        return None
    request = next(correction for correction in brief.corrections if correction.id == answer.answers)
    items = str(data.get("items", "")).split()
    titles = [listed_title(entry, brief, words) for entry in brief.items if entry.item.id in items]
    facts = {"words": own(request.words, CHANGED), "items": words.listing(titles)}
    if request.words == WITHHELD:
        line = words.say("draft-changed-withheld-under" if titles else "draft-changed-withheld", **facts)
    else:
        line = words.say("draft-changed-under" if titles else "draft-changed", **facts)
    earlier = put_right(brief).index(answer)
    return earlier + sum(update.corrections <= earlier for update in brief.minuted.updates) + 2, line


def became(answer: Correction | None, words: Words) -> str:
    """Describe the answer to a correction request (open, accepted or declined), with any reply."""
    if answer is None:
        return words.say("correction-open")
    status = words.say("correction-taken" if answer.taken else "correction-left")
    has_reply = answer.words not in ("", WITHHELD)
    return words.say("pair", first=status, second=own(answer.words, NOTE)) if has_reply else status


def _end_sentence(text: str) -> str:
    """The answer follows on the same line."""
    return f"{text}." if text[-1:].isalnum() else text
