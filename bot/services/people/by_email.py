"""People whom a file or a set-up draft names by email address, before they exist.

Such a person is written `Name <address>` in place of a member ID, and is stored only when the committee is created.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding
from bot.rules.parsing.addresses import straighten, to_sendable
from bot.services.common.fields import check_words, clean_text
from bot.services.people.names import plain_name
from storage.facts import Person, PersonKind

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping

    from storage.transaction import Transaction

MAX_INVITEE = 150
"""Slack's limit on the value of an option."""
IN_SLACK = frozenset({PersonKind.MEMBER, PersonKind.GUEST})
_NOT_IN_NAME = str.maketrans(",<>", "   ")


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
