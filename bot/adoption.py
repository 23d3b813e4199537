"""Read and check a committees file, and set up the committees that it lists, for `quorate adopt` and the demo."""

import io
import re
import sys
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any, TextIO

from pydantic import BaseModel, ConfigDict, Field, PlainValidator, TypeAdapter

from bot.imports.earlier import Lines, Workbook, lines_in
from bot.imports.earlier_layout import is_wanted
from bot.imports.files import read_limited, read_workbook, text_of
from bot.imports.people import find_heading, is_nobody
from bot.imports.tables import FileDates, UnreadableError, find_file_order, read_rows
from bot.rules.facts.findings import Finding
from bot.rules.facts.problems import Problem
from bot.rules.lint.remarks import Grade
from bot.rules.lint.run import lint
from bot.rules.parsing.addresses import EMAIL, to_sendable
from bot.rules.parsing.days import DateOrder
from bot.rules.terms.reading import read_terms
from bot.services.bodies.adoption import (
    AdoptBodies,
    AdoptBody,
    Adopted,
    NotAllError,
    PreviewOnlyError,
    adopt_bodies,
    preview_adoption,
)
from bot.services.bodies.languages import ChannelLanguage
from bot.services.checks.fields import FieldErrors
from bot.services.imports.member_lists import PeopleQuery, people_in
from bot.services.imports.rosters import NAMES_NOBODY, Roster
from bot.services.participants.contacts import format_invitee
from bot.terms.countries import find_date_order
from bot.terms.reading import MODELS, load_terms, read_terms_data
from bot.terms.strict_yaml import ReadingError
from bot.text import plainly, words
from bot.views.bodies.member_lists import explain_unreadable
from bot.views.bodies.record_imports import describe_option, describe_presumed, describe_question, list_sections
from storage.facts import Act
from storage.store import Store

if TYPE_CHECKING:
    from bot.imports.earlier_layout import Question
    from bot.services.imports.record_imports import Preview

Entry = Annotated[str, Field(min_length=1, max_length=80)]
FilePath = Annotated[str, Field(min_length=1, max_length=4096)]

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


class _Strict(BaseModel):
    model_config = ConfigDict(extra="forbid", frozen=True)


class MeetingEntry(_Strict):
    """A meeting. `held` is a local time such as 2026-12-10T14:00, in the time zone of the committee's terms."""

    kind: Entry
    held: Entry


class ContactEntry(_Strict):
    """Someone who is not in the Slack workspace."""

    name: Entry
    email: Entry


def _read_holder(value: object) -> str | ContactEntry:
    """Validate only the form that was meant, because a union reports an error for each of its members."""
    return (
        ContactEntry.model_validate(value) if isinstance(value, dict | ContactEntry) else _TEXT.validate_python(value)
    )


_TEXT = TypeAdapter(str)
Holder = Annotated[str | ContactEntry, PlainValidator(_read_holder, json_schema_input_type=str | ContactEntry)]


class BodyEntry(_Strict):
    """One committee in the file."""

    key: Entry
    name: Entry
    channel: Entry
    terms: FilePath
    fill: dict[str, int | str] = {}
    people: FilePath | None = None
    """The path of a list of people (.xlsx or .csv), relative to this file. Roles named here override it."""
    earlier: FilePath | None = None
    """The path of a workbook of the committee's records from before Quorate, relative to this file."""
    seats: dict[str, Holder | None] = {}
    attendees: dict[str, Holder | None] = {}
    officers: dict[str, list[Holder]] = {}
    outside: dict[str, list[ContactEntry]] = {}
    meetings: list[MeetingEntry] = []
    language: Entry = "en"
    parent: Entry | None = None
    """The key of the parent committee, which may come later in the file."""


class BodiesFile(_Strict):
    bodies: list[BodyEntry]


FILE_KEYS = frozenset(("bodies", key) for key in ("terms", "people", "earlier"))
"""The keys of a committees file whose values are paths."""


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
            yield Problem((*location, "people"), reason, body.people, names_file=True)
        if body.earlier is not None and (
            reason := _find_read_error(beside / body.earlier, lambda data: read_workbook(data, is_wanted))
        ):
            yield Problem((*location, "earlier"), reason, body.earlier, names_file=True)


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
            yield Problem(
                path, f"{where}{message}", problem.value if line else source, problem.near, names_file=not line
            )


class DeclinedError(Exception):
    """The administrator did not confirm the preview."""


@dataclass(frozen=True, slots=True)
class Previewer:
    """Prints each preview. `ask` reads an answer at a terminal.

    Without it, a question takes its presumed answer with a warning on `err`, or stops the import if it has none.
    """

    out: TextIO
    ask: Callable[[str], str] | None = None
    err: TextIO | None = None

    async def review(self, store: Store, command: AdoptBodies, books: Mapping[str, Workbook]) -> dict[str, Lines]:
        """Preview the workbooks, ask any questions, and return each committee's rows to import.

        Raises DeclinedError if the administrator does not confirm.
        """
        answers: dict[str, dict[str, str]] = {key: {} for key in books}
        presumed: list[tuple[str, Question]] = []
        terms = {body.key: read_terms(body.terms) for body, _ in command.bodies}
        while True:
            lines = {
                key: lines_in(book, dict(answers[key]), find_date_order(terms[key]), terms[key].currency)
                for key, book in books.items()
            }
            previews = await _load_previews(store, replace(command, earlier=lines))
            if any(preview.problems for preview in previews.values()):
                return lines
            if self.ask is not None:
                if self._consult(previews, answers):
                    return lines
            elif presumable := [(key, q) for key in previews for q in _list_presumable(lines[key], previews[key])]:
                for key, question in presumable:
                    answers[key][question.key] = question.presumed
                presumed += presumable
            else:
                self._report(previews, presumed)
                return lines

    def _consult(self, previews: Mapping[str, Preview], answers: Mapping[str, dict[str, str]]) -> bool:
        """Ask at the terminal, and add to `answers`. Return False if the workbooks must be read again with them."""
        if waiting := {key: preview for key, preview in previews.items() if preview.review.open_questions}:
            for key, preview in waiting.items():
                answers[key].update(self._ask_questions(key, preview, preview.review.open_questions))
            return False
        self._report(previews, ())
        if not any(preview.changes for preview in previews.values()):
            return True
        chosen = {key: self._ask_questions(key, preview, preview.review.questions) for key, preview in previews.items()}
        if all(q.default == chosen[key][q.key] for key in chosen for q in previews[key].review.questions):
            if self._read(words().say("preview-confirm")).casefold() not in {"y", "yes"}:
                raise DeclinedError
            return True
        for key, values in chosen.items():
            answers[key].update(values)
        return False

    def _report(self, previews: Mapping[str, Preview], presumed: Sequence[tuple[str, Question]]) -> None:
        """Print the previews. Warn of what was presumed only if the import can go ahead."""
        for key, preview in previews.items():
            self._print(key, preview)
        if any(preview.review.open_questions for preview in previews.values()):
            return
        for key, question in presumed:
            for text in describe_presumed(question, previews[key], words()):
                print(plainly(words().say("preview-warning", key=key, text=text)), file=self.err or self.out)

    def _say(self, text: str) -> None:
        print(plainly(text), file=self.out, flush=True)

    def _read(self, prompt: str) -> str:
        try:
            return self.ask(f"{prompt} ").strip() if self.ask else ""
        except EOFError:
            raise DeclinedError from None

    def _print(self, key: str, preview: Preview) -> None:
        self._say(words().say("preview-title", key=key))
        for heading, lines in list_sections(preview, words()):
            self._say(f"  {heading}")
            for line in lines:
                self._say(f"    {line}")
        for question in preview.review.open_questions:
            self._print_question(key, preview, question)
            self._say(f"    {words().in_currency(preview.currency).say(f'ask-earlier-{question.kind}.fix')}")

    def _print_question(self, key: str, preview: Preview, question: Question) -> None:
        self._say(f"{key}: {describe_question(question, preview, words())}")
        for number, option in enumerate(question.options, 1):
            self._say(f"    {number}. {describe_option(option, words().in_currency(preview.currency))}")

    def _ask_questions(self, key: str, preview: Preview, questions: list[Question]) -> dict[str, str]:
        answers = {}
        for question in questions:
            self._print_question(key, preview, question)
            choices = {str(number): option.value for number, option in enumerate(question.options, 1)}
            typed = ""
            while typed not in choices:
                typed = self._read(words().say("preview-choose"))
            answers[question.key] = choices[typed]
        return answers


def _list_presumable(lines: Lines, preview: Preview) -> list[Question]:
    """Return the next questions to presume. Those about reading come first, as they decide which rows are matched."""
    return [question for question in lines.review.open_questions or preview.review.open_questions if question.presumed]


async def _load_previews(store: Store, command: AdoptBodies) -> Mapping[str, Preview]:
    try:
        return await store.run(preview_adoption, command)
    except PreviewOnlyError as rolled_back:
        return rolled_back.previews


def read_bodies(data: Mapping[str, Any]) -> tuple[BodyEntry, ...]:
    """Validate the file's data and return its committees. Raises ValidationError listing every problem."""
    return tuple(BodiesFile.model_validate(data).bodies)


async def adopt(
    store: Store,
    team: str,
    bodies: tuple[BodyEntry, ...],
    beside: Path,
    on_list: Callable[[BodyEntry, Roster], None] | None = None,
    *,
    previewer: Previewer | None = None,
) -> Sequence[Adopted | FieldErrors]:
    """Set up all the committees or none of them, and return a result for each.

    If one fails, the others get empty FieldErrors and are not set up either. Terms are a shipped name, or a path
    relative to the folder `beside`. `on_list` is called with each list of people once it has been read. Returns no
    results if the preview of earlier records is declined. Without a `previewer`, only its warnings are printed.
    """
    act = Act(team=team, person="", request="", via="file")
    commands = tuple([(await _add_people(store, _build_command(act, body, beside), body, beside)) for body in bodies])
    for body, (_, roster) in zip(bodies, commands, strict=True):
        if on_list is not None and roster is not None:
            on_list(body, roster)
    failures = tuple(FieldErrors(errors=_list_errors(roster)) for _, roster in commands)
    if any(result.errors for result in failures):
        return failures
    named = tuple((command, body.parent or "") for (command, _), body in zip(commands, bodies, strict=True))
    workbooks = {
        body.key: read_workbook((beside / body.earlier).read_bytes(), is_wanted) for body in bodies if body.earlier
    }
    adoption = AdoptBodies(act=act, bodies=named, earlier=workbooks)
    try:
        if workbooks:
            previewer = previewer or Previewer(io.StringIO(), err=sys.stderr)
            adoption = replace(adoption, earlier=await previewer.review(store, adoption, workbooks))
        return await store.run(adopt_bodies, adoption)
    except DeclinedError:
        return ()
    except NotAllError as error:
        return error.answers


def _list_errors(roster: Roster | None) -> dict[str, Finding]:
    if roster is None:
        return {}
    errors = {f"people.{doubt.at}": doubt.finding for doubt in roster.doubts}
    return errors if errors or roster.has_people else {"people": NAMES_NOBODY}


async def _add_people(
    store: Store, command: AdoptBody, body: BodyEntry, beside: Path
) -> tuple[AdoptBody, Roster | None]:
    """Add the people from the committee's list file to the command. Entries in the YAML file override them."""
    if body.people is None:
        return command, None
    text = text_of((beside / body.people).read_bytes())
    query = PeopleQuery(act=command.act, key=body.key, text=text, terms=command.terms, fill=command.fill)
    roster = await store.read(people_in, query)
    if not roster.was_read:
        return command, None
    seats = {**roster.seats, **dict.fromkeys(body.seats), **command.seats}
    attendees = {at: person for at, person in roster.attendees.items() if at not in body.attendees}
    attendees |= command.attendees
    unchanged = {f"seats.{at}" for at, person in roster.seats.items() if seats[at] == person}
    unchanged |= {f"attendees.{at}" for at, person in roster.attendees.items() if attendees.get(at) == person}
    with_people = replace(
        command,
        seats=seats,
        attendees=attendees,
        officers={**{office: tuple(people) for office, people in roster.officers.items()}, **command.officers},
        outside={**{office: tuple(people) for office, people in roster.outside.items()}, **command.outside},
        since={name: day for name, day in roster.since.items() if name in unchanged or name.startswith("officers.")},
    )
    return with_people, roster


def _build_command(act: Act, body: BodyEntry, beside: Path) -> AdoptBody:
    terms = read_terms_data(body.terms, relative_to=beside)
    remarks = () if body.terms in MODELS else lint(terms, body.fill)
    return AdoptBody(
        act=act,
        key=body.key,
        name=body.name,
        channel=body.channel,
        terms=terms,
        lint_errors=sum(remark.grade is Grade.ERROR for remark in remarks),
        fill=body.fill,
        seats=holders(body.seats),
        attendees=holders(body.attendees),
        officers={office: tuple(map(name_person, people)) for office, people in body.officers.items()},
        outside={
            office: tuple((contact.name, contact.email) for contact in contacts)
            for office, contacts in body.outside.items()
        },
        language=body.language,
        meetings=tuple(
            (meeting.kind, held or meeting.held)
            for meeting, held in zip(body.meetings, list_meeting_times(body, beside), strict=True)
        ),
    )
