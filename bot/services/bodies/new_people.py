"""Appoint someone, or name a deputy, by name and email address. The person is stored only if that succeeds."""

from __future__ import annotations

import re
from dataclasses import dataclass, replace
from datetime import timedelta
from typing import TYPE_CHECKING, Any, Generic, TypeVar

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.parsing.addresses import email_typed, find_unsendable, has_stray_words
from bot.services.bodies.known_people import NAME_LIMIT
from bot.services.bodies.outside_addresses import add_outside_person
from bot.services.common.fields import FieldErrors, check_words, clean_text, explain_bad_email
from bot.services.common.messages import notify_about_body
from bot.services.common.visibility import Shown, can_see
from bot.services.people.address_checks import list_confirmers, list_waiting
from bot.services.people.by_email import check_namesake, list_slack_users
from bot.services.people.in_body import has_part, roles_in
from bot.services.people.names import plain_name
from bot.services.people.outside_people import find_people_of
from bot.services.people.places import in_charge
from bot.services.record.signatories import names_for
from storage.facts import PersonKind

if TYPE_CHECKING:
    from collections.abc import Callable

    from storage.facts import Act, Body, Person
    from storage.transaction import Transaction

R = TypeVar("R")
MAX_NEW_ADDRESSES, ALLOWANCE_PERIOD = 3, timedelta(days=30)
_TAG = re.compile(r"\+[^@]*")
"""The part of an address that mail servers ignore, as in nia+deputy@example.org."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ForNewPerson(Generic[R]):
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


def run_for_new_person(tx: Transaction, command: ForNewPerson[R]) -> R | FieldErrors:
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
    errors = {field: finding for field, finding in findings.items() if finding is not None}
    return FieldErrors(errors=errors) if errors else None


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
        return explain_bad_email(typed) if is_mistyped else _error(code="address-unreadable")
    own, taken = tx.address_of(actor), tx.address_by_email(email)
    if own is not None and _TAG.sub("", own.email) == _TAG.sub("", email):
        return _error(code="address-own")
    is_in_charge = can_see(Shown.ADDRESSES, roles_in(tx, body, actor))
    if taken is None:
        entered = tx.addresses_entered_by(actor, tx.now() - ALLOWANCE_PERIOD)
        is_over = not is_in_charge and sum(address.person != actor for address in entered) >= MAX_NEW_ADDRESSES
        return _error(code="address-allowance", limit=MAX_NEW_ADDRESSES) if is_over else None
    holder = tx.person(taken.person)
    if holder is not None and plain_name(holder.name) == plain_name(name):
        return None
    if holder is not None and is_in_charge and holder.id in find_people_of(tx, body, actor):
        return _error(code="address-held", holder_name=holder.name)
    return _error(code="address-in-use")


def _error(*, code: str, **facts: str | int) -> Finding:
    return Finding(code=code, met=False, facts=facts, reading="entry")
