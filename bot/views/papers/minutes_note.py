"""Build the note of attendance and decisions that goes with a secretary's own file of minutes."""

from __future__ import annotations

from dataclasses import replace
from itertools import dropwhile, takewhile
from typing import TYPE_CHECKING

from bot.papers import Para
from bot.papers.kept import said_in
from bot.papers.paper import find_section
from bot.services.common.visibility import Readers
from bot.views.papers import minutes
from bot.views.papers.head import paper_of
from bot.views.papers.runs import runs

if TYPE_CHECKING:
    from bot.papers.paper import Paper, Part
    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words

_CLOSING_SECTIONS = frozenset({"money", "corrections", "next", "approval"})
_RECORD_SECTIONS = frozenset({"present", "items", "actions"})


def build_note(brief: MeetingBrief, sha256: str, words: Words) -> Paper:
    """Return the record of the meeting, followed by the end of Quorate's minutes: their approval and any Part II.

    The members' edition gives the file's hash, so signing the note identifies the file.
    """
    words = words.in_currency(brief.terms.currency)
    whole = minutes.minutes(brief, words)
    opening = takewhile(lambda part: _has_look(part, "lead"), whole.parts)
    closing: list[Part] = []
    for part in dropwhile(lambda part: find_section(part) not in _CLOSING_SECTIONS, whole.parts):
        closing.append(part)
        if find_section(part) == "approval" and brief.readers is Readers.MEMBERS:
            closing.append(Para(runs=runs(words.say("minutes-note-hash", hash=sha256), words), keep_with_next=True))
    parts = (
        *opening,
        Para(runs=runs(words.say("minutes-note-explained"), words)),
        *minutes.list_record(brief, words),
        *closing,
    )
    named = paper_of(brief, "minutes-note", "", [], words)
    return replace(whole, title=named.title, foot=named.foot, parts=parts)


def quote_record(note: Paper) -> list[str]:
    """Return what a note says about attendance, decisions and actions, for comparing it with another."""
    section, lines = "", []
    for part in note.parts:
        if (started := find_section(part)) is not None:
            section = started
        if section in _RECORD_SECTIONS:
            lines.append(said_in(part))
    return lines


def _has_look(part: Part, look: str) -> bool:
    return isinstance(part, Para) and part.look == look
