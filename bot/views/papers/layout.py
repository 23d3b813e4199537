"""The parts that documents share: text runs, title, status, footer, listed corrections and verification code."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import replace
from datetime import datetime, time, timedelta
from zoneinfo import ZoneInfo

from bot.documents.model import Heading, Paper, Para, Run
from bot.documents.model.paper import Part, Runs
from bot.rules.days.dates import moment_at
from bot.rules.parsing.text import PLACE_LIMIT, strip_credentials
from bot.services.briefs.meeting import MeetingBrief
from bot.services.checks.visibility import WITHHELD
from bot.services.shared_writes.sittings import find_times
from bot.text import Words, body_words, clean, linked, own, person, pieces, title_of, words
from bot.views.meetings.items import listed_title
from bot.views.meetings.notice import kind_of
from storage.facts import Body, Checkpoint, Correction, Meeting, Sitting

NAME = 100

NOTE, CHANGED = 1500, 300

HALF_A_DAY = timedelta(hours=12)
"""If a meeting is closed later than this, it was recorded afterwards and its end time is unknown."""
OTHER = {"en": "cy", "cy": "en"}


def runs(sentence: str, words: Words, *, bold: bool = False, lang: str = "") -> Runs:
    """Convert a marked-up sentence to text runs, with mentions as names and URLs as links."""
    return tuple(_parse_runs(sentence, words, bold=bold, lang=lang))


def make_sentence(key: str, words: Words) -> Para:
    return Para(runs=runs(words.say(key), words))


def labelled(label: str, sentence: str, words: Words) -> Runs:
    """Return the text runs for a bold label followed by a sentence."""
    return (*runs(f"{label} ", words, bold=True), *runs(sentence, words))


def typed(text: str, words: Words) -> Runs:
    """Convert text that a user typed to runs, tagged with its language if that differs from the document's."""
    cleaned = clean(words.called(text))
    return runs(linked(cleaned), words, lang=find_other_language(cleaned, words))


def find_other_language(text: str, words: Words) -> str:
    """Return the tag of a text's language if it differs from the document's, and otherwise ""."""
    language = tongue_of(text)
    return "" if language in ("", words.language) else f"{language}-GB"


def _parse_runs(sentence: str, words: Words, *, bold: bool, lang: str) -> Iterator[Run]:
    for kind, text in pieces(sentence):
        match kind:
            case "person":
                name = words.called(own(words.people.get(text, ""), NAME)) or words.say("somebody")
                yield Run(words=name, bold=bold, person=text)
            case "link":
                yield Run(words=strip_credentials(text), bold=bold, link=text)
            case _:
                yield Run(words=text, bold=bold or bool(kind), lang=lang)


WELSH, ENGLISH = "cy", "en"
_COMMON_WORDS = {
    WELSH: re.compile(
        r"\b(?:yr?|ac|mae|yn|ar|gan|wedi|bydd|nid|eu|ei|ein|eich|hyn|oedd|cyn|ond|ym|yng)\b|’[ri]\b", re.IGNORECASE
    ),
    ENGLISH: re.compile(
        r"\b(?:the|and|of|to|in|is|are|was|were|for|with|that|this|it|be|by|will|has|have|not)\b", re.IGNORECASE
    ),
}
"""Common short words that identify each language."""
ENOUGH = 2


def tongue_of(text: str) -> str:
    """Guess whether a text is English or Welsh. Return "en", "cy", or "" if there is too little evidence."""
    counts = {language: len(known.findall(text.replace("'", "’"))) for language, known in _COMMON_WORDS.items()}
    likely, runner_up = sorted(counts, key=lambda code: counts[code], reverse=True)
    return likely if counts[likely] >= counts[runner_up] + ENOUGH else ""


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


def add_verification_code(paper: Paper, checkpoint: Checkpoint | None, words: Words) -> Paper:
    """Replace the paper's small print with the checkpoint's verification code, if there is a checkpoint.

    Only a paper that already said where it came from goes on saying so.
    """
    if checkpoint is None:
        return paper
    facts = {"body": paper.body, "entry": words.number(checkpoint.size), "words": checkpoint.words}
    parts = [part for part in paper.parts if not (isinstance(part, Para) and part.look == "quiet")]
    gives_origin = len(parts) < len(paper.parts)
    text = words.say("paper-proof-words" if gives_origin else "paper-proof-code", **facts)
    proof = Para(runs=runs(text, words), look="quiet")
    # It closes Part I, so that Part I is complete without the marked pages that follow it.
    end = next((at for at, part in enumerate(parts) if isinstance(part, Heading) and part.marking), len(parts))
    return replace(paper, parts=(*parts[:end], proof, *parts[end:]))
