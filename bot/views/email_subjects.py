"""Shortens an email's subject for a reader who gets two languages. The first lines of the body give it in full."""

import re
from collections.abc import Mapping, Sequence
from zoneinfo import ZoneInfo

from bot.services.briefs.decision import DecisionBrief
from bot.services.briefs.meeting import MeetingBrief
from bot.text import Words, own
from storage.message_kinds import get_kind

MAX_LEAD_LENGTH = 60
"""The most that the task or outcome may take in both languages together, so that the title stays in sight."""
_SUM = r"(?:[A-Z]{0,3}[$£€¥]|[A-Z]{3} )[\d,.]*\d"


def find_topic(kind: str, data: Mapping[str, object]) -> str:
    """Return a message's topic. Cover that needs no acceptance is news, and not a request."""
    topic = get_kind(kind).topic
    return "deputy" if data.get("presumed") and topic == "answer" else topic


def shorten(
    kind: str,
    subjects: Sequence[tuple[Words, str]],
    about: object,
    titles: Sequence[str],
    committee: str = "",
    *,
    topic: str = "",
) -> list[str]:
    """Make each language's subject a short lead and an ending that they can share. `titles` are a vote's."""
    parts = [_split(subject, about, title, words) for (words, subject), title in zip(subjects, titles, strict=True)]
    is_withheld = parts[0][0] in map(subjects[0][0].say, ("email-asks", "email-waits", "email-saved"))
    is_withheld |= isinstance(about, DecisionBrief) and about.decision.confidential is not None
    own_topic = get_kind(kind).topic
    if own_topic and not is_withheld and len(" / ".join(lead for lead, _ in parts)) > MAX_LEAD_LENGTH:
        leads = (words.say(f"email-topic-{topic or own_topic}") for words, _ in subjects)
        parts = [
            (lead, ending or title or committee) for lead, (_, ending), title in zip(leads, parts, titles, strict=True)
        ]
    return [f"{lead}: {ending}" if ending else lead for lead, ending in parts]


def _split(subject: str, about: object, title: str, words: Words) -> tuple[str, str]:
    """Split a subject before the vote or meeting that it names. A meeting's date is in digits, to be given once."""
    if isinstance(about, MeetingBrief):
        held_at, zone, name = about.meeting.held_at, about.meeting.zone, own(about.body.name, 100)
        lead = subject.partition(": ")[0]
        if words.past(held_at, zone) not in subject or name not in subject or name in lead:
            return subject, ""
        day = held_at.astimezone(ZoneInfo(zone))
        lead = re.sub(rf"( on)? {re.escape(words.deadline(held_at, zone))}", "", lead)
        return lead, f"{name}, {day.day}/{day.month}/{day.year}"
    match = re.fullmatch(rf"(.+?)[:.] ({re.escape(title)}(?:, {_SUM})?)\.?", subject) if title else None
    return (match[1], match[2]) if match else (subject, "")
