"""Store people's Slack profiles, and look up the language in which each reads."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.parsing.letters import beginning
from bot.services.bodies.channels import person_left
from bot.services.bodies.leavers import end_closed_accounts_cover
from bot.services.bodies.outside_addresses import store_person
from bot.services.common.fields import clean_text
from bot.services.people.in_body import bodies_for
from storage.facts import Act, Person, PersonKind
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from storage.transaction import Transaction

NAME_LIMIT = 80
ENGLISH = "en"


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
