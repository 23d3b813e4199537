"""Outbox functions that earlier releases had."""

from __future__ import annotations

from storage.database.connection import DbConnection
from storage.facts import OutboxMessage
from storage.queries.claiming import find_message


def allow_retry(link: DbConnection, parcel: OutboxMessage) -> bool:
    """Return whether no other sender has claimed the message since. Every message is retried without this."""
    stored = find_message(link, parcel.team, parcel.key)
    return stored is not None and stored.taken == parcel.taken
