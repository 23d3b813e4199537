"""The released query for a recipient, from before it included their time zone."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.bodies.audience import AudienceQuery, read_private_audience

if TYPE_CHECKING:
    from bot.services.bodies.known_people import LanguageQuery
    from storage.transaction import Transaction


def read_recipient(tx: Transaction, query: LanguageQuery) -> tuple[str, bool]:
    audience = read_private_audience(tx, AudienceQuery(act=query.act))
    return audience.language, audience.is_outside
