"""Store people's Slack profiles, and add someone by name and email address.

A new person is stored only if the appointment or nomination that names them succeeds.
"""

import re
from collections.abc import Callable
from dataclasses import dataclass, replace
from datetime import timedelta
from typing import Any

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.parsing.addresses import email_typed, find_unsendable, has_stray_words
from bot.rules.parsing.text import beginning
from bot.services.alternates.address_checks import list_confirmers, list_waiting
from bot.services.bodies.channels import person_left
from bot.services.bodies.departures import end_closed_accounts_cover
from bot.services.checks.fields import (
    FieldErrors,
    check_words,
    clean_text,
    entry_error,
    explain_bad_email,
    wrong_fields,
)
from bot.services.checks.visibility import Shown, can_see
from bot.services.participants.body_roles import bodies_for, find_people_of, has_part, in_charge, roles_in
from bot.services.participants.contacts import (
    CODE_LIFETIME,
    check_namesake,
    list_people_behind,
    list_slack_users,
    parse_invitee,
    plain_name,
)
from bot.services.results.signatories import names_for
from bot.services.shared_writes.messages import notify_about_body
from storage.facts import Act, Body, Person, PersonKind
from storage.facts.addresses import OUTSIDE_PREFIX, AccountLink, Address, AddressChange, Browser, Code
from storage.queries.inbox import service_result
from storage.transaction import Transaction

NAME_LIMIT = 80
ENGLISH = "en"

MAX_NEW_ADDRESSES, ALLOWANCE_PERIOD = 3, timedelta(days=30)
_TAG = re.compile(r"\+[^@]*")
"""The part of an address that mail servers ignore, as in nia+deputy@example.org."""


def store_person(tx: Transaction, person: Person) -> None:
    tx.put_person(person)
    data = {"person": person.id, "kind": person.kind.value, "zone": person.zone, "language": person.language}
    tx.log("", "slack:person:remembered", {**data, "name": tx.text(person.name)})


def add_outside_person(tx: Transaction, *, name: str, email: str) -> Person:
    """Store a new person with their address. The caller has validated both, and checked that the address is free.

    They have no time zone of their own, so each committee's is used.
    """
    person = Person(team=tx.team, id=OUTSIDE_PREFIX + tx.new_id(), name=name, zone="", kind=PersonKind.OUTSIDE)
    store_person(tx, person)
    give_address(tx, person.id, email)
    return person


def give_address(tx: Transaction, person: str, email: str, *, entered_by: str = "") -> Address:
    """Make this the person's address. Any earlier address ends, and so does every browser that it signed in."""
    earlier = end_address(tx, person)
    address = Address(
        team=tx.team,
        id=tx.new_id(),
        person=person,
        email=email.lower(),
        entered_by=entered_by or tx.act.person,
        entered_at=tx.now(),
        check_from=tx.now(),
        both_languages=earlier is None or earlier.both_languages,
        sponsors=" ".join(sorted(list_people_behind(tx, tx.act.person))),
    )
    tx.add(address)
    tx.log("", "slack:address:entered", {"address": address.id, "person": person, "email": tx.text(address.email)})
    return address


def approve_address(tx: Transaction, person: str) -> None:
    """Record that a second person has approved someone who was entered by address."""
    for address in tx.addresses_ever(person):
        tx.update(Address, address.id, sponsors=None)


def end_address(tx: Transaction, person: str) -> Address | None:
    """End the person's address and sign them out everywhere. Return the address, or None if they had none."""
    address = tx.address_of(person, lock=True)
    if address is not None:
        tx.update(Address, address.id, ended_at=tx.now())
        tx.log("", "slack:address:ended", {"address": address.id, "person": person})
        end_browsers(tx, person)
    return address


def end_browsers(tx: Transaction, person: str) -> None:
    """Sign a person out of every browser, and cancel their unused codes and any change of address that they began."""
    now = tx.now()
    for change in tx.address_changes():
        if change.is_own and change.person == person:
            tx.update(AddressChange, change.id, ended_at=now)
    for code in tx.codes_of(person, now - CODE_LIFETIME):
        if code.ended_at is None:
            tx.update(Code, code.id, ended_at=now)
    for browser in tx.all(Browser, person=person):
        if browser.ended_at is None:
            tx.update(Browser, browser.id, ended_at=now)


def unlink_account(tx: Transaction, person: str) -> None:
    """End the person's link to a Slack account, if they have one. They are then left with no account."""
    link = next((link for link in tx.account_links() if link.person == person), None)
    if link is not None and (profile := tx.person(person)) is not None:
        tx.update(AccountLink, link.id, ended_at=tx.now())
        tx.put_person(replace(profile, kind=PersonKind.DEACTIVATED))


def store_invitee(tx: Transaction, person: str) -> str:
    """Return the person's ID, storing them first if their address is new."""
    if (invitee := parse_invitee(person)) is None:
        return person
    name, email = invitee
    if (address := tx.address_by_email(email)) is not None:
        return address.person
    ident = add_outside_person(tx, name=name, email=email).id
    approve_address(tx, ident)  # A set-up comes from two people, or from whoever runs the server.
    return ident


@dataclass(frozen=True, slots=True, kw_only=True)
class RememberPerson:
    """Command to store a Slack profile. `keep_language` preserves the settings that they chose in Quorate."""

    act: Act
    person: Person
    keep_language: bool = True


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class Remembered:
    person: str
    changed: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class LanguageQuery:
    """A query for the requester's language."""

    act: Act


@dataclass(frozen=True, slots=True, kw_only=True)
class PersonQuery:
    act: Act
    person: str


def is_known(tx: Transaction, query: PersonQuery) -> bool:
    """Return whether a profile is stored for the person."""
    return tx.person(query.person) is not None


def remember_person(tx: Transaction, command: RememberPerson) -> Remembered:
    """Store a person's profile if it has changed. Permissions never depend on the name.

    Raises ValueError for a person from another workspace.
    """
    if command.person.team != tx.team:
        raise ValueError("a person of another workspace")
    links = tx.account_links()
    ident = next((link.person for link in links if link.account == command.person.id), command.person.id)
    stored = tx.person(ident)
    has_moved = any(link.person == command.person.id for link in links)
    if has_moved or (stored is not None and stored.kind is PersonKind.OUTSIDE):
        return Remembered(person=ident, changed=False)  # They no longer use this account.
    name = beginning(clean_text(command.person.name), NAME_LIMIT) or command.person.id
    if stored is not None and stored.name != name and tx.was_erased(stored.id) and not bodies_for(tx, stored.id):
        name = stored.name  # Slack still has the name. It only returns if the person joins a committee again.
    person = replace(command.person, id=ident, name=name)
    if stored is not None and command.keep_language:
        person = replace(
            person, language=stored.language, notices=stored.notices, has_chosen_notices=stored.has_chosen_notices
        )
    if person == stored:
        return Remembered(person=person.id, changed=False)

    store_person(tx, person)
    if stored is not None and stored.name != person.name:
        tx.rename(person.id, stored.name, tx.now())
    if person.kind is PersonKind.DEACTIVATED:
        person_left(tx, person)
        end_closed_accounts_cover(tx, person.id)
    return Remembered(person=person.id, changed=True)


def language_of(tx: Transaction, query: LanguageQuery) -> str:
    """Return the acting person's language, which defaults to English."""
    profile = tx.person(query.act.person)
    return profile.language if profile is not None else ENGLISH


@dataclass(frozen=True, slots=True, kw_only=True)
class ForNewPerson[R]:
    """Command to run `service` for a person who was typed in. Errors go on `field` and on `field.email`.

    `command` has a `person`, which is filled in, and a `body` or a `meeting`.
    """

    act: Act
    field: str
    name: str
    email: str
    service: Callable[[Transaction, Any], R]
    command: Any


class NewPersonRefusedError(Exception):
    """The service refused after the person had been stored. Raising this rolls the person back."""

    def __init__(self, result: Refusal | FieldErrors) -> None:
        super().__init__()
        self.result = result


def run_for_new_person[R](tx: Transaction, command: ForNewPerson[R]) -> R | FieldErrors:
    """Find or store the person, and run the service. Raises NewPersonRefusedError if it refuses a new person."""
    body = _find_own_body(tx, command)
    if body is None:  # The service refuses them, and they learn nothing about the address.
        return command.service(tx, replace(command.command, person=""))
    tx.lock_body(body.id)  # Forms that arrive together must share one allowance.
    if (errors := check_new_person(tx, command)) is not None:
        return errors
    email = email_typed(command.email)
    if (address := tx.address_by_email(email)) is not None:
        return command.service(tx, replace(command.command, person=address.person))
    person = add_outside_person(tx, name=clean_text(command.name), email=email)
    result = command.service(tx, replace(command.command, person=person.id))
    if isinstance(result, Refusal | FieldErrors):
        raise NewPersonRefusedError(result)
    if list_confirmers(tx, body, person.id) and any(entry.person == person.id for entry in list_waiting(tx, body.id)):
        return result  # The request to confirm a deputy's address has told them.
    chairs, secretaries = in_charge(tx, body.id, tx.terms(body.terms))
    data = {"body_name": body.name, "by": command.act.person, "person": person.id, "email": email.lower()}
    for officer in sorted((secretaries - {command.act.person}) or (chairs - {command.act.person})):
        notify_about_body(tx, "address-entered", body, officer, person.id, data=data)
    return result


def check_new_person(tx: Transaction, command: ForNewPerson[Any]) -> FieldErrors | None:
    """Return the errors in the name and address, or None. Read-only."""
    body, name = _find_own_body(tx, command), clean_text(command.name)
    is_new = tx.address_by_email(email_typed(command.email)) is None
    namesake = check_namesake(name, _list_known(tx, body)) if body and is_new else None
    findings = {
        command.field: check_words(name, name="name", limit=NAME_LIMIT) or namesake,
        f"{command.field}.email": _check_address(tx, body, name, command.email) if body else None,
    }
    return wrong_fields(findings)


def _list_known(tx: Transaction, body: Body) -> dict[str, Person]:
    """Return, by plain name, the body's people and the actor. Only someone in Slack may learn who else is there."""
    actor = tx.person(tx.act.person)
    people = tx.people({tx.act.person, *find_people_of(tx, body, tx.act.person)}).values()
    known = [person for person in people if tx.address_of(person.id) or has_part(tx, body.id, person.id)]
    known += list_slack_users(tx) if actor is not None and actor.kind is not PersonKind.OUTSIDE else []
    return {plain_name(person.name): person for person in known}


def _find_own_body(tx: Transaction, command: ForNewPerson[Any]) -> Body | None:
    """Return the body that the command is about, if the person has a role there or names its signatories."""
    meeting = tx.meeting(command.command.meeting) if hasattr(command.command, "meeting") else None
    body, person = tx.body(meeting.body if meeting else getattr(command.command, "body", "")), command.act.person
    return body if body is not None and (roles_in(tx, body, person) or names_for(tx, body, person)) else None


def _check_address(tx: Transaction, body: Body, name: str, typed: str) -> Finding | None:
    actor, email = tx.act.person, email_typed(typed).lower()
    if not email:
        is_mistyped = find_unsendable(typed) or has_stray_words(typed)
        return explain_bad_email(typed) if is_mistyped else entry_error(code="address-unreadable")
    own, taken = tx.address_of(actor), tx.address_by_email(email)
    if own is not None and _TAG.sub("", own.email) == _TAG.sub("", email):
        return entry_error(code="address-own")
    is_in_charge = can_see(Shown.ADDRESSES, roles_in(tx, body, actor))
    if taken is None:
        entered = tx.addresses_entered_by(actor, tx.now() - ALLOWANCE_PERIOD)
        is_over = not is_in_charge and sum(address.person != actor for address in entered) >= MAX_NEW_ADDRESSES
        return entry_error(code="address-allowance", limit=MAX_NEW_ADDRESSES) if is_over else None
    holder = tx.person(taken.person)
    if holder is not None and plain_name(holder.name) == plain_name(name):
        return None
    if holder is not None and is_in_charge and holder.id in find_people_of(tx, body, actor):
        return entry_error(code="address-held", holder_name=holder.name)
    return entry_error(code="address-in-use")
