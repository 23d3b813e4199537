"""To which body another one reports: one of this workspace, or one outside with a contact."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.schema.duty_slots import PARENT, PARENT_CHAIR
from bot.services.common.batch_reads import read_bodies

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms
    from storage.facts import Body
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class Above:
    """The body above another. `here`: it, where it is in this workspace; `email`: of a contact, where it is not."""

    name: str
    here: Body | None = None
    email: str = ""


def above(tx: Transaction, body: Body) -> Above | None:
    """The body above, as somebody named it, or else as the terms do; None where nobody knows it."""
    named = tx.parent_named(body.id)
    if named is not None and not named.parent:
        return Above(name=named.name, email=named.email)
    terms = tx.terms(body.terms)
    found = tx.body(named.parent) if named is not None else _by_terms(tx, terms)
    if found is not None:
        return Above(name=found.name, here=found)
    said = terms.fill.get(terms.parent_blank or "")
    return Above(name=str(said)) if said else None


def parent_here(tx: Transaction, body: Body) -> Body | None:
    """The body above, where it is in this workspace."""
    found = above(tx, body)
    return None if found is None else found.here


def children(tx: Transaction, parent: Body) -> tuple[Body, ...]:
    """The bodies of this workspace that report to this one."""
    others = [body for body in tx.bodies() if body.id != parent.id]
    read_bodies(tx, others)
    found = ((body, parent_here(tx, body)) for body in others)
    return tuple(body for body, its in found if its is not None and its.id == parent.id)


def goes_up(terms: Terms, to: str) -> bool:
    """Whether what is owed to this name is owed to the body above."""
    return to in (PARENT, PARENT_CHAIR) or (terms.parent is not None and to == terms.parent)


def _by_terms(tx: Transaction, terms: Terms) -> Body | None:
    return None if terms.parent is None else tx.body_by_key(terms.parent)
