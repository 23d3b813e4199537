"""Enter people who have no Slack account by their email address, and approve or end that address."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.services.people.addresses import CODE_LIFETIME, list_people_behind
from bot.services.people.by_email import parse_invitee
from storage.facts import Person, PersonKind
from storage.facts.addresses import OUTSIDE_PREFIX, AccountLink, Address, AddressChange, Browser, Code

if TYPE_CHECKING:
    from storage.transaction import Transaction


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
