"""Send a message to those who run a body."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.common.messages import notify_about_body
from bot.services.people.places import in_charge

if TYPE_CHECKING:
    from collections.abc import Mapping

    from storage.facts import Body
    from storage.transaction import Transaction


def tell_those_in_charge(tx: Transaction, kind: str, body: Body, about: str, data: Mapping[str, object]) -> int:
    """Send a message to the secretaries, or else those who may take the chair. Return how many were sent it."""
    chairs, secretariat = in_charge(tx, body.id, tx.terms(body.terms))
    recipients = sorted((secretariat or chairs) - {str(data.get("person", ""))}) or sorted(chairs)
    for person in recipients:
        notify_about_body(tx, kind, body, person, about, data=data)
    return len(recipients)
