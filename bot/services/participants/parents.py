"""Find a body's parent committee, which is either in this workspace or outside it with a contact."""

from dataclasses import dataclass

from bot.rules.schema.calendar import PARENT, PARENT_CHAIR
from bot.rules.terms.parts import Terms
from bot.services.participants.batch_reads import read_bodies
from storage.facts import Body, Draft
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class Above:
    """A parent committee. `here` is set if it is in this workspace, and otherwise `email` may have its contact."""

    name: str
    here: Body | None = None
    email: str = ""


def above(tx: Transaction, body: Body) -> Above | None:
    """Return a body's parent committee as someone named it, or else as the terms do. None if it is unknown."""
    named = tx.parent_named(body.id)
    if named is not None and not named.parent:
        return Above(name=named.name, email=named.email)
    terms = tx.terms(body.terms)
    parent = tx.body(named.parent) if named is not None else find_parent_by_terms(tx, terms)
    if parent is not None:
        return Above(name=parent.name, here=parent)
    name = terms.fill.get(terms.parent_blank or "")
    return Above(name=str(name)) if name else None


def parent_here(tx: Transaction, body: Body) -> Body | None:
    """Return a body's parent committee if it is in this workspace, and otherwise None."""
    parent = above(tx, body)
    return None if parent is None else parent.here


def find_draft_parent(tx: Transaction, draft: Draft, terms: Terms) -> Body | None:
    """Return the committee in this workspace that will be the parent of a draft's committee, if any."""
    if draft.above:
        return tx.body(str(draft.above.get("parent") or ""))
    running = tx.body(draft.body or "")
    named = tx.parent_named(running.id) if running else None
    return find_parent_by_terms(tx, terms) if named is None else tx.body(named.parent)


def children(tx: Transaction, parent: Body) -> tuple[Body, ...]:
    """Return the bodies in this workspace that report to this one."""
    others = [body for body in tx.bodies() if body.id != parent.id]
    read_bodies(tx, others)
    pairs = ((body, parent_here(tx, body)) for body in others)
    return tuple(body for body, owner in pairs if owner is not None and owner.id == parent.id)


def goes_up(terms: Terms, to: str) -> bool:
    """Return whether `to`, the recipient of a duty in the terms, is the parent committee or its Chair."""
    return to in (PARENT, PARENT_CHAIR) or (terms.parent is not None and to == terms.parent)


def find_parent_by_terms(tx: Transaction, terms: Terms) -> Body | None:
    """Return the committee in this workspace that the terms name as the parent. It applies unless another is chosen."""
    return None if terms.parent is None else tx.body_by_key(terms.parent)
