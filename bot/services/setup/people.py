"""Place the people in a set-up draft: seat holders, attendees, officers and signatories, with their start dates.

A signatory who is named by address takes part by email, because a contact can't sign.
"""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace
from datetime import date
from typing import Any, cast

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.parsing.addresses import NoAddressError, people_typed
from bot.rules.terms.offices import map_rival_seats
from bot.rules.terms.parts import Terms
from bot.rules.terms.reading import read_terms
from bot.services.bodies.holders import today
from bot.services.bodies.parents import read_parent
from bot.services.checks.fields import FieldErrors, clean_text, explain_bad_email
from bot.services.participants.body_roles import list_needed_offices, may_sit
from bot.services.participants.contacts import check_invitees, format_invitee, parse_invitee
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.participants.seats import signing_office
from bot.services.setup.drafts import DraftSaved, draft_of, saved
from storage.facts import Act, Draft
from storage.transaction import Transaction

ALL = "all"
"""The key of the default start date, for everyone who has no date of their own."""
_SECRETARY = re.compile(
    r"(?:(?:the|hon\.?|honorary|committee|board|parish|town) )*(?:secretary|clerk)(?: to the \w+)?"
    r"|(?:yr? )?(?:ysgrifennydd|clerc)(?: mygedol| y pwyllgor| y cyngor)?",
    re.IGNORECASE,
)
"""The titles of a committee's own secretary. A Membership Secretary, for example, is someone else."""


def list_typed_signatories(draft: Draft, terms: Terms) -> list[str]:
    """Return the signatories who were typed in as people outside Slack, each as `Name <address>`."""
    typed = cast("list[list[str]]", draft.outside.get(signing_office(terms), []))
    return [format_invitee(name, email) for name, email in typed]


def invite_signatories(draft: Draft, terms: Terms) -> Draft:
    """Return the draft with its typed signatories as officers. This is not saved, so they can still be edited."""
    office, typed = signing_office(terms), list_typed_signatories(draft, terms)
    if not typed:
        return draft
    outside = {other: contacts for other, contacts in draft.outside.items() if other != office}
    if office not in list_needed_offices(terms):
        return replace(draft, outside=outside)
    chosen = cast("list[str]", draft.officers.get(office, []))
    return replace(draft, officers={**draft.officers, office: list(dict.fromkeys([*chosen, *typed]))}, outside=outside)


@dataclass(frozen=True, slots=True, kw_only=True)
class SeatPeople:
    """Command to save a draft's seat holders and attendees, each a map of place to person ("" for vacant).

    `roster` is a list, pasted or from a file, which takes precedence. With `looked_up`, Slack has just been asked about
    everyone chosen, so anyone who is still unknown is refused.
    """

    act: Act
    draft: str
    seats: Mapping[str, str]
    attendees: Mapping[str, str]
    roster: str = ""
    is_file: bool = False
    looked_up: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class NameOfficers:
    """Command to save a draft's officers and parent body.

    `officers` maps each office to people in the workspace, and `outside` to lines that each have a name and an email
    address. `above` holds the form values for `read_parent`, if any. `looked_up` is as in `SeatPeople`.
    If `officers` leaves out the secretariat, it goes to the person in the secretary's role.
    """

    act: Act
    draft: str
    officers: Mapping[str, tuple[str, ...]]
    outside: Mapping[str, str] = field(default_factory=dict)
    above: Mapping[str, str] = field(default_factory=dict)
    looked_up: bool = False


def seat_people(tx: Transaction, command: SeatPeople) -> DraftSaved | FieldErrors | Refusal:
    """Save the seat holders and attendees chosen in the form. A pasted list is stored as is for `take_list`."""
    draft = draft_of(tx, command.draft, command.act.person)
    if isinstance(draft, Refusal):
        return draft
    if errors := _check_holders(tx, command.seats, command.attendees, looked_up=command.looked_up):
        return FieldErrors(errors=errors)
    listed, answers = command.roster.strip("\n") or None, {**draft.list_answers, "is_file": command.is_file}
    return seated(tx, draft, command.seats, command.attendees, listed=listed, list_answers=answers)


def seated(
    tx: Transaction, draft: Draft, seats: Mapping[str, str], attendees: Mapping[str, str], **more: Any
) -> DraftSaved | FieldErrors:
    """Save a draft's seat holders and attendees, and any other fields given in `more`.

    Return a field error for anyone who is known to be unable to hold a place.
    """
    if errors := _check_holders(tx, seats, attendees, looked_up=False):
        return FieldErrors(errors=errors)

    chosen = {"seats": seats, "attendees": attendees}
    merged = {kind: _merge_choices(getattr(draft, kind), places) for kind, places in chosen.items()}
    since = {name: day for name, day in draft.since.items() if _has_same_holder(draft, merged, name)}
    return saved(tx, draft, **merged, **{**more, "since": {**since, **more.get("since", {})}})


def _has_same_holder(draft: Draft, merged: Mapping[str, Mapping[str, object]], name: str) -> bool:
    """Return whether a place still has the holder for whom its start date was entered."""
    kind, _, place = name.partition(".")
    return kind not in merged or getattr(draft, kind).get(place) == merged[kind].get(place)


def _merge_choices(before: Mapping[str, object], chosen: Mapping[str, str]) -> dict[str, object]:
    """Overlay the form's choices on the stored ones, and drop vacant places."""
    return {place: person for place, person in {**before, **chosen}.items() if person}


def _check_holders(
    tx: Transaction, seats: Mapping[str, str], attendees: Mapping[str, str], *, looked_up: bool
) -> dict[str, Finding]:
    return {
        f"{kind}.{place}": _report_unknown(person)
        for kind, places in (("seats", seats), ("attendees", attendees))
        for place, person in places.items()
        if person and not _can_hold_role(tx, person, looked_up=looked_up)
    }


@dataclass(frozen=True, slots=True, kw_only=True)
class PickedQuery:
    """The person picked in each field of a form. Slack has just been asked about them."""

    act: Act
    picked: Mapping[str, str]


def check_picked(tx: Transaction, query: PickedQuery) -> dict[str, Finding]:
    """Return an error for each field whose person is unknown, or can't hold a role."""
    return {
        name: _report_unknown(person)
        for name, person in query.picked.items()
        if not _can_hold_role(tx, person, looked_up=True)
    }


def _can_hold_role(tx: Transaction, person: str, *, looked_up: bool) -> bool:
    known = tx.person(person)
    return may_sit(known) or parse_invitee(person) is not None or (known is None and not looked_up)


def _report_unknown(person: str) -> Finding:
    return Finding(code="holder-unknown", met=False, facts={"person": person}, reading="entry")


def name_officers(tx: Transaction, command: NameOfficers) -> DraftSaved | FieldErrors | Refusal:
    """Save a draft's officers, in the workspace or known by email address, and its parent body."""
    draft = draft_of(tx, command.draft, command.act.person)
    if isinstance(draft, Refusal):
        return draft
    errors: dict[str, Finding] = {}
    outside: dict[str, object] = {}
    for office, lines in command.outside.items():
        parsed = read_contacts(lines)
        if isinstance(parsed, Finding):
            errors[f"outside.{office}"] = parsed
        else:
            outside[office] = [list(contact) for contact in parsed]
    for office, people in command.officers.items():
        for person in people:
            if not _can_hold_role(tx, person, looked_up=command.looked_up):
                errors[f"officers.{office}"] = _report_unknown(person)
    terms = read_terms(draft.terms, draft.fill) if draft.terms else None
    if terms is not None:
        typed = list_typed_signatories(replace(draft, outside=outside), terms)
        errors |= check_invitees(tx, ((f"outside.{signing_office(terms)}", person) for person in typed))
    above = read_parent(tx, command.above, draft.body or "") if any(command.above.values()) else {}
    if isinstance(above, FieldErrors):
        errors |= above.errors
    if errors or isinstance(above, FieldErrors):
        return FieldErrors(errors=errors)
    named = {SECRETARIAT: list_secretaries_by_role(draft, terms), **command.officers}
    officers = {office: list(people) for office, people in named.items() if people}
    return saved(
        tx, draft, officers=officers, outside={o: contacts for o, contacts in outside.items() if contacts}, above=above
    )


def list_secretaries_by_role(draft: Draft, terms: Terms | None) -> tuple[str, ...]:
    """Return the people in Slack who were given a role such as Secretary or Clerk, and need not be asked for again."""
    roles = (post for post in (posts(draft, terms) if terms else ()) if not post.office)
    people = (post.person for post in roles if _SECRETARY.fullmatch(post.place))
    return tuple(person for person in dict.fromkeys(people) if parse_invitee(person) is None)


def read_contacts(lines: str) -> tuple[tuple[str, str], ...] | Finding:
    """Parse lines such as `Ann Lee <ann@example.org>` into (name, email), or return a finding for a bad line."""
    try:
        return people_typed(clean_text(lines, lines=True))
    except NoAddressError as error:
        return explain_bad_email(error.line)


@dataclass(frozen=True, slots=True, kw_only=True)
class SetFirstDays:
    """Command to set start dates.

    `days` maps a place (`seats.gp`, `officers.secretariat.U01` or `all`) to an ISO date, or to "" for the default.
    """

    act: Act
    draft: str
    days: Mapping[str, str]


@dataclass(frozen=True, slots=True, kw_only=True)
class Post:
    """A person's place in a draft. `name` is the key of its start date, and `place` its title or office."""

    name: str
    place: str
    person: str
    office: bool = False


def posts(draft: Draft, terms: Terms) -> Iterator[Post]:
    """Yield each post that a draft fills, in the order of the terms, with offices last."""
    for seat in terms.seats:
        if person := draft.seats.get(seat.id):
            yield Post(name=f"seats.{seat.id}", place=seat.shown_title, person=str(person))
    for place in terms.attendees:
        if person := draft.attendees.get(place.id):
            yield Post(name=f"attendees.{place.id}", place=place.title, person=str(person))
    for office, people in draft.officers.items():
        for person in dict.fromkeys(people if isinstance(people, list | tuple) else ()):
            yield Post(name=f"officers.{office}.{person}", place=office, person=str(person), office=True)


def set_first_days(tx: Transaction, command: SetFirstDays) -> DraftSaved | FieldErrors | Refusal:
    """Save people's start dates in a draft. Future dates are refused: appoint those people after activation."""
    draft = draft_of(tx, command.draft, command.act.person)
    if isinstance(draft, Refusal):
        return draft
    now = today(tx.now(), read_terms(draft.terms, draft.fill))
    errors = {
        f"since.{name}": error for name, day in command.days.items() if (error := wrong_day(day, now)) is not None
    }
    if errors:
        return FieldErrors(errors=errors)
    return saved(tx, draft, since={name: day for name, day in {**draft.since, **command.days}.items() if day})


def wrong_day(day: str, now: str) -> Finding | None:
    """Return a finding if a start date (ISO) is invalid or later than today, `now`. An empty date is valid."""
    if not day:
        return None
    try:
        date.fromisoformat(day)
    except ValueError:
        return Finding(code="due-unreadable", met=False, reading="entry")
    return Finding(code="day-ahead", met=False, facts={"day": day}, reading="entry") if day > now else None


def told_days(draft: Draft, terms: Terms) -> list[list[object]]:
    """Return [place, person, is an office, start date] for everyone in a draft who has their own start date."""
    dated = ((post, draft.since.get(post.name)) for post in posts(draft, terms))
    return [[post.place, post.person, post.office, day] for post, day in dated if day]


def first_days(draft: Draft, terms: Terms, live: str) -> dict[str, str]:
    """Return the start date of each post in a draft. The default is the shared date, or else `live` (ISO)."""
    default = draft.since.get(ALL) or live
    return {post.name: str(draft.since.get(post.name) or default) for post in posts(draft, terms)}


def reseat(draft: Draft, before: Terms, after: Terms) -> dict[str, Any]:
    """Return a draft's people and start dates under new roles. Anyone whose seat has gone takes a vacancy in its role.

    If there is none, they stay in the draft without a place, so that `list_unplaced` names them.
    """
    held = {"seats": dict(draft.seats), "attendees": dict(draft.attendees)}
    since, placed = dict(draft.since), _list_placed(draft, before)
    roles = {seat.id: seat.role for seat in before.seats}
    places = [("seats", seat.id, seat.role) for seat in after.seats]
    places += [("attendees", place.id, place.id) for place in after.attendees]
    for kind, old, new in (
        ("seats", before.seat_ids, after.seat_ids),
        ("attendees", before.attendee_ids, after.attendee_ids),
    ):
        for place, person in getattr(draft, kind).items():
            if place not in old and person in placed:
                del held[kind][place]
            elif place in old and place not in new:
                free = ((to, at) for to, at, role in places if role == roles.get(place, place) and at not in held[to])
                to, at = next(free, (kind, place))
                held[to][at] = held[kind].pop(place)
                if day := since.pop(f"{kind}.{place}", None):
                    since[f"{to}.{at}"] = day
    return {**held, "since": since}


def _list_placed(draft: Draft, terms: Terms) -> set[object]:
    seated = {person for place, person in draft.seats.items() if place in terms.seat_ids}
    return seated | {person for place, person in draft.attendees.items() if place in terms.attendee_ids}


def list_unplaced(draft: Draft, terms: Terms) -> list[str]:
    """Return the people whose role was removed after they were given it."""
    placed = _list_placed(draft, terms)
    people = dict.fromkeys((*draft.seats.values(), *draft.attendees.values()))
    return [str(person) for person in people if person and person not in placed]


def vacate_earlier(held: Mapping[str, object], listed: Mapping[str, str], terms: Terms) -> dict[str, str]:
    """Return as vacant the earlier places of a list's people. Only roles with a vote can be combined."""
    voting = {seat.id for seat in terms.seats if seat.votes}
    people, without_vote = set(listed.values()), {person for place, person in listed.items() if place not in voting}
    return {place: "" for place, person in held.items() if person in (without_vote if place in voting else people)}


def map_draft_rivals(tx: Transaction, draft: Draft, terms: Terms | None) -> dict[str, tuple[str, ...]]:
    """Return `map_rival_seats` for a new committee's people or, for a change of rules, today's members."""
    if terms is None:
        return {}
    named = {seat: str(person) for seat, person in draft.seats.items() if person}
    return map_rival_seats(terms, tx.holders(draft.body) if draft.body else named)


def is_each_chosen(rivals: Mapping[str, tuple[str, ...]], chosen: tuple[str, ...]) -> bool:
    return all(len(set(seats).intersection(chosen)) == 1 for seats in rivals.values())


def save_counting_roles(tx: Transaction, draft: Draft, terms: Terms, chosen: tuple[str, ...]) -> tuple[Draft, Terms]:
    """Write the choices into the draft's terms, so that they are approved with them and each vote keeps its own."""
    rivals = map_draft_rivals(tx, draft, terms)
    seats = sorted(seat for own in rivals.values() for seat in own if seat in chosen)
    if not seats:
        return draft, terms
    written = {**draft.terms, "counts_first": seats}
    saved(tx, draft, terms=written)
    return replace(draft, terms=written), read_terms(written, draft.fill)
