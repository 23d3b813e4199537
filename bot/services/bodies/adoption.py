"""Create committees from their terms, members and meetings. Several are adopted together or not at all."""

import re
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import UTC, date, datetime
from itertools import count
from typing import Any

from bot.imports.earlier import Lines, Workbook
from bot.rules.facts.findings import Fact, Finding
from bot.rules.parsing.addresses import straighten
from bot.rules.terms.parts import Terms
from bot.rules.terms.reading import TermsError, read_terms
from bot.services.bodies.holders import Place, Term, enrol
from bot.services.bodies.parents import PlaceBelow, place_below
from bot.services.bodies.profiles import store_invitee
from bot.services.bodies.terms import add_contact, first_version, notify_left_rules
from bot.services.checks.fields import CLOCKS_CHANGE, FieldErrors, check_words, clean_text, read_deadline
from bot.services.imports.record_imports import EarlierTaken, Preview, TakeEarlier, build_preview, take_earlier
from bot.services.participants.body_roles import offices_of
from bot.services.participants.contacts import check_invitees, list_invitees, plain_name
from storage.facts import Act, Body, Meeting, PersonKind, PlaceKind
from storage.message_keys import make_key
from storage.queries.inbox import service_result
from storage.transaction import Transaction

KEY = re.compile(r"[a-z][a-z0-9-]{1,19}")
KEY_LIMIT = 20
LONG = 2
"""A name with more words than this is shortened to its initials."""

EARLIER = "earlier."


def key_for(tx: Transaction, name: str) -> str:
    """Return an unused key for a body: the first word of its name, or the initials of a long name."""
    words = [word for word in plain_name(name).split() if word.isascii()]
    short = "".join(word[0] for word in words) if len(words) > LONG else next(iter(words), "")
    short = short[:KEY_LIMIT] if KEY.fullmatch(short[:KEY_LIMIT]) else "body"
    return short if tx.body_by_key(short) is None else free_key(tx, short)


def free_key(tx: Transaction, key: str) -> str:
    """Return an unused key made by adding a number to `key`."""
    return next(free for number in count(2) if tx.body_by_key(free := f"{key[:16]}-{number}") is None)


@dataclass(frozen=True, slots=True, kw_only=True)
class Welcome:
    act: Act
    body: str


NAME_LIMIT = 100


@dataclass(frozen=True, slots=True, kw_only=True)
class AdoptBody:
    """Command to create a body from its terms, people and meetings.

    `terms` is the parsed file, and `fill` holds the values of its blanks. `seats` maps each seat to a person (None or
    absent if vacant), `attendees` each place to a person, and `officers` each office to people. `outside` maps each
    office to the (name, email) of people outside the workspace. `agreed` says who agreed the set-up. `since` maps a
    place (`seats.gp`, `officers.secretariat.U01`) to the first day in post (ISO). `meetings` holds pairs of a type and
    either a local time in the terms' zone or an ISO instant. A person is a member ID, or `Name <address>` for someone
    who will take part by email.
    """

    act: Act
    key: str
    name: str
    channel: str
    terms: Mapping[str, Any]
    fill: Mapping[str, Any] = field(default_factory=dict)
    seats: Mapping[str, str | None] = field(default_factory=dict)
    attendees: Mapping[str, str] = field(default_factory=dict)
    officers: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    language: str = "en"
    meetings: tuple[tuple[str, str], ...] = ()
    outside: Mapping[str, tuple[tuple[str, str], ...]] = field(default_factory=dict)
    agreed: str = ""
    since: Mapping[str, str] = field(default_factory=dict)
    entered_by: str = ""
    """Who entered the terms, if that was not the person who adopts them."""
    lint_errors: int = 0
    """The number of errors that `bot.rules.lint` found in the terms, which is too slow to run in a transaction."""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class Adopted:
    """An adopted body. `before` means that it already existed and is unchanged. `earlier` is its imported history."""

    body: str
    key: str
    terms: str
    before: bool = False
    earlier: EarlierTaken | None = None
    by_email: tuple[str, ...] = ()


def adopt_body(tx: Transaction, command: AdoptBody) -> Adopted | FieldErrors:
    """Create a body. Return errors if, for example, a blank is unfilled, a seat is unknown or the key is taken."""
    fill = {name: value.isoformat() if isinstance(value, date) else value for name, value in command.fill.items()}
    try:
        terms = read_terms(command.terms, fill)
    except TermsError as error:
        first = error.problems[0]
        facts: dict[str, Fact] = {
            "path": ".".join(map(str, first.path)),
            "problem": first.message,
            "problems": len(error.problems),
        }
        return FieldErrors(errors={"terms": Finding(code="terms-unreadable", met=False, facts=facts, reading="entry")})
    name = clean_text(command.name)
    errors = {
        **(blank_errors(terms, is_new=True) or _check_lint(command)),
        **identity_errors(tx, key=command.key, name=name, channel=command.channel),
        **_check_places(command, terms),
        **_find_partners(tx, command),
        **check_invitees(tx, _list_chosen(command)),
        **_check_meetings(command, terms),
    }
    if errors:
        return FieldErrors(errors=errors)

    body = Body(
        team=command.act.team,
        id=tx.new_id(),
        key=command.key,
        name=name,
        channel=command.channel,
        terms=tx.put_terms(command.terms, fill),
        language=command.language,
    )
    tx.add(body)
    tx.log(body.id, "setup:body:adopted", {"key": body.key, "terms": body.terms, "channel": body.channel})
    first_version(tx, body, command.agreed, command.entered_by)
    _populate_body(tx, body, _store_invitees(tx, command), terms)
    notify_left_rules(tx, body, terms, 1)
    by_email = list_invitees(person for _, person in _list_chosen(command))
    return Adopted(body=body.id, key=body.key, terms=body.terms, by_email=by_email)


def _check_lint(command: AdoptBody) -> dict[str, Finding]:
    finding = Finding(code="terms-faults-unreadable", met=False, facts={"count": command.lint_errors}, reading="entry")
    return {"terms": finding} if command.lint_errors else {}


def blank_errors(terms: Terms, *, is_new: bool = False) -> dict[str, Finding]:
    """Return an error for each unfilled blank in the terms, keyed by `fill.<name>`.

    A new committee must also answer each choice that has no preset. An existing one keeps the first answer.
    """
    unchosen = [blank for blank in terms.blanks if is_new and blank.no_preset and blank.value is None]
    return {
        f"fill.{blank.name}": Finding(
            code="blank-open-asked",
            clause=blank.clause,
            met=False,
            facts={"blank": blank.name, "question": blank.question},
            reading="entry",
        )
        for blank in (*terms.open_blanks, *unchosen)
    }


def identity_errors(tx: Transaction, *, key: str, name: str, channel: str) -> dict[str, Finding]:
    """Validate a new body's key, cleaned name and channel, and return the errors by field."""
    errors: dict[str, Finding] = {}
    if not KEY.fullmatch(key):
        errors["key"] = Finding(code="key-unreadable", met=False, reading="entry")
    elif tx.body_by_key(key) is not None:
        errors["key"] = Finding(
            code="key-taken", met=False, facts={"key": key, "free": free_key(tx, key)}, reading="register"
        )
    if (error := check_words(name, name="name", limit=NAME_LIMIT)) is not None:
        errors["name"] = error
    if not channel:
        errors["channel"] = Finding(code="channel-missing", met=False, reading="entry")
    elif tx.body_in_channel(channel) is not None:
        errors["channel"] = Finding(code="channel-taken", met=False, reading="register")
    return errors


def _check_places(command: AdoptBody, terms: Terms) -> dict[str, Finding]:
    """Return an error for each seat, attendee place or office that the terms do not define."""
    offices = offices_of(terms)
    checks = {
        "seats": ("seat-unknown", command.seats, tuple(seat.id for seat in terms.seats)),
        "attendees": ("attendee-unknown", command.attendees, tuple(place.id for place in terms.attendees)),
        "officers": ("office-unknown", command.officers, offices),
        "outside": ("office-unknown", command.outside, offices),
    }
    return {
        f"{field}.{name}": Finding(code=code, met=False, facts={"name": name, "names": names}, reading="entry")
        for field, (code, entered, names) in checks.items()
        for name in entered
        if name not in names
    }


def _list_chosen(command: AdoptBody) -> list[tuple[str, str]]:
    """Return the field and the person for each role that is filled."""
    return [
        *((f"seats.{seat}", person) for seat, person in command.seats.items() if person),
        *((f"attendees.{place}", person) for place, person in command.attendees.items()),
        *((f"officers.{office}", person) for office, people in command.officers.items() for person in people),
    ]


def _find_partners(tx: Transaction, command: AdoptBody) -> dict[str, Finding]:
    """Refuse anyone known to belong to another workspace, such as a Slack Connect partner."""
    return {
        name: Finding(code="holder-unknown", met=False, facts={"person": person}, reading="entry")
        for name, person in _list_chosen(command)
        if (known := tx.person(person)) is not None and known.kind is PersonKind.STRANGER
    }


def _check_meetings(command: AdoptBody, terms: Terms) -> dict[str, Finding]:
    problems = (
        (number, _check_meeting(terms, kind, held, number))
        for number, (kind, held) in enumerate(command.meetings, start=1)
    )
    return {f"meetings.{number}": problem for number, problem in problems if problem is not None}


def _check_meeting(terms: Terms, kind: str, held: str, number: int) -> Finding | None:
    if kind not in terms.meetings.kinds:
        facts: dict[str, Fact] = {"name": kind, "names": tuple(terms.meetings.kinds)}
        return Finding(code="meeting-kind-unknown", met=False, facts=facts, reading="entry")
    instant = _parse_instant(held, terms.time_zone)
    if isinstance(instant, Finding):
        if instant.code in CLOCKS_CHANGE:
            return instant
        return Finding(code="meeting-unreadable", met=False, facts={"number": number}, reading="entry")
    return None


def _parse_instant(held: str, zone: str) -> datetime | Finding:
    """Parse a meeting time, using its own UTC offset if it has one, or else the given zone."""
    try:
        written = datetime.fromisoformat(held)
    except ValueError:
        return Finding(code="meeting-unreadable", met=False, reading="entry")
    if written.tzinfo is not None:
        return written.astimezone(UTC)
    read = read_deadline(held[:16], zone)
    return read if isinstance(read, Finding) else read.instant


def _store_invitees(tx: Transaction, command: AdoptBody) -> AdoptBody:
    """Return the command with an ID in place of each name and address."""
    ids = {person: store_invitee(tx, person) for _, person in _list_chosen(command)}
    since = dict(command.since)
    for office, people in command.officers.items():
        since |= {f"officers.{office}.{ids[person]}": since.get(f"officers.{office}.{person}", "") for person in people}
    return replace(
        command,
        seats={seat: person and ids[person] for seat, person in command.seats.items()},
        attendees={place: ids[person] for place, person in command.attendees.items()},
        officers={office: tuple(ids[person] for person in people) for office, people in command.officers.items()},
        since=since,
    )


def _populate_body(tx: Transaction, body: Body, command: AdoptBody, terms: Terms) -> None:
    def term(name: str) -> Term:
        return Term(since=command.since.get(name, ""), agreed=command.agreed)

    for seat in terms.seats:
        person = command.seats.get(seat.id)
        if person:
            enrol(tx, Place(body=body.id, kind=PlaceKind.SEAT, name=seat.id), person, term(f"seats.{seat.id}"))
        else:
            tx.appoint(body.id, seat.id, None)
        tx.log(body.id, "setup:seat:filled", {"of_seat": seat.id, "person": person})
    for place, person in command.attendees.items():
        enrol(tx, Place(body=body.id, kind=PlaceKind.ATTENDEE, name=place), person, term(f"attendees.{place}"))
        tx.log(body.id, "setup:attendee:named", {"place": place, "person": person})
    for office, people in command.officers.items():
        for person in dict.fromkeys(people):
            enrol(
                tx, Place(body=body.id, kind=PlaceKind.OFFICE, name=office), person, term(f"officers.{office}.{person}")
            )
            tx.log(body.id, "setup:officer:named", {"office": office, "person": person})
    for office, contacts in command.outside.items():
        for name, email in contacts:
            add_contact(tx, body.id, office, name, straighten(email))
    for kind, held in command.meetings:
        _add_meeting(tx, body, terms, kind, held)


def _add_meeting(tx: Transaction, body: Body, terms: Terms, kind: str, held: str) -> None:
    """Store and log a meeting whose time has already been validated."""
    at = _parse_instant(held, terms.time_zone)
    if isinstance(at, Finding):
        raise TypeError(held)
    meeting = Meeting(team=tx.team, id=tx.new_id(), body=body.id, kind=kind, held_at=at, zone=terms.time_zone)
    tx.add(meeting)
    data = {"meeting": meeting.id, "kind": kind, "held_at": at.isoformat()}
    tx.log(body.id, "setup:meeting:entered", data)


def welcome(tx: Transaction, command: Welcome) -> bool:
    """Queue the welcome message for a body's channel. Return False if the body does not exist."""
    body = tx.body(command.body)
    if body is None:
        return False

    words = dict(tx.terms(body.terms).words)
    key = make_key("welcome", body.id)
    tx.post("welcome", body=body.id, to=body.channel, key=key, data={"body": body.name, "words": words})
    return True


@dataclass(frozen=True, slots=True, kw_only=True)
class AdoptBodies:
    """Command to adopt several bodies together.

    `bodies` pairs each with its parent's key, or "". A parent may come later in the list. `earlier` holds, by body key,
    the workbook of records from before the body used Quorate.
    """

    act: Act
    bodies: tuple[tuple[AdoptBody, str], ...]
    earlier: Mapping[str, Workbook | Lines] = field(default_factory=dict)


class NotAllError(Exception):
    """Raised to roll back the transaction when any one of several bodies cannot be adopted."""

    def __init__(self, answers: tuple[FieldErrors, ...]) -> None:
        """`answers` holds each body's errors, and is empty for a body that was itself valid."""
        self.answers = answers
        super().__init__(answers)


def adopt_bodies(tx: Transaction, command: AdoptBodies) -> tuple[Adopted, ...]:
    """Adopt all the bodies, link their parents and import their history. Raise `NotAllError` if any fails."""
    answers = [_find_existing(tx, body) or adopt_body(tx, body) for body, _ in command.bodies]
    for index, (_, parent) in enumerate(command.bodies):
        answer = answers[index]
        if parent and isinstance(answer, Adopted) and not answer.before:
            below = place_below(tx, PlaceBelow(act=command.act, body=answer.body, parent=parent))
            answers[index] = below if isinstance(below, FieldErrors) else answer
    for index, (body, _) in enumerate(command.bodies):
        answer, sheets = answers[index], command.earlier.get(body.key)
        if sheets is not None and isinstance(answer, Adopted):
            answers[index] = _import_history(tx, command.act, answer, sheets)
    adopted = tuple(result for result in answers if isinstance(result, Adopted))
    if len(adopted) < len(answers):
        raise NotAllError(tuple(result if isinstance(result, FieldErrors) else FieldErrors() for result in answers))
    return adopted


class PreviewOnlyError(Exception):
    """Carries the preview of each committee's workbook out of a transaction, and so rolls it back."""

    def __init__(self, previews: Mapping[str, Preview]) -> None:
        self.previews = previews
        super().__init__()


def preview_adoption(tx: Transaction, command: AdoptBodies) -> Mapping[str, Preview]:
    """Preview each committee's import, and always raise `PreviewOnlyError` with the previews.

    A preview depends on who is on the committee, so the committees are adopted and then rolled back.
    """
    previews = {}
    for adopted in adopt_bodies(tx, replace(command, earlier={})):
        body, lines = tx.body(adopted.body), command.earlier.get(adopted.key)
        if body is not None and isinstance(lines, Lines):
            previews[adopted.key] = build_preview(tx, body, lines)
    raise PreviewOnlyError(previews)


def _import_history(tx: Transaction, act: Act, adopted: Adopted, sheets: Workbook | Lines) -> Adopted | FieldErrors:
    """Import an adopted body's earlier records. Errors are keyed by `earlier.<row>.<column>.<sheet>`."""
    taken = take_earlier(tx, TakeEarlier(act=act, body=adopted.body, sheets=sheets))
    if isinstance(taken, FieldErrors):
        return FieldErrors(errors={f"{EARLIER}{name}": finding for name, finding in taken.errors.items()})
    return replace(adopted, earlier=taken) if isinstance(taken, EarlierTaken) else adopted


def _find_existing(tx: Transaction, command: AdoptBody) -> Adopted | None:
    """Return the existing body with the same key, name and channel, which an earlier run must have created."""
    body = tx.body_by_key(command.key)
    if body is None or (body.name, body.channel) != (clean_text(command.name), command.channel):
        return None
    return Adopted(body=body.id, key=body.key, terms=body.terms, before=True)
