"""Add, change and remove office holders outside the workspace, recording who agreed each change."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.parsing.addresses import email_typed
from bot.services.bodies.adoption import NAME_LIMIT
from bot.services.bodies.appointments import AGREED_LIMIT
from bot.services.common.fields import FieldErrors, check_words, clean_text, explain_bad_email
from bot.services.common.permissions import check_role
from bot.services.common.refusals import refuse_in, refuse_unknown
from bot.services.people.places import offices_of, roles_in
from storage.facts import Act, Contact
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms
    from storage.transaction import Transaction

REPLIES = "email-replies"
"""An office that every body has. Its holder's address is the Reply-To of emails to members."""


@dataclass(frozen=True, slots=True, kw_only=True)
class KeepContact:
    """Command to add, change or remove an external office holder.

    `contact` is the ID of an existing entry, or empty for a new one. Empty fields keep their values. `leaves` ends the
    office.
    """

    act: Act
    body: str
    contact: str = ""
    leaves: bool = False
    office: str = ""
    name: str = ""
    email: str = ""
    agreed: str = ""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ContactKept:
    """A saved contact. `was` is the ID of the entry that it replaces, and `ended` means that they left office."""

    contact: str
    body: str
    office: str
    name: str
    email: str
    was: str = ""
    ended: bool = False


def keep_contact(tx: Transaction, command: KeepContact) -> ContactKept | FieldErrors | Refusal:
    """Add, change or remove an external office holder. A change adds an entry, and never overwrites one."""
    body = tx.lock_body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    terms = tx.terms(body.terms)
    if (bar := check_role("contact", roles_in(tx, body.id, terms, command.act.person), terms)) is not None:
        return refuse_in(tx, "contact", bar, body=body.id)
    existing = {contact.id: contact for contact in tx.contacts(body.id)}
    before = existing.get(command.contact)
    after = _apply_changes(tx, command, before)
    errors = _validate(command, before, after, terms, existing)
    if errors:
        return FieldErrors(errors=errors)

    agreed = tx.text(clean_text(command.agreed, lines=True))
    if before is not None:
        tx.update(Contact, before.id, ended_at=tx.now())
    about = {"office": after.office, "agreed": agreed}
    if command.leaves:
        tx.log(body.id, "slack:contact:ended", {"contact": after.id, **about})
    else:
        tx.add(after)
        data = {"contact": after.id, "was": before.id if before else None, **about}
        kind = "slack:contact:changed" if before else "slack:contact:named"
        tx.log(body.id, kind, {**data, "text": tx.text(f"{after.name} <{after.email}>")})
    return ContactKept(
        contact=after.id,
        body=body.id,
        office=after.office,
        name=after.name,
        email=after.email,
        was=before.id if before and not command.leaves else "",
        ended=command.leaves,
    )


def _apply_changes(tx: Transaction, command: KeepContact, before: Contact | None) -> Contact:
    """Return the contact with the command's changes applied, or unchanged if they are leaving."""
    if before is not None and command.leaves:
        return before
    name, email = clean_text(command.name), email_typed(command.email) or clean_text(command.email)
    return Contact(
        team=tx.team,
        id=tx.new_id(),
        body=command.body,
        office=command.office or (before.office if before else ""),
        name=name or (before.name if before else email),
        email=email or (before.email if before else ""),
        entered_by=command.act.person,
        entered_at=tx.now(),
    )


def _validate(
    command: KeepContact, before: Contact | None, after: Contact, terms: Terms, existing: dict[str, Contact]
) -> dict[str, Finding]:
    errors: dict[str, Finding] = {}
    if before is None and (command.contact or command.leaves):
        errors["contact"] = Finding(code="contact-missing", met=False, reading="register")
    if after.office not in (*offices_of(terms), REPLIES):
        errors["office"] = Finding(code="office-missing", met=False, reading="entry")
    if not email_typed(after.email):
        errors["email"] = explain_bad_email(after.email)
    others = (entry for entry in existing.values() if before is None or entry.id != before.id)
    if any((entry.office, entry.email.casefold()) == (after.office, after.email.casefold()) for entry in others):
        errors["email"] = Finding(code="contact-taken", met=False, facts={"email": after.email}, reading="register")
    if "email" not in errors and (error := check_words(after.name, name="name", limit=NAME_LIMIT)) is not None:
        errors["name"] = error
    agreed = clean_text(command.agreed, lines=True)
    if (error := check_words(agreed, name="agreed", limit=AGREED_LIMIT)) is not None:
        errors["agreed"] = error
    return errors
