"""How to name and reach people: their email addresses, their time zones, and who gets a direct message.

Names are compared without titles, accents or case, because people type them differently. A very large body gets one
channel message instead of a message for each member.
"""

import difflib
import re
import unicodedata
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from bot.rules.days.reminders import woken
from bot.rules.facts.findings import Finding
from bot.rules.parsing.addresses import straighten, to_sendable
from bot.rules.terms.parts import Terms
from bot.services.checks.fields import check_words, clean_text
from bot.services.checks.permissions import Role
from storage.facts import Act, Decision, Person, PersonKind
from storage.facts.addresses import OUTSIDE_PREFIX, Address
from storage.transaction import Transaction

CODE_LIFETIME = timedelta(minutes=10)

TITLES = frozenset(
    {
        *("dr", "mr", "mrs", "miss", "ms", "mx", "prof", "professor", "cllr", "councillor", "sir", "dame", "lord"),
        *("lady", "rev", "revd", "canon", "cyng", "cynghorydd", "athro", "parch", "parchedig"),
    }
)
MAX_NEAR = 3

MAX_INVITEE = 150
"""Slack's limit on the value of an option."""
IN_SLACK = frozenset({PersonKind.MEMBER, PersonKind.GUEST})
_NOT_IN_NAME = str.maketrans(",<>", "   ")

MAX_TOLD = 300
"""The maximum number of people who are sent the same direct message."""


@dataclass(frozen=True, slots=True, kw_only=True)
class NamesQuery:
    act: Act
    people: frozenset[str]


def are_independent(tx: Transaction, first: str, second: str) -> bool:
    """Return whether two people count as two for an approval.

    Someone who enters an address may be entering their own. So they count as one with that person, and with anyone
    whom that person enters, until a second person has approved the address.
    """
    return list_people_behind(tx, first).isdisjoint(list_people_behind(tx, second))


def list_people_behind(tx: Transaction, person: str) -> set[str]:
    """Return the person and their sponsors. Ended addresses count, so changing one or moving to Slack hides no one."""
    return {person}.union(*((address.sponsors or "").split() for address in tx.addresses_ever(person)))


def read_names(tx: Transaction, query: NamesQuery) -> dict[str, str]:
    """Return the names of the known people among these IDs."""
    return {ident: person.name for ident, person in tx.people(query.people).items()}


def find_unconfirmed(tx: Transaction, body: str, person: str) -> Address | None:
    """Return the address at which a deputy was first entered, if no second person has approved it.

    Changing it or moving to Slack confirms nothing, because anyone who reads that mailbox can. A member or secretary
    of the body reads its confidential business anyway.
    """
    addresses = tx.addresses_ever(person) if person.startswith(OUTSIDE_PREFIX) else ()
    if not addresses or not all(address.sponsors for address in addresses):
        return None
    is_appointed = person in (*tx.holders(body).values(), *tx.officers(body, Role.SECRETARIAT.value))
    return None if is_appointed else min(addresses, key=lambda address: address.entered_at)


def is_unconfirmed_on(tx: Transaction, decision: Decision, deputy: str) -> bool:
    """Return whether a deputy's address keeps them out of a decision. Votes from before the upgrade are exempt."""
    address = None if decision.confidential is None else find_unconfirmed(tx, decision.body, deputy)
    return address is not None and not any(
        address.check_from is None or nomination.nominated_at < address.check_from
        for nomination in tx.nominations(decision=decision.id)
        if nomination.person == deputy
    )


def plain_name(name: str) -> str:
    """Normalise a name: `Dr Siân O’Neill-Rees` becomes `sian oneill rees`. A title on its own is kept."""
    spelt = unicodedata.normalize("NFKD", re.sub("['’‘ʼ`´′＇]", "", name.casefold()))
    letters = (char for char in spelt if not unicodedata.combining(char))
    words = re.findall(r"\w+", "".join(letters))
    while len(words) > 1 and words[0] in TITLES:
        del words[0]
    return " ".join(words)


def near_names(name: str, known: Iterable[str]) -> tuple[str, ...]:
    """Suggest the known names that have a similar spelling to `name`, or the same surname."""
    by_plain = {plain_name(option): option for option in known}
    typed = plain_name(name)
    alike = difflib.get_close_matches(typed, by_plain, n=MAX_NEAR, cutoff=0.75)
    family = [option for option in by_plain if typed and option.rpartition(" ")[2] == typed.rpartition(" ")[2]]
    return tuple(by_plain[option] for option in dict.fromkeys((*alike, *family)))[:MAX_NEAR]


# People whom a file or a set-up draft names by email address, before they exist.
# Such a person is written `Name <address>` in place of a member ID, and is stored only when the committee is created.


def format_invitee(name: str, email: str) -> str:
    """Write a name and address as one value. It has no comma, which separates the people chosen in a form."""
    return f"{clean_text(name.translate(_NOT_IN_NAME))} <{straighten(email).lower()}>"


def parse_invitee(person: str) -> tuple[str, str] | None:
    """Return the name and address, or None if this is a member ID."""
    name, bracket, email = person.removesuffix(">").rpartition(" <")
    return (name, email) if bracket else None


def list_invitees(people: Iterable[str]) -> tuple[str, ...]:
    return tuple(person for person in dict.fromkeys(people) if parse_invitee(person))


def is_usable(invitee: str) -> bool:
    """Return whether someone has a name, as opposed to a member ID or an address, and an address that can be used."""
    name, email = parse_invitee(invitee) or ("", "")
    is_name = any(map(str.isalpha, name)) and not any(char.isdigit() or char == "@" for char in name)
    return is_name and bool(to_sendable(email)) and check_words(invitee, name="name", limit=MAX_INVITEE) is None


def read_owners(tx: Transaction) -> dict[str, str]:
    """Return the name of each address's owner, by address."""
    addresses = tx.addresses()
    people = tx.people(address.person for address in addresses)
    return {address.email: people[address.person].name for address in addresses}


def list_slack_users(tx: Transaction) -> list[Person]:
    return [person for person in tx.everybody() if person.kind in IN_SLACK]


def check_namesake(name: str, known: Mapping[str, Person]) -> Finding | None:
    """Refuse a new address under a known person's name, which could give them two votes. `known` is by plain name."""
    if (namesake := known.get(plain_name(name))) is None:
        return None
    if namesake.kind in IN_SLACK:
        return Finding(code="invitee-in-slack", met=False, facts={"name": name, "id": namesake.id}, reading="entry")
    return Finding(code="invitee-listed", met=False, facts={"name": name}, reading="entry")


def check_invitees(tx: Transaction, chosen: Iterable[tuple[str, str]]) -> dict[str, Finding]:
    """Return an error by field for each invitee who can't be stored. `chosen` has pairs of a field and a person."""
    invitees = [(field, person, *parsed) for field, person in chosen if (parsed := parse_invitee(person))]
    if not invitees:
        return {}
    owners, errors = read_owners(tx), {}
    known = {plain_name(person.name): person for person in list_slack_users(tx)}
    for field, person, name, email in sorted(invitees, key=lambda invitee: invitee[3] not in owners):
        facts = {"name": name, "email": email}
        if not is_usable(person):
            errors[field] = Finding(code="invitee-unreadable", met=False, facts=facts, reading="entry")
        elif email not in owners and (error := check_namesake(name, known)) is not None:
            errors[field] = error
        elif plain_name(owners.setdefault(email, name)) != plain_name(name):
            errors[field] = Finding(code="invitee-address-taken", met=False, facts=facts, reading="entry")
        else:
            known.setdefault(plain_name(name), Person(team=tx.team, id="", name=name, kind=PersonKind.OUTSIDE))
    return errors


def clocks_of(person: Person | None, terms: Terms) -> ZoneInfo:
    """Return a person's time zone, or the body's if theirs is missing or not recognised."""
    name = "" if person is None else person.zone
    try:
        return ZoneInfo(name or terms.time_zone)
    except KeyError, ValueError, OSError:
        return ZoneInfo(terms.time_zone)


def when_awake(tx: Transaction, person: str, terms: Terms, now: datetime, before: datetime) -> datetime:
    """Return when to message a person: now, or next morning in their quiet hours if that is before `before`."""
    at = woken(now, clocks_of(tx.person(person), terms))
    return at if at < before else now


def select_outside(tx: Transaction, people: Iterable[str]) -> list[str]:
    """Return those of these people who take part by email."""
    return sorted(ident for ident, person in tx.people(people).items() if person.kind is PersonKind.OUTSIDE)


def list_outside(tx: Transaction, body: str) -> list[str]:
    """Return the members, attendees and secretaries of a body who take part by email."""
    if not (addressed := {address.person for address in tx.addresses()}):
        return []
    people = {*tx.holders(body).values(), *tx.attendees(body).values(), *tx.officers(body, Role.SECRETARIAT)}
    return select_outside(tx, addressed.intersection(people))


def is_crowd(people: Collection[object]) -> bool:
    """Return whether there are too many people to message individually, so the channel is used instead."""
    return len(people) > MAX_TOLD


def told_alone(people: tuple[str, ...]) -> tuple[str, ...]:
    """Return the people who get a direct copy of a channel message: all of them, or none if there are too many."""
    return () if is_crowd(people) else people
