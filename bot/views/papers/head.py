"""Build the parts that all meeting documents share: title, status, time, venue, footer and small print."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from typing import TYPE_CHECKING

from bot.papers import Paper, Para
from bot.rules.parsing.links import PLACE_LIMIT
from bot.services.people.meeting_hours import was_observed
from bot.text import body_words, kind_of_meeting, linked, own, title_of, words
from bot.views.papers.corrected import list_redrafts
from bot.views.papers.runs import NAME, labelled, runs

if TYPE_CHECKING:
    from collections.abc import Callable
    from datetime import datetime

    from bot.papers.paper import Part, Runs
    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words

HALF_A_DAY = timedelta(hours=12)
"""If a meeting is closed later than this, it was recorded afterwards and its end time is unknown."""
OTHER = {"en": "cy", "cy": "en"}


def paper_of(brief: MeetingBrief, kind: str, status: str, parts: list[Part], words: Words) -> Paper:
    """Wrap `parts` in a meeting document with a title and footer. `kind` is agenda, pack, minutes or note."""
    day, title = words.date(brief.meeting.held_at, brief.meeting.zone), words.say(f"document-{kind}")
    body = own(brief.body.name, NAME)
    return Paper(
        title=title,
        subtitle=words.say("paper-meeting", kind=kind_of_meeting(brief.terms, brief.meeting.kind, words), day=day),
        body=body,
        status=status,
        lang=f"{words.language}-GB",
        foot=words.say("paper-foot", body=body, title=title, day=day),
        page_of=words.say("paper-page", page="{page}", pages="{pages}"),
        contents=words.say("paper-contents"),
        at=as_of(brief),
        parts=(*parts, Para(runs=runs(_describe_origin(brief, body, words), words), look="quiet")),
    )


def by_name(brief: MeetingBrief, words: Words) -> Words:
    """Return a translator that writes people's names, or their roles if the reader may not see the names."""
    places = {who: title_of(brief.terms, place) for place, who in brief.attendees.items()}
    guests = {presence.person: words.say("paper-guest") for presence in brief.presences if not presence.seat}
    alternate = words.say("paper-alternate", **body_words(brief.terms))
    acting = {presence.person: alternate for presence in brief.presences if presence.state == "acting"}
    return words.naming(brief.held, people={**guests, **acting, **places, **brief.names})


def as_of(brief: MeetingBrief) -> datetime:
    """Return the time that a meeting's document reflects.

    This is the time of approval, or else of the last correction, of circulation or of the close, or else now.
    """
    sitting, corrected = brief.sitting, max(list_redrafts(brief), default=None)
    return sitting.minutes_approved_at or corrected or sitting.minutes_sent_at or sitting.closed_at or brief.now


def also_here(said: Words) -> Runs:
    """Return a sentence, in the other language, saying that the document is available in that language."""
    other_words = words(OTHER.get(said.language, "en"))
    return runs(other_words.say("paper-also-here"), other_words, lang=f"{other_words.language}-GB")


def describe_moment(moment: datetime, zone: str, words: Words) -> str:
    """Return a day and a local time, such as "Thursday 17 December 2026, 10am"."""
    return words.say("day-and-time", day=words.date(moment, zone), time=words.clock(moment, zone))


def list_time_and_venue(brief: MeetingBrief, words: Words) -> list[Part]:
    start = describe_moment(brief.meeting.held_at, brief.meeting.zone, words)
    closed_at = brief.sitting.closed_at
    if closed_at is not None and not was_observed(brief.meeting, brief.sitting, closed_at):
        brief = replace(brief, sitting=replace(brief.sitting, closed_at=None))
    return _list_time_and_venue(brief, start, words.clock, words)


def held(brief: MeetingBrief, words: Words) -> list[Part]:
    """Return the time and venue paragraphs for the original layout, with 24-hour times and their zone."""
    return _list_time_and_venue(brief, words.moment(brief.meeting.held_at, brief.meeting.zone), words.time, words)


def _list_time_and_venue(
    brief: MeetingBrief, moment: str, format_time: Callable[[datetime, str], str], words: Words
) -> list[Part]:
    sitting, zone = brief.sitting, brief.meeting.zone
    closed_at = sitting.closed_at
    if closed_at is not None and brief.meeting.held_at < closed_at < brief.meeting.held_at + HALF_A_DAY:
        moment = words.say("paper-from-until", **{"from": moment, "until": format_time(closed_at, zone)})
    parts: list[Part] = [Para(runs=labelled(words.say("paper-when"), moment, words))]
    if sitting.place:
        parts.append(Para(runs=labelled(words.say("paper-where"), linked(own(sitting.place, PLACE_LIMIT)), words)))
    return parts


def _describe_origin(brief: MeetingBrief, body: str, words: Words) -> str:
    return words.say("paper-proof", body=body, moment=words.date_and_clock(as_of(brief), brief.meeting.zone))
