"""Say whose office gives them no part in a piece of confidential business, because it is kept from them.

They can't act on it, so they are never the person who is asked to.
"""

from storage.facts import AgendaItem, Decision
from storage.transaction import Transaction

SECRETARIAT = "secretariat"

NO_OUTCOME = "no-outcome"
"""The `progress` of an open item whose meeting was closed by someone who can't read it."""


def is_kept_out(tx: Transaction, business: AgendaItem | Decision | None, person: str) -> bool:
    """Anyone who has since become a member is not. A deputy still has whatever their cover gives them."""
    if business is None or business.confidential is None:
        return False
    is_listed = person in tx.kept_from(business.body).get(business.matter, ())
    return is_listed and person not in tx.holders(business.body).values()


def list_secretaries(tx: Transaction, body: str, business: AgendaItem | Decision | None) -> tuple[str, ...]:
    """Return the secretaries who can act on this business."""
    return tuple(person for person in tx.officers(body, SECRETARIAT) if not is_kept_out(tx, business, person))


def lacks_secretary(tx: Transaction, item: AgendaItem) -> bool:
    """Return whether an item is kept from every secretary, so that their work on it falls to the Chair."""
    secretaries = tx.officers(item.body, SECRETARIAT) if item.confidential is not None else ()
    return bool(secretaries) and not list_secretaries(tx, item.body, item)
