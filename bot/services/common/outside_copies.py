"""Find the people who take part by email, and not in Slack."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.common.roles import Role
from storage.facts import PersonKind

if TYPE_CHECKING:
    from collections.abc import Iterable

    from storage.transaction import Transaction


def select_outside(tx: Transaction, people: Iterable[str]) -> list[str]:
    """Return those of these people who take part by email."""
    return sorted(ident for ident, person in tx.people(people).items() if person.kind is PersonKind.OUTSIDE)


def list_outside(tx: Transaction, body: str) -> list[str]:
    """Return the members, attendees and secretaries of a body who take part by email."""
    if not (addressed := {address.person for address in tx.addresses()}):
        return []
    people = {*tx.holders(body).values(), *tx.attendees(body).values(), *tx.officers(body, Role.SECRETARIAT)}
    return select_outside(tx, addressed.intersection(people))
