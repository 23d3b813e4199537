"""Signatories who are listed only as contacts, by a committees file or an earlier release, and so can't sign.

They are never given the right to sign automatically: that takes an appointment, with its usual safeguards.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.services.common.messages import notify_about_body
from bot.services.people.places import in_charge, list_needed_offices
from bot.services.people.seats import signing_office
from bot.services.record.signatories import naming_of
from storage.facts import Contact
from storage.message_keys import make_key

if TYPE_CHECKING:
    from storage.facts import Act, Body
    from storage.transaction import Transaction

ALERT = "person-alert"


@dataclass(frozen=True, slots=True, kw_only=True)
class CheckSignatories:
    act: Act
    body: str


def end_appointed_contacts(tx: Transaction, body: Body) -> None:
    """Remove the contact entry of anyone who now signs from the same address, so that they are listed once."""
    for contact in _list_contacts(tx, body):
        address = tx.address_by_email(contact.email.lower())
        if address is not None and address.person in tx.officers(body.id, contact.office):
            tx.update(Contact, contact.id, ended_at=tx.now())
            tx.log(body.id, "slack:contact:ended", {"contact": contact.id, "office": contact.office})


def has_unreported_contacts(tx: Transaction, query: CheckSignatories) -> bool:
    body = tx.body(query.body)
    return body is not None and bool(_list_unreported(tx, body))


def report_contacts(tx: Transaction, command: CheckSignatories) -> bool:
    """Tell each secretary, once, about each signatory who can't sign. Return whether anyone was told."""
    body = tx.lock_body(command.body)
    if body is None:
        return False
    end_appointed_contacts(tx, body)
    unreported = _list_unreported(tx, body)
    naming = naming_of(tx, body, tx.terms(body.terms))
    for contact, reader in unreported:
        data = {
            "body": body.id,
            "body_name": body.name,
            "signatory": f"{contact.name} ({contact.email})",
            "named_by": "" if reader in naming.people else naming.body,
        }
        notify_about_body(tx, ALERT, body, reader, contact.id, data=data)
    return bool(unreported)


def _list_contacts(tx: Transaction, body: Body) -> tuple[Contact, ...]:
    terms = tx.terms(body.terms)
    office = signing_office(terms)
    return tx.contacts(body.id, office) if office in list_needed_offices(terms) else ()


def _list_unreported(tx: Transaction, body: Body) -> list[tuple[Contact, str]]:
    """Pair each contact with each person who has still to be told about them."""
    if not (contacts := _list_contacts(tx, body)):
        return []
    chairs, secretaries = in_charge(tx, body.id, tx.terms(body.terms))
    return [
        (contact, reader)
        for contact in contacts
        for reader in sorted(secretaries or chairs)
        if tx.posted_at(make_key(ALERT, contact.id, reader)) is None
    ]
