"""Look up the names and email addresses of people, and whether an address has been confirmed."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import timedelta
from typing import TYPE_CHECKING

from bot.services.common.roles import Role
from storage.facts import Act, Decision
from storage.facts.addresses import OUTSIDE_PREFIX, Address

if TYPE_CHECKING:
    from storage.transaction import Transaction

CODE_LIFETIME = timedelta(minutes=10)


@dataclass(frozen=True, slots=True, kw_only=True)
class NamesQuery:
    act: Act
    people: frozenset[str]


def are_independent(tx: Transaction, first: str, second: str) -> bool:
    """Return whether two people count as two for an approval.

    Someone who enters an address may be entering their own. So they count as one with that person, and with anyone
    whom that person enters, until a second person has approved the address.
    """
    return list_people_behind(tx, first).isdisjoint(list_people_behind(tx, second))


def list_people_behind(tx: Transaction, person: str) -> set[str]:
    """Return the person and their sponsors. Ended addresses count, so changing one or moving to Slack hides no one."""
    return {person}.union(*((address.sponsors or "").split() for address in tx.addresses_ever(person)))


def read_names(tx: Transaction, query: NamesQuery) -> dict[str, str]:
    """Return the names of the known people among these IDs."""
    return {ident: person.name for ident, person in tx.people(query.people).items()}


def find_unconfirmed(tx: Transaction, body: str, person: str) -> Address | None:
    """Return the address at which a deputy was first entered, if no second person has approved it.

    Changing it or moving to Slack confirms nothing, because anyone who reads that mailbox can. A member or secretary
    of the body reads its confidential business anyway.
    """
    addresses = tx.addresses_ever(person) if person.startswith(OUTSIDE_PREFIX) else ()
    if not addresses or not all(address.sponsors for address in addresses):
        return None
    is_appointed = person in (*tx.holders(body).values(), *tx.officers(body, Role.SECRETARIAT.value))
    return None if is_appointed else min(addresses, key=lambda address: address.entered_at)


def is_unconfirmed_on(tx: Transaction, decision: Decision, deputy: str) -> bool:
    """Return whether a deputy's address keeps them out of a decision. Votes from before the upgrade are exempt."""
    address = None if decision.confidential is None else find_unconfirmed(tx, decision.body, deputy)
    return address is not None and not any(
        address.check_from is None or nomination.nominated_at < address.check_from
        for nomination in tx.nominations(decision=decision.id)
        if nomination.person == deputy
    )
