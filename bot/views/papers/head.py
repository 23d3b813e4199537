"""Build the parts that all meeting documents share: title, status, time, venue, footer and small print."""

from __future__ import annotations

from datetime import time, timedelta
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.papers import Paper, Para, Run
from bot.rules.days.local_times import moment_at
from bot.rules.parsing.links import PLACE_LIMIT
from bot.services.people.meeting_times import find_times
from bot.text import body_words, linked, own, title_of, words
from bot.views.meetings.meeting import kind_of
from bot.views.papers.corrected import list_redrafts
from bot.views.papers.runs import NAME, labelled, runs, typed

if TYPE_CHECKING:
    from datetime import datetime

    from bot.papers.paper import Part, Runs
    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words
    from storage.facts import Body, Meeting, Sitting

HALF_A_DAY = timedelta(hours=12)
"""If a meeting is closed later than this, it was recorded afterwards and its end time is unknown."""
OTHER = {"en": "cy", "cy": "en"}


def paper_of(brief: MeetingBrief, kind: str, status: str, parts: list[Part], words: Words) -> Paper:
    """Wrap `parts` in a meeting document with a title and footer. `kind` is agenda, pack, minutes or note."""
    day, title = words.date(brief.meeting.held_at, brief.meeting.zone), words.say(f"document-{kind}")
    body = own(brief.body.name, NAME)
    return Paper(
        title=title,
        subtitle=words.say("paper-meeting", kind=kind_of(brief, words), day=day),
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


def build_lead(body: Body, words: Words, sentence: str = "") -> list[Part]:
    """Return a document's opening paragraph, if it has one: `sentence`, then the offer of the other language.

    A committee that uses only English makes no such offer.
    """
    lead = runs(sentence, words) if sentence else ()
    if body.language not in ("", "en"):
        lead = (*lead, Run(words=" "), *also_here(words)) if lead else also_here(words)
    return [Para(runs=lead, look="lead")] if lead else []


def describe_moment(moment: datetime, zone: str, words: Words) -> str:
    """Return a day and a local time, such as "Thursday 17 December 2026, 10am"."""
    return words.say("day-and-time", day=words.date(moment, zone), time=words.clock(moment, zone))


def list_opening_words(brief: MeetingBrief, words: Words) -> list[Part]:
    text = brief.sitting.opening_words
    return [Para(runs=typed(text, words))] if text else []


def list_time_and_venue(brief: MeetingBrief, words: Words) -> list[Part]:
    """Return the time and venue paragraphs. A closed meeting has its real times, as far as they are known."""
    meeting, sitting = brief.meeting, brief.sitting
    if sitting.closed_at is None:
        return _list_time_and_venue(sitting, describe_moment(meeting.held_at, meeting.zone, words), words)
    times, day = find_times(meeting, sitting, sitting.closed_at), words.date(meeting.held_at, meeting.zone)
    if times.started:
        moment = words.say("day-and-time", day=day, time=_format_time(times.started, meeting, words))
    else:
        moment = words.say("minute-called-for", day=day, time=words.clock(meeting.held_at, meeting.zone))
    if times.ended:
        end = _format_time(times.ended, meeting, words, is_next_day=times.ended < times.started)
        moment = words.say("paper-from-until" if times.started else "minute-ended-at", **{"from": moment, "until": end})
    return _list_time_and_venue(sitting, moment, words)


def _format_time(local_time: str, meeting: Meeting, words: Words, *, is_next_day: bool = False) -> str:
    zone = ZoneInfo(meeting.zone)
    day = meeting.held_at.astimezone(zone).date() + timedelta(days=is_next_day)
    return words.clock(moment_at(day, time.fromisoformat(local_time), zone), meeting.zone)


def held(brief: MeetingBrief, words: Words) -> list[Part]:
    """Return the time and venue paragraphs for the original layout, with 24-hour times and their zone."""
    closed_at, zone = brief.sitting.closed_at, brief.meeting.zone
    moment = words.moment(brief.meeting.held_at, zone)
    if closed_at is not None and brief.meeting.held_at < closed_at < brief.meeting.held_at + HALF_A_DAY:
        moment = words.say("paper-from-until", **{"from": moment, "until": words.time(closed_at, zone)})
    return _list_time_and_venue(brief.sitting, moment, words)


def _list_time_and_venue(sitting: Sitting, moment: str, words: Words) -> list[Part]:
    parts: list[Part] = [Para(runs=labelled(words.say("paper-when"), moment, words))]
    if sitting.place:
        parts.append(Para(runs=labelled(words.say("paper-where"), linked(own(sitting.place, PLACE_LIMIT)), words)))
    return parts


def _describe_origin(brief: MeetingBrief, body: str, words: Words) -> str:
    return words.say("paper-proof", body=body, moment=words.date_and_clock(as_of(brief), brief.meeting.zone))
