"""Validates the values in a committees file: IDs, email addresses, dates, languages, terms and named files."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping
from datetime import datetime
from pathlib import Path
from typing import TYPE_CHECKING, Any

from bot.imports.days import FileDates, find_file_order
from bot.imports.earlier_layout import is_wanted
from bot.imports.files import UnreadableError, read_limited, read_workbook, text_of
from bot.imports.list_headings import find_heading
from bot.imports.people import is_nobody
from bot.imports.rows import read_rows
from bot.rules.facts.problems import Problem
from bot.rules.parsing.addresses import EMAIL, to_sendable
from bot.rules.parsing.days import DateOrder
from bot.services.bodies.languages import ChannelLanguage
from bot.services.people.by_email import format_invitee
from bot.terms.date_order import find_date_order
from bot.terms.reading import load_terms, read_terms_data
from bot.terms.strict_yaml import ReadingError
from bot.text import plainly, words
from bot.views.bodies.unreadable import explain_unreadable

if TYPE_CHECKING:
    from bot.cli.adopt_form import BodyEntry, ContactEntry

TEAM = re.compile(r"[TE][A-Z0-9]+")
EXAMPLE = "{name: Ann Lee, email: ann@example.org}"
_CHANNEL = re.compile(r"[CG][A-Z0-9]{2,}")
_MEMBER = re.compile(r"[UW][A-Z0-9]{2,}")
_MEETING_TIME = re.compile(
    r"(?P<day>.+?)(?:,?\s+|T)(?:(?:at|am)\s+)?(?P<hour>\d{1,2})[:.](?P<minute>\d{2})(?::00)?", re.IGNORECASE
)
_LANGUAGES = {
    "english": "en",
    "saesneg": "en",
    "welsh": "cy",
    "cymraeg": "cy",
    "bilingual": "both",
    "dwyieithog": "both",
}


_UNREADABLE_REASONS = {
    "old": "is an old or password-protected workbook: save it as .xlsx without a password",
    "too-large": "is larger than 2 MB: remove what is not needed",
    "encoding": "is not UTF-8 text: save it as CSV UTF-8 or .xlsx",
    "no-rows": "has a heading but no rows",
    "no-table": "is not a readable table: save it as .xlsx, or as .csv for a list of people",
}


def problems_in(bodies: tuple[BodyEntry, ...], beside: Path) -> Iterator[Problem]:
    """Yield a Problem for each invalid value in the committee entries, saying what to write instead."""
    for number, body in enumerate(bodies):
        location = ("bodies", number)
        if not _CHANNEL.fullmatch(body.channel):
            message = "must be a channel ID, such as C0123ABCD (Slack shows it in the channel's details)"
            yield Problem((*location, "channel"), message, body.channel)
        if body.language not in set(ChannelLanguage):
            near = _LANGUAGES.get(body.language.casefold(), "")
            yield Problem((*location, "language"), "must be en, cy or both", body.language, near)
        yield from _check_people(body, location)
        for place, (meeting, held) in enumerate(zip(body.meetings, list_meeting_times(body, beside), strict=True)):
            if held is None:
                message = "must be a date and time, such as 2027-01-14T19:00"
                yield Problem((*location, "meetings", place, "held"), message, meeting.held)
        yield from _check_terms(body.terms, (*location, "terms"), beside)
        if body.people is not None and (reason := _find_read_error(beside / body.people, _check_people_list)):
            yield Problem((*location, "people"), reason, body.people)
        if body.earlier is not None and (
            reason := _find_read_error(beside / body.earlier, lambda data: read_workbook(data, is_wanted))
        ):
            yield Problem((*location, "earlier"), reason, body.earlier)


def holders(places: Mapping[str, str | ContactEntry | None]) -> dict[str, str]:
    """Return the person in each role, leaving out the roles that are empty or marked vacant."""
    return {place: name_person(person) for place, person in places.items() if person and not _is_vacant(person)}


def name_person(person: str | ContactEntry) -> str:
    """Return a member ID as it is, and a name and address as the services take them."""
    return person if isinstance(person, str) else format_invitee(person.name, person.email)


def _is_vacant(person: str | ContactEntry | None) -> bool:
    return not person or (isinstance(person, str) and is_nobody(person))


def find_body_order(body: BodyEntry, beside: Path) -> DateOrder:
    """Return the order of a committee's dates. Terms that can't be read are reported elsewhere."""
    try:
        return find_date_order(load_terms(body.terms, relative_to=beside))
    except ReadingError:
        return DateOrder.DAY_FIRST


def list_meeting_times(body: BodyEntry, beside: Path) -> list[str | None]:
    """Return the ISO time of each of a committee's meetings, or None where it is invalid or could be two dates."""
    if not body.meetings:
        return []
    matches = (_MEETING_TIME.fullmatch(meeting.held.strip()) for meeting in body.meetings)
    dates = find_file_order((match["day"] for match in matches if match), find_body_order(body, beside))
    return [wall_time(meeting.held, dates) for meeting in body.meetings]


def wall_time(held: str, dates: FileDates | None = None) -> str | None:
    """Parse a date and time such as `14 January 2027 at 19:00` into ISO format. Return None if it is invalid."""
    try:
        if ":" in held:
            return datetime.fromisoformat(held.strip()).isoformat(timespec="minutes")
    except ValueError:
        pass
    match = _MEETING_TIME.fullmatch(held.strip())
    day = (dates or FileDates()).read(match["day"]) if match else None
    if match is None or day is None or int(match["hour"]) > 23 or int(match["minute"]) > 59:  # noqa: PLR2004  # the last hour and minute
        return None
    return f"{day.isoformat()}T{int(match['hour']):02}:{match['minute']}"


def _find_read_error(path: Path, read: Callable[[bytes], object]) -> str:
    """Return the reason why a list of people or a workbook cannot be read, or "" if it can."""
    try:
        read(read_limited(path))
    except OSError as error:
        return f"cannot be read: {error.strerror}"
    except UnreadableError as error:
        return _UNREADABLE_REASONS.get(error.why) or f"was not read. {plainly(explain_unreadable(error, words('en')))}"
    return ""


def _check_people_list(data: bytes) -> None:
    rows = read_rows(text_of(data))
    if len(rows) == find_heading(rows, lambda _: False, lambda _: False).stop:
        raise UnreadableError("no-rows")


def _check_people(body: BodyEntry, location: tuple[str | int, ...]) -> Iterator[Problem]:
    named: list[tuple[tuple[str | int, ...], Any]] = [
        *((("seats", place), person) for place, person in body.seats.items() if not _is_vacant(person)),
        *((("attendees", place), person) for place, person in body.attendees.items() if not _is_vacant(person)),
        *(
            (("officers", office, at), person)
            for office, people in body.officers.items()
            for at, person in enumerate(people)
        ),
        *(
            (("outside", office, at), contact)
            for office, contacts in body.outside.items()
            for at, contact in enumerate(contacts)
        ),
    ]
    for path, person in named:
        if not isinstance(person, str):
            if not (EMAIL.fullmatch(person.email) and to_sendable(person.email)):
                message = "must be an email address, such as name@example.org"
                yield Problem((*location, *path, "email"), message, person.email)
        elif "@" in person[1:]:
            yield Problem((*location, *path), f"must be written as {EXAMPLE}", person)
        elif not _MEMBER.fullmatch(person):
            message = "must be a member ID, such as U0123ABCD (Slack: profile, then Copy member ID), or vacant"
            yield Problem((*location, *path), message, person)


def _check_terms(source: str, path: tuple[str | int, ...], beside: Path) -> Iterator[Problem]:
    """Yield the problems that stop the named terms from loading, each with its line in the terms file."""
    try:
        read_terms_data(source, relative_to=beside)
    except ReadingError as error:
        for line, problem in error.problems:
            where = f"{error.name}:{line}: " if line else ""
            message = str(Problem(problem.path, problem.message)) if line else problem.message
            yield Problem(path, f"{where}{message}", problem.value or ("" if line else source), problem.near)
