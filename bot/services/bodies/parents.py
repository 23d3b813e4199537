"""Set a body's parent: another body in this workspace, or an external one with a contact."""

from collections.abc import Mapping
from dataclasses import dataclass

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.parsing.addresses import email_typed
from bot.services.checks.fields import FieldErrors, check_words, clean_text, explain_bad_email
from bot.services.checks.permissions import check_role
from bot.services.participants.body_roles import get_officer_roles
from bot.services.participants.parents import Above, above, parent_here
from bot.services.shared_writes.refusals import refuse_in, refuse_unknown
from storage.facts import Act, Body
from storage.facts.between import ParentNamed
from storage.queries.inbox import service_result
from storage.transaction import Transaction

OUTSIDE = "outside"
"""The option for a parent body that is not in this workspace."""
NAME_LIMIT = 100


@dataclass(frozen=True, slots=True, kw_only=True)
class NameParent:
    """Command to set a body's parent to a body ID, or to `outside` with a `name` and an optional `email`."""

    act: Act
    body: str
    parent: str = ""
    name: str = ""
    email: str = ""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class NamedParent:
    body: str
    parent: str
    name: str


@dataclass(frozen=True, slots=True, kw_only=True)
class PlaceBelow:
    """Command to set a body's parent by its key, as a set-up file gives it."""

    act: Act
    body: str
    parent: str


@dataclass(frozen=True, slots=True, kw_only=True)
class ParentQuery:
    act: Act
    body: str


@dataclass(frozen=True, slots=True, kw_only=True)
class ParentBrief:
    """The data for the parent form: the current parent, and the bodies that can be chosen."""

    body: Body
    now: Above | None
    others: tuple[Body, ...] = ()


def parent_brief(tx: Transaction, query: ParentQuery) -> ParentBrief | None:
    """Return the data for the parent form, or None if the requester may not set the parent."""
    body = tx.body(query.body)
    if body is None:
        return None
    terms = tx.terms(body.terms)
    if check_role("parent-naming", get_officer_roles(tx, body.id, terms, query.act.person), terms) is not None:
        return None
    return ParentBrief(body=body, now=above(tx, body), others=possible_parents(tx, body.id))


def possible_parents(tx: Transaction, body: str = "") -> tuple[Body, ...]:
    """Return the other bodies in the workspace, except those that report to this one."""
    return tuple(candidate for candidate in tx.bodies() if candidate.id != body and not _is_below(tx, candidate, body))


def name_parent(tx: Transaction, command: NameParent) -> NamedParent | FieldErrors | Refusal:
    """Set a body's parent from a form. Anything already sent to an earlier parent stays there."""
    body = tx.lock_body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    terms = tx.terms(body.terms)
    if (
        bar := check_role("parent-naming", get_officer_roles(tx, body.id, terms, command.act.person), terms)
    ) is not None:
        return refuse_in(tx, "parent-naming", bar, body=body.id)
    values = {"parent": command.parent, "name": command.name, "email": command.email}
    parsed = read_parent(tx, values, body.id)
    if isinstance(parsed, FieldErrors):
        return parsed
    return keep_parent(tx, body, parsed)


def place_below(tx: Transaction, command: PlaceBelow) -> NamedParent | FieldErrors:
    """Set the parent of a body that was adopted from a file."""
    body, parent = tx.lock_body(command.body), tx.body_by_key(command.parent)
    if body is None or parent is None or parent.id not in {option.id for option in possible_parents(tx, command.body)}:
        return FieldErrors(errors={"parent": Finding(code="parent-missing", met=False, reading="entry")})
    return keep_parent(tx, body, {"parent": parent.id, "name": "", "email": ""})


def read_parent(tx: Transaction, given: Mapping[str, str], body: str = "") -> Mapping[str, str] | FieldErrors:
    """Validate the parent form, and return its values: `parent` (a body's ID), or else `name` and `email`."""
    chosen, name = given["parent"], clean_text(given["name"])
    email = email_typed(given["email"]) or clean_text(given["email"])
    if not chosen and (name or email):  # These fields are labelled as the outside committee's.
        chosen = OUTSIDE
    if chosen != OUTSIDE:
        if chosen in {option.id for option in possible_parents(tx, body)}:
            return {"parent": chosen, "name": "", "email": ""}
        return FieldErrors(errors={"parent": Finding(code="parent-missing", met=False, reading="entry")})
    errors = {}
    if (error := check_words(name, name="name", limit=NAME_LIMIT)) is not None:
        errors["above_name"] = error
    if email and not email_typed(email):
        errors["above_email"] = explain_bad_email(email)
    return FieldErrors(errors=errors) if errors else {"parent": "", "name": name, "email": email}


def keep_parent(tx: Transaction, body: Body, given: Mapping[str, str]) -> NamedParent:
    """Store and log a body's new parent, from values that are already validated."""
    named = ParentNamed(
        team=tx.team,
        id=tx.new_id(),
        body=body.id,
        parent=given["parent"],
        name=given["name"],
        email=given["email"],
        named_by=tx.act.person,
        at=tx.now(),
    )
    tx.add(named)
    text_hash = tx.text(f"{named.name} <{named.email}>") if named.name else None
    tx.log(body.id, "slack:parent:named", {"parent": named.parent, "text": text_hash})
    parent = tx.body(named.parent) if named.parent else None
    return NamedParent(body=body.id, parent=named.parent, name=parent.name if parent else named.name)


def _is_below(tx: Transaction, child: Body, body: str) -> bool:
    """Return whether `child` reports to the body with the ID `body`, directly or indirectly."""
    seen: set[str] = set()
    current: Body | None = child
    while body and current is not None and current.id not in seen:
        seen.add(current.id)
        current = parent_here(tx, current)
        if current is not None and current.id == body:
            return True
    return False
